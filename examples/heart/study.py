"""Cross-validates defences and personal models on the four hospitals, with garrison sweep.

It writes to the current folder, and resumes if it is repeated. It needs only Python.
"""

import argparse
import json
import random
import shutil
import subprocess
import sys
from collections import defaultdict
from collections.abc import Callable, Iterable
from pathlib import Path
from statistics import mean
from typing import Any

HERE = Path(__file__).resolve().parent
HOSPITALS = "cleveland", "hungarian", "switzerland", "va"
FOLDS = 3
SCORES = "top1-X-acc", "balanced-accuracy", "auc"
BASELINES = "baseline-accuracy", "baseline-balanced-accuracy", "baseline-auc"
OVER_HOSPITALS: list[Callable[[Iterable[float]], float]] = [min, mean, mean]

Json = dict[str, Any]
Tables = dict[str, list[str]]
Results = dict[str, dict[str, dict[str, list[list[float]]]]]


def garrison(*words: str) -> None:
    if status := subprocess.call([HERE.parents[1] / "bin/garrison", *words], stdout=sys.stderr):
        sys.exit(status)


def write_schema(tables: Tables) -> None:
    """All folds share one scaling, which does not depend on the labels."""
    shutil.copy(HERE / "mapping.json", "folds")
    if not Path("folds/schema.json").exists():
        summaries = [f"folds/{name}.summary" for name in tables]
        for (name, rows), summary in zip(tables.items(), summaries, strict=True):
            Path(summary).unlink(missing_ok=True)
            Path(f"folds/{name}.csv").write_text("\n".join(rows) + "\n")
            data = f"csv,file:folds/{name}.csv,mapping:folds/mapping.json,label:ill"
            garrison("site", "summary", "--data", data, "--out", summary)
        garrison("site", "merge", *summaries, "--f", "1", "--out", "folds/schema.json")


def write_fold(name: str, rows: list[str], seed: int, fold: int) -> str:
    """Writes a stratified split, and returns it as a site's data."""
    draws = random.Random(f"{name} {seed}")
    rows = sorted(rows, key=lambda row: (float(row.rpartition(",")[2]) > 0, draws.random()))
    stem = f"folds/{name}-{seed}-{fold}"
    for file, held in (f"{stem}.csv", False), (f"{stem}-test.csv", True):
        part = [row for i, row in enumerate(rows) if (i % FOLDS == fold) == held]
        Path(file).write_text("\n".join(part) + "\n")
    return f"csv,file:{stem}.csv,test-file:{stem}-test.csv,mapping:folds/mapping.json"


def sweep(plan: Json, tables: Tables, seed: int, processes: str) -> list[Json]:
    """Makes the runs of one repeat. The attacker has a fifth seat, with the Hungarian rows."""
    cases = []
    for fold in range(FOLDS):
        sites = [write_fold(name, rows, seed, fold) for name, rows in tables.items()]
        alone = {"site-data": [[site] for site in sites], "nb-workers": 1}
        together = {"site-data": [[*sites, sites[1]]], "nb-workers": 5}
        cases += [alone | recipe for recipe in plan["alone"]]
        cases += [together | recipe for recipe in plan["together"]]
    grid = plan["shared"] | {"schema": "folds/schema.json", "seeds": [seed], "cases": cases}
    Path(f"hospitals-{seed}.json").write_text(json.dumps(grid, indent=1))
    garrison("sweep", f"hospitals-{seed}.json", "--processes", processes)
    return list(json.loads(Path(f"runs/sweeps/hospitals-{seed}/sweep.json").read_text())["entries"])


def results(runs: Iterable[Json]) -> Results:
    """Each fold's scores, by recipe, attack and hospital."""
    found: Results = defaultdict(lambda: defaultdict(lambda: defaultdict(list)))
    for run in runs:
        cell = run["cell"]["values"]
        label, attack = cell["label"], cell.get("attack", "none")
        file = Path("runs/sweeps/store", run["key"], "scores.json")
        card = json.loads(file.read_text()) if file.exists() else {}
        if not card.get("sites"):
            sys.exit(f"error: {label} has no scores under {attack}; see {file.parent}")
        rows = [("a constant answer", "none", card["sites"], BASELINES)]
        if "joint" in card:
            rows.append((f"{label}, joint model", attack, card["joint"], SCORES))
        kept = f"{label}, personal" if cell.get("personal") else label
        rows.append((kept, attack, card["sites"], SCORES))
        for recipe, case, sites, keys in rows:
            for site in sites[: len(HOSPITALS)]:
                name = next(name for name in HOSPITALS if f"({name}-" in site["name"])
                found[recipe][case][name].append([site["scores"]["values"][key] for key in keys])
    return found


def show(found: Results) -> None:
    print("| model | worst hospital's accuracy | balanced accuracy | AUC | most harmful |")
    print("|---|---|---|---|---|")
    for recipe, attacks in found.items():
        cells, harmful = [], []
        for score, combine in enumerate(OVER_HOSPITALS):
            values = {
                attack: 100 * combine(mean(f[score] for f in folds) for folds in sites.values())
                for attack, sites in attacks.items()
            }
            cells.append(f"{values.pop('none'):.1f}")
            if values:
                harmful.append(min(values, key=values.__getitem__))
                cells[-1] += f" / {values[harmful[-1]]:.1f}"
        print("|", " | ".join([recipe, *cells, "; ".join(harmful)]), "|")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("data", type=Path, help="the folder with the four processed.*.data")
    parser.add_argument("--seeds", type=int, nargs="+", default=range(1, 6), help="one per repeat")
    parser.add_argument("--recipes", type=Path, default=HERE / "recipes.json")
    parser.add_argument("--processes", default="1")
    given = parser.parse_args()
    try:
        plan = json.loads(given.recipes.read_text())
        tables = {n: (given.data / f"processed.{n}.data").read_text().split() for n in HOSPITALS}
    except (OSError, ValueError) as error:
        parser.error(str(error))
    Path("folds").mkdir(exist_ok=True)
    write_schema(tables)
    show(results(run for s in given.seeds for run in sweep(plan, tables, s, given.processes)))


if __name__ == "__main__":
    main()

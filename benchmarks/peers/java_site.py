"""Times the private steps of a real Java site with a budget, on a table of random numbers."""

import csv
import json
import random
from pathlib import Path

from federation import Federation, processor_seconds
from processes import Timing

ROWS, COLUMNS, CLASSES, STEPS = 5000, 30, 10, 2400


def write_table(folder: Path) -> None:
    draws, names = random.Random(0), [f"x{k}" for k in range(COLUMNS)]
    classes = [f"c{k}" for k in range(CLASSES)]
    with (folder / "table.csv").open("w") as file:
        table = csv.writer(file)
        table.writerow([*names, "y"])
        for _ in range(ROWS):
            table.writerow([*(f"{draws.gauss(0, 1):.4f}" for _ in names), draws.choice(classes)])
    schema = {
        "format": 1,
        "inputs": "table",
        "columns": [{"name": name, "kind": "number"} for name in names],
        "label": {"name": "y", "kind": "class", "classes": classes},
    }
    (folder / "schema.json").write_text(json.dumps(schema))


def java_site_step(programs: Path, batch: int) -> Timing:
    """The site's processor time per step in the run's second half, with its ledger and network."""
    garrison = programs / "garrison"
    with Federation(1, 0, STEPS) as run:
        write_table(run.folder)
        invite = f"site invite s --federation fed --address {run.address}"
        run.start("invite", garrison, *invite.split())
        run.wait(run.has_ended)
        train = (
            f"train --sites fed --listen {run.address} --schema schema.json --model mlp,hidden:64"
            f" --nb-workers 1 --aggregator average --privacy rate:{batch / ROWS},noise:3,clip:1.5"
            f" --batch-size {batch} --lr 0.01 --until-step {STEPS} --checkpoint-dir run"
        )
        run.start("server", garrison, *train.split())
        run.wait(run.is_listening)
        join = (
            "site join s.invite --home home --privacy-budget epsilon:100,delta:1e-5"
            " --data csv,file:table.csv,test-file:table.csv,schema:schema.json"
        )
        run.start("site", garrison, *join.split())
        metrics, site = run.folder / "run/metrics.csv", run.running["site"].pid

        def steps() -> int:
            return metrics.read_bytes().count(b"\n") if metrics.exists() else 0

        def at(step: int) -> tuple[int, float]:
            run.wait(lambda: steps() >= step)
            return steps(), processor_seconds(site)

        (first, before), (last, after) = at(STEPS // 2), at(STEPS * 9 // 10)
        run.wait(run.has_ended)
        return Timing(1000 * (after - before) / (last - first), run.peak_bytes["site"] / 1e6)

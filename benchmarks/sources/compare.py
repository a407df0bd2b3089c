"""Scores training by source beside its peers: compare.py DATA FOLDER [SET...].

It needs garrison on the PATH, and pandas, scikit-learn, cleanlab and crowd-kit. Garrison's
figures are means of three seeds.

In DATA, music holds answers.csv and test.csv, with the columns song_id, rater, the features
and genre. Each crowds/SET holds answers.csv (item, rater, label), items.csv.gz (item, text)
and test.csv.gz (text, label).
"""

import json
import subprocess
import sys
from pathlib import Path
from typing import Any

import crowds
import numpy as np
import pandas as pd
import stations
from sklearn.ensemble import HistGradientBoostingRegressor
from sklearn.linear_model import LinearRegression

SEEDS = (1, 2, 3)
CROWDS = ("music", "weather", "isbook", "coal", "polite")
PEERS = ("pooled", "majority", "Dawid-Skene", "CROWDLAB")


def train(folder: Path, source: str, label: str, seed: int) -> tuple[pd.DataFrame, Any]:
    """Runs the plain command on a folder's tables. Returns its predictions and its findings."""
    run = folder / f"seed-{seed}"
    command = ["garrison", "train", "train.csv", "--label", label, "test-file:test.csv"]
    command += ["--source", source, "--seed", str(seed), "--checkpoint-dir", run.name]
    command += ["--overwrite", "--predictions", f"{run.name}.csv"]
    with (folder / f"{run.name}.log").open("w") as log:
        subprocess.run(command, cwd=folder, stdout=log, stderr=log, check=True)
    outcome = json.loads((run / "outcome.json").read_text())
    return pd.read_csv(folder / f"{run.name}.csv", dtype=str), outcome["sources"]


def describe(findings: list[Any]) -> list[str]:
    """Returns the mean number of suspects, and how many runs delivered the pooled model."""
    suspects = np.mean([len(found["suspects"]) for found in findings])
    pooled = sum(found["tolerated"] == 0 for found in findings)
    return [f"{suspects:.1f}", f"{pooled} of {len(findings)}"]


def losses(crowd: crowds.Crowd, predicted: Any) -> Any:
    """Returns each test row's squared error, or 100 if its class is right and 0 if not."""
    if crowd.is_regression:
        return (crowd.test.label.to_numpy(float) - np.asarray(predicted, float)) ** 2
    return 100.0 * (crowd.test.label.to_numpy(str) == np.asarray(predicted, str))


def crowd_row(data: Path, folder: Path) -> list[str]:
    crowd = crowds.read(data, folder.name)
    crowd.answers[["rater", *crowd.inputs, "label"]].to_csv(folder / "train.csv", index=False)
    crowd.test.to_csv(folder / "test.csv", index=False)
    runs = [train(folder, "rater", "label", seed) for seed in SEEDS]
    column = "predicted" if crowd.is_regression else "predicted_name"
    ours = np.mean([losses(crowd, predictions[column]) for predictions, _ in runs], axis=0)
    theirs = {name: losses(crowd, predicted) for name, predicted in crowds.peers(crowd).items()}

    def score(rows: Any) -> float:
        return float(np.sqrt(rows.mean()) if crowd.is_regression else rows.mean())

    difference = score(ours) - score(theirs["pooled"])
    error = np.std(ours - theirs["pooled"], ddof=1) / np.sqrt(len(ours))
    if crowd.is_regression:
        # A root changes by half of the relative change of its square
        error /= 2 * score(ours)
    digits = 2 if crowd.is_regression else 1
    return [
        f"{folder.name}{', RMSE' if crowd.is_regression else ''} ({len(ours):,})",
        f"{score(ours):.{digits}f}",
        *(f"{score(theirs[name]):.{digits}f}" if name in theirs else "" for name in PEERS),
        f"{difference:+.{digits}f} ± {error:.{digits}f}",
        *describe([findings for _, findings in runs]),
    ]


def station_errors(folder: Path, seed: int) -> tuple[list[float], Any]:
    """Returns the RMSE of Garrison, its pooled control and two peers, and Garrison's findings."""
    make_train, make_test = stations.TABLES[folder.name]
    draws = np.random.default_rng(seed)
    rows = make_train(draws).round(2)
    if make_test is make_train:
        # The test rows must come from the same stations
        test = rows.sample(frac=0.2, random_state=seed)
        rows = rows.drop(test.index)
    else:
        test = make_test(draws).round(2)
    rows.to_csv(folder / "train.csv", index=False)
    test.drop(columns="source").to_csv(folder / "test.csv", index=False)
    _, findings = train(folder, "source", "y", seed)
    errors = [findings["scores"][0]["model"], findings["scores"][0]["pooled"]]
    inputs = pd.get_dummies(pd.concat([rows, test]).drop(columns=["source", "y"]), dtype=float)
    inputs = inputs.fillna(inputs.mean())
    for peer in LinearRegression(), HistGradientBoostingRegressor(random_state=0):
        predicted = peer.fit(inputs[: len(rows)], rows.y).predict(inputs[len(rows) :])
        errors.append(float(np.sqrt(np.mean((predicted - test.y) ** 2))))
    return errors, findings


def station_row(folder: Path) -> list[str]:
    runs = [station_errors(folder, seed) for seed in SEEDS]
    errors = np.mean([errors for errors, _ in runs], axis=0)
    findings = describe([found for _, found in runs])
    return [folder.name, *(f"{error:.1f}" for error in errors), *findings]


def print_row(*cells: str) -> None:
    print("| " + " | ".join(cells) + " |", flush=True)


def main(data: Path, output: Path, names: list[str]) -> None:
    last = ("suspects", "pooled model")
    for name in names:
        (output / name).mkdir(parents=True, exist_ok=True)
    print_row("set (test items)", "`--source`", *PEERS, "less pooled", *last)
    for name in names:
        if name not in stations.TABLES:
            print_row(*crowd_row(data, output / name))
    print_row("table", "`--source`", "its pooled control", "least squares", "boosting", *last)
    for name in names:
        if name in stations.TABLES:
            print_row(*station_row(output / name))


if __name__ == "__main__":
    main(Path(sys.argv[1]), Path(sys.argv[2]), sys.argv[3:] or [*CROWDS, *stations.TABLES])

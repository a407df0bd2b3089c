#!/usr/bin/env python3
"""Compares `garrison train FILE --label NAME` with scikit-learn's linear models.

Both are scored on the same test rows, in percent: by accuracy, or by R² for a regression.
It needs scikit-learn and pandas. A table has one row per line; give the label as a position
if it has no header.
"""

import argparse
import subprocess
import tempfile
from importlib import import_module
from pathlib import Path
from statistics import mean

pandas = import_module("pandas")
datasets = import_module("sklearn.datasets")
linear = import_module("sklearn.linear_model")
metrics = import_module("sklearn.metrics")

GARRISON = Path(__file__).resolve().parents[2] / "bin" / "garrison"
BUNDLED = ["iris", "wine", "breast_cancer", "digits", "diabetes"]
MOST_CLASSES = 20
MOST_CATEGORIES = 1000


def train(words: list[str]) -> None:
    subprocess.run([GARRISON, "train", *words], check=True, stdout=subprocess.DEVNULL)


def compare(table: Path, label: str, split: int, folder: Path) -> tuple[float, float, float]:
    """Returns the scores of the best constant, scikit-learn and Garrison on one test split."""
    output = folder / "predictions.csv"
    words = [str(table), "--label", label, "--experiment-args", f"data-seed:{split}"]
    train([*words, "--predictions", str(output), "--checkpoint-dir", "-", "--no-progress"])
    answers = pandas.read_csv(output)
    output.unlink()

    rows = pandas.read_csv(table, header=None if label.isdigit() else 0, na_values=[" "])
    rows = rows.rename(columns=str)
    rows.index += 1 if label.isdigit() else 2
    rows = rows.dropna(subset=label)
    y = rows.pop(label)
    test = answers["source"]
    training = rows.index.difference(test)
    x = rows.select_dtypes("number")
    x = ((x - x.loc[training].mean()) / x.loc[training].std(ddof=0).replace(0, 1)).fillna(0)
    for name in rows.columns.difference(x.columns):
        if rows[name].nunique() <= MOST_CATEGORIES:
            x = x.join(pandas.get_dummies(rows[name], prefix=name))

    if y.dtype.kind in "if" and y.nunique() > MOST_CLASSES:
        model, score, constant = linear.Ridge(), metrics.r2_score, y[test].mean()
    else:
        model = linear.LogisticRegression(max_iter=5000)
        score, constant = metrics.accuracy_score, y[test].mode()[0]
    model.fit(x.loc[training], y[training])
    return (
        100 * score(y[test], [constant] * len(test)),
        100 * score(y[test], model.predict(x.loc[test])),
        100 * score(y[test], answers.get("predicted_name", answers["predicted"])),
    )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("tables", nargs="*", metavar="FILE:LABEL", help="beside the bundled ones")
    parser.add_argument("--splits", type=int, default=1, help="test splits, the default one first")
    arguments = parser.parse_args()
    print("| table | constant | scikit-learn | Garrison | difference: mean (range) |")
    print("|---|---|---|---|---|")
    with tempfile.TemporaryDirectory() as scratch:
        folder = Path(scratch)
        for name in BUNDLED:
            frame = getattr(datasets, f"load_{name}")(as_frame=True).frame
            frame.to_csv(folder / f"{name}.csv", index=False)
        for table in [*arguments.tables, *(f"{folder / name}.csv:target" for name in BUNDLED)]:
            path, label = table.rsplit(":", 1)
            scores = [compare(Path(path), label, k + 1, folder) for k in range(arguments.splits)]
            gaps = [ours - theirs for _, theirs, ours in scores]
            first = " | ".join(f"{score:.1f}" for score in scores[0])
            spread = f"{mean(gaps):+.1f} ({min(gaps):+.1f} to {max(gaps):+.1f})"
            print(f"| {Path(path).stem} | {first} | {spread} |", flush=True)


if __name__ == "__main__":
    main()

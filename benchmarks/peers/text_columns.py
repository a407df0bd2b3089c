"""Times the short form on a table of texts beside scikit-learn: text_columns.py FOLDER.

The folder has Banking77's train.csv and test.csv. It needs garrison on the PATH, pandas and
scikit-learn. Both sides are whole processes, and take turns. With --rows N, Garrison alone
trains on N texts that are mixed from those, for its peak memory.
"""

import argparse
import csv
import os
import random
import re
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

PEER = """
import sys
import pandas as pd
from sklearn.feature_extraction.text import HashingVectorizer
from sklearn.linear_model import LogisticRegression
train, test = map(pd.read_csv, sys.argv[1:])
hashed = HashingVectorizer(n_features=4096, alternate_sign=False).transform
model = LogisticRegression(alpha=1 / 20, max_iter=1000).fit(hashed(train.text), train.category)
print(f"acc={model.score(hashed(test.text), test.category)}")
"""
FIGURES = ("accuracy", "seconds", "processor seconds", "MB")


def measure(command: list[str], folder: str, **environment: str) -> tuple[float, ...]:
    """Runs a command in a folder, and returns its FIGURES."""
    log = Path(folder, "log")
    start = time.monotonic()
    with log.open("w") as out:
        child = subprocess.Popen(command, cwd=folder, env=os.environ | environment, stdout=out)
        _, child.returncode, usage = os.wait4(child.pid, 0)
    seconds = time.monotonic() - start
    if child.returncode:
        sys.exit(f"{command[0]} failed")
    accuracy = float(re.findall(r"acc=(\S+)", log.read_text())[-1])
    unit = 1 if sys.platform == "darwin" else 1024
    return accuracy, seconds, usage.ru_utime + usage.ru_stime, usage.ru_maxrss * unit / 1e6


def write_mixed(source: Path, target: Path, count: int) -> None:
    """Writes texts that each get three words of another, so that they differ."""
    with source.open(encoding="utf-8", newline="") as lines:
        header, *rows = csv.reader(lines)
    draws = random.Random(1)
    with target.open("w", encoding="utf-8", newline="") as out:
        table = csv.writer(out)
        table.writerow(header)
        for text, label in draws.choices(rows, k=count):
            extra = draws.choices(draws.choice(rows)[0].split(), k=3)
            table.writerow([" ".join([text, *extra]), label])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--turns", type=int, default=3)
    parser.add_argument("--rows", type=int)
    args = parser.parse_args()
    train, test = (args.folder.resolve() / name for name in ("train.csv", "test.csv"))
    results: dict[str, list[tuple[float, ...]]] = {}
    with tempfile.TemporaryDirectory() as work:
        data = [str(train), f"test-file:{test}"]
        if args.rows:
            write_mixed(train, Path(work, "mixed.csv"), args.rows)
            data = ["mixed.csv"]
        ours = ["garrison", "train", *data, "--label", "category", "--no-progress"]
        for turn in range(args.turns):
            seeded = [*ours, "--seed", str(101 + turn)]
            results.setdefault("Garrison", []).append(measure(seeded, work))
            if not args.rows:
                # Further threads of BLAS only slow so small a fit down
                peer = [sys.executable, "-c", PEER, str(train), str(test)]
                figures = measure(peer, work, OMP_NUM_THREADS="1")
                results.setdefault("scikit-learn", []).append(figures)
    for name, turns in results.items():
        medians = zip(FIGURES, map(statistics.median, zip(*turns, strict=True)), strict=True)
        print(f"{name}:", ", ".join(f"{figure} {value:.4g}" for figure, value in medians))


if __name__ == "__main__":
    main()

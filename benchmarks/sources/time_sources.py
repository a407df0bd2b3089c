"""Times the short form on 100,000 rows from 1,000 sources: time_sources.py FOLDER.

It needs garrison on the PATH. The control drops the column, since 1,000 further inputs
would slow it down. The status is 1 if --source takes over three times the processor
time, or over 1 GB.
"""

import os
import random
import sys
from pathlib import Path


def write_table(file: Path) -> None:
    """Writes sources of unequal size, of which every fiftieth swaps its labels."""
    draws = random.Random(1)
    weights = [1 / (rank + 20) for rank in range(1000)]
    with file.open("w") as out:
        print("source", *"abcdefghij", "y", sep=",", file=out)
        for source in draws.choices(range(1000), weights, k=100_000):
            cells = [draws.gauss(0, 1) for _ in range(10)]
            label = 2 * cells[0] - cells[1] + cells[2] + draws.gauss(0, 0.6) > 1
            numbers = (f"{50 + 10 * cell:.2f}" for cell in cells)
            print(f"lab {source}", *numbers, label != (source % 50 == 7), sep=",", file=out)


def measure(table: Path, run: Path, *options: str) -> tuple[float, float]:
    """Returns a run's processor seconds and its peak memory in MB."""
    command = ["garrison", "train", str(table), "--label", "y", *options]
    command += ["--checkpoint-dir", str(run), "--overwrite"]
    _, status, usage = os.wait4(os.posix_spawnp(command[0], command, os.environ), 0)
    if status:
        sys.exit(f"the run in {run} failed")
    unit = 1 if sys.platform == "darwin" else 1024
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss * unit / 1e6


def main(folder: Path) -> int:
    folder.mkdir(parents=True, exist_ok=True)
    table = folder / "table.csv"
    write_table(table)
    plain, _ = measure(table, folder / "plain", "drop:source")
    seconds, memory = measure(table, folder / "by-source", "--source", "source")
    print(f"plain: {plain:.1f} s; by source: {seconds:.1f} s and {memory:.0f} MB")
    return int(seconds > 3 * plain or memory > 1000)


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1])))

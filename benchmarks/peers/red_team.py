"""Times the manual's red team on skewed MNIST as a whole process, beside another Garrison's."""

import csv
import sys
import tempfile
from pathlib import Path
from statistics import median

from processes import BIN
from short_runs import Side
from tables import print_head, print_row, shares

RED_TEAM = (
    "redteam --dataset mnist --model mlp --partition dirichlet,alpha:0.5 --nb-workers 11 --f 2"
    " --pre-aggregators winsorize --aggregator caf --worker-momentum 0.9 --class-weights balanced"
    " --learning-rate polynomial,initial-rate:0.3,decay-step:200,power:0.5 --max-step 200"
    " --attacks standard"
)


def run(side: Side) -> tuple[float, set[tuple[str, ...]]]:
    """The seconds, and each run's attack, seed and scores."""
    with tempfile.TemporaryDirectory() as folder:
        seconds = side.seconds(RED_TEAM.split(), folder)
        lines = csv.reader(Path(folder, "redteam/redteam.csv").read_text().splitlines())
        return seconds, {tuple(line[:4]) for line in lines}


def beside_baseline(turns: int, baseline: Path) -> None:
    """The baseline needs the same version of the standard set."""
    ours, theirs = Side(BIN, {}), Side(baseline.resolve() / "bin", {})
    for side in ours, theirs, ours, theirs:
        # The first start builds and unpacks, and the next one makes the archive
        side.seconds(["redteam", "--help"], ".")
    times, others = [], []
    for _ in range(turns):
        seconds, expected = run(theirs)
        others.append(seconds)
        seconds, scores = run(ours)
        times.append(seconds)
        if scores != expected:
            sys.exit("error: the two Garrisons give different scores")
    print_head("red team", "Garrison, s", "baseline, s", "share (range)")
    print_row("`standard`", f"{median(times):.1f}", f"{median(others):.1f}", shares(times, others))

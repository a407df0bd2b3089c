"""Times red teams as whole processes, beside another Garrison's."""

import csv
import math
import os
import random
import subprocess
import sys
import tempfile
from pathlib import Path
from statistics import median

from processes import BIN
from short_runs import Side
from tables import print_head, print_row, shares

SAME_RUNS = "--attacks standard-5 --no-control"
RED_TEAMS = {
    "the README's, of `logistic` on MNIST": (
        "--experiment mnist --model logistic --aggregator multi-krum --nb-workers 7 --f 2"
        " --lr 0.3 --max-step 100"
    ),
    "a plugin's net of 672 weights, and its rule": (
        "--plugins ../plugins --experiment pumps,file:../pumps.txt --aggregator sign-election"
        " --nb-workers 7 --f 2 --lr 0.3 --max-step 150"
    ),
    "`mlp` on skewed MNIST, under `winsorize` and `caf`": (
        "--dataset mnist --model mlp --partition dirichlet,alpha:0.5 --nb-workers 11 --f 2"
        " --pre-aggregators winsorize --aggregator caf --worker-momentum 0.9"
        " --class-weights balanced"
        " --learning-rate polynomial,initial-rate:0.3,decay-step:200,power:0.5 --max-step 200"
    ),
}


def write_pumps(file: Path) -> None:
    """Invents 3,000 windows of 12 readings of 3 sensors."""
    draws = random.Random(0)
    with file.open("w") as out:
        for state in draws.choices(["sound", "hot", "blocked"], [0.6, 0.25, 0.15], k=3000):
            cells = []
            for time in range(12):
                heat = draws.gauss(0.12 * time if state == "hot" else 0, 1)
                speed = draws.gauss(-0.6 - 0.5 * math.sin(time) if state == "blocked" else 0, 1)
                cells += [60 + 2 * heat, 1500 + 30 * speed, draws.gauss(0.2, 0.01)]
            print(state, *(f"{cell:.5g}" for cell in cells), sep=",", file=out)


def prepare(side: Side, folder: Path) -> None:
    """Puts the plugin, compiled against this side, and its data into a folder."""
    for _ in range(2):
        # The first start builds and unpacks, and the next one makes the archive
        side.seconds(["redteam", "--help"], ".")
    home = side.bin.parent
    jars = os.pathsep.join([f"{home}/lib/*", f"{home}/runner/target/garrison/lib/*"])
    sources = sorted((Path(__file__).parent / "own-net").glob("*.java"))
    if subprocess.call(["javac", "-proc:none", "-cp", jars, "-d", folder / "plugins", *sources]):
        sys.exit(f"error: the plugin does not compile against {home}; the reason is above")
    write_pumps(folder / "pumps.txt")


def run(side: Side, options: str, prepared: str) -> tuple[float, set[tuple[str, ...]]]:
    """The seconds, and each run's attack, seed and scores."""
    with tempfile.TemporaryDirectory(dir=prepared) as folder:
        seconds = side.seconds(f"redteam {options} {SAME_RUNS}".split(), folder)
        lines = csv.reader(Path(folder, "redteam/redteam.csv").read_text().splitlines())
        return seconds, {tuple(line[:4]) for line in lines}


def beside_baseline(turns: int, baseline: Path) -> None:
    """The baseline needs version 5 of the standard set."""
    ours, theirs = Side(BIN, {}), Side(baseline.resolve() / "bin", {})
    with tempfile.TemporaryDirectory() as our_folder, tempfile.TemporaryDirectory() as their_folder:
        prepare(ours, Path(our_folder))
        prepare(theirs, Path(their_folder))
        print_head("red team", "Garrison, s", "baseline, s", "speed-up (range)")
        for name, options in RED_TEAMS.items():
            times, others = [], []
            for _ in range(turns):
                seconds, expected = run(theirs, options, their_folder)
                others.append(seconds)
                seconds, scores = run(ours, options, our_folder)
                times.append(seconds)
                if scores != expected:
                    sys.exit(f"error: the two Garrisons give different scores for {name}")
            print_row(name, f"{median(times):.1f}", f"{median(others):.1f}", shares(others, times))

"""The time of a run under a steered attack, beside that of a clean run."""

import argparse
import csv
import tempfile
import time
from pathlib import Path
from statistics import median

from processes import garrison
from tables import print_head, print_row, shares
from training import grey_images

STEPS, LAST = 1000, 200
PARTS = ["whole process", f"all {STEPS:,} steps", f"the last {LAST} steps"]
ATTACKS = ["ascent", "late-resonance", "shrink", "hidden-label-flip", "hidden-backdoor"]
DEFENCES = {
    "recommended": "",
    "caf": "--aggregator caf --lr 0.01",
    "trimmed-mean": "--aggregator trimmed-mean --lr 0.01",
}


def add_options(parser: argparse.ArgumentParser) -> None:
    group = parser.add_argument_group("for the table steered")
    group.add_argument("--attack", choices=ATTACKS, help="default ascent")
    group.add_argument("--against", choices=DEFENCES, help="the defence; default recommended")


def is_asked(parser: argparse.ArgumentParser, options: argparse.Namespace) -> bool:
    """Refuses options that do not go with the answer."""
    if options.table != "steered":
        if options.attack or options.against:
            parser.error("--attack and --against go with the table steered")
        return False
    others = vars(options).keys() - {"table", "turns", "attack", "against"}
    if any(getattr(options, name) != parser.get_default(name) for name in others):
        parser.error("the table steered takes only --turns, --attack and --against")
    return True


def seconds(options: str) -> tuple[float, float, float]:
    """Of each of the PARTS."""
    words = f"--model mlp --nb-workers 11 --f 2 --max-step {STEPS} --evaluation-delta -1 {options}"
    with tempfile.TemporaryDirectory() as folder:
        images, run = grey_images(Path(folder)), Path(folder, "run")
        start = time.monotonic()
        garrison(
            "train", "--no-progress", "--dataset", images, "--checkpoint-dir", run, *words.split()
        )
        whole = time.monotonic() - start
        lines = list(csv.DictReader((run / "metrics.csv").read_text().splitlines()))
    first = sum(float(value) for name, value in lines[0].items() if name.endswith("_ms")) / 1000
    ends = [float(line["wall_time_s"]) for line in lines]
    return whole, first + ends[-1] - ends[0], ends[-1] - ends[-1 - LAST]


def beside_clean(turns: int, attack: str | None, defence: str | None) -> None:
    attack, defence = attack or "ascent", defence or "recommended"
    # A build must not count as part of a measured process
    garrison("train", "--help")
    sides = [DEFENCES[defence], f"{DEFENCES[defence]} --nb-real-byz-workers 2 --attack {attack}"]
    found = [[seconds(options) for options in sides] for _ in range(turns)]
    print_head(f"`{attack}` against {defence}", "clean, s", "attacked, s", "ratio (range)")
    for k, part in enumerate(PARTS):
        clean, attacked = ([turn[side][k] for turn in found] for side in range(2))
        print_row(part, f"{median(clean):.2f}", f"{median(attacked):.2f}", shares(attacked, clean))

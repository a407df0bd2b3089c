"""Times short commands as whole processes, beside another Garrison and under another JDK."""

import argparse
import fcntl
import os
import subprocess
import sys
import tempfile
import time
from collections import defaultdict
from collections.abc import Sequence
from pathlib import Path
from statistics import median
from typing import NamedTuple

from processes import BIN
from tables import print_head, print_row, shares

BASELINE_TABLES = ("processes", "redteam", "pytorch", "opacus", "tls", "cluster", "links")
FIRST_RUN = (
    "train --dataset digits --model mlp --aggregator caf --worker-momentum 0.9 --nb-workers 11"
    " --f 2 --nb-real-byz-workers 2 --attack random,std:10 --lr 0.3 --max-step 1000"
)


class Side(NamedTuple):
    bin: Path
    environment: dict[str, str]

    def seconds(self, words: Sequence[str], folder: str) -> float:
        """Then waits for any archive of classes, which is made in the background."""
        reading, writing = os.pipe()
        # That process keeps only the descriptors from 10 on
        inherited = fcntl.fcntl(writing, fcntl.F_DUPFD, 10)
        os.close(writing)
        start = time.perf_counter()
        done = subprocess.run(
            [str(self.bin / "garrison"), *words],
            cwd=folder,
            env=os.environ | self.environment,
            capture_output=True,
            text=True,
            pass_fds=[inherited],
            check=False,
        )
        seconds = time.perf_counter() - start
        os.close(inherited)
        os.read(reading, 1)
        os.close(reading)
        if done.returncode:
            sys.stderr.write(done.stderr)
            sys.exit(done.returncode)
        return seconds


def add_options(parser: argparse.ArgumentParser) -> None:
    group = parser.add_argument_group("for the table of processes")
    parser.add_argument("--baseline", type=Path, metavar="HOME", help="another Garrison's folder")
    group.add_argument("--jdk", type=Path, metavar="HOME", help="a second JDK for this Garrison")
    group.add_argument("--csv", metavar="FILE:LABEL", help="default: the example of members")


def is_asked(parser: argparse.ArgumentParser, options: argparse.Namespace) -> bool:
    """Refuses options that do not go with the answer."""
    if options.baseline and options.table not in BASELINE_TABLES:
        parser.error(f"--baseline goes with the tables {', '.join(BASELINE_TABLES)}")
    if options.baseline and not (options.baseline / "bin/garrison").is_file():
        parser.error("--baseline: expected a folder that has bin/garrison")
    if options.table != "processes":
        if options.jdk or options.csv:
            parser.error("--jdk and --csv go with the table processes")
        if options.table != "redteam":
            return False
    others = ("n", "f", "d", "rules", "peers", "install")
    if any(getattr(options, name) is not None for name in others):
        more = ", --baseline, --jdk and --csv" if options.table == "processes" else " and --baseline"
        parser.error(f"the table {options.table} takes only --turns{more}")
    if not options.baseline:
        parser.error(f"the table {options.table} needs --baseline")
    if options.csv and not Path(options.csv.rpartition(":")[0]).is_file():
        parser.error(f"--csv: expected an existing FILE, a colon and its LABEL, got {options.csv}")
    return True


def beside_baseline(turns: int, baseline: Path, jdk: Path | None, csv: str | None) -> None:
    name, _, label = (csv or f"{BIN.parent}/examples/tables/members.csv:renewed").rpartition(":")
    table = str(Path(name).resolve())
    works = {
        "1,000 steps of `mlp` under `caf`, with two noisy workers": FIRST_RUN.split(),
        "the short form": ["train", table, "--label", label, "--checkpoint-dir", "run"],
        "`predict`": ["predict", "run", "--input", table],
        "floor: `version`, which only loads TensorFlow": ["version"],
    }
    sides = [Side(BIN, {}), Side(baseline.resolve() / "bin", {})]
    if jdk:
        sides.append(Side(BIN, {"JAVA_HOME": str(jdk.resolve())}))
    for side in sides:
        # The first start builds and unpacks, and the next ones make the archives
        for words in (["version"], ["version"], ["predict", "--help"]):
            side.seconds(words, ".")
    times: dict[tuple[str, int], list[float]] = defaultdict(list)
    for _ in range(turns):
        for k, side in enumerate(sides):
            with tempfile.TemporaryDirectory() as folder:
                for work, words in works.items():
                    times[work, k].append(side.seconds(words, folder))
    more = ["second JDK, s", "share of the first's (range)"] if jdk else []
    print_head("whole process", "Garrison, s", "baseline, s", "share (range)", *more)
    for work in works:
        ours, theirs, second = (times[work, k] for k in range(3))
        more = [f"{median(second):.2f}", shares(second, ours)] if jdk else []
        print_row(work, f"{median(ours):.2f}", f"{median(theirs):.2f}", shares(ours, theirs), *more)

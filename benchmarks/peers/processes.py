"""Starts the processes that are measured."""

import csv
import json
import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

HERE = Path(__file__).resolve().parent
CORES = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
THREAD_VARIABLES = ["OMP_NUM_THREADS", "MKL_NUM_THREADS", "OPENBLAS_NUM_THREADS"]


def find_programs() -> Path:
    """This clone's bin. A copy of these scripts takes that of GARRISON_HOME, or of the command on the PATH."""
    own = HERE.parent.parent / "bin"
    if (own / "launch").is_file():
        return own
    if home := os.environ.get("GARRISON_HOME"):
        return Path(home, "bin").absolute()
    if command := shutil.which("garrison"):
        return Path(command).resolve().parent
    sys.exit("error: Garrison is not found; set GARRISON_HOME")


BIN = find_programs()


class Size(NamedTuple):
    n: int
    f: int
    d: int


class Timing(NamedTuple):
    """The time of one call or step, and the peak memory of the whole process."""

    ms: float
    megabytes: float


class Ended(NamedTuple):
    status: int
    out: str
    megabytes: float


def run(command: Sequence[object], **environment: str) -> Ended:
    words = [str(word) for word in command]
    with subprocess.Popen(words, env=os.environ | environment, stdout=subprocess.PIPE, text=True) as process:
        assert process.stdout
        out = process.stdout.read()
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
    return Ended(process.returncode, out, usage.ru_maxrss * (1 if sys.platform == "darwin" else 1024) / 1e6)


def garrison(*words: object, programs: Path = BIN) -> Ended:
    """If Garrison fails, it has said why, and this program ends with its status."""
    ended = run([programs / "garrison", *words])
    if ended.status:
        sys.exit(ended.status)
    return ended


def garrison_rules(rules: Sequence[str], size: Size, rows: Path, programs: Path = BIN) -> dict[str, Timing]:
    """Times the rules that accept this size, and saves the rows for the peers."""
    with tempfile.TemporaryDirectory() as folder:
        table = Path(folder, "table")
        options = [f"--{name}={value}" for name, value in size._asdict().items()]
        saving = [] if rows.exists() else ["--save-rows", rows]
        ended = garrison("benchmark", *options, "--only", ",".join(rules), "--csv", table, *saving, programs=programs)
        lines = csv.DictReader(table.read_text().splitlines())
        times = {line["rule"].removesuffix(" (pre)"): float(line["median_ms"]) for line in lines}
    for rule in sorted(set(rules) - times.keys()):
        print(f"{rule} does not accept n={size.n}, f={size.f}, and is left out", file=sys.stderr)
    return {rule: Timing(times[rule], ended.megabytes) for rule in rules if rule in times}


def peer(script: str, words: Sequence[object], cases: Sequence[str], threads: int, **environment: str) -> dict[str, Timing | None]:
    """Times cases in a Python of their own. None is for one that failed; one that the peer lacks is left out."""
    found: dict[str, Timing | None] = {}
    left = list(cases)
    while left:
        ended = run(
            [sys.executable, "-B", HERE / script, *words, *left],
            FLWR_TELEMETRY_ENABLED="0",
            **environment,
            **dict.fromkeys(THREAD_VARIABLES, str(threads)),
        )
        for line in ended.out.splitlines():
            if line.startswith("ms "):
                case, ms = left.pop(0), json.loads(line.removeprefix("ms "))
                if ms is not None:
                    found[case] = Timing(ms, ended.megabytes)
        # Some run out of memory, and take their process with them
        if left:
            found[left.pop(0)] = None
    return found

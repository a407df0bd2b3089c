"""A server and three nodes on loopback, beside torch.distributed, one process and bare TLS."""

import argparse
import csv
import json
import os
import re
import shlex
import sys
import time
from collections import defaultdict
from collections.abc import Callable
from functools import partial
from pathlib import Path
from statistics import median
from typing import NamedTuple

from federation import Federation, free_port
from processes import BIN, HERE, THREAD_VARIABLES
from processes import run as run_process
from short_runs import Side
from site_tables import CERTIFICATE
from tables import print_head, print_row, shares, with_version
from torch_table import MODELS
from training import grey_images

NODES, WORKERS, F, BATCH = 3, 12, 2, 25
STEPS = {"mlp": 2000, "cnn": 200}
OWN_OPTIONS = ("models", "reference_turns")


class Cost(NamedTuple):
    """The time of a step in the run's second half, that of the whole run, and Garrison's last checksum."""

    step_ms: float
    seconds: float
    checksum: str = ""


def add_options(parser: argparse.ArgumentParser) -> None:
    group = parser.add_argument_group("for the table cluster")
    group.add_argument("--models", nargs="+", choices=STEPS, help="default both")
    group.add_argument("--steps", type=int, help="default 2000 for mlp, 200 for cnn, and 40 in the table links")
    group.add_argument(
        "--reference-turns", type=int, metavar="N", help="time the limits and the baseline only in the first N turns"
    )


def check_options(parser: argparse.ArgumentParser, options: argparse.Namespace) -> None:
    if options.steps is not None and options.steps < 2:
        parser.error(f"--steps: expected at least 2, got {options.steps}")
    if options.table != "cluster":
        if options.steps is not None and options.table != "links":
            parser.error("--steps goes with the tables cluster and links")
        if any(getattr(options, name) is not None for name in OWN_OPTIONS):
            parser.error("--models and --reference-turns go with the table cluster")
        return
    if sys.platform != "linux":
        parser.error("the table cluster needs Linux")
    least = 1 if options.baseline else 0
    if options.reference_turns is not None and options.reference_turns < least:
        parser.error(f"--reference-turns: expected at least {least}, got {options.reference_turns}")


def time_garrison(model: str, steps: int, folder: Path, programs: Path = BIN, deployed: bool = True) -> Cost:
    """The folder keeps the nodes' installation between turns, and the credentials out of the user's home."""
    options = (
        f"--model {model} --nb-workers {WORKERS} --f {F} --batch-size {BATCH} --aggregator multi-krum --lr 0.01"
        f" --max-step {steps} --evaluation-delta -1 --evaluation-period -1 --no-progress --checkpoint-dir run"
        f" --dataset {shlex.quote(grey_images(folder))}"
    )
    words = ["train", *shlex.split(options)]
    if deployed:
        addresses: set[str] = set()
        while len(addresses) <= NODES:
            addresses.add(f"127.0.0.1:{free_port()}")
        server, *nodes = addresses
        words = ["deploy", "--cluster", json.dumps({"ps": [server], "workers": nodes}), "--deploy", "--id", "ps:0"]
        words += ["--omit", "--ssh", "local", "--install-dir", str(folder / "nodes")]
        # Like the peer, it waits for every gradient
        words += ["--runner", f"{options} --step-timeout none"]
    # Federation's limits on threads are meant for Python
    environment = ["env", *(f"-u{name}" for name in THREAD_VARIABLES), f"XDG_CONFIG_HOME={folder}"]
    with Federation(WORKERS, MODELS[model][0], steps) as run:
        start = time.perf_counter()
        run.start("garrison", *environment, programs / "garrison", *words)
        run.wait(run.has_ended)
        seconds = time.perf_counter() - start
        lines = list(csv.DictReader((run.folder / "run/metrics.csv").read_text().splitlines()))
    ends = [float(line["wall_time_s"]) for line in lines]
    timed = steps // 2
    return Cost(1000 * (ends[-1] - ends[-1 - timed]) / timed, seconds, lines[-1]["checksum"])


def await_ranks(run: Federation, start: float) -> Cost:
    run.wait(run.has_ended)
    seconds = time.perf_counter() - start
    server_log = (run.folder / f"{NODES}.log").read_text().splitlines()
    return Cost(next(float(line.removeprefix("ms ")) for line in server_log if line.startswith("ms ")), seconds)


def time_pytorch(model: str, steps: int) -> Cost:
    with Federation(WORKERS, MODELS[model][0], steps) as run:
        start = time.perf_counter()
        for rank in range(NODES + 1):
            run.start(str(rank), sys.executable, HERE / "time_cluster.py", model, WORKERS, F, BATCH, steps, NODES, rank)
        return await_ranks(run, start)


def time_tls(model: str, steps: int) -> Cost:
    with Federation(WORKERS, MODELS[model][0], steps) as run:
        run.start("openssl", *CERTIFICATE.split())
        run.wait(run.has_ended)
        command = [sys.executable, HERE / "time_tls.py", run.plan.d, WORKERS, steps, NODES, run.plan.port]
        start = time.perf_counter()
        run.start(str(NODES), *command, NODES)
        run.wait(run.is_listening)
        for rank in range(NODES):
            run.start(str(rank), *command, rank)
        return await_ranks(run, start)


def print_costs(work: str, costs: dict[str, list[Cost]]) -> None:
    our_steps, our_runs, _ = zip(*costs["Garrison"])
    for name, turns in costs.items():
        steps, runs, _ = zip(*turns)
        cells = f"{median(steps):.1f}", shares(steps, our_steps), f"{median(runs):.1f}", shares(runs, our_runs)
        print_row(work, name, str(len(turns)), *cells)


def await_archive(programs: Path, command: str) -> None:
    """Its maker has the lowest priority, so this takes minutes on a busy machine."""
    print(f"waiting for the class archive of {programs}/garrison {command}", file=sys.stderr)
    Side(programs, {}).seconds([command, "--help"], ".")
    logged = f"{os.environ.get('GARRISON_JAVA_OPTS', '')} -Xlog:class+load"
    classes = run_process([programs / "garrison", command, "--help"], GARRISON_JAVA_OPTS=logged).out
    if not re.search(r" dev\.garrison\.\S+ source: shared objects file", classes):
        print("warn: it has none, and starts more slowly; after a build, that can take ten minutes", file=sys.stderr)


def beside_distributed(options: argparse.Namespace, folder: Path) -> None:
    garrison = partial(time_garrison, folder=folder)
    rivals: dict[str, Callable[[str, int], Cost]] = {"Garrison": garrison, with_version("torch"): time_pytorch}
    references: dict[str, Callable[[str, int], Cost]] = {
        "limit: one process": partial(garrison, deployed=False),
        "limit: bare TLS": time_tls,
    }
    # The archives of classes, the nodes' installation and the first reading of the libraries are not timed
    for home in filter(None, [BIN.parent, options.baseline]):
        for command in ("train", "deploy"):
            await_archive(home.absolute() / "bin", command)
    for system in rivals.values():
        system("mlp", 2)
    if options.baseline:
        references["baseline"] = partial(garrison, programs=options.baseline.absolute() / "bin")
        references["baseline"]("mlp", 2)
    reference_turns = options.turns if options.reference_turns is None else options.reference_turns
    print_head("work", "system", "turns", "step, ms", "over Garrison's", "whole run, s", "over Garrison's")
    for model in options.models or STEPS:
        steps = options.steps or STEPS[model]
        costs = defaultdict(list)
        for turn in range(options.turns):
            systems = rivals | references if turn < reference_turns else rivals
            for name, system in systems.items():
                costs[name].append(system(model, steps))
        print_costs(f"`{model}`, {steps:,} steps", costs)
        if len({cost.checksum for turns in costs.values() for cost in turns if cost.checksum}) > 1:
            sys.exit(f"error: Garrison's runs of {model} ended with different parameters")

"""A cluster behind limited links, beside torch.distributed and an earlier build."""

import argparse
import csv
import json
import os
import shlex
import shutil
import sys
from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from functools import partial
from itertools import pairwise
from pathlib import Path
from statistics import mean, median
from typing import NamedTuple

from federation import Federation
from network import INTERFACE, Limit, Network
from processes import BIN, HERE, THREAD_VARIABLES
from tables import print_head, print_row, shares, with_version
from torch_table import MODELS
from training import grey_images

MAX_NODES, F, BATCH, STEPS, PORT = 6, 1, 25, 40, 7000
SERVER = MAX_NODES


class Link(NamedTuple):
    """A limit on the server's link, or else on each node's, and the run that it is tried with."""

    limit: Limit
    at_server: bool = True
    model: str = "mlp"
    nodes: int = MAX_NODES
    workers: int = MAX_NODES


LINKS = {
    "server-100": Link(Limit(100, 10)),
    "server-100-cnn": Link(Limit(100, 10), model="cnn"),
    "server-100-18-workers": Link(Limit(100, 10), workers=18),
    "server-80-5-nodes": Link(Limit(80, 10), nodes=5, workers=5),
    "server-250-cnn": Link(Limit(250, 10), model="cnn"),
    "server-1000-cnn": Link(Limit(1000, 10), model="cnn"),
    "nodes-20": Link(Limit(20, 200), at_server=False),
    "nodes-20-drops": Link(Limit(20, 10), at_server=False),
}


class Steps(NamedTuple):
    """When each step of a run ended, in seconds, and Garrison's last checksum."""

    ends: list[float]
    checksum: str = ""

    def milliseconds(self) -> list[float]:
        return [1000 * (end - start) for start, end in pairwise(self.ends)]


def add_options(parser: argparse.ArgumentParser) -> None:
    group = parser.add_argument_group("for the table links, which also takes --steps and --baseline")
    group.add_argument("--links", nargs="+", choices=LINKS, metavar="LINK", help=f"of {', '.join(LINKS)}; default the first")
    group.add_argument("--no-pytorch", action="store_true", help="compare only with --baseline")


def check_options(parser: argparse.ArgumentParser, options: argparse.Namespace) -> None:
    if options.table != "links":
        if options.links or options.no_pytorch:
            parser.error("--links and --no-pytorch go with the table links")
    elif sys.platform != "linux" or os.geteuid() or not (shutil.which("ip") and shutil.which("tc")):
        parser.error("the table links makes network namespaces, so it needs Linux, root and iproute2")


class Cluster:
    """The nodes of one build. They stay up between runs, since their start is not timed."""

    def __init__(self, network: Network, programs: Path, folder: Path, port: int) -> None:
        self._network, self._folder, self._port = network, folder, port
        # Federation's limits on threads are meant for Python
        environment = [*(f"-u{name}" for name in THREAD_VARIABLES), f"XDG_CONFIG_HOME={folder}"]
        self._garrison = ["env", *environment, programs / "garrison"]

    def _spec(self, nodes: int) -> str:
        server, *workers = (f"{Network.address(host)}:{self._port}" for host in [SERVER, *range(nodes)])
        return json.dumps({"id": f"links-{self._port}", "ps": [server], "workers": workers})

    @contextmanager
    def running(self) -> Iterator[None]:
        launcher = self._folder / "launcher.sh"
        launcher.write_text(self._network.launcher_script())
        words = ["deploy", "--cluster", self._spec(MAX_NODES), "--deploy", "--id", "ps:0", "--omit"]
        words += ["--launcher", f"command,words:sh {launcher}", "--install-dir", str(self._folder / "nodes")]
        with Federation(MAX_NODES, 0, 0) as cluster:
            cluster.start("deployer", *self._network.enter(SERVER), *self._garrison, *words)
            for node in range(MAX_NODES):
                cluster.wait(partial(self._network.is_listening, node, self._port))
            yield

    def time(self, link: Link, steps: int) -> Steps:
        options = (
            f"--model {link.model} --nb-workers {link.workers} --f {F} --batch-size {BATCH} --aggregator multi-krum"
            f" --lr 0.01 --max-step {steps} --evaluation-delta -1 --evaluation-period -1 --no-progress"
            f" --checkpoint-dir run --no-wait --dataset {shlex.quote(grey_images(self._folder))}"
        )
        words = ["train", "--server", self._spec(link.nodes), *shlex.split(options)]
        with Federation(link.workers, MODELS[link.model][0], steps) as run:
            run.start("garrison", *self._network.enter(SERVER), *self._garrison, *words)
            run.wait(run.has_ended)
            lines = list(csv.DictReader((run.folder / "run/metrics.csv").read_text().splitlines()))
        return Steps([float(line["wall_time_s"]) for line in lines], lines[-1]["checksum"])


def time_pytorch(network: Network, link: Link, steps: int) -> Steps:
    command = [sys.executable, HERE / "time_cluster.py", link.model, link.workers, F, BATCH, steps, link.nodes]
    with Federation(link.workers, MODELS[link.model][0], steps) as run:
        for rank, host in enumerate([*range(link.nodes), SERVER]):
            run.start(str(rank), *network.enter(host), *command, rank, INTERFACE)
        run.wait(run.has_ended)
        return Steps(json.loads((run.folder / "ends.json").read_text()))


def print_steps(name: str, runs: dict[str, list[Steps]]) -> None:
    times = {system: [turn.milliseconds() for turn in turns] for system, turns in runs.items()}
    late = {system: [median(turn[len(turn) // 2 :]) for turn in turns] for system, turns in times.items()}
    whole = {system: [mean(turn) for turn in turns] for system, turns in times.items()}
    for system in runs:
        cells = [[f"{median(ms[system]):.1f}", shares(ms[system], ms["Garrison"])] for ms in (late, whole)]
        print_row(name, system, *cells[0], *cells[1])
    if len({turn.checksum for turns in runs.values() for turn in turns if turn.checksum}) > 1:
        sys.exit(f"error: Garrison's runs on {name} ended with different parameters")


def behind_links(options: argparse.Namespace, folder: Path) -> None:
    builds = {"Garrison": BIN} | ({"baseline": options.baseline.absolute() / "bin"} if options.baseline else {})
    with Network(MAX_NODES + 1) as network, ExitStack() as clusters:
        systems: dict[str, Callable[[Link, int], Steps]] = {}
        for port, (system, programs) in enumerate(builds.items(), PORT):
            cluster = Cluster(network, programs, folder, port)
            clusters.enter_context(cluster.running())
            systems[system] = cluster.time
        if not options.no_pytorch:
            systems[with_version("torch")] = partial(time_pytorch, network)
        print_head("link", "system", "median step of the second half, ms", "over Garrison's", "mean step after the first, ms", "over Garrison's")
        for name in options.links or list(LINKS)[:1]:
            link = LINKS[name]
            network.limit(dict.fromkeys([SERVER] if link.at_server else range(link.nodes), link.limit))
            runs = defaultdict(list)
            for _ in range(options.turns):
                for system, time in systems.items():
                    runs[system].append(time(link, options.steps or STEPS))
            print_steps(name, runs)

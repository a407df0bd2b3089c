"""The time of a round beside Flower's, and the memory of sites and their server."""

import shutil
import sys
from collections import defaultdict
from collections.abc import Callable, Sequence
from pathlib import Path
from statistics import median
from typing import NamedTuple

from federation import Federation, free_port
from processes import BIN, HERE
from tables import print_head, print_row, with_version

LOOPS = {
    "numpy_site": "NumPy site that changes `round.tensors` in place",
    "torch_site": "PyTorch site that sends its module",
    "copying_torch_site": "PyTorch site that sends `get_tensors(model)`",
}
CERTIFICATE = (
    "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 -subj /CN=peers"
    " -addext subjectAltName=IP:127.0.0.1 -keyout tls.key -out tls.crt"
)


class Cost(NamedTuple):
    """Seconds per round, the server's processor time until the first round and in the untimed ones, and a sample of the third model."""

    wall: float
    server: float
    client: float
    start: float
    warm_up: float
    sample: float


def start_garrison(run: Federation, roles: Sequence[str] = (), programs: Path = BIN) -> None:
    n, names = run.plan.n, [f"s{k}" for k in range(run.plan.n)]
    run.start("invite", programs / "garrison", "site", "invite", *names, "--federation", "fed", "--address", run.address)
    run.start_party("initial", "save_initial")
    run.wait(run.has_ended)
    options = (
        f"--sites fed --listen {run.address} --experiment tensors,file:initial.safetensors --aggregator median --f 1"
        f" --nb-workers {n} --min-sites {n} --lr 1 --step-timeout none --max-step {run.plan.rounds}"
        " --evaluation-delta -1 --evaluation-period -1 --export-dir out"
    )
    run.start("server", programs / "garrison", "train", *options.split())
    run.wait(run.is_listening)
    for k, role in enumerate(roles or ["numpy_site"] * n):
        run.start_party(str(k), role, k)


def start_with_tls(run: Federation, system: str) -> None:
    run.start("openssl", *CERTIFICATE.split())
    run.wait(run.has_ended)
    run.start_party("server", f"{system}_server")
    run.wait(run.is_listening)
    for k in range(run.plan.n):
        run.start_party(str(k), f"{system}_client", k)


def start_superlink(run: Federation) -> None:
    local = ["--insecure", "--host", "127.0.0.1", "--port"]
    # These two would otherwise be on all interfaces
    others = [f"--{api}-api-address=127.0.0.1:{free_port()}" for api in ("fleet", "control")]
    run.start("server", "flower-superlink", *local, run.plan.port, *others)
    run.wait(run.is_listening)
    for k in range(run.plan.n):
        run.start(str(k), "flower-supernode", *local, free_port(), "--superlink", run.address, f"--node-config=k={k}")
    (run.folder / "submit").mkdir()
    (run.folder / "submit/config.toml").write_text(
        f'[superlink]\ndefault = "here"\n[superlink.here]\naddress = "{run.address}"\ninsecure = true\n'
    )
    run.start("submit", "flwr", "run", shutil.copytree(HERE / "flower-app", run.folder / "rounds"), "here", "--stream")


def time_rounds(start: Callable[[Federation], None], n: int, d: int) -> Cost:
    # SuperLink starts a process for each message, so it has little to warm up
    warm, timed = (1, 1) if start is start_superlink else (2, 5)
    with Federation(n, d, warm + timed + 1) as run:
        start(run)
        run.wait(lambda: len(run.marks()) == run.plan.rounds)
        marks = run.marks()
    wall, server, client = ((marks[-1][k] - marks[warm][k]) / timed for k in range(3))
    return Cost(wall, server, client, marks[0][1], marks[warm][1] - marks[0][1], marks[2][3])


def beside_flower(turns: int, n: int = 4, d: int = 10**7) -> None:
    """After the first turn, only the form of Flower whose server takes less time goes on."""
    flowers = [f"{with_version('flwr')}, {form}" for form in ("`start_server`", "SuperLink without TLS")]
    systems: dict[str, Callable[[Federation], None]] = {
        "Garrison": start_garrison,
        flowers[0]: lambda run: start_with_tls(run, "flower"),
        flowers[1]: start_superlink,
        "the same bytes through bare TLS": lambda run: start_with_tls(run, "tls"),
    }
    costs = defaultdict(list)
    for _ in range(turns):
        for name, start in systems.items():
            costs[name].append(time_rounds(start, n, d))
        systems.pop(max(flowers, key=lambda name: costs[name][0].server), None)
    # The median of models and that of their differences round differently
    if any(abs(costs[name][0].sample - costs["Garrison"][0].sample) > 1e-5 for name in flowers):
        sys.exit("error: Garrison and Flower trained different models")
    print_costs(costs, "Garrison", n, d)


def beside_tls(turns: int, n: int = 4, d: int = 10**7, baseline: Path | None = None) -> None:
    """The server of another Garrison gets the same sites as this one's."""
    systems: dict[str, Callable[[Federation], None]] = {
        "Garrison": start_garrison,
        "bare TLS": lambda run: start_with_tls(run, "tls"),
    }
    if baseline:
        systems["baseline"] = lambda run: start_garrison(run, programs=baseline.absolute() / "bin")
    costs = defaultdict(list)
    for _ in range(turns):
        for name, start in systems.items():
            costs[name].append(time_rounds(start, n, d))
    if baseline and costs["baseline"][0].sample != costs["Garrison"][0].sample:
        sys.exit("error: the two Garrisons trained different models")
    print_costs(costs, "bare TLS", n, d)


def print_costs(costs: dict[str, list[Cost]], reference: str, n: int, d: int) -> None:
    columns = "round, s", "server, processor s", "one client, processor s", "server's start, processor s", "its rounds of warm-up, processor s"
    print_head(f"median, n = {n}, d = {d:,}", *columns, f"server over {reference}'s (range)")
    for name, own in costs.items():
        ratios = [cost.server / other.server for cost, other in zip(own, costs[reference])]
        seconds = (f"{median(cost[k] for cost in own):.2f}" for k in range(len(columns)))
        print_row(name, *seconds, f"{median(ratios):.2f} ({min(ratios):.2f}–{max(ratios):.2f})")


def measure_copies(d: int) -> dict[str, tuple[int, int, int]]:
    """The bytes of each process: at its peak, before it had a model, and in temporary files."""

    def observe() -> bool:
        for name in run.running:
            files[name] = max(files[name], run.temporary_bytes(name))
        return run.has_ended()

    files: dict[str, int] = defaultdict(int)
    with Federation(len(LOOPS), d, 3) as run:
        start_garrison(run, list(LOOPS))
        run.wait(observe)
        return {
            title: (run.peak_bytes[str(k)], int((run.folder / f"{k}.baseline").read_text()), files[str(k)])
            for k, title in enumerate(LOOPS.values())
        } | {"their server": (run.peak_bytes["server"], 0, files["server"])}


def copies(turns: int, d: int = 10**8) -> None:
    found = [measure_copies(d) for _ in range(turns)]
    print_head(f"d = {d:,}", "peak resident MB", "of these, Python's imports", "the rest, in copies", "temporary files, in copies")
    for title in found[0]:
        peak, baseline, files = (median(turn[title][k] for turn in found) for k in range(3))
        print_row(title, f"{peak / 1e6:,.0f}", f"{baseline / 1e6:,.0f}", f"{(peak - baseline) / (4 * d):.1f}", f"{files / (4 * d):.1f}")

"""Training steps and rules beside plain PyTorch and NumPy, and the machine's limit for each."""

from collections.abc import Sequence
from functools import partial
from itertools import product
from pathlib import Path
from typing import NamedTuple

from processes import BIN, CORES, Size, Timing, garrison, garrison_rules, peer
from short_runs import Side
from tables import Library, print_head, print_ratio, speed_up, with_version
from training import TRAININGS, Training, garrison_step

RULES_BY_SIZE = {Size(200, 40, 10**5): ["multi-krum", "nnm"], Size(20, 4, 10**6): ["multi-krum"]}
OPTIONS: dict[str, dict[str, object]] = {
    "multi-krum": {},
    "recommended": {"aggregator": None, "lr": None},
}
# Garrison's defence and the peer's, for the models that do not only have Multi-Krum
PAIRS = {
    "mlp": [("multi-krum", "multi-krum"), ("recommended", "recommended")],
    "cnnet": [("recommended", "average")],
}
# Parameters, and the multiply-adds of one example's gradient with direct convolutions
MODELS = {
    "mlp": (79_510, 159_800),
    "cnn": (431_080, 6_591_000),
    "cnnet": (1_756_426, 93_419_136),
    "cifar-resnet18": (11_173_962, 1_664_498_688),
}
SIDE = 2048
# The rows of both sizes take this much
MEGABYTES = 80


class Machine(NamedTuple):
    """Its peak rates per millisecond."""

    multiply_adds: float
    floats_read: float

    def limit(self, n: int, d: int, gradients: int = 0) -> str:
        """For the gradients' multiply-adds and all inner products, or for one reading of the rows."""
        ms, cause = max(
            ((gradients + n * (n + 1) // 2 * d) / self.multiply_adds, "multiply-adds"),
            (n * d / self.floats_read, "memory"),
        )
        return f"{ms:,.2f} ({cause})"


def fastest(script: str, words: Sequence[object], cases: Sequence[str]) -> tuple[Timing, str]:
    found = [(timing, case) for case, timing in peer(script, words, cases, CORES).items() if timing]
    if not found:
        raise SystemExit(f"error: the peer failed in {script}; the reason is above")
    return min(found)


def time_training(
    training: Training, pair: tuple[str, str], turns: int, folder: Path, machine: Machine, others: list[Path]
) -> None:
    defence, peer_defence = pair
    step = partial(garrison_step, training, folder, OPTIONS[defence])
    # Releases up to 0.4.0 lack the recommended defence
    able = [
        programs
        for programs in others
        if defence == "multi-krum" or "ensemble" in garrison("train", "--list", programs=programs).out
    ]
    sides: list[list[Timing]] = [[] for _ in [BIN, *able]]
    theirs, forms = [], training.forms
    for _ in range(turns):
        for side, programs in zip(sides, [BIN, *others]):
            side.append(step(programs))
        best, form = fastest("time_steps.py", [*training[:4], peer_defence], forms)
        theirs.append(best)
        forms = [form]
    d, per_example = MODELS[training.model]
    print_ratio(
        f"step of `{training.model}`, {defence} beside {peer_defence}, n = {training.n}, batch {training.batch} ({forms[0]})",
        sides[0],
        theirs,
        machine.limit(training.n, d, training.n * training.batch * per_example),
        *([speed_up(side, theirs) for side in sides[1:]] or ["-"] * len(others)),
    )


def time_size(size: Size, turns: int, folder: Path, machine: Machine, others: list[Path]) -> None:
    rules, rows = RULES_BY_SIZE[size], folder / f"rows-{size.n}-{size.d}"
    peers = [Library(name, size, rows) for name in ("torch", "numpy")]
    timed = []
    for turn in range(turns):
        timed.append([garrison_rules(rules, size, rows, programs) for programs in [BIN, *others]])
        for library in peers:
            library.take_turn(rules, turn == 0)
    for rule, library in product(rules, peers):
        ours, *rest = ([turn[rule] for turn in side] for side in zip(*timed))
        print_ratio(
            f"`{rule}`, n = {size.n}, d = {size.d:,} ({library.name})",
            ours,
            library.turns[rule],
            machine.limit(size.n, size.d),
            *(speed_up(side, library.turns[rule]) for side in rest),
        )


def measure_machine() -> Machine:
    return Machine(
        SIDE**3 / fastest("time_product.py", [SIDE], ["torch", "numpy"])[0].ms,
        MEGABYTES * 250_000 / fastest("time_reading.py", [], [str(MEGABYTES)])[0].ms,
    )


def beside_pytorch(turns: int, folder: Path, baseline: Path | None) -> None:
    others = [baseline / "bin"] if baseline else []
    # No archive of classes may be made beside a timed run
    for programs, verb in product([BIN, *others], ["train", "benchmark"]):
        Side(programs, {}).seconds([verb, "--help"], str(folder))
    machine = measure_machine()
    print_head(
        "work",
        "Garrison, ms",
        "peer, ms",
        "speed-up (range)",
        "peak MB of each",
        "limit, ms",
        *["the baseline's speed-up"] * len(others),
    )
    for training in TRAININGS:
        for pair in PAIRS.get(training.model, [("multi-krum", "multi-krum")]):
            time_training(training, pair, turns, folder, machine, others)
    for size in RULES_BY_SIZE:
        time_size(size, turns, folder, machine, others)
    print(f"\nThe peers are {with_version('torch')} and {with_version('numpy')}.")
    print(
        f"A product of large matrices makes {machine.multiply_adds / 1e6:.0f} billion multiply-adds per second."
    )
    print(f"A sum over {MEGABYTES} MB reads {4 * machine.floats_read / 1e6:.0f} GB per second.")

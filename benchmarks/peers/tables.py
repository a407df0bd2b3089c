"""The tables. Garrison and its peers take turns; a peer's first turn finds its fastest setting."""

import importlib.metadata
import sys
from collections import defaultdict
from collections.abc import Sequence
from importlib import import_module
from itertools import product
from pathlib import Path
from statistics import median

from processes import CORES, Size, Timing, garrison_rules, peer

libraries = import_module("libraries")


class Library:
    """One library's turns on the same rows."""

    def __init__(self, name: str, size: Size, rows: Path) -> None:
        self.name, self.size, self.rows = name, size, rows
        self.turns: dict[str, list[Timing]] = defaultdict(list)
        self.failures: dict[str, int] = defaultdict(int)
        self.fastest: dict[str, tuple[int, int]] = {}

    def take_turn(self, rules: Sequence[str], first: bool) -> None:
        found = defaultdict(list)
        for setting in product(range(len(libraries.LIBRARIES[self.name])), sorted({1, CORES})):
            form, threads = setting
            wanted = [rule for rule in rules if first or self.fastest.get(rule) == setting]
            for rule, timing in peer("time_rules.py", [self.name, form, self.rows, *self.size], wanted, threads).items():
                if timing:
                    found[rule].append((timing, setting))
                else:
                    self.failures[rule] += 1
        for rule, settings in found.items():
            best, self.fastest[rule] = min(settings)
            self.turns[rule].append(best)

    def cell(self, rule: str, ours: float) -> str:
        if not self.turns[rule]:
            return "failed" if self.failures[rule] else "-"
        ms = median(timing.ms for timing in self.turns[rule])
        failures = f", failed settings: {self.failures[rule]}" if self.failures[rule] else ""
        return f"{ms:.1f} ({ms / ours:.1f}x, threads: {self.fastest[rule][1]}{failures})"


def time_rules(
    rules: Sequence[str], names: Sequence[str], size: Size, turns: int, folder: Path
) -> tuple[dict[str, list[Timing]], list[Library]]:
    rows = folder / f"rows-{size.n}-{size.d}"
    ours, peers = defaultdict(list), [Library(name, size, rows) for name in names]
    for turn in range(turns):
        for rule, timing in garrison_rules(rules, size, rows).items():
            ours[rule].append(timing)
        for library in peers:
            library.take_turn(list(ours), turn == 0)
    return ours, peers


def with_version(library: str) -> str:
    try:
        return f"{library} {importlib.metadata.version(library)}"
    except importlib.metadata.PackageNotFoundError:
        return f"{library} (version unknown)"


def print_row(*cells: str) -> None:
    print("|", " | ".join(cells), "|", flush=True)


def print_head(*cells: str) -> None:
    print_row(*cells)
    print("|---" * len(cells) + "|", flush=True)


def shares(parts: Sequence[float], wholes: Sequence[float]) -> str:
    """The median and the range of the turns' ratios."""
    ratios = [part / whole for part, whole in zip(parts, wholes)]
    return f"{median(ratios):.2f} ({min(ratios):.2f}–{max(ratios):.2f})"


def speed_up(ours: Sequence[Timing], theirs: Sequence[Timing]) -> str:
    return shares([timing.ms for timing in theirs], [timing.ms for timing in ours])


def print_ratio(work: str, ours: Sequence[Timing], theirs: Sequence[Timing], *more: str) -> None:
    if len(theirs) < len(ours):
        sys.exit(f"error: the peer failed at {work}")
    print_row(
        work,
        *(f"{median(timing.ms for timing in side):,.2f}" for side in (ours, theirs)),
        speed_up(ours, theirs),
        " / ".join(f"{median(timing.megabytes for timing in side):,.0f}" for side in (ours, theirs)),
        *more,
    )


def beside_libraries(rules: Sequence[str], names: Sequence[str], size: Size, turns: int, folder: Path) -> None:
    ours, peers = time_rules(rules, names, size, turns, folder)
    print_head("median ms", f"Garrison (threads: {CORES})", *map(with_version, names))
    for rule, timings in ours.items():
        ms = median(timing.ms for timing in timings)
        print_row(rule, f"{ms:.1f}", *(library.cell(rule, ms) for library in peers))
    sides = [ours, *(library.turns for library in peers)]
    peaks = [max((timing.megabytes for timings in side.values() for timing in timings), default=0) for side in sides]
    print("\nPeak MB, in the same order:", "; ".join(f"{peak:,.0f}" for peak in peaks))
    print("", *(f"- {name}: {libraries.NOTES[name]}" for name in names), sep="\n")

"""Reads and draws the runs that a red team keeps. KeptRuns.java writes them."""

import json
import os
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from garrison._bridge.program import Program
from garrison._paths import local_path
from garrison._simulations.grid import label, option
from garrison._simulations.options import with_own_names
from garrison._simulations.score_names import is_own

ENDINGS = ".csv", ".pdf", ".png", ".svg"
STEPS = "--figure", "curves", "--columns", "defence"


def kept_runs(report: Path) -> Iterator[tuple[dict[str, Any], Path]]:
    """Yields each run's `rule`, `attack` and `seed`, and its folder."""
    for file in sorted(report.glob("redteam-runs/[!.]*/trial.json")):
        yield json.loads(file.read_bytes()), file.parent


def plot(
    folder: Path,
    history: list[dict[str, Any]],
    file: str | os.PathLike[str],
    metric: str | None,
    width: str | None,
    spread: str,
    figure: Sequence[str] = STEPS,
) -> Path:
    """Draws with `garrison sweep query`, and returns the file with the given ending, or the PDF."""
    path = local_path("file", file).absolute()
    if metric and is_own(metric) and any(metric in row for row in history):
        # The query knows a user's score by its direction, which a curve does not depend on
        metric = f"max:{metric}"
    words = query(folder, figure, out=path, metric=metric, width=width, spread=spread)
    # The query's table repeats what the red teams have printed
    Program(words, translate=lambda _: "").run(lambda *_: None)
    return path if path.suffix in ENDINGS else Path(f"{path}.pdf")


def query(folder: Path, figure: Sequence[str], **options: Any) -> list[str]:
    given = (f"--{name}={value}" for name, value in options.items() if value is not None)
    return ["sweep", "query", str(folder), *figure, *given]


def against(axes: Sequence[str], where: Mapping[str, Any]) -> list[str]:
    """The figure with a line for each defence along these axes, or without any along the steps."""
    if not axes:
        return [*STEPS, *_conditions(where)]
    return [*STEPS, "--against", *map(option, axes), *_conditions(_with_attack(axes, where))]


def heat_map(columns: str, where: Mapping[str, Any]) -> list[str]:
    conditions = _conditions(_with_attack([columns], where))
    return ["--figure", "map", "--columns", option(columns), *conditions]


def _with_attack(axes: Sequence[str], where: Mapping[str, Any]) -> Mapping[str, Any]:
    return where if "attack" in axes else {"attack": "worst", **where}


def _conditions(where: Mapping[str, Any]) -> list[str]:
    given = {name: value for name, value in where.items() if (name, value) != ("attack", "each")}
    words = [f"{option(name)}={with_own_names(label(value))}" for name, value in given.items()]
    return ["--where", *words] if words else []

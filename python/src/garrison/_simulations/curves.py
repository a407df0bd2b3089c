"""Reads and draws the runs that a red team keeps. KeptRuns.java writes them."""

import json
import os
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from garrison._bridge.program import Program
from garrison._paths import local_path
from garrison._simulations.score_names import is_own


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
) -> Path:
    """Draws with `garrison sweep query`, and returns the file with the given ending, or the PDF."""
    path = local_path("file", file).absolute()
    if metric and is_own(metric) and any(metric in row for row in history):
        # The query knows a user's score by its direction, which a curve does not depend on
        metric = f"max:{metric}"
    words = ["sweep", "query", str(folder), "--figure", "curves", "--columns", "defence"]
    options = {"out": path, "metric": metric, "width": width, "spread": spread}
    words += [f"--{name}={value}" for name, value in options.items() if value is not None]
    # The query's table repeats what the red teams have printed
    Program(words, translate=lambda _: "").run(lambda *_: None)
    return path if path.suffix in (".csv", ".pdf", ".png", ".svg") else Path(f"{path}.pdf")

"""What `simulate`, `redteam` and `advise` return, as read from the programs' outputs."""

import csv
import os
import re
from collections.abc import Callable, Container
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from garrison._simulations import curves
from garrison._simulations.options import number
from garrison._simulations.outcome import Outcome


@dataclass(frozen=True)
class PersonalModel:
    """What an honest worker has at the end of a simulation."""

    worker: int
    """Its number."""
    scores: dict[str, float]
    """Those of its model on its test set."""
    state: dict[Any, Any] = field(repr=False)
    """The last state of its client."""
    _build: Callable[[], Any] = field(repr=False)

    def model(self) -> Any:
        """Returns a copy of the trained module with this worker's local layers."""
        return self._build()


@dataclass(frozen=True)
class Simulation:
    """A finished run of `simulate`. Each list of rows fits `pandas.DataFrame`."""

    model: Any = field(repr=False)
    """A trained copy of the module, in evaluation mode."""
    history: list[dict[str, Any]] = field(repr=False)
    """A row for each evaluation, with its `step`, `loss`, any `accuracy`, and the other scores."""
    steps: list[dict[str, Any]] = field(repr=False)
    """A row for each step, as in `metrics.csv`."""
    result: dict[str, Any]
    """The fields of the result line."""
    folder: Path | None
    """The run's folder, with `report.html`. Without one, `history` and `steps` are empty."""
    outcome: Outcome | None = field(default=None, repr=False)
    """All that the run concluded. None only if an earlier release of Garrison made the run."""
    personal: list[PersonalModel] = field(default_factory=list, repr=False)
    """An entry for each honest worker, if workers are scored."""
    gradients: str | None = field(default=None, repr=False)
    """The way of the last step's gradients, like `"plain"` or `"vmap"`. None with a client."""
    _unshare: Callable[[], Any] | None = field(default=None, repr=False, compare=False)

    def __getattribute__(self, name: str) -> Any:
        # The module shares a large frozen base with the given one until somebody wants it
        if name == "model" and self._unshare is not None:
            self._unshare()
        return super().__getattribute__(name)


@dataclass(frozen=True)
class RedTeam:
    """The findings of `redteam`."""

    passed: bool
    """False if a run missed `require` or exceeded `max_attack_success`."""
    result: dict[str, Any]
    """The fields of the result line, like `worst-attack` and `worst-score`."""
    attacks: list[dict[str, Any]] = field(repr=False)
    """A row for each attack, as in `redteam-attacks.csv`. Only `scores` follows `metric`."""
    report: Path
    """The page `redteam.html`, beside the other files."""
    text: str = field(repr=False)
    """The printed tables, which also name the attacks that did not apply."""
    scores: list[dict[str, Any]] = field(default_factory=list, repr=False)
    """A row for each run of the defence or of a control, as in `redteam-scores.csv`."""
    history: list[dict[str, Any]] = field(default_factory=list, repr=False)
    """A row for each evaluation, with the run's `rule`, `attack` and `seed`, and the scores."""
    verdict: list[dict[str, Any]] = field(default_factory=list, repr=False)
    """A row for the defence and for each of its rivals, as in `redteam-verdict.csv`."""

    def read_notes(self) -> list[dict[str, Any]]:
        """Reads from the folder what rules and attacks gave to `note`.

        A row has the run as in `history`, and the columns of `plugin-notes.csv`.
        """
        folder = self.report.parent
        return kept_rows(folder, lambda run: csv_rows(run / "plugin-notes.csv", texts=["name"]))

    def plot(
        self,
        file: str | os.PathLike[str],
        *,
        metric: str | None = None,
        width: str | None = None,
        spread: str = "ci",
    ) -> Path:
        """Draws the curves of the defence and its controls, as `Comparison.plot` does."""
        return curves.plot(self.report.parent, self.history, file, metric, width, spread)


@dataclass(frozen=True)
class Advice:
    """The outcome of `advise`."""

    options: dict[str, Any] | None
    """The arguments for `simulate` with the best defence, or None if none can be advised."""
    ranking: list[dict[str, Any]] = field(repr=False)
    """A row for each defence, the best first, with the printed columns."""
    text: str = field(repr=False)
    """The printed tables, notes and warnings."""


def result_line(text: str) -> tuple[dict[str, Any], Path | None]:
    """Its fields, and the folder at its end."""
    fields, _, folder = re.findall("^result: (.*)", text, re.MULTILINE)[-1].partition(" dir=")
    pairs = re.findall(r"([^ =]+)=(\S+)", fields)
    return {key: number(value) for key, value in pairs}, Path(folder).absolute() if folder else None


def csv_rows(file: Path, texts: Container[str] = ()) -> list[dict[str, Any]]:
    """Cells that spell a number become one, except in the columns `texts`."""
    return [
        {key: cell if key in texts else number(cell) if cell else None for key, cell in row.items()}
        for row in csv.DictReader(_lines(file))
    ]


def evaluations(file: Path) -> list[dict[str, Any]]:
    rows = []
    for line in _lines(file):
        _, step, *scores = line.replace("top1-X-acc", "accuracy").split("\t")
        pairs = (score.split(":") for score in scores)
        rows.append({"step": int(step)} | {name: float(value) for name, value in pairs})
    return rows


def kept_rows(report: Path, read: Callable[[Path], list[dict[str, Any]]]) -> list[dict[str, Any]]:
    """The rows that `read` finds in the folder of each run of a red team, with that run's keys."""
    return [keys | row for keys, run in curves.kept_runs(report) for row in read(run)]


def first_table(text: str) -> list[dict[str, Any]]:
    head, *rows = (re.split(" {2,}", line.strip()) for line in text.split("\n\n")[0].splitlines())
    cells = ([None if cell == "-" else number(cell) for cell in row] for row in rows)
    return [dict(zip(head, row, strict=True)) for row in cells]


def _lines(file: Path) -> list[str]:
    """Options can turn a run's files off."""
    return file.read_text("utf-8").splitlines() if file.exists() else []

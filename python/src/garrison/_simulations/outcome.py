"""What a run concludes, as read from `outcome.json`."""

import json
import math
import os
from dataclasses import dataclass, field, fields
from pathlib import Path
from typing import Any, Literal

from garrison import _formats
from garrison._digests import check_digests
from garrison._errors import GarrisonError


@dataclass(frozen=True, init=False)
class Outcome:
    """What a run concluded. Later releases may add attributes."""

    step: int
    """The number of steps, including those before a resume."""
    skipped_steps: int = field(repr=False)
    """How many of them made no update."""
    scored_step: int | None = field(repr=False)
    """The step of the model that has the scores."""
    kept_step: int | None = field(repr=False)
    """The step of the model that `keep_best` chose."""
    scores: dict[str, float] = field(repr=False)
    """The scores, by the names that they have in `Simulation.history`."""
    baselines: dict[str, float] = field(repr=False)
    """The scores of the best constant answer, by the same names."""
    verdict: Literal["passed", "useless", "unknown"]
    """How the model compares with that answer."""
    verdict_reasons: list[str] = field(repr=False)
    """Why the model is useless."""
    warnings: list[str]
    """What may have harmed the training, and what the scores might hide."""
    attack_notes: list[str] = field(repr=False)
    """Remarks on a simulated attack."""
    notes: dict[str, str]
    """Further lines, by topic."""
    suspects: list[str] | None
    """The names of the sources and workers that look faulty. None without a folder."""
    workers: list[dict[str, Any]] = field(repr=False)
    """A row for each worker or site, with its `name`, `finding`, `influence` and `scores`."""
    privacy: dict[str, Any] | None
    """A private run's `epsilon` and `delta`, and whether they are only `simulated`."""
    degraded: dict[str, str] | None
    """The `kind` of failure and `why`, if the run did not do its work."""
    unused_share: float = field(default=0.0, repr=False)
    """The share of the training rows that a cluster's absent workers kept from the model."""
    sources: dict[str, Any] | None = field(default=None, repr=False)
    """With `--source`, the sources' `ranking`, and the `scores` beside pooled training."""

    members: dict[str, Any] | None = field(default=None, repr=False)
    """For sites and shards, the `count` of members and the `rows` that the model came from."""

    @staticmethod
    def read(folder: str | os.PathLike[str]) -> Outcome:
        """Reads the folder of a run that has ended. This needs no Java.

        Raises:
            GarrisonError: If the folder has no current `outcome.json`.
        """
        file = Path(folder, "outcome.json")
        ended = _load_run(Path(folder, "run.json")).get("ended")
        if not file.exists() or _load(file).get("ended") != ended:
            raise GarrisonError(
                f"{folder}: has no current outcome.json, since its run has not ended or an earlier"
                " release made it; garrison watch shows such a run"
            )
        outcome = read_outcome(file)
        check_digests(Path(folder), file.name)
        return outcome


def read_outcome(file: Path) -> Outcome:
    stored = _load(file)
    outcome = Outcome()
    try:
        _formats.check_format(file, stored["format"], _formats.OUTCOME)
        stored.setdefault("unused-share", 0.0)
        stored.setdefault("sources", None)
        stored.setdefault("members", None)
        stored["baselines"] = _scores(stored["baselines"])
        for scored in stored, *stored["workers"]:
            scored["scores"] = _scores(scored["scores"])
        if stored["privacy"] and stored["privacy"]["epsilon"] is None:
            stored["privacy"]["epsilon"] = math.inf
        for part in fields(outcome):
            object.__setattr__(outcome, part.name, stored[part.name.replace("_", "-")])
    except (AttributeError, KeyError, TypeError, ValueError) as error:
        raise _damaged(file) from error
    return outcome


def _scores(stored: dict[str, float | None]) -> dict[str, float]:
    return {
        key.replace("top1-X-acc", "accuracy"): math.nan if value is None else value
        for key, value in stored.items()
    }


def _load_run(file: Path) -> dict[str, Any]:
    run = _load(file)
    try:
        _formats.check_format(file, run.get("format", 1), _formats.RUN)
    except ValueError as error:
        raise _damaged(file) from error
    return run


def _load(file: Path) -> dict[str, Any]:
    try:
        stored = json.loads(file.read_bytes())
    except OSError as error:
        raise GarrisonError(f"{file}: {error.strerror}; name the folder of a run") from error
    except ValueError as error:
        raise _damaged(file) from error
    if not isinstance(stored, dict):
        raise _damaged(file)
    return stored


def _damaged(file: Path) -> GarrisonError:
    return GarrisonError(f"{file}: damaged; restore it, or name another folder")

"""A vote among any models' predictions, by the formulas of Plurality and BoundedMedian."""

import math
import numbers
from collections.abc import Callable, Hashable, Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

import numpy as np
from numpy.typing import ArrayLike, NDArray

from garrison._errors import GarrisonError


@dataclass(frozen=True, eq=False)
class Vote:
    """The result of `vote`. Each array has one entry per example.

    `prediction` holds the certified answers, and elsewhere None, or NaN in a regression. `winner`
    also holds the answers that are not `certified`. A classification has `lead`, and a regression
    has `low` and `high`. `missing` maps the name or position of each model that lacks any votes to
    their number.
    """

    prediction: NDArray[Any]
    winner: NDArray[Any]
    certified: NDArray[np.bool_]
    missing: dict[Hashable, int]
    lead: NDArray[np.int64] | None = None
    low: NDArray[np.float64] | None = None
    high: NDArray[np.float64] | None = None


def vote(
    predictions: Iterable[ArrayLike | None] | Mapping[Any, ArrayLike | None],
    *,
    f: int,
    classes: Iterable[Hashable] | None,
) -> Vote:
    """Lets separately trained models vote, of which up to `f` may be hostile. It needs no Java.

    `predictions` has a vector for each model, with one answer per example: in a list, by name, or
    as the columns of a DataFrame. `classes` lists the possible answers, and a tie goes to the
    first. With `classes=None`, the answers are numbers, and the result is their median.

    An unknown class and a number that is not finite are missing votes. So are all votes of a model
    that gives None, or a vector of another length than most models. Give None for a model that
    failed: leaving it out would overstate the certificate.
    """
    named = dict(predictions.items() if hasattr(predictions, "items") else enumerate(predictions))
    _check_models(named, f)
    if classes is None:
        return _median(*_ballots(named, _number), f)
    listed = [] if isinstance(classes, (int, str, set, frozenset)) else list(classes)
    positions = {name: k for k, name in enumerate(listed)}
    if len(positions) < max(2, len(listed)):
        raise GarrisonError(
            "classes: expected a list of at least two different classes, or None for a regression"
        )
    return _plurality(*_ballots(named, lambda answer: _position(answer, positions)), f, listed)


def _check_models(named: dict[Any, Any], f: int) -> None:
    if isinstance(f, bool) or not isinstance(f, (int, np.integer)) or f < 0:
        raise GarrisonError(f"f: expected a whole number from 0 on, got {f!r}")
    if len(named) <= 2 * f:
        raise GarrisonError(
            f"f={f} needs at least {2 * f + 1} models, got {len(named)}; give more, or a smaller f"
        )


def _position(answer: Any, positions: dict[Hashable, int]) -> float:
    try:
        return positions.get(answer, math.nan)
    except (TypeError, ValueError):
        # It cannot be hashed or compared, so it is no class
        return math.nan


def _number(answer: Any) -> float:
    try:
        return float(answer) if isinstance(answer, numbers.Real) else math.nan
    except (OverflowError, TypeError):
        return math.nan


def _vector(answers: Any) -> NDArray[Any] | None:
    try:
        array = np.asarray(answers, dtype=object if isinstance(answers, (list, tuple)) else None)
    except (TypeError, ValueError, RuntimeError):
        # What is no array at all is reported as missing
        return None
    return array.reshape(-1) if array.ndim and array.shape[1:] in ((), (1,)) else None


def _ballots(
    named: dict[Any, Any], read: Callable[[Any], float]
) -> tuple[NDArray[np.float64], dict[Hashable, int]]:
    """The votes by model and example, with NaN for a missing one, and the counts of those."""
    vectors = [_vector(answers) for answers in named.values()]
    lengths = [len(vector) for vector in vectors if vector is not None]
    rows = max(lengths, key=lengths.count, default=0)
    if 2 * lengths.count(rows) <= len(vectors):
        raise GarrisonError(
            "predictions: most models must give vectors of the same length; give one answer per"
            " example, and no probabilities"
        )
    votes = np.full((len(vectors), rows), np.nan)
    for own, vector in zip(votes, vectors, strict=True):
        if vector is not None and len(vector) == rows:
            # NumPy raises these for text that is not Unicode; the votes are reported as missing
            with suppress(SystemError, ValueError):
                own[:] = [read(answer) for answer in vector.tolist()]
    absent = ~np.isfinite(votes)
    if rows and absent.all():
        raise GarrisonError(
            "predictions: no answer is valid; list the models' answers in classes, or give"
            " classes=None for numbers"
        )
    votes[absent] = np.nan
    counts = zip(named, absent.sum(axis=1).tolist(), strict=True)
    return votes, {name: count for name, count in counts if count}


def _plurality(
    votes: NDArray[np.float64], missing: dict[Hashable, int], f: int, classes: list[Hashable]
) -> Vote:
    counts = np.stack([(votes == k).sum(axis=0) for k in range(len(classes))])
    best, most = counts.argmax(axis=0), counts.max(axis=0)
    order = np.arange(len(classes))[:, None]
    needed = np.where(order == best, 0, counts + (order < best)).max(axis=0)
    lead = most - needed - np.isnan(votes).sum(axis=0)
    # The entry after the classes stands for no answer
    names = np.fromiter([*classes, None], dtype=object)
    return Vote(
        prediction=names[np.where(lead >= f, best, -1)],
        winner=names[np.where(most > 0, best, -1)],
        certified=lead >= f,
        missing=missing,
        lead=lead,
    )


def _median(votes: NDArray[np.float64], missing: dict[Hashable, int], f: int) -> Vote:
    models, rows = votes.shape
    ordered = np.sort(votes, axis=0)
    cast = np.isfinite(votes).sum(axis=0)

    def middle(count: Any, shift: Any, outside: float) -> NDArray[np.float64]:
        mean = np.zeros(rows)
        for place in (count - 1) // 2 + shift, count // 2 + shift:
            value = ordered[np.clip(place, 0, models - 1), np.arange(rows)]
            # Halving first cannot overflow
            mean += np.where((place >= 0) & (place < cast), value, outside) / 2
        return mean

    winner = middle(cast, 0, np.nan)
    low, high = middle(models, cast - models - f, -np.inf), middle(models, f, np.inf)
    certified = np.isfinite(low) & np.isfinite(high)
    return Vote(np.where(certified, winner, np.nan), winner, certified, missing, low=low, high=high)

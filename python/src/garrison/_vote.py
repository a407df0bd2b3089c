"""A vote among any models' predictions, by the formulas of Plurality and BoundedMedian."""

import warnings
from collections.abc import Hashable, Iterable, Mapping
from dataclasses import dataclass
from typing import Any

import numpy as np
from numpy.typing import ArrayLike, NDArray

from garrison._errors import GarrisonError
from garrison._vote_answers import Classes, read_answers, read_number
from garrison._vote_rows import Rows

# The count holds arrays of classes × rows, so it takes the rows in blocks.
MAX_BLOCK_CELLS = 1 << 20


@dataclass(frozen=True, eq=False)
class Vote:
    """The result of `vote`. Each array has one entry per example.

    `prediction` holds the certified answers, and elsewhere None, or NaN in a regression. `winner`
    also holds the answers that are not `certified`. A classification has `lead`, and a regression
    has `low` and `high`. `missing` maps the name or position of each model that lacks any votes to
    their number; if names repeat, it uses positions. `index` has the pandas labels of the examples,
    if you gave them or more than f models share them.
    """

    prediction: NDArray[Any]
    winner: NDArray[Any]
    certified: NDArray[np.bool_]
    missing: dict[Hashable, int]
    lead: NDArray[np.int64] | None = None
    low: NDArray[np.float64] | None = None
    high: NDArray[np.float64] | None = None
    index: Any = None


def vote(
    predictions: Iterable[ArrayLike | None] | Mapping[Any, ArrayLike | None],
    *,
    f: int,
    classes: Iterable[Hashable] | None,
    index: Any = None,
) -> Vote:
    """Lets separately trained models vote, of which up to `f` may be hostile. It needs no Java.

    `predictions` has a vector for each model, with one answer per example: in a list, by name, or
    as the columns of a DataFrame. `classes` lists the possible answers, and a tie goes to the
    first. With `classes=None`, the answers are numbers, and the result is their median.

    An unknown class, a masked entry and a number that is not finite are missing votes. So are all
    votes of a model that gives None, or a vector of another length than most models. Give None for
    a model that failed: leaving it out would overstate the certificate.

    With `index`, the pandas Index of your input, each Series is matched to it by its labels.
    Without it, up to f Series whose index differs from the commonest are missing votes, and more
    are refused. Lists and arrays are read by position.
    """
    # Models count by position, since a liar may take another's name.
    pairs = list(predictions.items() if hasattr(predictions, "items") else enumerate(predictions))
    _check_models(len(pairs), f)
    names, models = zip(*pairs, strict=True)
    if len(set(names)) < len(names):
        names = tuple(range(len(names)))
    known = None if classes is None else Classes(classes)
    rows = Rows(models, f, index)
    votes = np.full((len(models), rows.count), np.nan)
    reasons = {}
    for k, answers in enumerate(models):
        try:
            places = rows.places(k)
            votes[k, places] = read_answers(answers, known.position if known else read_number)
        except Exception as error:
            # Whatever a model's answers raise, it must cost only that model's votes.
            reasons[k] = repr(str(error))[1:-1]
    missing = _report_missing(votes, names, reasons)
    if known is None:
        return _median(votes, missing, f, rows.index)
    return _plurality(votes, missing, f, known.names, rows.index)


def _check_models(models: int, f: int) -> None:
    if isinstance(f, bool) or not isinstance(f, (int, np.integer)) or f < 0:
        raise GarrisonError(f"f: expected a whole number from 0 on, got {f!r}")
    if models <= 2 * f:
        raise GarrisonError(
            f"f={f} needs at least {2 * f + 1} models, got {models}; give more, or a smaller f"
        )


def _report_missing(
    votes: NDArray[np.float64], names: tuple[Hashable, ...], reasons: dict[int, str]
) -> dict[Hashable, int]:
    """Counts each model's missing votes, and warns of the models that have lost all."""
    counts = [int(np.isnan(own).sum()) for own in votes]
    lost = [k for k, count in enumerate(counts) if count == votes.shape[1] > 0]
    if len(lost) == len(votes):
        remedy = "list the models' answers in classes, or give classes=None for numbers"
        if len(reasons) == len(votes):
            remedy = f"model {names[0]!r:.100}: {reasons[0]:.200}"
        raise GarrisonError(f"predictions: no answer is valid; {remedy}")
    for k in lost:
        reason = reasons.get(k, "none of its answers is valid; check their type and spelling")
        warnings.warn(f"model {names[k]!r:.100} is a missing vote: {reason:.200}", stacklevel=3)
    return {name: count for name, count in zip(names, counts, strict=True) if count}


def _count(votes: NDArray[np.float64], classes: int) -> tuple[NDArray[np.int64], ...]:
    """Returns each example's winner, its number of votes, and its lead."""
    rows = np.arange(votes.shape[1])
    # The last column counts the missing votes.
    tally = np.zeros((len(rows), classes + 1), np.int64)
    for own in votes:
        tally[rows, np.nan_to_num(own, nan=classes).astype(np.intp)] += 1
    counts = tally[:, :-1]
    best = counts.argmax(axis=1)
    most = counts[rows, best]
    counts[rows, best] = 0
    counts += np.arange(classes) < best[:, None]
    return best, most, most - counts.max(axis=1) - tally[:, -1]


def _plurality(
    votes: NDArray[np.float64],
    missing: dict[Hashable, int],
    f: int,
    classes: list[Hashable],
    index: Any,
) -> Vote:
    blocks = np.array_split(votes, 1 + votes.shape[1] * len(classes) // MAX_BLOCK_CELLS, axis=1)
    counted = [_count(block, len(classes)) for block in blocks]
    best, most, lead = (np.concatenate(parts) for parts in zip(*counted, strict=True))
    # The entry after the classes stands for no answer
    names = np.fromiter([*classes, None], dtype=object)
    return Vote(
        prediction=names[np.where(lead >= f, best, -1)],
        winner=names[np.where(most > 0, best, -1)],
        certified=lead >= f,
        missing=missing,
        lead=lead,
        index=index,
    )


def _median(votes: NDArray[np.float64], missing: dict[Hashable, int], f: int, index: Any) -> Vote:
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
    prediction = np.where(certified, winner, np.nan)
    return Vote(prediction, winner, certified, missing, low=low, high=high, index=index)

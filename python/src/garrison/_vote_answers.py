"""Turns one model's answers into votes. No other model has a part in that."""

import math
import numbers
import re
from collections.abc import Callable, Hashable, Iterable
from typing import Any

import numpy as np
from numpy.typing import NDArray

from garrison._errors import GarrisonError

BLOCK_ROWS = 1 << 16
MAX_EXACT_NUMBER = 1e15
MAX_LENGTH_WITH_COMMA = 64
WHOLE_NUMBER = re.compile(r"[-+]?(?:(?:0|[1-9]\d*)(?:[.,]0*)?|\d\.\d+[eE][-+]?\d+)", re.ASCII)
THOUSANDS = re.compile(r"[-+]?[1-9]\d{0,2},000")


def class_key(name: Hashable) -> Hashable:
    """Returns a value that is equal for all spellings of one class, as Java's ClassNames does."""
    if not isinstance(name, str):
        return name
    if name.lower() in ("true", "false"):
        return name.lower()
    if not WHOLE_NUMBER.fullmatch(name) or ("," in name and len(name) > MAX_LENGTH_WITH_COMMA):
        return name
    value = float(name.replace(",", "" if THOUSANDS.fullmatch(name) else "."))
    return str(int(value)) if value.is_integer() and abs(value) < MAX_EXACT_NUMBER else name


class Classes:
    """The caller's classes, in which the first spelling of a class names it."""

    def __init__(self, classes: Iterable[Hashable]) -> None:
        listed = [] if isinstance(classes, (int, str, set, frozenset)) else list(classes)
        if len(set(listed)) < len(listed) or len(set(map(class_key, listed))) < 2:
            raise GarrisonError(
                "classes: expected a list of at least two different classes, or None for a"
                " regression"
            )
        self.names: list[Hashable] = []
        self._positions: dict[Hashable, int] = {}
        for name in listed:
            position = self._positions.setdefault(class_key(name), len(self.names))
            self._positions[name] = position
            if position == len(self.names):
                self.names.append(name)

    def position(self, answer: Any) -> float:
        """Returns the position of an answer's class, or NaN if it has none."""
        try:
            exact = self._positions.get(answer)
            return self._positions.get(class_key(answer), math.nan) if exact is None else exact
        except (TypeError, ValueError):
            # It cannot be hashed or compared, so it is no class.
            return math.nan


def read_number(answer: Any) -> float:
    """Returns an answer of a regression, or NaN if it is no number."""
    try:
        return float(answer) if isinstance(answer, numbers.Real) else math.nan
    except (OverflowError, TypeError):
        return math.nan


def as_vector(answers: Any) -> NDArray[Any]:
    """Returns a vector or a single column as an array, and raises an error for anything else."""
    array = np.asarray(answers, dtype=object if isinstance(answers, (list, tuple)) else None)
    if not array.ndim or array.shape[1:] not in ((), (1,)):
        raise ValueError("it gave no vector with one answer per example")
    return array.reshape(-1)


def read_answers(answers: Any, read: Callable[[Any], float]) -> NDArray[np.float64]:
    """Returns a model's votes in its own order, with NaN for each missing one."""
    vector = as_vector(answers)
    votes = np.empty(len(vector))
    for start in range(0, len(vector), BLOCK_ROWS):
        block = slice(start, start + BLOCK_ROWS)
        votes[block] = [read(answer) for answer in vector[block].tolist()]
    if isinstance(answers, np.ma.MaskedArray):
        votes[np.ma.getmaskarray(answers).reshape(-1)] = np.nan
    votes[np.isinf(votes)] = np.nan
    return votes

"""Collects what a rule or an attack reports. PythonNotes.java and PythonPart.java receive it."""

import re
import reprlib
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any

import numpy as np
from numpy.typing import NDArray

from garrison._bridge.connection import Value
from garrison._bridge.rows import is_tensor
from garrison._errors import GarrisonError

# These two are as in StepNotes.java and NoteSink.java
_NAME = re.compile(r"\w[\w./:-]{0,199}")
_NO_WORKER = -1


def note(name: str, value: Any) -> None:
    """Records a number from within a rule, pre-aggregator or colluding attack of a simulation.

    `value` is a number for the step, or a dictionary with numbers by worker. It may also be a
    sequence with a number for each row that a rule got, or for each attacker. An attack's names
    get the prefix `attack/`. Trials, other threads and calls outside a simulation record nothing.
    """
    if not (isinstance(name, str) and _NAME.fullmatch(name)):
        raise GarrisonError(
            f"note {name!r}: expected a name like trust or norm/layer-1, of up to 200 letters,"
            " digits and _ . / : -"
        )
    if (notes := _current.get()) is not None:
        notes.add(name, value)


def exclude(rows: Any) -> None:
    """Says from within a rule which of its rows have no part in the result.

    `rows` has their numbers in the matrix that the rule got, or True for each of them and False
    for each other one. Numbers that repeat, or that may be a mask of 0 and 1, are refused. Several
    calls add up. This changes no result: the rule itself must leave those rows out. A call from an
    attack, from another thread or outside Garrison does nothing.
    """
    if (notes := _current.get()) is not None:
        notes.exclude(rows)


class Notes:
    """The notes for one request of the JVM."""

    def __init__(
        self,
        row_workers: Sequence[int],
        other_workers: Sequence[int] = (),
        takes_exclusions: bool = False,
    ) -> None:
        self._takes_exclusions = takes_exclusions
        self.has_exclusions = False
        self._row_workers = list(row_workers)
        self._known = {*row_workers, *other_workers}
        self._is_repeated = False
        self.message: list[Value] = []
        """Precedes the status of the answer."""

    @contextmanager
    def collecting(self) -> Iterator[None]:
        """Collects during the first call only, since any further one is a check."""
        token = _current.set(None if self._is_repeated else self)
        self._is_repeated = True
        try:
            yield
        finally:
            _current.reset(token)

    def add(self, name: str, value: Any) -> None:
        if isinstance(value, Mapping):
            if unknown := [worker for worker in value if worker not in self._known]:
                raise GarrisonError(
                    f"note {name!r}: expected this step's workers as keys, got {unknown[0]!r}"
                )
            workers = [int(worker) for worker in value]
            numbers = _doubles(name, list(value.values()))
        else:
            numbers = _doubles(name, value)
            workers = self._row_workers if numbers.ndim else [_NO_WORKER]
        if numbers.ndim > 1 or numbers.size != len(workers):
            raise GarrisonError(
                f"note {name!r}: expected a number, or one for each of {len(workers)} workers, got"
                f" shape {numbers.shape}"
            )
        bits = numbers.reshape(-1).view(np.int64).tolist()
        self.message += ["note", name, workers, *bits]

    def exclude(self, rows: Any) -> None:
        # An attack may try its rows on the user's rule
        if self._takes_exclusions:
            self.has_exclusions = True
            self.message += ["excluded", _row_numbers(rows, len(self._row_workers))]


_current: ContextVar[Notes | None] = ContextVar("notes", default=None)


def _row_numbers(rows: Any, count: int) -> list[int]:
    listed = list(rows) if isinstance(rows, set | frozenset | Iterator) else rows
    expected = f"exclude: expected numbers of rows from 0 to {count - 1}, or {count} booleans"
    try:
        given = np.asarray(_without_tensors(listed))
    except ValueError as error:
        raise GarrisonError(expected) from error
    is_sequence = given.ndim > 0 and not isinstance(rows, set | frozenset)
    given = np.atleast_1d(given)
    if given.dtype == bool and given.shape == (count,):
        given = np.flatnonzero(given)
    if not given.size:
        return []
    if given.ndim > 1 or given.dtype.kind not in "iu" or given.min() < 0 or given.max() >= count:
        raise GarrisonError(f"{expected}, got {reprlib.repr(given.tolist())}")
    numbers = [int(row) for row in given]
    may_be_mask = is_sequence and len(numbers) == count and max(numbers) <= 1
    if may_be_mask or len(set(numbers)) < len(numbers):
        raise GarrisonError(
            f"exclude: {reprlib.repr(numbers)} repeats a row or may be a mask; give a mask as"
            " booleans, like mask != 0, or the rows' numbers as a set"
        )
    return numbers


def _doubles(name: str, value: Any) -> NDArray[np.float64]:
    try:
        return np.asarray(_without_tensors(value)).astype(np.float64, casting="same_kind")
    except (TypeError, ValueError) as error:
        raise GarrisonError(
            f"note {name!r}: expected real numbers, got {type(value).__name__}"
        ) from error


def _without_tensors(value: Any) -> Any:
    if isinstance(value, list | tuple):
        return [_without_tensors(item) for item in value]
    return value.tolist() if is_tensor(value) else value

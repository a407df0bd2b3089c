"""Collects the numbers that a rule or an attack notes. PythonNotes.java receives them."""

import re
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


class Notes:
    """The notes for one request of the JVM."""

    def __init__(self, row_workers: Sequence[int], other_workers: Sequence[int] = ()) -> None:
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


_current: ContextVar[Notes | None] = ContextVar("notes", default=None)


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

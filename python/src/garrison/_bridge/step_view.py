"""Asks the JVM questions while it waits for the result of a user's rule or attack."""

import math
from collections.abc import Callable
from typing import Any

import numpy as np
from numpy.typing import NDArray

from garrison._bridge.connection import Connection, Value
from garrison._bridge.jvm import failure
from garrison._bridge.rows import floats
from garrison._bridge.tensor_parts import in_form
from garrison._errors import GarrisonError

Answer = Callable[[str, Connection], bool]
"""Serves a request that the JVM makes before it replies. Returns False for an unknown one."""
Shapes = dict[str, tuple[int, ...]]
type _Floats = NDArray[np.float32]


class StepView:
    """The base of the views that are valid during one call."""

    _length: int
    _device: Any = None
    """That of the rows which it returns; None for arrays."""

    def __init__(self, name: str, jvm: Connection, answer: Answer) -> None:
        self._name, self._answer = name, answer
        self._jvm: Connection | None = jvm
        self._failure: BaseException | None = None

    def _row(self, name: str, given: Any) -> _Floats:
        if (row := floats(given)).shape != (self._length,):
            raise GarrisonError(f"{name}: expected shape ({self._length},), got {row.shape}")
        return row

    def _shown(self, values: _Floats) -> _Floats:
        """Gives a part that takes tensors a tensor."""
        shown: _Floats = in_form(values, self._device)
        return shown

    def _ask(self, *question: Value, rows: Any = None) -> tuple[tuple[int, ...], _Floats]:
        jvm, self._jvm = self._connection(), None
        try:
            jvm.write(*question, rows=[] if rows is None else [rows])
            while (status := jvm.read_text()) != "ok":
                if not self._answer(status, jvm):
                    raise failure(status, jvm.read_text())
            answer = jvm.read_ints(), jvm.read_array(jvm.read_int())
        except BaseException as error:
            # The JVM is left within a request, even if the caller catches this
            self._failure = error
            raise
        self._jvm = jvm
        return answer

    def _connection(self) -> Connection:
        if self._jvm is None:
            raise self._failure or GarrisonError(
                f"{self._name}: a view serves one step and one thread; use that of this call"
            )
        return self._jvm

    def __getstate__(self) -> dict[str, Any]:
        """Leaves out the connection, so that an object may keep a view among its attributes."""
        return vars(self) | {"_jvm": None, "_answer": None, "_device": None}


def slices(shapes: Shapes) -> dict[str, slice]:
    """Returns where each tensor lies in a row."""
    found, start = {}, 0
    for name, shape in shapes.items():
        found[name] = slice(start, start := start + math.prod(shape))
    return found

"""The rows of one call of a user's part, and its results. The other end is CarriedRows.java."""

from collections.abc import Sequence
from functools import cached_property
from typing import TYPE_CHECKING, Any

import numpy as np

from garrison._bridge.connection import Connection, Value
from garrison._bridge.rows import floats
from garrison._bridge.tensor_parts import copied, in_form

if TYPE_CHECKING:
    from garrison._device.memory import Memory


class CarriedRows:
    """They lie in PyTorch's memory, or else they travel with the request."""

    def __init__(
        self, jvm: Connection, shape: tuple[int, int], memory: Memory | None, device: Any
    ) -> None:
        """Reads the end of a request. The part takes tensors on `device`, or for None arrays."""
        self._given, self._results = jvm.read_ints(), jvm.read_ints()
        self._memory = memory if self._given else None
        self.shape, self.device = shape, device
        size = 0 if self._given else shape[0] * shape[1]
        self._travelled, state = np.split(jvm.read_array(size + jvm.read_int()), [size])
        self.state = state.astype("<u2").tobytes()
        """That of PythonMemory.java."""

    @cached_property
    def rows(self) -> Any:
        """A matrix in the part's form."""
        return in_form(self._matrix(), self.device)

    def copy(self) -> Any:
        """Another such matrix, which the part may change."""
        return in_form(self._matrix(), self.device) if self._given else copied(self.rows)

    def _matrix(self) -> Any:
        if self._memory is None:
            return self._travelled.reshape(self.shape)
        return self._memory.matrix(self._given)

    def answer(self, jvm: Connection, values: Sequence[Value], results: Any, state: bytes) -> None:
        """Ends the call with a matrix of results."""
        # Two bytes make a float, since four could make a NaN. A pickle ignores the padding.
        pairs = floats(np.frombuffer(state + bytes(len(state) % 2), "<u2"))
        sent = [pairs]
        if self._memory is None:
            sent.insert(0, floats(results))
        else:
            for slot, row in zip(self._results, results, strict=False):
                self._memory.new(slot, len(row)).copy_(in_form(row, self._memory.device))
        jvm.write(*values, len(results), pairs.size, rows=sent)

"""Notices a result that comes from `np.empty` and was not fully written."""

from collections.abc import Callable
from typing import Any

import numpy as np
from numpy.typing import NDArray

from garrison._bridge.carried_rows import CarriedRows
from garrison._errors import GarrisonError

# A NaN that no computation produces by itself, but that sums and conversions pass on
_MARKER_BITS = 0x7FDA5A5A
_MARKER = np.array(_MARKER_BITS, np.uint32).view(np.float32)
_CHECKED_CALLS = 8
_MAX_VALUES = 2**20
_BLOCKS = 4


class UnwrittenCheck:
    """Frees marked arrays before the first calls, since the allocator tends to reuse them."""

    def __init__(self, name: str) -> None:
        self._name = name
        self.is_on = True
        self._calls = 0

    def around(self, call: Callable[[], Any], values: int, inputs: CarriedRows) -> Any:
        """Makes a call whose result probably has that many values."""
        self._calls += 1
        is_due = self.is_on and self._calls <= _CHECKED_CALLS and inputs.device is None
        if not is_due or values > _MAX_VALUES or _has_marker(inputs.rows):
            return call()
        blocks = [np.full(values, _MARKER, kind) for kind in _BLOCKS * ["f4", "f8"]]
        blocks.clear()
        result = call()
        if _has_marker(result):
            raise GarrisonError(
                f"{self._name}: leaves elements of its result unwritten, or adds to what they held"
                " before; start from np.zeros instead of np.empty"
            )
        return result


def _has_marker(rows: NDArray[np.float32]) -> bool:
    return bool((rows.view(np.uint32) == _MARKER_BITS).any())

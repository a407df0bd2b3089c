"""Reads the containers in which a Rule is given its rows."""

import sys
from collections.abc import Iterable
from typing import Any

import numpy as np
from numpy.typing import NDArray

from garrison._errors import GarrisonError

_ONE_ARRAY = "rows: expected one array each; flatten and join its layers"


def unpack(rows: Any, workers: Iterable[int] | None) -> tuple[list[Any], list[int]]:
    """The rows and their senders, also from containers that iterate over keys or columns."""
    if _is_mapping(rows):
        keys = list(rows.keys())
        if workers is not None or not all(isinstance(key, int | np.integer) for key in keys):
            raise GarrisonError(
                "rows: a mapping needs workers' numbers as keys, and no other `workers`;"
                " pass list(rows.values()) if each value is one worker's row"
            )
        rows, workers = [rows[key] for key in keys], keys
    elif hasattr(rows, "columns"):
        rows = np.asarray(rows)
    try:
        each = iter(rows)
    except TypeError:
        raise GarrisonError(f"rows: expected several, got one {type(rows).__name__}") from None
    given = list(each)
    try:
        return given, list(range(len(given)) if workers is None else map(int, workers))
    except (TypeError, ValueError):
        raise GarrisonError(f"workers: expected a number for each row, got {workers!r}") from None


def is_tensor(row: Any) -> bool:
    return "torch" in sys.modules and isinstance(row, sys.modules["torch"].Tensor)


def floats(row: Any) -> NDArray[np.float32]:
    if _is_mapping(row):
        raise GarrisonError(_ONE_ARRAY)
    if is_tensor(row):
        row = (row.float() if row.is_floating_point() else row).to_dense().numpy(force=True)
    try:
        array = np.asarray(row)
    except (RuntimeError, TypeError, ValueError) as error:
        raise GarrisonError(_ONE_ARRAY) from error
    if not np.can_cast(array.dtype, np.float32, "same_kind"):
        raise GarrisonError(
            f"rows: expected real numbers, got {array.dtype}; convert each to a dense float array"
        )
    # What overflows becomes infinite, which the rules expect.
    with np.errstate(over="ignore"):
        return np.require(array, np.float32, ["C", "A"])


def _is_mapping(value: Any) -> bool:
    """Not all are a Mapping, like PyTorch's ParameterDict. Pandas' arrays have keys too."""
    return hasattr(value, "keys") and not hasattr(value, "ndim")

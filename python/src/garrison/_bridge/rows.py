"""Reads the containers in which rules and attacks are given their rows."""

import math
import sys
from collections.abc import Callable, Iterable, Sequence
from typing import Any

import numpy as np
from numpy.typing import NDArray

from garrison._device.choice import keeps_rows
from garrison._errors import GarrisonError
from garrison._statistics import is_statistic

_ONE_ARRAY = "rows: expected one array or state_dict each; flatten and join its layers"


class Rows:
    """Rows of one form, as arrays that are sent end to end, and the way back to that form.

    The counters and running statistics of a state_dict are kept apart from its weights.
    """

    def __init__(
        self,
        given: Sequence[Any],
        stacked: bool = False,
        may_stay: Callable[[Any], bool] = lambda _: False,
    ) -> None:
        """`may_stay` says whether tensors on a device can be lent where they lie."""
        self._stacked = stacked
        self._first = _layers(given[0])
        first = next(filter(is_tensor, self._first.values()), None)
        self.device = "cpu" if first is None else first.device
        self.are_lent = first is not None and may_stay(self.device) and _gain(given, self.device)
        """Whether the weights are tensors, and not arrays."""
        read = _float_tensor if self.are_lent else floats
        arrays = [{name: read(part) for name, part in _layers(row).items()} for row in given]
        self._shapes = {name: tuple(array.shape) for name, array in arrays[0].items()}
        for k, row in enumerate(arrays):
            self._compare(k, row)
        self._state = [
            name
            for name in self._shapes
            if name is not None and (_is_counter(name, given) or is_statistic(name))
        ]
        self._weights = [name for name in self._shapes if name not in self._state]
        self.weights = [[row[name] for name in self._weights] for row in arrays]
        self.statistics = [join(floats(row[name]) for name in self._state) for row in arrays]
        self.length = sum(math.prod(part.shape) for part in self.weights[0])
        if not 0 < self.length < 2**29:
            raise GarrisonError(f"rows: expected 1 to 2^29 - 1 values each, got {self.length}")

    def _compare(self, k: int, row: dict[str | None, Any]) -> None:
        if differing := row.keys() ^ self._shapes.keys():
            names = sorted(name for name in differing if name is not None)
            raise GarrisonError(f"rows[{k}]: expected the names of rows[0], but {names[:3]} differ")
        for name, shape in self._shapes.items():
            if row[name].shape != shape:
                where = f"rows[{k}]" if name is None else f"rows[{k}][{name!r}]"
                raise GarrisonError(
                    f"{where}: expected shape {shape}, got {tuple(row[name].shape)}"
                )

    def layers(self) -> tuple[list[int], list[int]]:
        """The size of each layer, and whether it is a matrix. A plain array is one matrix."""
        shapes = [self._shapes[name] for name in self._weights if all(self._shapes[name])]
        are_matrices: list[int] = [len(shape) > 1 or None in self._shapes for shape in shapes]
        return list(map(math.prod, shapes)), are_matrices

    def flat_tensor(self, k: int) -> Any:
        """The weights of a row that is lent. A plain tensor is not copied."""
        parts = [part.reshape(-1) for part in self.weights[k]]
        return parts[0] if len(parts) == 1 else sys.modules["torch"].cat(parts)

    def one(self, weights: Any, statistics: NDArray[np.float32]) -> Any:
        """Flat values as a row like the given ones."""
        parts = {}
        for names, values in (self._weights, weights), (self._state, statistics.copy()):
            for name in names:
                size = math.prod(self._shapes[name])
                part, values = values[:size], values[size:]
                parts[name] = _like(self._first[name], part.reshape(self._shapes[name]))
        return parts[None] if None in parts else {name: parts[name] for name in self._shapes}

    def several(self, weights: Any, statistics: NDArray[np.float32]) -> Any:
        """A matrix as rows: in one array if the given ones were, and otherwise in a list."""
        if self._stacked and None in self._shapes:
            return _like(self._first[None], weights.reshape(len(weights), *self._shapes[None]))
        return [self.one(row, statistics) for row in weights]


def join(arrays: Iterable[NDArray[np.float32]]) -> NDArray[np.float32]:
    return np.concatenate([np.empty(0, np.float32), *(array.ravel() for array in arrays)])


def _layers(row: Any) -> dict[str | None, Any]:
    if not _is_mapping(row):
        return {None: row}
    if not all(isinstance(name, str) for name in list(row.keys())):
        raise GarrisonError(_ONE_ARRAY)
    return dict(row)


def _is_counter(name: str, rows: Sequence[Any]) -> bool:
    """Whether most rows have integers there: a liar must not take a layer from the rule."""
    integers = sum(
        not part.is_floating_point() if is_tensor(part) else np.asarray(part).dtype.kind in "biu"
        for part in (row[name] for row in rows)
    )
    return 2 * integers > len(rows)


def _gain(rows: Sequence[Any], device: Any) -> bool:
    """Whether all rows consist of plain real tensors on a device that is to keep them."""
    length = sum(part.numel() for part in _layers(rows[0]).values() if is_tensor(part))
    if not keeps_rows(device, length):
        return False
    torch = sys.modules["torch"]
    return all(
        type(part) in (torch.Tensor, torch.nn.Parameter)
        and part.device == device
        and not part.is_complex()
        for row in rows
        for part in _layers(row).values()
    )


def _float_tensor(tensor: Any) -> Any:
    return tensor.detach().to_dense().float()


def _like(given: Any, values: Any) -> Any:
    if is_tensor(values) or not is_tensor(given):
        return values
    return sys.modules["torch"].from_numpy(values).to(given.device)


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
    except TypeError, ValueError:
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

"""The Java rules on arrays."""

import sys
import threading
from collections.abc import Iterable, Sequence
from typing import Any, NoReturn

import numpy as np
from numpy.typing import NDArray

from garrison._errors import GarrisonError, NotEnoughRows
from garrison._jvm import jvm
from garrison._rows import floats, is_tensor, unpack


class Rule:
    """An aggregation rule for n workers, of which up to f are Byzantine.

    `spec` names it as the command line does, behind any pre-aggregators: "nnm trimmed-mean",
    "multi-krum,m:5". Each call is one step, and rules with memory keep it between calls.
    """

    excluded: tuple[int, ...]
    """The workers whose rows the last call left out whole."""

    def __init__(self, spec: str, n: int, f: int, *, seed: int = 0) -> None:
        if not isinstance(spec, str):
            raise GarrisonError(f'spec: expected a name like "median", got {type(spec).__name__}')
        for name, value, bits in ("n", n, 32), ("f", f, 32), ("seed", seed, 64):
            limit = 2 ** (bits - 1)
            if not isinstance(value, int | np.integer) or not -limit <= int(value) < limit:
                raise GarrisonError(f"{name}: expected an integer of {bits} bits, got {value!r}")
        self.spec, self.n, self.f = spec, n, f
        self.excluded = ()
        self._jvm = jvm()
        self._id = self._jvm.create(self, spec, n, f, seed)
        self._lock = threading.Lock()

    def __reduce__(self) -> NoReturn:
        raise GarrisonError(f"{self!r} lives in the JVM and cannot be copied; make another")

    def __repr__(self) -> str:
        return f"Rule({self.spec!r}, n={self.n}, f={self.f})"

    def __call__(self, rows: Iterable[Any], workers: Sequence[int] | None = None) -> Any:
        """The aggregate of up to n rows of one shape, in float32. The rows are not modified.

        PyTorch's tensors give a tensor on their device, and anything else a NumPy array.
        `workers` numbers the rows' senders, which rules with memory need when some are absent.
        A mapping from those numbers to rows gives both.
        """
        given, ids = unpack(rows, workers)
        arrays = [floats(row) for row in given]
        self._jvm.check_owner()
        with self._lock:
            self.excluded = ()
            self._check(arrays, ids)
            ordered = [arrays[k] for k in np.argsort(ids)]
            result, self.excluded = self._jvm.aggregate(self._id, ordered, sorted(ids))
        if is_tensor(given[0]):
            return sys.modules["torch"].from_numpy(result).to(given[0].device)
        return result

    def _check(self, rows: list[NDArray[np.float32]], ids: list[int]) -> None:
        if not rows:
            raise NotEnoughRows(f"{self.spec}: got no rows")
        if len(rows) > self.n:
            raise GarrisonError(f"{self.spec}: expected at most n={self.n} rows, got {len(rows)}")
        if not len(ids) == len(set(ids)) == len(rows) or min(ids) < 0 or max(ids) >= 2**31:
            raise GarrisonError(
                f"workers: expected {len(rows)} different numbers from 0 to 2^31 - 1, got {ids}"
            )
        for k, row in enumerate(rows):
            if row.shape != rows[0].shape:
                raise GarrisonError(f"rows[{k}]: expected shape {rows[0].shape}, got {row.shape}")
        if not 0 < rows[0].nbytes < 2**31:
            raise GarrisonError(f"rows: expected 1 to 2^29 - 1 values each, got {rows[0].size}")

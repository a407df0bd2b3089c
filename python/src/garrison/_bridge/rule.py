"""The Java rules and pre-aggregators on arrays."""

from collections.abc import Callable, Iterable, Sequence
from typing import Any

import numpy as np
from numpy.typing import NDArray

from garrison._bridge.rows import Rows
from garrison._bridge.served import Served
from garrison._errors import GarrisonError


class Rule(Served):
    """An aggregation rule for n workers, of which up to f are Byzantine.

    `spec` names it as the command line does, behind any pre-aggregators: "nnm trimmed-mean",
    "multi-krum,m:5". Each call is one step, and rules with memory keep it between calls.
    The default is the recommended chain, whose clipping, momentum, decay, class weights and falling
    learning rate are up to your own training loop.

    `spec` may also be a function or a callable object, or a list of those and names that ends with
    the rule. A function gets the finite rows as a NumPy matrix, and returns one row, or a matrix
    if it is a pre-aggregator. If it has a parameter `f`, that is the declared f less the number of
    rows that were not finite. A parameter `workers` gets a list with each row's worker. In a
    simulation, a parameter `weights` without a default gets each row's weight.
    """

    _KIND = "rule"

    excluded: tuple[int, ...]
    """The workers whose rows the last call left out whole."""

    def __init__(
        self,
        spec: str | Callable[..., Any] | Sequence[Any] = "winsorize caf",
        n: int | None = None,
        f: int | None = None,
        *,
        seed: int = 0,
    ) -> None:
        if n is None or f is None:
            raise GarrisonError("n, f: expected both as integers, as in Rule(n=10, f=2)")
        super().__init__(spec, n, f, seed)
        self.excluded = ()

    def __call__(self, rows: Iterable[Any], workers: Sequence[int] | None = None) -> Any:
        """The aggregate of up to n rows of one shape, in float32. The rows are not modified.

        PyTorch's tensors give a tensor on their device, state_dicts a dictionary, and anything
        else a NumPy array. A state_dict's counters and running statistics get their median.
        `workers` numbers the rows' senders, which rules with memory need when some are absent.
        A mapping from those numbers to rows gives both.
        """
        self.excluded = ()
        given, ids = self._read(rows, workers)
        with self._turn():
            self.excluded, result = self._step(given, ids, count=1)
        return given.one(result[0], median_statistics(given))


class PreAggregator(Served):
    """One or more pre-aggregators without a rule, like "nnm", "arc bucketing" or a function."""

    _KIND = "pre-aggregator"

    workers: tuple[int, ...]
    """The numbers of the rows that the last call returned, in rising order."""

    def __init__(
        self, spec: str | Callable[..., Any] | Sequence[Any], n: int, f: int, *, seed: int = 0
    ) -> None:
        super().__init__(spec, n, f, seed)
        self.workers = ()

    def __call__(self, rows: Iterable[Any], workers: Sequence[int] | None = None) -> Any:
        """The rows that a rule would get, which may be fewer. The arguments are a `Rule`'s.

        Rows in one array or tensor give one, and any others give a list.
        """
        given, ids = self._read(rows, workers)
        with self._turn():
            self.workers, result = self._step(given, ids)
        return given.several(result, median_statistics(given))


def median_statistics(rows: Rows) -> NDArray[np.float32]:
    reports = rows.statistics
    return Rule("median", len(reports), 0)(reports) if reports[0].size else reports[0]

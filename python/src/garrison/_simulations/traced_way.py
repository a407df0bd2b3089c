"""Repeats the kernels of a vectorized way without `vmap` and autograd, which take half its time."""

import logging
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

import torch
from torch import Tensor
from torch.overrides import TorchFunctionMode

from garrison._simulations.flat_model import Batch
from garrison._simulations.gradient_ways import Batches, Results, Vectorized, form

LOG = logging.getLogger("garrison")
# A trace costs as much as it saves in about so many steps
_STEPS_BEFORE_TRACE = 100
_VALUES = int, float, str, type(None), type(...), torch.dtype, torch.device, torch.memory_format


class _Trace(NamedTuple):
    kernels: Callable[..., None]
    calls: list[Any]
    """What the model and the loss asked of PyTorch, for one batch."""
    constants: list[Tensor]
    """Those that `calls` names by their ids."""


class Traced:
    """Has the bits of the given way, so it does not matter at which steps a trace serves.

    A trace holds Python's numbers and branches fixed. So after any other code of the user's, a
    step calls the loss on one batch, and drops the trace unless it sees the same calls and numbers.
    """

    def __init__(self, way: Vectorized) -> None:
        self.way = way
        self._steps: Counter[Any] = Counter()
        self._traces: dict[Any, _Trace] = {}
        self._checked: tuple[Any, int | None] | None = None

    def compute(self, state: Tensor, batches: Batches, out: Results) -> None:
        stacked = batches.stacked()
        batches = replace(batches, stacked=lambda: stacked)
        if stacked is None or form(stacked, 1) != self.way.checked_form:
            self.way.compute(state, batches, out)
            return
        tensors = _tensors(state, stacked, out)
        key = batches.count, *(tensor.stride() for tensor in tensors)
        if trace := self._traces.get(key):
            is_checked = batches.interlude is not None and self._checked == (key, batches.interlude)
            if is_checked or self._calls(stacked).calls == trace.calls:
                self._checked = key, batches.interlude
                _run(trace.kernels, tensors)
                return
            del self._traces[key]
        self._steps[key] += 1
        if self._steps[key] == _STEPS_BEFORE_TRACE:
            try:
                self._traces[key] = self._trace(state, batches, stacked, out)
            except Exception:
                # Each layer refuses a trace in its own way
                LOG.debug("the model cannot be traced", exc_info=True)
        self.way.compute(state, batches, out)

    def _trace(self, state: Tensor, batches: Batches, stacked: Batch, out: Results) -> _Trace:
        # The import takes a second
        from torch.fx.experimental.proxy_tensor import make_fx

        def compute(*tensors: Tensor) -> None:
            state, inputs, targets, offsets, states, losses, *rows = tensors
            given = replace(batches, stacked=lambda: Batch(inputs, targets, offsets))
            matrix = rows[0] if isinstance(out.rows, Tensor) else rows
            self.way.compute(state, given, Results(matrix, states, losses))

        tensors, results = _tensors(state, stacked, out), _tensors_of(out)
        kernels = make_fx(compute)(*tensors).forward
        compute(*tensors)
        expected = [result.clone() for result in results]
        for result in results:
            result.fill_(torch.nan)
        _run(kernels, tensors)
        if not all(map(torch.equal, expected, results, strict=True)):
            raise RuntimeError("the trace has other results")
        seen = self._calls(stacked)
        return _Trace(kernels, seen.calls, seen.constants)

    def _calls(self, stacked: Batch) -> _Calls:
        seen = _Calls(batch := Batch(*(part[0] for part in stacked)))
        with seen:
            seen.end(self.way.loss.forward(batch))
        return seen


def _tensors(state: Tensor, stacked: Batch, out: Results) -> list[Tensor]:
    return [state, *stacked, *_tensors_of(out)]


def _tensors_of(out: Results) -> list[Tensor]:
    return [out.states, out.losses, *([out.rows] if isinstance(out.rows, Tensor) else out.rows)]


def _run(kernels: Callable[..., None], tensors: list[Tensor]) -> None:
    # The trace has autocast's conversions already
    with torch.inference_mode(), torch.autocast("cpu", enabled=False):
        kernels(*tensors)


class _Calls(TorchFunctionMode):  # type: ignore[misc]
    """Lists PyTorch's functions with their arguments. What cannot be compared equals nothing."""

    def __init__(self, batch: Batch) -> None:
        super().__init__()
        self.calls: list[Any] = []
        self.constants: list[Tensor] = []
        # They stay alive, so that no other gets their ids
        self._made = {id(tensor): (place, tensor) for place, tensor in enumerate(batch)}

    def __torch_function__(
        self,
        function: Callable[..., Any],
        types: Any,
        arguments: Sequence[Any] = (),
        keywords: Mapping[str, Any] | None = None,
    ) -> Any:
        keywords = keywords or {}
        # This may be within a user's `Function`, whose `backward` can read other numbers
        name = function if torch.is_grad_enabled() else object()
        self.calls.append((name, *keywords, self._described((*arguments, *keywords.values()))))
        result = function(*arguments, **keywords)
        for part in result if isinstance(result, tuple | list) else [result]:
            if isinstance(part, Tensor):
                self._made.setdefault(id(part), (len(self._made), part))
        return result

    def end(self, loss: Tensor) -> None:
        self.calls.append(self._described(loss))

    def _described(self, value: Any) -> Any:
        if isinstance(value, Tensor):
            if id(value) not in self._made:
                self.constants.append(value)
                return "constant", id(value)
            return "made", self._made[id(value)][0]
        if isinstance(value, tuple | list):
            return list(map(self._described, value))
        if isinstance(value, slice):
            return "slice", self._described((value.start, value.stop, value.step))
        return (type(value), value) if isinstance(value, _VALUES) else object()

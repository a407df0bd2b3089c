"""One example's gradient as a list of operations that write to nothing and keep no state."""

import math
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

import torch

from garrison._sites.privacy.torch_tensors import fingerprint

_MAX_SLOTS = 128
# More slots share a call's overhead, but more of them stay blank. The best number falls with the
# root of the number of values that an example computes, and is 1 at about this many
_MAX_VALUES = 1 << 27


@dataclass(eq=False, slots=True)
class Variable:
    """A tensor that differs between examples."""

    index: int
    shape: tuple[int, ...] = ()
    dtype: torch.dtype | None = None
    is_view: bool = False


class Step(NamedTuple):
    function: Callable[..., Any]
    arguments: list[Any]
    options: dict[str, Any]
    outputs: list[Variable | None]


class Draw(NamedTuple):
    fill: Callable[..., torch.Tensor]
    arguments: tuple[Any, ...]
    shape: torch.Size
    stride: tuple[int, ...]
    dtype: torch.dtype
    output: Variable

    def make(self) -> torch.Tensor:
        """From PyTorch's global generator."""
        empty = torch.empty_strided(self.shape, self.stride, dtype=self.dtype, device="cpu")
        return self.fill(empty, *self.arguments)


@dataclass
class Tape:
    """The first variables are the example's tensors."""

    variables: int
    steps: list[Step] = field(default_factory=list)
    draws: list[Draw] = field(default_factory=list)
    conditions: list[Variable] = field(default_factory=list)
    """Whether the example's indices are valid. The result is right only if all are true."""
    gradients: list[Any] = field(default_factory=list)
    """For each trained weight, a variable, a constant, or None if the loss does not reach it."""

    def variable(
        self, shape: Sequence[int] = (), dtype: torch.dtype | None = None, is_view: bool = False
    ) -> Variable:
        self.variables += 1
        return Variable(self.variables - 1, tuple(shape), dtype, is_view)


class Program:
    """What a tape's results need of it, for a batch of examples under `vmap`.

    A weight's gradient is one tensor, or a column and a row whose product it is.
    """

    def __init__(self, tape: Tape) -> None:
        self.draws, self._conditions = tape.draws, tape.conditions
        makers = {output: step for step in tape.steps for output in step.outputs if output}
        gradients = [
            [] if one is None else _factors(one, makers) or [one] for one in tape.gradients
        ]
        self.counts = [len(factors) for factors in gradients]
        """The number of each trained weight's factors; 0 if the loss does not reach it."""
        self._factors = [factor for factors in gradients for factor in factors]
        needed = set(_variables([self._factors, self._conditions]))
        # Each step with the variables that no later one uses
        self._steps: list[tuple[Step, set[Variable]]] = []
        for step in reversed(tape.steps):
            if needed.intersection(step.outputs):
                used = set(_variables([step.arguments, [*step.options.values()]]))
                self._steps.append((step, used - needed))
                needed |= used
        self._steps.reverse()
        size = sum(math.prod(one.shape) for one in needed if not one.is_view)
        self.slots = min(_MAX_SLOTS, math.isqrt(_MAX_VALUES // max(1, size)))

    def contents(self) -> object:
        """Equal for programs that compute the same."""
        return _contents([[step for step, _ in self._steps], self.draws, self._factors])

    def run(
        self, inputs: Sequence[torch.Tensor], draws: Sequence[torch.Tensor]
    ) -> tuple[torch.Tensor, list[torch.Tensor]]:
        """Whether each slot meets the tape's conditions, and all factors, with a row per slot."""
        with torch.no_grad(), torch._C._DisableAutocast():
            found = torch.vmap(self._example)(*inputs, *draws)
        holds = torch.ones(len(inputs[0]), dtype=torch.bool, device="cpu")
        for condition in found[: len(self._conditions)]:
            holds &= condition
        return holds, [one.reshape(len(holds), -1) for one in found[len(self._conditions) :]]

    def _example(self, *given: torch.Tensor) -> list[torch.Tensor]:
        inputs = len(given) - len(self.draws)
        places = [*range(inputs), *(draw.output.index for draw in self.draws)]
        values = dict(zip(places, given, strict=True))

        def value(recorded: Any) -> Any:
            if type(recorded) is Variable:
                return values[recorded.index]
            return [value(part) for part in recorded] if type(recorded) is list else recorded

        for (function, arguments, options, outputs), finished in self._steps:
            result = function(*map(value, arguments), **{k: value(v) for k, v in options.items()})
            parts = result if isinstance(result, (list, tuple)) else [result]
            for output, part in zip(outputs, parts, strict=True):
                if output:
                    values[output.index] = part
            for variable in finished:
                del values[variable.index]
        return [*value(self._conditions), *value(self._factors)]


def _factors(gradient: Any, makers: dict[Variable, Step]) -> list[Any] | None:
    """Those of a dense layer that sees one vector. Floats' squares cannot overflow as doubles."""
    if not isinstance(gradient, Variable) or gradient.dtype != torch.float32:
        return None
    if (step := makers.get(gradient)) is None:
        return None
    if step.function == torch.ops.aten.t.default:
        factors = _factors(step.arguments[0], makers)
        return factors[::-1] if factors else None
    if step.function == torch.ops.aten.mm.default and step.arguments[0].shape[1:] == (1,):
        return step.arguments
    return None


def _variables(recorded: Any) -> Iterator[Variable]:
    if isinstance(recorded, Variable):
        yield recorded
    elif isinstance(recorded, (list, tuple)):
        for part in recorded:
            yield from _variables(part)


def _contents(recorded: Any) -> object:
    if isinstance(recorded, torch.Tensor):
        return recorded.shape, fingerprint(recorded)
    if isinstance(recorded, Variable):
        return recorded.index
    if isinstance(recorded, dict):
        return _contents([*recorded.items()])
    if isinstance(recorded, (list, tuple)):
        return [_contents(part) for part in recorded]
    return repr(recorded) if isinstance(recorded, float) else recorded

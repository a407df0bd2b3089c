"""Dense layers that serve several workers in one pass, and write straight into their rows.

`vmap` of `grad` would allocate all gradients, which would then have to be copied.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, ClassVar

import torch
from torch import Tensor
from torch.func import vmap
from torch.nn import functional
from torch.overrides import TorchFunctionMode

from garrison._simulations.flat_model import Batch
from garrison._simulations.gradient_ways import Results, Rows, Vectorized, columns, scatter


@dataclass(frozen=True)
class Joined(Vectorized):
    """Only the forward pass runs under `vmap`, which keeps the workers' examples apart."""

    name: ClassVar[str] = "joined"

    def _together(self, state: Tensor, batch: Batch, out: Results, places: Sequence[int]) -> None:
        count, shared = len(places), self.loss.flat.weights
        weights = [w.detach().expand(count, *w.shape).requires_grad_() for w in shared]
        states = [part.expand(count, *part.shape).clone() for part in self.loss.state(state)]
        gradients = _gradients(out.rows, places, shared)

        def loss(weights: list[Tensor], state: list[Tensor], batch: Batch) -> Tensor:
            with _DenseLayers(weights, gradients):
                return self.loss.at(weights, state, batch)

        losses = vmap(loss)(weights, states, batch)
        of_other_uses = torch.autograd.grad(losses.sum(), weights, allow_unused=True)
        for gradient, other in zip(gradients, of_other_uses, strict=True):
            if other is not None:
                gradient.add(other)
            if not gradient.is_written:
                raise RuntimeError("a weight has no gradient")
        scatter(states, out.states, places)
        scatter([losses], out.losses[:, None], places)


class _Gradient:
    """One weight's part of each worker's row, which adds up the gradients of its uses."""

    def __init__(self, parts: Rows) -> None:
        self._parts, self.is_written = parts, False

    def add(self, gradients: Tensor) -> None:
        write = Tensor.add_ if self.is_written else Tensor.copy_
        if isinstance(self._parts, Tensor):
            write(self._parts, gradients)
        else:
            for part, gradient in zip(self._parts, gradients, strict=True):
                write(part, gradient)
        self.is_written = True

    def add_products(self, left: Tensor, right: Tensor) -> None:
        """Takes two matrices for each worker."""
        if isinstance(self._parts, Tensor):
            self._parts.baddbmm_(left, right, beta=int(self.is_written))
        else:
            for part, first, second in zip(self._parts, left, right, strict=True):
                part.addmm_(first, second, beta=int(self.is_written))
        self.is_written = True


def _gradients(rows: Rows, places: Sequence[int], weights: list[Tensor]) -> list[_Gradient]:
    shapes = [weight.shape for weight in weights]
    if (found := columns(rows, places, shapes)) is not None:
        return list(map(_Gradient, found))
    split = [rows[place].split_with_sizes([shape.numel() for shape in shapes]) for place in places]
    return [_Gradient([row[k].view(shape) for row in split]) for k, shape in enumerate(shapes)]


class _DenseLayers(TorchFunctionMode):  # type: ignore[misc]
    """Takes over the dense layers that get trained weights as they are, and no other use."""

    def __init__(self, weights: Sequence[Tensor], gradients: Sequence[_Gradient]) -> None:
        """`vmap` maps over the weights, though all workers have the same."""
        super().__init__()
        self._gradients = dict(zip(map(id, weights), gradients, strict=True))

    def __torch_function__(
        self,
        function: Callable[..., Any],
        types: Any,
        arguments: Sequence[Any] = (),
        keywords: Mapping[str, Any] | None = None,
    ) -> Any:
        if function is functional.linear and not keywords:
            x, weight, *rest = arguments
            bias = rest[0] if rest else None
            is_trained = all(id(w) in self._gradients for w in (weight, bias) if w is not None)
            is_single = weight.dtype == torch.float32 and not torch.is_autocast_enabled("cpu")
            if is_trained and is_single and weight.ndim == 2:
                return _MappedDense.apply(self._gradients[id(weight)], x, weight, bias)
        return function(*arguments, **keywords or {})


class _MappedDense(torch.autograd.Function):  # type: ignore[misc]
    """Leads from `vmap` to the tensors of all workers."""

    @staticmethod
    def forward(*_: Any) -> Tensor:
        raise RuntimeError("the layer was called outside vmap")

    @staticmethod
    def setup_context(*_: Any) -> None:
        """PyTorch wants it, though autograd sees only `_Dense`."""

    @staticmethod
    def vmap(
        info: Any, axes: Any, gradient: _Gradient, x: Tensor, weight: Tensor, bias: Tensor | None
    ) -> tuple[Tensor, int]:
        if axes[2] != 0:
            raise RuntimeError("the layer was called within the model's own vmap")
        x = x.expand(info.batch_size, *x.shape) if axes[1] is None else x.movedim(axes[1], 0)
        y = _Dense.apply(gradient, x.flatten(0, -2), weight, bias)
        return y.unflatten(0, x.shape[:-1]), 0


class _Dense(torch.autograd.Function):  # type: ignore[misc]
    """`x` has the vectors of one worker after the other. Weight and bias repeat for each worker."""

    @staticmethod
    def forward(context: Any, gradient: _Gradient, x: Tensor, weight: Tensor, bias: Any) -> Tensor:
        context.gradient = gradient
        context.save_for_backward(x, weight)
        return functional.linear(x, weight[0], None if bias is None else bias[0])

    @staticmethod
    def backward(context: Any, change: Tensor) -> tuple[Tensor | None, ...]:
        (x, weight), (_, wants_x, _, wants_bias) = context.saved_tensors, context.needs_input_grad
        changes, inputs = (part.unflatten(0, (len(weight), -1)) for part in (change, x))
        context.gradient.add_products(changes.mT, inputs)
        of_x = change @ weight[0] if wants_x else None
        return None, of_x, None, changes.sum(1) if wants_bias else None

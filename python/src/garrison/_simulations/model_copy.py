"""Copies the user's model for training, and notices code that still means the original."""

import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

import torch

from garrison._errors import GarrisonError
from garrison._simulations.frozen_base import FrozenBase
from garrison._simulations.isolation.spares import Spares
from garrison._simulations.module_copies import copy_module, for_copy
from garrison._simulations.reach import Reach

LOSS_REMEDY = "write loss(outputs, targets, model), which gets the copy"
_HOOK_REMEDY = "use the module that a hook gets as its argument, or `self`"


class ModelCopy:
    """The module that trains, beside the one that the user gave, which stays unchanged."""

    def __init__(self, given: Any, spares: Spares) -> None:
        self._given = given
        self.base = FrozenBase(given, spares)
        self._twins: dict[int, Any] = dict(self.base.twins)
        self.model = copy_module(given, self._twins)
        self.set_mode(False)
        self._given_weights = [weight for weight in given.parameters() if weight.requires_grad]
        self._is_teacher = self._is_harmless = self._has_sought_others = False
        self._copy_gradient_hooks()

    def set_mode(self, training: bool) -> None:
        """Sets the mode that the module has between calls."""
        self.model.train(training)
        # Some adapters merge into their base for evaluations
        self.base.own_changed()

    def _copy_gradient_hooks(self) -> None:
        """PyTorch copies the hooks of layers, but not those of tensors."""
        for (name, weight), twin in zip(
            self._given.named_parameters(), self.model.parameters(), strict=True
        ):
            if weight.requires_grad and twin is not weight:
                for hook in (weight._backward_hooks or {}).values():
                    twin.register_hook(for_copy(hook, self._twins))
                if getattr(weight, "_post_accumulate_grad_hooks", None):
                    _warn(f"{name}: its post-accumulate hook is ignored; use register_hook")

    def draw_like(self, model_fn: Any) -> Any:
        """Calls a function that builds the model anew, and checks its result."""
        drawn = model_fn()
        if not isinstance(drawn, torch.nn.Module) or drawn is self._given:
            raise GarrisonError("model_fn: expected a new torch.nn.Module from each call")
        if any(map(torch.nn.parameter.is_lazy, (*drawn.parameters(), *self.model.parameters()))):
            raise GarrisonError("model_fn: a lazy layer has no weights yet; call the model once")
        ours, theirs = (
            {name: weight.shape for name, weight in model.named_parameters()}
            for model in (self.model, drawn)
        )
        if differing := ours.items() ^ theirs.items():
            raise GarrisonError(
                f"model_fn: its module differs from the model in {min(differing)[0]}; build both"
                " with this function"
            )
        return drawn

    def load_trained(self, source: Any) -> None:
        for name, weight in self.model.named_parameters():
            if weight.requires_grad:
                weight.detach().copy_(source.get_parameter(name).detach())

    def warn_of_reference(self, name: str, reach: Reach, remedy: str) -> None:
        """Warns if a part can see what was copied. It may mean the initial weights on purpose."""
        if self.is_reached_by(reach):
            _warn(
                f"{name}: refers to the given model or its hooks, but a copy trains, so it sees"
                f" only the initial state; {remedy}"
            )

    def is_reached_by(self, reach: Reach) -> bool:
        """Whether a part refers to something of the given model that was copied."""
        layers = [layer for layer in self._given.modules() if _trains(layer)]
        hooks = [
            getattr(hook, "__self__", hook)
            for layer in self._given.modules()
            for hook in (*layer._forward_pre_hooks.values(), *layer._forward_hooks.values())
        ]
        copied = map(id, (*layers, *self._given_weights, *hooks))
        return any(key in reach.objects and key in self._twins for key in copied)

    def warn_of_own_references(self) -> None:
        reach = Reach(self.model, {id(weight) for weight in self.model.parameters()})
        self.warn_of_reference("a hook or method of the model", reach, _HOOK_REMEDY)

    def backward(self, loss: Any) -> list[Any]:
        """Sets the copy's gradients. Returns those that went to the given model instead."""
        if not self._has_sought_others:
            self._has_sought_others = True
            self._warn_of_other_parameters(loss)
        for weight in self.model.parameters():
            weight.grad = None
        users_gradients = [weight.grad for weight in self._given_weights]
        try:
            for weight in self._given_weights:
                weight.grad = None
            loss.backward()
            return [weight.grad for weight in self._given_weights if weight.grad is not None]
        finally:
            for weight, gradient in zip(self._given_weights, users_gradients, strict=True):
                weight.grad = gradient

    def check_lost(self, lost: list[Any], compute_loss: Callable[[], Any]) -> None:
        """Refuses a loss whose gradient goes to the given model, unless the result is right.

        It is right if that model's weights do not matter, as in a penalty times 0, or if the loss
        calls that model as a fixed teacher of the copy. Moving the weights shows both. The size of
        the gradient would not, since a distance from the initial weights has none there.
        """
        if self._is_teacher or (self._is_harmless and not any(map(_is_nonzero, lost))):
            return
        calls: list[None] = []
        with _seeing_calls(self._given, lambda *_: calls.append(None)):
            loss, gradient = self._loss_and_gradient(compute_loss)
        with self._given_weights_moved():
            moved_loss, moved_gradient = self._loss_and_gradient(compute_loss)
        self._is_harmless = _are_equal(loss, moved_loss) and not any(map(_is_nonzero, lost))
        if self._is_harmless:
            return
        self._is_teacher = bool(calls) and not _are_equal(gradient, moved_gradient)
        if not self._is_teacher:
            raise GarrisonError(
                "loss: its gradient reaches the given model, but a copy trains, so that part would"
                f" have no effect; {LOSS_REMEDY}. In a hook, {_HOOK_REMEDY}"
            )
        _warn(
            "loss: calls the given model, which acts as a fixed teacher, and any penalty on its"
            f" weights has no effect; call it under torch.no_grad(), or {LOSS_REMEDY}"
        )

    def _loss_and_gradient(self, compute_loss: Callable[[], Any]) -> tuple[Any, Any]:
        loss = compute_loss()
        self.backward(loss)
        gradients = [w.grad.to_dense() for w in self.model.parameters() if w.grad is not None]
        return loss.detach(), torch.nn.utils.parameters_to_vector(gradients or [torch.zeros(1)])

    @contextmanager
    def _given_weights_moved(self) -> Iterator[None]:
        values = [weight.data for weight in self._given_weights]
        generator = torch.Generator().manual_seed(0)
        try:
            for weight in self._given_weights:
                noise = torch.randn(weight.shape, generator=generator, device="cpu")
                weight.data = weight.data + noise.to(weight) / 10
            torch.clear_autocast_cache()
            yield
        finally:
            for weight, value in zip(self._given_weights, values, strict=True):
                weight.data = value
            torch.clear_autocast_cache()

    def _warn_of_other_parameters(self, loss: Any) -> None:
        known = {id(weight) for weight in (*self.model.parameters(), *self._given_weights)}
        if any(
            isinstance(leaf, torch.nn.Parameter) and id(leaf) not in known
            for leaf in graph_leaves(loss)
        ):
            _warn(
                "loss: its gradient reaches parameters outside the model, which do not train; move"
                " them into the model, or freeze them with requires_grad_(False)"
            )


@contextmanager
def _seeing_calls(model: Any, hook: Callable[..., None]) -> Iterator[None]:
    if isinstance(model, torch.jit.ScriptModule):
        yield
    else:
        with model.register_forward_pre_hook(hook):
            yield


def graph_leaves(tensor: Any) -> Iterator[Any]:
    seen, waiting = set(), [tensor.grad_fn]
    while waiting:
        if (node := waiting.pop()) is not None and node not in seen:
            seen.add(node)
            yield getattr(node, "variable", None)
            waiting += (following for following, _ in node.next_functions)


def _trains(layer: Any) -> bool:
    return any(weight.requires_grad for weight in layer.parameters())


def _is_nonzero(gradient: Any) -> bool:
    """A diverged run has NaN everywhere, which says nothing."""
    return bool((gradient.to_dense().abs() > 0).any())


def _are_equal(first: Any, second: Any) -> bool:
    """A GPU may add in another order at each call, which shows most near zero."""
    slack = 0 if first.is_cpu else 1e-4 * float(first.nan_to_num(0, 0, 0).abs().max())
    return first.shape == second.shape and bool(first.allclose(second, 1e-6, slack, equal_nan=True))


def _warn(text: str) -> None:
    print(f"warn: {text}", file=sys.stderr)

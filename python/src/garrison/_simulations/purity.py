"""Sees whether the model and the loss change anything, so that one call cannot serve for many."""

import random
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any

import numpy as np
import torch

from garrison._simulations.isolation.spares import Spares
from garrison._simulations.isolation.watch import Watch
from garrison._simulations.operations import Untested
from garrison._simulations.worker_module import MODEL, WorkerModule

_HOOKS = "_forward_pre_hooks", "_forward_hooks", "_backward_pre_hooks", "_backward_hooks"


class Impure(RuntimeError):
    """Its message completes "the model ..."."""


class Purity:
    """Watches the module, the loss, and the global variables and closures of their code."""

    def __init__(self, module: WorkerModule) -> None:
        self._module = module
        self._renewals = self._of_loss = 0
        self._follow_code()

    def _follow_code(self) -> None:
        own = self._module.watch, self._module.loss_watch
        self._code = _watch_of_code(*own)
        self._watches = *own, self._code

    def obstacle(self) -> str | None:
        """What rules out every way but the plain one before any call."""
        model = self._module.flat.module
        if _has_hooks(model):
            return "has hooks"
        if any(map(_is_compiled, model.modules())):
            return "is compiled"
        return self._unseen()

    def _unseen(self) -> str | None:
        for watch in self._watches:
            for path, part in watch.parts.opaque.items():
                return f"refers to {path}, a {type(part).__name__} that cannot be compared"
        return "has hooks" if _has_global_hooks() else None

    def renew(self) -> int:
        """Accepts what other code has changed. Returns a number that rises with each change."""
        loss = self._module.loss_watch
        loss.renew_if_changed()
        if loss.renewals != self._of_loss:
            self._of_loss, self._renewals = loss.renewals, self._renewals + self._code.renewals + 1
            self._follow_code()
        self._code.renew_if_changed()
        return self._renewals + self._code.renewals

    @contextmanager
    def required(self) -> Iterator[None]:
        """Undoes any change in the block, and then raises Impure, also in place of an error."""
        if obstacle := self._unseen():
            raise Impure(obstacle)
        try:
            yield
        finally:
            self._refuse_change()

    def _refuse_change(self) -> None:
        flat = self._module.flat
        flat.put_buffers_back()
        changes = [path for watch in self._watches if (path := watch.change())]
        if changes:
            for watch in self._watches:
                watch.undo()
        if not flat.has_row():
            flat.load_weights(flat.row)
            changes.append("its weights")
        if changes:
            raise Impure(f"changes {changes[0]}")


def _watch_of_code(*watches: Watch) -> Watch:
    code = [part for watch in watches for part in watch.parts.code.values()]
    skipped = {key for watch in watches for key in watch.parts.objects} - set(map(id, code))
    return Watch({"code": code}, Spares(), skipped=skipped, enters_code=True)


@contextmanager
def probing(model: Any, others: Mapping[str, Any], spares: Spares) -> Iterator[None]:
    """For a call that the user's own loop would not make, and which must leave no trace."""
    trained = [weight for weight in model.parameters() if weight.requires_grad]
    loaded = [*trained, *model.buffers()]
    values = [tensor.detach().clone() for tensor in loaded]
    watches = [Watch({MODEL: model}, spares, reloaded=loaded, enters_tensors=True)]
    watches.append(Watch(others, spares, skipped=watches[0].parts.objects))
    watches.append(_watch_of_code(*watches))
    try:
        yield
    finally:
        for watch in watches:
            watch.undo()
        for tensor, value in zip(loaded, values, strict=True):
            with torch.inference_mode(tensor.is_inference()):
                tensor.detach().copy_(value)


@contextmanager
def without_draws() -> Iterator[None]:
    """Raises Untested if the block draws on the processor, whose generators all workers share."""
    before = _generators()
    yield
    if _generators() != before:
        raise Untested("draws random numbers")


def _generators() -> Any:
    _, keys, *numpys = np.random.get_state()
    return random.getstate(), keys.tobytes(), numpys, torch.get_rng_state().numpy().tobytes()


def _has_global_hooks() -> bool:
    return any(getattr(torch.nn.modules.module, f"_global{kind}") for kind in _HOOKS)


def _has_hooks(model: Any) -> bool:
    in_layers = any(getattr(layer, kind) for layer in model.modules() for kind in _HOOKS)
    return in_layers or any(weight._backward_hooks for weight in model.parameters())


def _is_compiled(layer: Any) -> bool:
    is_wrapper = isinstance(layer, torch.jit.ScriptModule) or hasattr(layer, "_orig_mod")
    return is_wrapper or layer._compiled_call_impl is not None

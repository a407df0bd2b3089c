"""Finds a module's output layer, which neither names nor the order of attributes reveal."""

import sys
from collections.abc import Iterator, Sequence
from contextlib import AbstractContextManager, ExitStack, contextmanager, nullcontext
from typing import Any

import torch


def _eager() -> AbstractContextManager[Any]:
    """Keeps the compiler from tracing a probe. Loading it would take a second."""
    return (
        torch.compiler.set_stance("force_eager")
        if "torch._dynamo" in sys.modules
        else nullcontext()
    )


@contextmanager
def order_of_use(model: Any) -> Iterator[list[Any]]:
    """Yields all layers, and appends each one again when it is called."""
    layers = list(model.modules())
    with ExitStack() as hooks, _eager():
        for layer in model.modules():
            if not isinstance(layer, torch.jit.ScriptModule):
                hooks.enter_context(layer.register_forward_pre_hook(lambda m, _: layers.append(m)))
        yield layers


def output_layer(layers: Sequence[Any], weights: Sequence[Any]) -> list[int]:
    """The numbers of the weights of the last layer that trains a matrix, or else of all."""
    numbers = {id(weight): k for k, weight in enumerate(weights)}
    for layer in reversed(layers):
        own = [weight for weight in layer.parameters(False) if id(weight) in numbers]
        if any(weight.ndim > 1 for weight in own):
            return [numbers[id(weight)] for weight in own]
    return list(range(len(weights)))

"""The model that trains, seen through flat tensors in the order of the JVM's rows."""

import copy
from collections.abc import Callable, Sequence
from typing import Any, NamedTuple

import torch
from torch import Tensor

_BLOCK = 2**17


class Batch(NamedTuple):
    """One worker's examples, on the model's device."""

    inputs: Any
    targets: Any
    offsets: Tensor
    """Added to each class's logit; empty for none."""


Loss = Callable[[Any, Batch], Tensor]
"""Takes a module and a batch."""


class FlatModel:
    """A row has the d trained weights. The state has the s values of the buffers."""

    def __init__(self, model: Any, weights: Sequence[str], state: Sequence[str]) -> None:
        """Takes the names of both kinds of tensors in `state_dict()`."""
        tensors = model.state_dict(keep_vars=True)
        places = {
            id(tensor): (module, name)
            for module in model.modules()
            for name, tensor in (
                *module.named_buffers("", False),
                *module.named_parameters("", False),
            )
        }
        self.module, self.names = model, list(weights)
        self.weights: list[Tensor] = [tensors[name] for name in weights]
        self._state_names = list(state)
        self._state_places = [places[id(tensors[name])] for name in state]
        self.dimension = sum(tensor.numel() for tensor in self.weights)
        self.state_size = sum(tensor.numel() for tensor in self.state())
        self.device: torch.device = next(model.parameters()).device
        self._is_training: bool | None = False

    def twin(self) -> FlatModel:
        """A copy that has its own state, and shares the other weights and buffers."""
        own = set(map(id, self.state()))
        tensors = (*self.module.parameters(), *self.module.buffers())
        shared = {id(tensor): tensor for tensor in tensors if id(tensor) not in own}
        return FlatModel(copy.deepcopy(self.module, shared), self.names, self._state_names)

    def state(self) -> list[Tensor]:
        """Looked up each time, since a layer may replace its buffer."""
        return [getattr(module, name) for module, name in self._state_places]

    def set_mode(self, training: bool | None) -> None:
        """None says that the user's code is about to set any mode."""
        if training is not None and training != self._is_training:
            self.module.train(training)
        self._is_training = training

    def load_weights(self, row: Tensor) -> None:
        # Autocast would go on using its casts of the earlier weights
        torch.clear_autocast_cache()
        unflatten(row, self.weights)

    def take_change(self, start: Tensor, row: Tensor) -> None:
        """Writes the weights that were loaded from `start` less the current ones, and reloads."""
        torch.clear_autocast_cache()
        pairs = zip(_pairs(self.weights, start), _pairs(self.weights, row), strict=True)
        for (whole, olds), (_, changes) in pairs:
            for weight, old, change in _blocks(whole.detach(), olds, changes):
                loaded = old.to(weight.dtype).to(row)
                torch.sub(loaded, weight.to(row), out=change)
                weight.copy_(loaded)

    def load_state(self, state: Tensor) -> None:
        unflatten(state, self.state())


def unflatten(row: Tensor, tensors: Sequence[Tensor]) -> None:
    """Copies a row's values into tensors."""
    for tensor, part in _pairs(tensors, row):
        tensor.detach().copy_(part if tensor.is_floating_point() else part.round())


def flatten(tensors: Sequence[Tensor], row: Tensor) -> None:
    """Copies tensors into a row."""
    for tensor, part in _pairs(tensors, row):
        part.copy_(tensor.detach().to_dense())


def _blocks(first: Tensor, *others: Tensor) -> list[tuple[Tensor, ...]]:
    """Cuts tensors of one shape into parts that stay in a processor's cache."""
    if not first.is_cpu or first.numel() <= _BLOCK:
        return [(first, *others)]
    height = max(1, _BLOCK * len(first) // first.numel())
    return list(zip(*(tensor.split(height) for tensor in (first, *others)), strict=True))


def _pairs(tensors: Sequence[Tensor], row: Tensor) -> list[tuple[Tensor, Tensor]]:
    if not tensors:
        return []
    parts = row.split_with_sizes([tensor.numel() for tensor in tensors])
    return [(tensor, part.view(tensor.shape)) for tensor, part in zip(tensors, parts, strict=True)]

"""The model that trains, seen through flat tensors in the order of the JVM's rows."""

from collections.abc import Callable, Sequence
from operator import is_
from typing import Any, NamedTuple

import torch
from torch import Tensor

from garrison._errors import GarrisonError
from garrison._simulations.isolation.fields import has_same_form
from garrison._simulations.module_copies import copy_module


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
        self._buffers, self._members = self.state(), _members(model)
        self.row = torch.empty(0)
        """The values that were loaded last."""

    def current(self) -> FlatModel:
        """Itself, unless the user's code has replaced a layer or a parameter."""
        members = _members(self.module)
        if len(members) == len(self._members) and all(
            map(is_, members, self._members, strict=True)
        ):
            return self
        tensors = self.module.state_dict()
        for name, old in zip(
            self.names + self._state_names, self.weights + self._buffers, strict=True
        ):
            if name not in tensors or tensors[name].shape != old.shape:
                raise GarrisonError(
                    f"model: your code has removed or reshaped {name}, which the server needs;"
                    " make that change before the call"
                )
        return FlatModel(self.module, self.names, self._state_names)

    def constants(self) -> list[Tensor]:
        """The tensors that a gradient does not change."""
        own = set(map(id, self.state()))
        tensors = (*self.module.parameters(), *self.module.buffers())
        return [tensor for tensor in tensors if id(tensor) not in own]

    def twin(self) -> FlatModel:
        """A copy that has its own state, and shares the other weights and buffers."""
        shared = {id(tensor): tensor for tensor in self.constants()}
        return FlatModel(copy_module(self.module, shared), self.names, self._state_names)

    def state(self) -> list[Tensor]:
        """Looked up each time, since a layer may replace its buffer."""
        return [getattr(module, name) for module, name in self._state_places]

    def put_buffers_back(self) -> None:
        """A buffer that a layer has replaced by one of the same form is no change of the module."""
        for (module, name), own in zip(self._state_places, self._buffers, strict=True):
            now = getattr(module, name, None)
            if now is not own and now is not None and has_same_form(own, now):
                setattr(module, name, own)

    def load_weights(self, row: Tensor) -> None:
        # Autocast would go on using its casts of the earlier weights
        torch.clear_autocast_cache()
        self.row = row.to(self.device)
        unflatten(self.row, self.weights)

    def has_row(self) -> bool:
        """Whether the weights are still those that were loaded."""
        pairs = ((w.detach(), part.to(w.dtype)) for w, part in _pairs(self.weights, self.row))
        return all(w.equal(part) or w.allclose(part, 0, 0, equal_nan=True) for w, part in pairs)

    def take_change(self, start: Tensor, row: Tensor) -> None:
        """Writes the weights that were loaded from `start` less the current ones."""
        pairs = zip(_pairs(self.weights, start), _pairs(self.weights, row), strict=True)
        for (weight, old), (_, change) in pairs:
            torch.sub(old.to(weight.dtype).to(row), weight.detach().to(row), out=change)

    def load_state(self, state: Tensor) -> None:
        unflatten(state, self.state())

    def copy_of_weights(self) -> Tensor:
        return _flat_copy(self.weights, self.device)

    def copy_of_state(self) -> Tensor:
        return _flat_copy(self.state(), self.device)


def _members(model: Any) -> list[Any]:
    layers = list(model.modules())
    return layers + [weight for layer in layers for weight in layer._parameters.values()]


def _flat_copy(tensors: list[Tensor], device: torch.device) -> Tensor:
    row = torch.empty(sum(part.numel() for part in tensors), dtype=torch.float32, device=device)
    flatten(tensors, row)
    return row


def unflatten(row: Tensor, tensors: Sequence[Tensor]) -> None:
    """Copies a row's values into tensors."""
    for tensor, part in _pairs(tensors, row):
        tensor.detach().copy_(part if tensor.is_floating_point() else part.round())


def flatten(tensors: Sequence[Tensor], row: Tensor) -> None:
    """Copies tensors into a row."""
    for tensor, part in _pairs(tensors, row):
        part.copy_(tensor.detach().to_dense())


def _pairs(tensors: Sequence[Tensor], row: Tensor) -> list[tuple[Tensor, Tensor]]:
    if not tensors:
        return []
    parts = row.split_with_sizes([tensor.numel() for tensor in tensors])
    return [(tensor, part.view(tensor.shape)) for tensor, part in zip(tensors, parts, strict=True)]

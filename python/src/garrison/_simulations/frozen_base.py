"""The frozen weights, whose memory the module that trains shares with the given one."""

from collections.abc import Callable
from functools import partial
from typing import Any

import torch

from garrison._errors import GarrisonError
from garrison._simulations.isolation.fields import has_storage
from garrison._simulations.isolation.spares import Spares
from garrison._simulations.isolation.watch import LARGE

_SAMPLE = 1009


class FrozenBase:
    def __init__(self, given: Any, spares: Spares) -> None:
        named = {
            name: weight
            for name, weight in given.named_parameters()
            if type(weight) is torch.nn.Parameter and has_storage(weight)
        }
        changing = [weight for weight in named.values() if weight.requires_grad]
        changing += (buffer for buffer in given.buffers() if not torch.nn.parameter.is_lazy(buffer))
        taken = {tensor.untyped_storage().data_ptr() for tensor in filter(has_storage, changing)}
        self._weights: dict[str, Any] = {}
        self.twins: dict[int, Any] = {}
        """A parameter with the same memory for each shared one, by that one's id."""
        for name, weight in named.items():
            if weight.untyped_storage().data_ptr() not in taken and not weight.is_inference():
                twin = torch.nn.Parameter(weight.data, requires_grad=False)
                self._weights[f"model.{name}"] = self.twins[id(weight)] = twin
        self._spares = spares.of(self._weights)

    def own_changed(self) -> None:
        """Gives the module its own copy of each weight that has changed, and restores the other."""
        changed = {name: spare for name, spare in self._spares.items() if spare.looks_changed()}
        for name in changed:
            weight = self._weights.pop(name)
            weight.data = weight.data.clone()
        for name, spare in changed.items():
            del self._spares[name]
            spare.restore()

    def hand_over(self, model: Any) -> Callable[[], Any]:
        """Returns a function that gives the module, which then shares nothing.

        A large base is copied only at its first call, since many callers want only the scores.
        """
        samples = {name: _sample(weight).clone() for name, weight in self._weights.items()}
        own = partial(_own, model, self._weights, samples)
        if sum(weight.nbytes for weight in self._weights.values()) <= LARGE:
            own()
        return own


def _own(model: Any, weights: dict[str, Any], samples: dict[str, Any]) -> Any:
    for name in list(weights):
        if not _sample(weights[name]).allclose(samples[name], 0, 0, equal_nan=True):
            raise GarrisonError(
                f"{name}: was changed in the given model after the run, whose result shares it"
                " until its `model` is first read; read that before you change the given one"
            )
        weight = weights.pop(name)
        weight.data = weight.data.clone()
    return model


def _sample(weight: Any) -> Any:
    return weight.detach().reshape(-1)[::_SAMPLE].float()

"""Gives a loss the trained model, and the parameters that its round began with."""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

import torch

from garrison._bridge.decorators import decorated_code
from garrison._bridge.part import is_required, parameters
from garrison._errors import GarrisonError


def models_loss(outputs: Any, targets: Any) -> Any:
    """Stands for `loss=None`. It takes all that the model returns for inputs and `labels`."""
    loss: Any
    if isinstance(outputs, Mapping):
        loss = outputs.get("loss")
    else:
        loss = outputs[0] if isinstance(outputs, tuple | list) else outputs
        loss = getattr(outputs, "loss", loss)
    if not torch.is_tensor(loss) or loss.numel() != 1:
        raise GarrisonError("loss: is None, but the model returns no loss; give a function")
    return loss


class ClientLoss:
    """Passes `model` and `start` to a loss that has such parameters without defaults."""

    def __init__(self, loss: Callable[..., Any], model: Any) -> None:
        self.given, self._model = loss, model
        further = list(parameters(loss).values())[2:]
        self._asked = {found.name for found in further if is_required(found)} & {"model", "start"}
        self._start: dict[int, Any] = {}

    @property
    def takes_start(self) -> bool:
        """Valid after `settle`."""
        return "start" in self._asked

    def set_start(self, weights: Sequence[Any], row: torch.Tensor | None) -> None:
        """Sets what the round began with. None stands for the current weights."""
        self._start = {}
        if row is not None:
            parts = row.clone().split([weight.numel() for weight in weights])
            for weight, part in zip(weights, parts, strict=True):
                self._start[id(weight)] = part.to(weight).view(weight.shape)

    def __call__(self, outputs: Any, targets: Any) -> Any:
        return self.given(outputs, targets, **{name: self._value(name) for name in self._asked})

    def settle(self, try_call: Callable[[], None]) -> None:
        """Leaves out what the loss's own decorator supplies, which only a call shows."""
        if not self._asked or decorated_code(self.given) is None:
            return
        required, self._asked = self._asked, set()
        try:
            try_call()
        except TypeError as error:
            missing = str(error).partition("() missing ")[2]
            self._asked = {name for name in required if f"'{name}'" in missing}
            if not self._asked:
                raise

    def _value(self, name: str) -> Any:
        if name == "model":
            return self._model
        return [self._start.get(id(weight), weight.detach()) for weight in self._model.parameters()]

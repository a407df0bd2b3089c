"""What a simulated model's outputs mean, which decides the scores and attacks that apply."""

from collections.abc import Mapping
from typing import Any

import numpy as np
import torch
from numpy.typing import NDArray
from torch import nn
from torch.nn import functional

from garrison._batches import leaves
from garrison._bridge.part import parameters
from garrison._errors import GarrisonError
from garrison._simulations.client_loss import ClientLoss, models_loss

# The default of PythonExperiment.java
_EVAL_BATCH = 128
# An evaluation's outputs may have so many values, but only so few if training has smaller batches
_MOST_OUTPUTS, _FEW_OUTPUTS = 2**26, 2**12


def forward(model: Any, inputs: Any) -> Any:
    outputs = model(**inputs) if isinstance(inputs, Mapping) else model(inputs)
    return getattr(outputs, "logits", outputs)


def forward_with_labels(model: Any, inputs: Any, targets: Any) -> tuple[Any, Any]:
    """The outputs and the loss of a model that computes its own."""
    if isinstance(inputs, Mapping):
        whole = model(**inputs, labels=targets)
    else:
        whole = model(inputs, labels=targets)
    loss = models_loss(whole, targets)
    if isinstance(whole, Mapping):
        return whole.get("logits", ()), loss
    plain = whole[1] if isinstance(whole, tuple | list) and len(whole) > 1 else ()
    return getattr(whole, "logits", plain), loss


def outputs_of(model: Any, inputs: Any, targets: Any, loss: ClientLoss) -> Any:
    if loss.given is not models_loss:
        return forward(model, inputs)
    found = parameters(model)
    if "labels" not in found and all(p.kind != p.VAR_KEYWORD for p in found.values()):
        raise GarrisonError("loss: is None, but the model takes no `labels`; give a function")
    return forward_with_labels(model, inputs, targets)[0]


class Objective:
    """Classes, two classes behind one output, one real value, or anything else with a loss."""

    def __init__(self, client: ClientLoss, outputs: Any, targets: Any, count: int) -> None:
        """Judges by the outputs and targets of `count` examples."""
        self._loss, loss = client, client.given
        self._is_probability = (
            isinstance(loss, nn.BCELoss) or loss is functional.binary_cross_entropy
        )
        is_logit = (
            isinstance(loss, nn.BCEWithLogitsLoss)
            or loss is functional.binary_cross_entropy_with_logits
        )
        self.classes, self.has_outputs, self._is_binary = 0, False, False
        if torch.is_tensor(outputs) and torch.is_tensor(targets) and targets.numel() == count:
            if outputs.numel() == count:
                self._is_binary = is_logit or self._is_probability
                self.classes, self.has_outputs = 2 * self._is_binary, True
            elif outputs.ndim == 2 and not targets.is_floating_point():
                self.classes, self.has_outputs = outputs.shape[1], True
        self.has_tokens = any(
            torch.is_tensor(part) and not part.is_floating_point() and part.numel() > count
            for part in leaves(targets)
        )
        """Whether an example has several classes as its targets."""
        self._width = max(1, sum(p.numel() for p in leaves(outputs) if torch.is_tensor(p)) // count)

    def eval_batch_size(self, training_size: int) -> int:
        """Outputs for each token or pixel soon outweigh the model, but fit at training's size."""
        size = min(_EVAL_BATCH, max(1, _MOST_OUTPUTS // self._width))
        return (
            size if self.has_outputs else min(size, max(training_size, _FEW_OUTPUTS // self._width))
        )

    def check(self, targets: NDArray[np.float32]) -> None:
        wrong = (
            ~np.isin(targets, np.arange(self.classes)) if self.classes else ~np.isfinite(targets)
        )
        if wrong.any() and self._is_binary and ((targets >= 0) & (targets <= 1)).all():
            # Soft labels have no accuracy
            self.classes, self.has_outputs = 0, False
        elif wrong.any():
            expected = f"classes from 0 to {self.classes - 1}" if self.classes else "finite targets"
            raise GarrisonError(
                f"datasets: expected {expected}, got {targets[wrong][0]:g}; correct the targets,"
                " or the model's last layer"
            )

    def outputs_and_loss(self, model: Any, inputs: Any, targets: Any) -> tuple[Any, Any]:
        if self._loss.given is models_loss:
            return forward_with_labels(model, inputs, targets)
        outputs = forward(model, inputs)
        return outputs, self.loss(outputs, targets)

    def loss(self, outputs: Any, targets: Any) -> Any:
        if self._is_probability and outputs.isnan().any():
            # This loss would raise, where an attack has merely ruined the model
            return outputs.sum()
        loss = self._loss(outputs, targets)
        if not torch.is_tensor(loss) or loss.numel() != 1:
            raise GarrisonError("loss: expected a tensor of one number; return the batch's mean")
        return loss

    def takes_offsets(self, outputs: Any, targets: Any) -> bool:
        """Whether `shifted` keeps the loss's meaning, unlike that of a loss on probabilities."""
        if self._is_binary:
            return True
        if torch.allclose(outputs.float().sum(1), outputs.new_ones(()).float()):
            # A loss on probabilities may raise an error for anything else
            return False
        shifted = self.shifted(outputs, torch.zeros(self.classes))
        losses = (self.loss(values, targets).float() for values in (outputs, shifted))
        return bool(torch.isclose(*losses, rtol=0.01))

    def shifted(self, outputs: Any, offsets: Any) -> Any:
        """The outputs with a value added to each class's logit."""
        if not self._is_binary:
            # Cross-entropy is the same for log-probabilities, and NLLLoss needs them
            return (outputs + offsets.to(outputs)).log_softmax(1)
        shift = offsets[1] - offsets[0]
        return (outputs.logit(1e-7) + shift).sigmoid() if self._is_probability else outputs + shift

    def scores(self, outputs: Any, targets: Any) -> tuple[Any, int]:
        """A logit for each class or the one value, and the number of right answers."""
        if not self.classes:
            return outputs if self.has_outputs else torch.empty(0, device="cpu"), 0
        if self._is_binary:
            logits = outputs.float().logit(1e-7) if self._is_probability else outputs
            outputs = functional.pad(logits.reshape(-1, 1), (1, 0))
        return outputs, int((outputs.argmax(1) == targets.reshape(-1)).sum())

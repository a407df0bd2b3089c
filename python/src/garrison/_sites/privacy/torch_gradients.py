"""A PyTorch model's gradients example by example: with Opacus's hooks, or with one call each."""

import os
import random
import secrets
import warnings
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import Any

import numpy as np
import torch
from opacus import GradSampleModule

from garrison._errors import GarrisonError
from garrison._simulations.examples import leaves


class ExampleGradients:
    """Both ways return one row per example, with the trained weights side by side."""

    def __init__(
        self,
        model: torch.nn.Module,
        dataset: Any,
        loss: Callable[[Any, Any], torch.Tensor],
        collate: Callable[[list[Any]], Any],
    ) -> None:
        self._model, self._dataset, self._loss, self._collate = model, dataset, loss, collate
        self.weights = [weight for weight in model.parameters() if weight.requires_grad]
        if not self.weights:
            raise GarrisonError("all of the model's weights are frozen; give some requires_grad")
        self._device = self.weights[0].device

    def alone(self, row: int) -> torch.Tensor:
        with torch.enable_grad(), _secret_seeds(self._device):
            loss = self._losses([row])
            if not torch.is_tensor(loss) or loss.numel() != 1 or not loss.requires_grad:
                raise GarrisonError(
                    "loss: expected a differentiable tensor with one value per example; reduce"
                    " over the other dimensions, and do not call item() or detach()"
                )
            parts = torch.autograd.grad(loss.sum(), self.weights, materialize_grads=True)
        return torch.cat([part.to_dense().reshape(1, -1).cpu() for part in parts], 1).double()

    def together(self, rows: Sequence[int]) -> torch.Tensor:
        """Is right only if the model and the loss keep a batch's examples apart."""
        with torch.enable_grad(), _secret_seeds(self._device), self._hooks():
            losses = self._losses(rows)
            if losses.shape not in ((len(rows),), (len(rows), 1)):
                raise GarrisonError('the loss is not per example; use reduction="none"')
            losses.sum().backward()
            return torch.cat([_samples(weight, len(rows)) for weight in self.weights], 1).double()

    def shapes(self, row: int) -> tuple[tuple[int, ...], ...]:
        """Those of the tensors in a batch of this one example."""
        with _secret_seeds(self._device):
            batch = self._collate([self._dataset[row]])
        return tuple(tuple(getattr(leaf, "shape", ())) for leaf in leaves(batch))

    def _losses(self, rows: Sequence[int]) -> torch.Tensor:
        batch = self._collate([self._dataset[row] for row in rows])
        return self._loss(
            self._model, batch if self._device.type == "cpu" else _to(batch, self._device)
        )

    @contextmanager
    def _hooks(self) -> Iterator[None]:
        """Leaves nothing of one batch for the next, even if it fails halfway."""
        owners = [*self._model.modules(), *self.weights]
        before = [set(vars(owner)) for owner in owners]
        try:
            with warnings.catch_warnings():
                warnings.filterwarnings("ignore", "Full backward hook is firing")
                GradSampleModule(self._model, loss_reduction="sum")
                yield
        finally:
            for hook in vars(self._model).get("autograd_grad_sample_hooks", ()):
                hook.remove()
            for owner, names in zip(owners, before, strict=True):
                for name in vars(owner).keys() - names:
                    del vars(owner)[name]
            self._model.zero_grad()


def _samples(weight: Any, count: int) -> torch.Tensor:
    if weight.grad is None:
        return torch.zeros(count, weight.numel())
    if getattr(weight.grad_sample, "shape", None) != (count, *weight.shape):
        raise GarrisonError(
            "a weight is used outside its layer, or the batch is not the first axis"
        )
    return weight.grad_sample.reshape(count, -1).cpu()


def _to(batch: Any, device: torch.device) -> Any:
    if hasattr(batch, "to"):
        return batch.to(device)
    if isinstance(batch, Mapping):
        return {key: _to(value, device) for key, value in batch.items()}
    if isinstance(batch, list | tuple):
        return getattr(batch, "_make", type(batch))(_to(item, device) for item in batch)
    return batch


@contextmanager
def _secret_seeds(device: torch.device) -> Iterator[None]:
    """Under a known seed, one added row would shift the dropout and augmentation of all others."""
    python, numpy, on_cpu = random.getstate(), np.random.get_state(), device.type == "cpu"
    with torch.random.fork_rng([] if on_cpu else [device], device_type=device.type):
        (torch.default_generator if on_cpu else torch).manual_seed(secrets.randbits(63))
        random.seed(os.urandom(32))
        np.random.seed(np.frombuffer(os.urandom(32), np.uint32))
        try:
            yield
        finally:
            random.setstate(python)
            np.random.set_state(numpy)

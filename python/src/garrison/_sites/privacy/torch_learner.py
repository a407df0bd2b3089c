"""Sums the clipped gradients of a PyTorch model's examples."""

import logging
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from itertools import accumulate
from typing import Any

import numpy as np
import torch
from numpy.typing import NDArray

from garrison._errors import GarrisonError
from garrison._sites.model.description import inner_model, load_into
from garrison._sites.model.layout import Tensors
from garrison._sites.privacy.torch_checks import WithoutDropout, fixed_normalizations, unchanged
from garrison._sites.privacy.torch_gradients import ExampleGradients

LOG = logging.getLogger("garrison")
_MOST_EXAMPLES, _MOST_VALUES = 32, 2**24
_PROBED_ROWS = 7
# Rounding in float32 stays well below this share of a gradient's norm
_TOLERANCE = 1e-4


class TorchLearner:
    """Examples share a batch only if a trial shows that each gets the gradient that it has alone.

    Both ways then give the same sum, so the choice between them tells the server nothing.
    """

    def __init__(
        self,
        model: torch.nn.Module,
        dataset: Any,
        loss: Callable[[Any, Any], torch.Tensor],
        collate: Callable[[list[Any]], Any] | None = None,
        batched: bool = True,
    ) -> None:
        indexed = hasattr(dataset, "__len__") and hasattr(dataset, "__getitem__")
        if not indexed or isinstance(dataset, torch.utils.data.IterableDataset):
            raise GarrisonError(
                f"dataset: expected one with a length and an index, got {type(dataset).__name__};"
                " the site draws the batches itself, so give a loader's .dataset"
            )
        self.rows, self._model, self._fixed = len(dataset), model, fixed_normalizations(model)
        if not self.rows:
            raise GarrisonError("dataset: it has no examples; check how it is loaded")
        # Opacus's hooks do not reach the replicas of DataParallel, nor compiled code
        wrapped = isinstance(
            model, torch.nn.DataParallel | torch.nn.parallel.DistributedDataParallel
        ) or hasattr(model, "_orig_mod")
        self._gradients = ExampleGradients(
            inner_model(model) if wrapped else model,
            dataset,
            loss,
            collate or torch.utils.data.default_collate,
        )
        weights = self._gradients.weights
        ends = list(accumulate(weight.numel() for weight in weights))
        places = {id(w): slice(end - w.numel(), end) for w, end in zip(weights, ends, strict=True)}
        named = model.state_dict(keep_vars=True).items()
        self.places = {name: places[id(tensor)] for name, tensor in named if id(tensor) in places}
        self._dimension, self._warnings = ends[-1], set[str]()
        most = max(1, min(_MOST_EXAMPLES, _MOST_VALUES // self._dimension)) if batched else 1
        self.batch_size = self._probe(most)
        self._may_pad = collate is not None and self.batch_size > 1

    def load(self, tensors: Tensors) -> None:
        load_into(self._model, tensors)

    def clipped_sum(self, rows: Sequence[int], clip: float) -> NDArray[np.float64]:
        total = torch.zeros(self._dimension, dtype=torch.float64)
        with self._training():
            for batch in self._batches(rows):
                for gradients in self._compute(batch):
                    norms = torch.linalg.vector_norm(gradients, dim=1)
                    if not (finite := norms.isfinite()).all():
                        gradients, norms = gradients[finite], norms[finite]
                    total += (clip / norms.clamp(min=clip)) @ gradients
        return np.asarray(total.numpy())

    def _batches(self, rows: Sequence[int]) -> Iterator[Sequence[int]]:
        """None needs padding, by which a server's weights could let one row change all others."""
        groups: dict[object, list[int]] = {}
        for row in rows:
            try:
                key = self._gradients.shapes(row) if self._may_pad else ()
            except Exception as error:
                self._warn("an example cannot be read, and such examples count as zero: %r", error)
            else:
                groups.setdefault(key, []).append(row)
        for group in groups.values():
            for start in range(0, len(group), self.batch_size):
                yield group[start : start + self.batch_size]

    def _compute(self, rows: Sequence[int]) -> Iterator[torch.Tensor]:
        """Never fails: a server's parameters could make one row fail, to see if it is there."""
        if len(rows) > 1:
            try:
                gradients = self._gradients.together(rows)
                if gradients.sum().isfinite():
                    yield gradients
                    return
            except Exception as error:
                self._warn("a batch failed, so its examples are computed one at a time: %r", error)
        for row in rows:
            try:
                yield self._gradients.alone(row)
            except Exception as error:
                self._warn(
                    "the model failed on an example, and such examples count as zero: %r", error
                )

    def _warn(self, text: str, error: Exception) -> None:
        if text not in self._warnings:
            self._warnings.add(text)
            LOG.warning(text, error)

    def _probe(self, most: int) -> int:
        """Returns the batch size. A mistake in the member's code shows here, before dialling."""
        rows = sorted({k * (self.rows - 1) // (_PROBED_ROWS - 1) for k in range(_PROBED_ROWS)})
        with self._training(), self._perturbed(), WithoutDropout(), unchanged(self._model):
            self._gradients.alone(rows[0])
            if min(most, self.rows) < _PROBED_ROWS:
                return 1
            try:
                together = self._gradients.together(rows)
            except Exception as error:
                reason = str(error)
            else:
                pairs = zip(map(self._gradients.alone, rows), together, strict=True)
                if together.any() and all(
                    (a - b).norm() <= _TOLERANCE * a.norm() for a, b in pairs
                ):
                    return most
                reason = "their gradients are not the same in a batch"
        LOG.warning("examples are computed one at a time, which is slower: %s", reason)
        return 1

    @contextmanager
    def _perturbed(self) -> Iterator[None]:
        """Zeros, as in LoRA's B or the embedding of padding, would hide mixing from the trial."""
        zeros = [(weight.detach(), weight == 0) for weight in self._gradients.weights]
        draws = torch.Generator().manual_seed(0)
        try:
            for weight, where in zeros:
                values = 0.01 * torch.randn(int(where.sum()), generator=draws)
                weight.masked_scatter_(where, values.to(weight))
            yield
        finally:
            for weight, where in zeros:
                weight.masked_fill_(where, 0)

    @contextmanager
    def _training(self) -> Iterator[None]:
        modes = [(layer, layer.training) for layer in self._model.modules()]
        self._model.train().zero_grad()
        for layer in self._fixed:
            layer.eval()
        try:
            yield
        finally:
            for layer, mode in modes:
                layer.training = mode

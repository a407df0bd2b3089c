"""Sums the clipped gradients of a PyTorch model's examples."""

import logging
import math
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from itertools import accumulate
from typing import Any

import numpy as np
import torch
from numpy.typing import NDArray

from garrison._errors import GarrisonError
from garrison._sites.model.description import inner_model
from garrison._sites.model.layout import Tensors
from garrison._sites.model.loading import load_into
from garrison._sites.model.names import listed
from garrison._sites.privacy.class_weights import ClassWeights
from garrison._sites.privacy.loss_variables import contents_of
from garrison._sites.privacy.torch_gradients import ExampleGradients
from garrison._sites.privacy.torch_origins import origins_of
from garrison._sites.privacy.torch_trial import Trial

LOG = logging.getLogger("garrison")


class TorchLearner:
    """Computes each example alone, and undoes what it has changed in the model.

    There is no batched path, even for known layers: the loss is the member's code, and nothing
    could show that it keeps the examples of a batch apart.
    """

    batch_size = 1

    def __init__(
        self,
        model: torch.nn.Module,
        dataset: Any,
        loss: Callable[[Any, Any], torch.Tensor],
        collate: Callable[[list[Any]], Any] | None = None,
        batched: bool = True,
        class_weights: ClassWeights | None = None,
    ) -> None:
        indexed = hasattr(dataset, "__len__") and hasattr(dataset, "__getitem__")
        if not indexed or isinstance(dataset, torch.utils.data.IterableDataset):
            raise GarrisonError(
                f"dataset: expected one with a length and an index, got {type(dataset).__name__};"
                " the site draws the batches itself, so give a loader's .dataset"
            )
        self.rows, self._model, self._loss = len(dataset), model, loss
        self._written = set[str]()
        if not self.rows:
            raise GarrisonError("dataset: it has no examples; check how it is loaded")
        self.origins = origins_of(dataset)
        # These wrappers keep state of their own between calls
        wrapped = isinstance(
            model, torch.nn.DataParallel | torch.nn.parallel.DistributedDataParallel
        ) or hasattr(model, "_orig_mod")
        self._gradients = ExampleGradients(
            inner_model(model) if wrapped else model, dataset, loss, collate, class_weights
        )
        weights = self._gradients.weights
        ends = list(accumulate(weight.numel() for weight in weights))
        places = {id(w): slice(end - w.numel(), end) for w, end in zip(weights, ends, strict=True)}
        named = model.state_dict(keep_vars=True).items()
        self.places = {name: places[id(tensor)] for name, tensor in named if id(tensor) in places}
        self._dimension, self._warnings = ends[-1], set[str]()
        with self._watching_variables():
            self._missing = Trial(self._gradients, self.rows, self._warn_of_failure).run()
        if batched:
            LOG.info("each example is computed alone; batched=True is ignored")

    def load(self, tensors: Tensors) -> None:
        load_into(self._model, tensors)

    def clipped_sum(self, rows: Sequence[int], clip: float) -> NDArray[np.float64]:
        """Refuses nothing: a server's weights could provoke that for one row, to detect it."""
        if self.origins:
            rows = list({self.origins[row]: row for row in rows}.values())
        total = torch.zeros(self._dimension, dtype=torch.float64, device="cpu")
        with self._watching_variables(), self._gradients.training() as state:
            for row in rows:
                try:
                    gradient = self._gradients.compute([row], state)
                except Exception as error:
                    self._warn_of_failure(error)
                else:
                    self._warn_of_missing()
                    if math.isfinite(norm := math.sqrt(gradient.dot(gradient))):
                        clipping = clip / max(clip, norm)
                        total.add_(gradient, alpha=clipping * self._gradients.class_weight)
                    else:
                        self._warn("a gradient is not finite, and such examples count as zero")
                if changed := state.restore():
                    self._warn(
                        "the model changes %s as it computes; the site undoes that after each"
                        " example, so that none affects another",
                        listed(sorted(set(changed))),
                    )
        return np.asarray(total.numpy())

    @contextmanager
    def undoing_changes(self) -> Iterator[None]:
        """For other code that shows examples to the model between two sums. It may set modes."""
        state = self._gradients.save_state()
        try:
            yield
        finally:
            modes = [(layer, layer.training) for layer in self._model.modules()]
            state.restore()
            for layer, mode in modes:
                layer.training = mode
            torch.clear_autocast_cache()

    @contextmanager
    def _watching_variables(self) -> Iterator[None]:
        """Undoing such changes would erase the member's own counters and records."""
        before = contents_of(self._loss)
        yield
        changed = {name for name, now in contents_of(self._loss).items() if now != before.get(name)}
        if news := changed - self._written:
            self._written |= news
            LOG.warning(
                "the loss changes %s outside the model; if its result depends on that, one example"
                " affects the others, and the privacy budget does not hold",
                listed(sorted(news)),
            )

    def _warn_of_missing(self) -> None:
        if news := [name for name in self._gradients.missing if name not in self._missing]:
            self._missing.update(news)
            LOG.warning(
                "an example gives no gradient to %s, and counts as zero there; that is right only"
                " if the model skips those weights for some examples",
                listed(news),
            )

    def _warn_of_failure(self, error: Exception) -> None:
        self._warn(
            "an example cannot be read or the model failed on it, and such examples count as"
            " zero: %r",
            error,
        )

    def _warn(self, text: str, *details: object) -> None:
        if text not in self._warnings:
            self._warnings.add(text)
            LOG.warning(text, *details)

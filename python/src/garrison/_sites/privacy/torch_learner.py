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
from garrison._sites.model.description import inner_model
from garrison._sites.model.layout import Tensors
from garrison._sites.model.loading import load_into
from garrison._sites.model.names import listed
from garrison._sites.privacy.class_weights import ClassWeights
from garrison._sites.privacy.loss_variables import contents_of
from garrison._sites.privacy.torch_gradients import ExampleGradients
from garrison._sites.privacy.torch_origins import origins_of
from garrison._sites.privacy.torch_programs import Programs
from garrison._sites.privacy.torch_slots import SlotDraws
from garrison._sites.privacy.torch_step import PrivateStep
from garrison._sites.privacy.torch_trial import Trial
from garrison._sites.privacy.torch_warnings import StepWarnings

LOG = logging.getLogger("garrison")
_COMPARED_ROWS = 8
# A rounding that flips a rectifier changes a sum by less than this share
_ROUNDING = 0.03


class TorchLearner:
    """Computes examples in fixed slots where it can, and otherwise alone."""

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
        self._warnings, self._slots = StepWarnings(), SlotDraws()
        self._programs = Programs(self._gradients) if batched else None
        with self._watching_variables():
            trial = Trial(self._gradients, self.rows, self._warnings.of_failure)
            self._warnings.missing = trial.run()
            if self._programs:
                self._compare_paths(trial.rows[:_COMPARED_ROWS], self._programs)

    def load(self, tensors: Tensors) -> None:
        load_into(self._model, tensors)

    def clipped_sum(self, rows: Sequence[int], clip: float) -> NDArray[np.float64]:
        if self.origins:
            rows = list({self.origins[row]: row for row in rows}.values())
        with self._watching_variables(), self._gradients.training() as state:
            step = PrivateStep(self._gradients, state, self._warnings, clip)
            if self._programs:
                step.add_batched(rows, self._programs, self._slots)
            else:
                step.add_alone(rows)
        if step.sum.has_dropped:
            self._warnings.of_infinity()
        return np.asarray(step.sum.total.numpy())

    def _compare_paths(self, rows: Sequence[int], programs: Programs) -> None:
        """It only warns, since a change of path would let these rows affect all others."""
        with self._gradients.training() as state:
            alone, batched = (
                PrivateStep(self._gradients, state, self._warnings, 1, b"trial %d".__mod__)
                for _ in range(2)
            )
            batched.add_batched(rows, programs, self._slots)
            if not batched.has_used_slots:
                return
            alone.add_alone(rows)
        if (alone.sum.total - batched.sum.total).norm() > _ROUNDING * alone.sum.total.norm():
            LOG.warning(
                "examples give other gradients in batches than alone, so the loss seems to use"
                " more than its batch and PyTorch's operations; give batched=False"
            )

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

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
from garrison._sites.privacy.torch_paths import checked_table
from garrison._sites.privacy.torch_programs import record
from garrison._sites.privacy.torch_recorder import Unlisted
from garrison._sites.privacy.torch_slots import SlotDraws
from garrison._sites.privacy.torch_step import PrivateStep
from garrison._sites.privacy.torch_tables import Table
from garrison._sites.privacy.torch_trial import Trial
from garrison._sites.privacy.torch_warnings import StepWarnings

LOG = logging.getLogger("garrison")
_IN_SLOTS = "examples are computed in slots, since invented ones get their lone gradients there"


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
        # The shapes and types for which slots were checked, or None for lone examples
        self._form: object = None
        with self._watching_variables():
            if batched:
                with self._falling_back():
                    self._form = checked_table(self._gradients).form
                    LOG.info(_IN_SLOTS)
            else:
                LOG.info("examples are computed one at a time, since batched=False")
            self.origins = origins_of(dataset)
            trial = Trial(self._gradients, self.rows, self._warnings.of_failure)
            self._warnings.missing = trial.run()

    def load(self, tensors: Tensors) -> None:
        load_into(self._model, tensors)

    def clipped_sum(self, rows: Sequence[int], clip: float) -> NDArray[np.float64]:
        if self.origins:
            rows = list({self.origins[row]: row for row in rows}.values())
        with self._watching_variables(), self._gradients.training() as state:
            step = PrivateStep(self._gradients, state, self._warnings, clip)
            if self._form:
                # Weights and settings change, so each step records, even with an empty sample
                with self._falling_back():
                    if (table := Table(self._gradients.dataset)).form != self._form:
                        raise Unlisted("has changed the shapes or types of the data set")
                    program = record(self._gradients, table, state)
                    step.add_batched(rows, table, program, self._slots)
            if not self._form:
                step.add_alone(rows)
        if step.sum.has_dropped:
            self._warnings.of_infinity()
        return np.asarray(step.sum.total.numpy())

    @contextmanager
    def _falling_back(self) -> Iterator[None]:
        """Leaves the slots for good if the block raises `Unlisted`."""
        try:
            yield
        except Unlisted as reason:
            self._form = None
            LOG.info("examples are computed alone, since your code %s", str(reason))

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

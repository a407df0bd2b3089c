"""Finds the fastest way to compute gradients that agrees with the plain one on two batches."""

import logging
import warnings
from collections.abc import Callable, Iterator
from functools import partial
from typing import Any

import torch
from torch import Tensor

from garrison._bridge.part import parameters
from garrison._simulations.flat_model import Batch, FlatModel, Loss
from garrison._simulations.generators import own_randomness
from garrison._simulations.gradient_ways import (
    Batches,
    ChannelsLast,
    OneWorker,
    PureLoss,
    Replayed,
    Results,
    Vectorized,
    Way,
    form,
)
from garrison._simulations.joined_way import Joined
from garrison._simulations.model_copy import graph_leaves
from garrison._simulations.operations import Untested
from garrison._simulations.purity import Impure, Purity, without_draws
from garrison._simulations.side_by_side import SideBySide
from garrison._simulations.threads import Lanes

LOG = logging.getLogger("garrison")
# With more values in a worker's gradient and activations, vmap costs more than it saves
_SMALL_ON_CPU, _SMALL_ON_CARD = 2**19, 2**22
# With more, a step gains from the core that the JVM would use
_LIGHT = 2**18
# One pass of vmap may hold so many workers of that size
_AT_ONCE = 16
# A gradient and the weights that autograd saves have at most twice the values of a row
_MOSTLY_WEIGHTS = 3
# The values of all larger workers that are joined, or compute side by side
_JOINED, _SIDE_BY_SIDE = 2**26, 2**28
# The share of the weights that a dense model has in dense layers
_DENSE = 0.9
# Of a result's norm. Rounding may switch a ReLU, which changes more than the last bits
_ROUNDING = 1e-3
# Of the norm at the initial weights, since a loss that has nearly vanished is all rounding
_FLOOR = 1e-6

Trial = Callable[[int, bool], Batches]
"""Gives two fixed batches of a size, with offsets or without."""


class WayChoice:
    """It depends on the initial weights and fixed examples, never on a timing or the step.

    So a resumed run, and each run of a red team, computes as an uninterrupted one does.
    """

    def __init__(
        self,
        flat: FlatModel,
        loss: Loss,
        users_loss: Any,
        one: OneWorker,
        purity: Purity,
        trial: Trial,
        lanes: Lanes,
    ) -> None:
        """The model must have its initial weights and buffers."""
        self._flat, self._loss, self._one, self._lanes = flat, loss, one, lanes
        self._purity, self._trial = purity, trial
        self._loss_takes_model = "model" in parameters(users_loss)
        self._convolves = any(weight.ndim > 2 for weight in flat.weights)
        self._is_dense = not self._convolves and _in_dense_layers(flat) >= _DENSE * flat.dimension
        self._pure = PureLoss(flat, loss)
        self._weights, self._state = flat.row.cpu(), flat.copy_of_state()
        self._floors = [0.0] * len(Results._fields)

    def is_light(self, batch_size: int) -> bool:
        """Whether a processor takes hardly longer for a gradient than for passing it on."""
        if self._flat.device.type != "cpu" or self._convolves:
            return False
        if max(self._flat.dimension, batch_size) > _LIGHT:
            return False
        try:
            with own_randomness():
                batch = self._trial(batch_size, False).draw(0)
                self._purity.renew()
                with self._purity.required():
                    size = self._size(batch)
        except Exception:
            # The plain way reports the error, if the run's own batches have it too
            LOG.debug("the model cannot be tried", exc_info=True)
            return False
        return size is not None and size <= _LIGHT

    def agree(self, expected: Results, found: Results) -> bool:
        """Both have their rows in a tensor."""
        return all(map(_agree, expected, found, self._floors, strict=True))

    def choose(self, size: int, has_offsets: bool) -> Way | str:
        """Returns a way, or else the reason for the plain one, which completes "the model ..."."""
        current = self._flat.row
        self._flat.load_weights(self._weights)
        try:
            with own_randomness(), warnings.catch_warnings():
                # vmap says so where it has to loop
                warnings.filterwarnings("error", "There is a performance drop")
                return self._first_that_agrees(self._trial(size, has_offsets).remembered())
        except (Impure, Untested) as obstacle:
            return str(obstacle)
        except Exception:
            # The plain way reports the error, if the run's own batches have it too
            LOG.debug("the model cannot be tried", exc_info=True)
            return "fails on a trial batch"
        finally:
            self._flat.load_weights(current)

    def _first_that_agrees(self, batches: Batches) -> Way | str:
        expected = Results.of(batches.count, self._flat.dimension, self._state)
        for k in range(batches.count):
            batch = batches.draw(k)
            with self._purity.required(), without_draws():
                self._one(self._state, batch, expected, k)
        self._floors = [_FLOOR * float(torch.as_tensor(part).norm()) for part in expected]
        with self._purity.required():
            candidates = list(self._candidates(batches.draw(0)))
        reason = "gains from no other way"
        for build in candidates:
            found = Results.of(batches.count, self._flat.dimension, self._state)
            try:
                with self._purity.required():
                    (way := build()).compute(self._state, batches, found)
                if self.agree(expected, found):
                    return way
            except Untested as obstacle:
                reason = str(obstacle)
            except Exception:
                # Each layer refuses vmap, a layout or a capture in its own way
                LOG.debug("a way does not serve the model", exc_info=True)
        return reason

    def _candidates(self, batch: Batch) -> Iterator[Callable[[], Way]]:
        """The fastest comes first."""
        if (shapes := form(batch)) is None or (size := self._size(batch)) is None:
            return
        if self._flat.device.type == "cpu":
            yield from self._candidates_on_cpu(batch, shapes, size)
            return
        if size <= _SMALL_ON_CARD:
            most = _AT_ONCE * _SMALL_ON_CARD // size
            yield partial(Vectorized, self._one, shapes, self._pure, most)
        if self._flat.device.type == "cuda":
            yield partial(Replayed, self._one, self._pure, self._state, batch)

    def _candidates_on_cpu(
        self, batch: Batch, shapes: list[Any], size: int
    ) -> Iterator[Callable[[], Way]]:
        flat, one = self._flat, self._one
        if size <= _SMALL_ON_CPU:
            most = _AT_ONCE * _SMALL_ON_CPU // size
            if self._is_dense:
                yield partial(Joined, one, shapes, self._pure, most)
            yield partial(Vectorized, one, shapes, self._pure, most)
        elif self._is_dense and size <= _MOSTLY_WEIGHTS * flat.dimension:
            yield partial(Joined, one, shapes, self._pure, max(1, _JOINED // size))
        has_images = self._convolves and getattr(batch.inputs, "ndim", 0) == 4
        # Other threads would not have the caller's autocast, nor the loss their twin
        has_lanes = not (self._loss_takes_model or torch.is_autocast_enabled("cpu"))
        if has_lanes and size > _SMALL_ON_CPU and torch.get_num_threads() > 1:
            most = max(1, _SIDE_BY_SIDE // size)
            for layout in (True, False) if has_images else (False,):
                yield partial(SideBySide, one, shapes, flat, self._loss, self._lanes, most, layout)
        if has_images:
            yield partial(ChannelsLast, one, shapes)

    def _size(self, batch: Batch) -> int | None:
        """The number of values that a worker's gradient needs.

        None if a gradient would miss a weight or reach anything else, which the plain way reports.
        """
        saved: list[int] = []

        def count(tensor: Tensor) -> Tensor:
            saved.append(tensor.numel())
            return tensor.detach()

        weights, state = self._pure.weights(), self._pure.state(self._state)
        with torch.autograd.graph.saved_tensors_hooks(count, lambda tensor: tensor):
            loss = self._pure.at(weights, state, batch, is_shared=False)
        reached = {id(leaf) for leaf in graph_leaves(loss) if leaf is not None}
        return self._flat.dimension + sum(saved) if reached == set(map(id, weights)) else None


def _in_dense_layers(flat: FlatModel) -> int:
    layers = (layer for layer in flat.module.modules() if isinstance(layer, torch.nn.Linear))
    dense = {id(weight) for layer in layers for weight in layer.parameters()}
    return sum(weight.numel() for weight in flat.weights if id(weight) in dense)


def _agree(expected: Any, found: Any, floor: float) -> bool:
    if not (size := expected.norm()).isfinite():
        return not found.norm().isfinite()
    return bool((expected - found).norm() <= _ROUNDING * size + floor)

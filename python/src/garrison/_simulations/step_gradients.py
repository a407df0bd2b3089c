"""Computes the gradients of a step's workers, in the fastest way that agrees with the plain one."""

import logging
import sys
import warnings
from collections.abc import Callable, Iterator
from contextlib import nullcontext
from functools import partial
from typing import Any

import torch
from torch import Tensor

from garrison._bridge.part import parameters
from garrison._simulations.flat_model import Batch, FlatModel, Loss, flatten
from garrison._simulations.generators import own_randomness, seeded
from garrison._simulations.gradient_ways import (
    Batches,
    ChannelsLast,
    Plain,
    PureLoss,
    Replayed,
    Results,
    Rows,
    Vectorized,
    Way,
    form,
)
from garrison._simulations.joined_way import Joined
from garrison._simulations.model_copy import ModelCopy, graph_leaves
from garrison._simulations.purity import purity
from garrison._simulations.side_by_side import SideBySide
from garrison._simulations.threads import Lanes, one_thread
from garrison._simulations.traced_way import Traced
from garrison._sites.model.names import listed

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

Trial = Callable[[int, bool], Batches]
"""Gives two fixed batches of a size, with offsets or without."""


class StepGradients:
    """The way depends on the initial weights and fixed examples, never on a timing or the step.

    So a resumed run, and each run of a red team, computes as an uninterrupted one does.
    """

    def __init__(
        self,
        flat: FlatModel,
        copy: ModelCopy,
        loss: Loss,
        users_loss: Any,
        trial: Trial | None,
        lanes: Lanes,
    ) -> None:
        """The model must have its initial weights. Without `trial`, only the plain way is used."""
        self._flat, self._copy, self._loss, self._lanes = flat, copy, loss, lanes
        self._loss_takes_model = "model" in parameters(users_loss)
        self._convolves = any(weight.ndim > 2 for weight in flat.weights)
        self._is_dense = not self._convolves and _in_dense_layers(flat) >= _DENSE * flat.dimension
        self._plain = Plain(self._one)
        self._ways: dict[tuple[int, bool], Way] = {}
        self._without_gradient: set[str] = set()
        self._trial: Trial | None = None
        if trial is not None:
            initial = _flat_copy(flat.weights, "cpu"), _flat_copy(flat.state(), flat.device)
            with own_randomness():
                found = purity(flat, loss, users_loss, trial(2, False).draw)
            if found.is_pure:
                self._trial, self._initial, self._draws_on_cpu = trial, initial, found.draws_on_cpu
                self._pure = PureLoss(flat, loss)

    def is_light(self, batch_size: int) -> bool:
        """Whether a processor takes hardly longer for a gradient than for passing it on."""
        if self._trial is None or self._flat.device.type != "cpu" or self._convolves:
            return False
        if max(self._flat.dimension, batch_size) > _LIGHT:
            return False
        try:
            with own_randomness():
                size = self._size(self._initial[1], self._trial(batch_size, False).draw(0))
        except Exception:
            # The plain way reports the error, if the run's own batches have it too
            LOG.debug("the model cannot be tried", exc_info=True)
            return False
        return size is not None and size <= _LIGHT

    def compute(
        self,
        parameters: Tensor | None,
        state: Tensor,
        batches: Batches,
        rows: Rows,
        states: Tensor,
        *,
        has_offsets: bool = False,
    ) -> Tensor:
        """Writes each worker's gradient to its row, and returns the losses.

        All tensors are float32, on the model's device. A single worker always has the plain way.

        Args:
            parameters: The d weights, or None if the model has them already.
            state: The s values of the model's buffers, from which each worker starts.
            batches: Those of n workers.
            rows: n rows of length d.
            states: An n × s matrix, which gets the buffers after each worker's batch.
            has_offsets: Whether the batches have offsets.
        """
        flat, key = self._flat, (batches.size, has_offsets)
        flat.set_mode(True)
        way = self._way(key) if batches.count > 1 else self._plain
        if parameters is not None:
            with one_thread() if isinstance(way, SideBySide) else nullcontext():
                flat.load_weights(parameters)
        out = Results(rows, states, state.new_empty(batches.count))
        if way is not self._plain:
            try:
                way.compute(state, batches, out)
                return out.losses
            except Exception:
                # The plain way decides whether this step's error is the user's
                LOG.debug("%s failed at a step", type(way).__name__, exc_info=True)
                if isinstance(way, Replayed):
                    self._ways[key] = self._plain
        self._plain.compute(state, batches, out)
        return out.losses

    def _way(self, key: tuple[int, bool]) -> Way:
        if self._trial is not None and key not in self._ways:
            self._ways[key] = self._choose(self._trial(*key))
            LOG.debug("gradients: %s", type(self._ways[key]).__name__)
        return self._ways.get(key, self._plain)

    def _one(self, state: Tensor, batch: Batch, out: Results, place: int) -> None:
        flat = self._flat
        flat.load_state(state)
        loss = self._loss(flat.module, batch)
        lost = self._copy.backward(loss)
        self._warn_of_missing()
        parts = [torch.zeros_like(w) if w.grad is None else w.grad for w in flat.weights]
        flatten(parts, out.rows[place])
        flatten(flat.state(), out.states[place])
        out.losses[place] = loss.detach().reshape(())
        if lost:
            again = partial(self._loss, flat.module, batch)
            self._copy.check_lost(lost, seeded(0, flat.device)(again))

    def _warn_of_missing(self) -> None:
        named = zip(self._flat.names, self._flat.weights, strict=True)
        if news := {name for name, weight in named if weight.grad is None} - self._without_gradient:
            self._without_gradient |= news
            print(
                f"warn: a batch gives no gradient to {listed(sorted(news))}, and counts as zero"
                " there; freeze weights that are unused",
                file=sys.stderr,
            )

    def _choose(self, batches: Batches) -> Way:
        weights, state = self._initial
        current = _flat_copy(self._flat.weights, "cpu")
        self._flat.load_weights(weights)
        try:
            with own_randomness(), warnings.catch_warnings():
                # vmap says so where it has to loop
                warnings.filterwarnings("error", "There is a performance drop")
                return self._first_that_agrees(state, batches)
        except Exception:
            # The plain way reports the error, if the run's own batches have it too
            LOG.debug("the model cannot be tried", exc_info=True)
            return self._plain
        finally:
            self._flat.load_weights(current)

    def _first_that_agrees(self, state: Tensor, batches: Batches) -> Way:
        expected = None
        for build in self._candidates(state, batches.draw(0)):
            expected = expected or self._results(self._plain, state, batches)
            try:
                way = build()
                if all(map(_agree, expected, self._results(way, state, batches), strict=True)):
                    return way
            except Exception:
                # Each layer refuses vmap, a layout or a capture in its own way
                LOG.debug("a way does not serve the model", exc_info=True)
        return self._plain

    def _results(self, way: Way, state: Tensor, batches: Batches) -> Results:
        n = batches.count
        rows, states = state.new_zeros(n, self._flat.dimension), state.new_zeros(n, len(state))
        way.compute(state, batches, out := Results(rows, states, state.new_zeros(n)))
        return out

    def _candidates(self, state: Tensor, batch: Batch) -> Iterator[Callable[[], Way]]:
        """The fastest comes first."""
        if (shapes := form(batch)) is None or (size := self._size(state, batch)) is None:
            return
        if self._draws_on_cpu:
            return
        if self._flat.device.type == "cpu":
            yield from self._candidates_on_cpu(batch, shapes, size)
            return
        if size <= _SMALL_ON_CARD:
            most = _AT_ONCE * _SMALL_ON_CARD // size
            yield partial(Vectorized, self._one, shapes, self._pure, most)
        if self._flat.device.type == "cuda":
            yield partial(Replayed, self._one, self._pure, state, batch)

    def _candidates_on_cpu(
        self, batch: Batch, shapes: list[Any], size: int
    ) -> Iterator[Callable[[], Way]]:
        flat, one = self._flat, self._one
        if size <= _SMALL_ON_CPU:
            most = _AT_ONCE * _SMALL_ON_CPU // size
            if self._is_dense:
                yield lambda: Traced(Joined(one, shapes, self._pure, most))
            yield lambda: Traced(Vectorized(one, shapes, self._pure, most))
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

    def _size(self, state: Tensor, batch: Batch) -> int | None:
        """The number of values that a worker's gradient needs.

        None if a gradient would miss a weight or reach anything else, which the plain way reports.
        """
        saved: list[int] = []

        def count(tensor: Tensor) -> Tensor:
            saved.append(tensor.numel())
            return tensor.detach()

        weights = self._pure.weights()
        with torch.autograd.graph.saved_tensors_hooks(count, lambda tensor: tensor):
            loss = self._pure.at(weights, self._pure.state(state), batch)
        reached = {id(leaf) for leaf in graph_leaves(loss) if leaf is not None}
        return self._flat.dimension + sum(saved) if reached == set(map(id, weights)) else None


def _in_dense_layers(flat: FlatModel) -> int:
    layers = (layer for layer in flat.module.modules() if isinstance(layer, torch.nn.Linear))
    dense = {id(weight) for layer in layers for weight in layer.parameters()}
    return sum(weight.numel() for weight in flat.weights if id(weight) in dense)


def _flat_copy(tensors: list[Tensor], device: torch.device | str) -> Tensor:
    row = torch.empty(sum(part.numel() for part in tensors), dtype=torch.float32, device=device)
    flatten(tensors, row)
    return row


def _agree(expected: Any, found: Any) -> bool:
    return bool((expected - found).norm() <= _ROUNDING * expected.norm())

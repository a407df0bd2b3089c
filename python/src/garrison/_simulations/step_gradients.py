"""Computes the gradients of a step's workers, and holds any faster way to the plain one."""

import logging
import sys
from contextlib import nullcontext
from functools import partial
from typing import Any

import torch
from torch import Tensor

from garrison._simulations.flat_model import Batch, Loss, flatten
from garrison._simulations.generators import seeded
from garrison._simulations.gradient_ways import Batches, Replayed, Results, Rows, Way
from garrison._simulations.memories import ClientMemory, naming
from garrison._simulations.model_copy import ModelCopy
from garrison._simulations.operations import Untested
from garrison._simulations.purity import Impure, Purity, without_draws
from garrison._simulations.side_by_side import SideBySide
from garrison._simulations.threads import Lanes, one_thread
from garrison._simulations.way_choice import Trial, WayChoice
from garrison._simulations.worker_module import WorkerModule
from garrison._sites.model.names import listed

LOG = logging.getLogger("garrison")
PLAIN = "plain"


class StepGradients:
    """Those of one command."""

    def __init__(
        self,
        module: WorkerModule,
        copy: ModelCopy,
        loss: Loss,
        users_loss: Any,
        trial: Trial | None,
        lanes: Lanes,
    ) -> None:
        """The model must have its initial weights. Without `trial`, only the plain way is used."""
        self._module, self._flat, self._copy, self._loss = module, module.flat, copy, loss
        self._ways: dict[tuple[int, bool], Way | None] = {}
        self._without_gradient: set[str] = set()
        self._said: set[str] = set()
        self._choice: WayChoice | None = None
        self._obstacle: str | None = None
        self.way = PLAIN
        """The name of the way of the latest step with several workers."""
        if trial is not None:
            self._purity = Purity(module)
            self._obstacle = self._purity.obstacle()
            if self._obstacle is None:
                parts = self._one, self._purity, trial, lanes
                self._choice = WayChoice(self._flat, loss, users_loss, *parts)

    def is_light(self, batch_size: int) -> bool:
        return self._choice is not None and self._choice.is_light(batch_size)

    def close(self) -> None:
        """The ways refer back to it, which would keep all tensors until Python collects cycles."""
        self._choice, self._ways = None, {}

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
            batches: Those of n workers, whose memories it changes.
            rows: n rows of length d.
            states: An n × s matrix, which gets the buffers after each worker's batch.
            has_offsets: Whether the batches have offsets.
        """
        key = batches.size, has_offsets
        is_plain = any(memory.is_plain or memory.edits for memory in batches.memories)
        way = None if batches.count == 1 or is_plain else self._way(key)
        if parameters is not None:
            with one_thread() if isinstance(way, SideBySide) else nullcontext():
                self._flat.load_weights(parameters)
        out = Results(rows, states, state.new_empty(batches.count))
        if way is not None:
            remembered = batches.remembered()
            try:
                self._compute_together(way, state, remembered, out)
                self.way = way.name
                return out.losses
            except Impure as change:
                # All that the batches' making has changed was undone too
                reason = str(change)
            except Untested as obstacle:
                reason, batches = str(obstacle), remembered
            except Exception:
                # The plain way decides whether this step's error is the user's
                LOG.debug("%s failed at a step", way.name, exc_info=True)
                reason, batches = f"fails under {way.name}", remembered
            step = batches.memories[0].name.step + 1
            self._say(f"{PLAIN} from step {step} on, since the model or the loss {reason}")
            for memory in batches.memories:
                memory.is_plain = True
        if batches.count > 1:
            self.way = PLAIN
        for k in range(batches.count):
            self._compute_alone(state, batches, out, k)
        return out.losses

    def _compute_together(self, way: Way, state: Tensor, batches: Batches, out: Results) -> None:
        """Compares one worker in turn with the plain way, whose result it then drops."""
        assert self._choice is not None
        if self._purity.renew() != self._chosen_at and isinstance(way, Replayed):
            raise Untested("has other values in Python than its graph holds")
        with self._purity.required():
            way.compute(state, batches, out)
        k = batches.memories[0].name.step % batches.count
        expected = Results.of(1, self._flat.dimension, state)
        with self._purity.required():
            batch = batches.draw(k)
            with without_draws():
                self._one(state, batch, expected, 0)
        found = Results(out.rows[k][None], out.states[k][None], out.losses[k][None])
        if not self._choice.agree(expected, found):
            raise Untested(f"has another result under {way.name}")

    def _way(self, key: tuple[int, bool]) -> Way | None:
        if key not in self._ways:
            found: Way | str | None = self._obstacle
            if self._choice is not None:
                self._chosen_at = self._purity.renew()
                found = self._choice.choose(*key)
            if isinstance(found, str):
                self._say(f"{PLAIN}, since the model or the loss {found}")
            elif found is not None:
                self._say(f'{found.name}, checked at each step; gradients="{PLAIN}" turns it off')
            self._ways[key] = None if isinstance(found, str) else found
        return self._ways[key]

    def _say(self, text: str) -> None:
        if text not in self._said:
            self._said.add(text)
            # In one piece, since another thread prints the lines of the JVM
            print(f"gradients: {text}\n", end="", flush=True)

    def _compute_alone(self, state: Tensor, batches: Batches, out: Results, k: int) -> None:
        memory = batches.memories[k]
        with naming(memory.name):
            batch = batches.draw(k)
            with self._module.lent(memory, state):
                lost = self._backward(batch, out, k)
        if lost:
            with self._module.lent(ClientMemory(), state):
                again = partial(self._loss, self._flat.module, batch)
                self._copy.check_lost(lost, seeded(0, self._flat.device)(again))

    def _one(self, state: Tensor, batch: Batch, out: Results, place: int) -> None:
        """The plain way for a module that no call changes."""
        self._flat.load_state(state)
        if self._backward(batch, out, place, warns=False):
            raise Untested("has a gradient that reaches the given model")

    def _backward(self, batch: Batch, out: Results, place: int, warns: bool = True) -> list[Any]:
        """Returns the gradients that went to the given model."""
        loss = self._loss(self._flat.module, batch)
        lost = self._copy.backward(loss)
        flat = self._flat.current()
        if warns:
            self._warn_of_missing(flat.weights)
        parts = [torch.zeros_like(w) if w.grad is None else w.grad for w in flat.weights]
        flatten(parts, out.rows[place])
        flatten(flat.state(), out.states[place])
        out.losses[place] = loss.detach().reshape(())
        return lost

    def _warn_of_missing(self, weights: list[Tensor]) -> None:
        named = zip(self._flat.names, weights, strict=True)
        if news := {name for name, weight in named if weight.grad is None} - self._without_gradient:
            self._without_gradient |= news
            print(
                f"warn: a batch gives no gradient to {listed(sorted(news))}, and counts as zero"
                " there; freeze weights that are unused",
                file=sys.stderr,
            )

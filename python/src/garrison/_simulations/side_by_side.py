"""Gives each core its own worker, which is faster than sharing every kernel among the cores."""

import threading
from dataclasses import dataclass
from typing import Any, ClassVar

import torch
from torch import Tensor

from garrison._batches import each_tensor
from garrison._simulations.flat_model import Batch, FlatModel, Loss, flatten
from garrison._simulations.gradient_ways import Batches, OneWorker, Results, channels_last, form
from garrison._simulations.isolation.spares import Spares
from garrison._simulations.isolation.watch import Watch
from garrison._simulations.purity import Impure, without_draws
from garrison._simulations.threads import Lanes, one_thread


@dataclass(frozen=True)
class SideBySide:
    """Up to `most` workers at once, on twins of the model that share its weights.

    A result does not depend on the thread that computes it.
    """

    name: ClassVar[str] = "threads"
    one: OneWorker
    checked_form: list[Any]
    flat: FlatModel
    loss: Loss
    lanes: Lanes
    most: int
    has_channels_last: bool

    def compute(self, state: Tensor, batches: Batches, out: Results) -> None:
        with one_thread():
            stacked = batches.stacked()
        alike = {}
        if stacked is not None and form(stacked, 1) == self.checked_form:
            alike = dict(enumerate(map(Batch, *stacked, strict=True)))
        else:
            for k in range(batches.count):
                if form(batch := batches.draw(k)) == self.checked_form:
                    alike[k] = batch
                else:
                    self.one(state, batch, out, k)
        if alike:
            with without_draws():
                self._together(state, alike, out)

    def _together(self, state: Tensor, batches: dict[int, Batch], out: Results) -> None:
        twins = threading.local()
        shared = set(map(id, self.flat.constants()))

        def compute(place: int) -> None:
            if not hasattr(twins, "own"):
                twins.own = own = self.flat.twin()
                roots = {"model": own.module}
                twins.watch = Watch(roots, Spares(), skipped=shared, reloaded=own.state())
            twin, batch = twins.own, batches[place]
            twin.load_state(state)
            # Views of one tensor would share the count of changes that autograd checks
            batch = each_tensor(torch.clone, batch)
            loss = self.loss(twin.module, channels_last(batch) if self.has_channels_last else batch)
            flatten(torch.autograd.grad(loss, twin.weights), out.rows[place])
            flatten(twin.state(), out.states[place])
            out.losses[place] = loss.detach().reshape(())
            twin.put_buffers_back()
            if changed := twins.watch.change():
                raise Impure(f"changes {changed}")

        self.lanes.run(compute, batches, min(self.most, len(batches)))

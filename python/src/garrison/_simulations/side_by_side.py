"""Gives each core its own worker, which is faster than sharing every kernel among the cores."""

import random
import threading
from dataclasses import dataclass
from typing import Any

import numpy as np
import torch
from torch import Tensor

from garrison._batches import each_tensor
from garrison._simulations.flat_model import Batch, FlatModel, Loss, flatten
from garrison._simulations.gradient_ways import Batches, OneWorker, Results, channels_last, form
from garrison._simulations.threads import Lanes, one_thread


@dataclass(frozen=True)
class SideBySide:
    """Up to `most` workers at once, on twins of the model that share its weights.

    A result does not depend on the thread that computes it.
    """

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
                    # A collate_fn may fill the same tensors again
                    alike[k] = each_tensor(torch.clone, batch)
                else:
                    self.one(state, batch, out, k)
        if alike:
            before = _generators()
            self._together(state, alike, out)
            if _generators() != before:
                raise RuntimeError("the model has drawn random numbers")

    def _together(self, state: Tensor, batches: dict[int, Batch], out: Results) -> None:
        # They are made anew at each step, since the user's other functions may change the model
        twins = threading.local()

        def compute(place: int) -> None:
            if not hasattr(twins, "own"):
                twins.own = self.flat.twin()
            twin, batch = twins.own, batches[place]
            twin.load_state(state)
            # Views of one tensor would share the count of changes that autograd checks
            batch = each_tensor(torch.clone, batch)
            loss = self.loss(twin.module, channels_last(batch) if self.has_channels_last else batch)
            flatten(torch.autograd.grad(loss, twin.weights), out.rows[place])
            flatten(twin.state(), out.states[place])
            out.losses[place] = loss.detach().reshape(())

        self.lanes.run(compute, batches, min(self.most, len(batches)))


def _generators() -> Any:
    _, keys, *numpys = np.random.get_state()
    return random.getstate(), keys.tobytes(), numpys, torch.get_rng_state().numpy().tobytes()

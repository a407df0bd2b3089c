"""Gives each core its own worker, which is faster than sharing every kernel among the cores."""

import random
from dataclasses import dataclass
from queue import SimpleQueue
from typing import Any

import numpy as np
import torch
from torch import Tensor

from garrison._batches import each_tensor
from garrison._simulations.flat_model import Batch, FlatModel, Loss, flatten
from garrison._simulations.gradient_ways import Batches, OneWorker, Results, channels_last, form
from garrison._simulations.threads import Lanes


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
        alike = {}
        for k in range(batches.count):
            if form(batch := batches.draw(k)) != self.checked_form:
                self.one(state, batch, out, k)
            else:
                # A collate_fn may fill the same tensors again
                batch = each_tensor(torch.clone, batch)
                alike[k] = channels_last(batch) if self.has_channels_last else batch
        if alike:
            before = _generators()
            self._together(state, alike, out)
            if _generators() != before:
                raise RuntimeError("the model has drawn random numbers")

    def _together(self, state: Tensor, batches: dict[int, Batch], out: Results) -> None:
        threads = torch.get_num_threads()
        count = max(k for k in range(1, min(self.most, len(batches)) + 1) if threads % k == 0)
        # They are made anew, since the user's other functions may change the model
        twins: SimpleQueue[FlatModel] = SimpleQueue()
        for _ in range(count):
            twins.put(self.flat.twin())

        def compute(place: int) -> None:
            twin = twins.get()
            try:
                twin.load_state(state)
                loss = self.loss(twin.module, batches[place]).reshape(())
                flatten(torch.autograd.grad(loss, twin.weights), out.rows[place])
                flatten(twin.state(), out.states[place])
                out.losses[place] = loss.detach()
            finally:
                twins.put(twin)

        self.lanes.run(compute, batches, count)


def _generators() -> Any:
    _, keys, *numpys = np.random.get_state()
    return random.getstate(), keys.tobytes(), numpys, torch.get_rng_state().numpy().tobytes()

"""Runs one round of the user's own client for one worker."""

from collections.abc import Callable
from contextlib import AbstractContextManager, nullcontext
from typing import Any, NamedTuple

import numpy as np
from torch import Tensor

from garrison._bridge.functions import Functions
from garrison._simulations.attacked_examples import Asked, AttackedExamples
from garrison._simulations.memories import ClientMemory, Memories, naming
from garrison._simulations.own_client import OwnClient, is_client
from garrison._simulations.personal_models import PersonalModels
from garrison._simulations.worker_data import WorkerData
from garrison._simulations.worker_module import WorkerModule


class ClientRounds(NamedTuple):
    client: OwnClient
    functions: Functions
    module: WorkerModule
    data: WorkerData
    attacked: AttackedExamples
    personal: PersonalModels
    memories: Memories
    is_ruined: Callable[[Asked], bool]
    """Whether the model's outputs are not finite."""

    def train(
        self,
        memory: ClientMemory,
        asked: Asked,
        work: tuple[int, int, float],
        is_hostile: bool,
        state: Tensor,
        delta: Tensor,
    ) -> tuple[float | None, Tensor]:
        """Fills `delta` with the loaded weights less the trained ones. Returns loss and buffers."""
        chosen, flat = self.client.choose(is_hostile), self.module.flat
        if asked.poison and is_client((attack := [*self.functions.items()][asked.poison - 1])[1]):
            chosen, asked = attack, asked._replace(poison=0)
        lending: AbstractContextManager[Any]
        with naming(memory.name):
            if self.attacked.changes(asked):
                with self.data.borrowed(asked.indices):
                    lending = nullcontext(self.attacked.data_set(asked))
            else:
                indices = np.sort(asked.indices)
                lending = self.data.lent(indices, memory, is_hostile=chosen[0] != "client")
            with lending as data, self.module.lent(memory, state), self.personal.using(memory):
                try:
                    loss = self.client.train(chosen, flat.module, data, memory, work)
                    flat.current().take_change(flat.row, delta)
                except Exception:
                    # A loss may raise an error where an attack has merely ruined the model
                    if not self.is_ruined(asked):
                        raise
                    loss = np.nan
                    delta.fill_(np.nan)
                buffers = flat.current().copy_of_state()
                memory.local = self.personal.local_tensors()
                # The state may have views of the weights, which are about to be reloaded
                contents = memory.pack()
                # A site does so before each round, so the mode is no change
                flat.module.train()
            self.memories.keep(memory, contents)
        return loss, buffers

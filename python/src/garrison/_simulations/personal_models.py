"""The layers that stay with each worker, and the scores of each honest worker's own model."""

import math
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from functools import partial
from typing import Any

import numpy as np
import torch
from numpy.typing import NDArray

from garrison._bridge.connection import Connection
from garrison._client_state import asked_for
from garrison._errors import GarrisonError
from garrison._simulations.examples import Examples
from garrison._simulations.isolation.spares import Spares
from garrison._simulations.isolation.watch import Watch
from garrison._simulations.memories import ClientMemory, Memories, Name
from garrison._simulations.module_copies import copy_module
from garrison._simulations.reports import PersonalModel
from garrison._simulations.score_names import STANDARD
from garrison._simulations.task import Task
from garrison._simulations.worker_module import MODEL
from garrison._sites.model.description import state_of
from garrison._sites.model.names import in_layers
from garrison._sites.scores import Scores

# With these options, a run ends with an earlier model, whose local layers are gone
_LOOKING_BACK = "keep_best", "early_stopping"


class PersonalModels:
    """Between two uses, the model has its initial local layers."""

    def __init__(
        self, model: Any, task: Task, examples: Examples, options: Mapping[str, Any]
    ) -> None:
        self._model, self._examples = model, examples
        tensors, marks = state_of(model)
        sources = {marks.tied.get(name, name) for name in in_layers("local", task.local, tensors)}
        self.local = [name for name in tensors if marks.tied.get(name, name) in sources]
        """The names of the tensors that stay with each worker."""
        self.evaluate_asks = set() if task.evaluate is None else asked_for(task.evaluate)
        self.are_scored = bool(self.local or self.evaluate_asks or examples.own_tests)
        self._initial: dict[str, Any] = {}
        self._honest: dict[int, Name] = {}
        self._scores: dict[int, Scores] = {}
        self._owns_data = len(examples.parts["train"]) == int(options.get("nb_workers") or 0)
        if self.local and task.client is None:
            raise GarrisonError("local: only your own function trains such layers; give client=")
        if self.local and not set(marks.trained) - set(self.local):
            raise GarrisonError("local: names all trained layers; leave one for the server")
        if self.local or self.evaluate_asks:
            for name in filter(options.get, _LOOKING_BACK):
                raise GarrisonError(f"{name}: workers keep only their latest models; leave it out")
        if self.are_scored and options.get("trainer") not in (None, "parameter-server"):
            raise GarrisonError("trainer: only the usual server scores each worker; leave it out")

    def read(self, jvm: Connection) -> None:
        """Reads the names of the honest workers, for the evaluations that follow."""
        names = [Name.read(jvm)._replace(is_trial=True) for _ in range(jvm.read_int())]
        self._honest = {name.worker or 0: name for name in names}
        jvm.write(len(names))

    @property
    def honest(self) -> list[int]:
        return list(self._honest)

    def local_tensors(self) -> dict[str, Any]:
        tensors = self._model.state_dict() if self.local else {}
        return {name: tensors[name].clone() for name in self.local}

    @contextmanager
    def using(self, memory: ClientMemory) -> Iterator[None]:
        """Gives the model a worker's local layers."""
        self._initial = self._initial or self.local_tensors()
        self._load(memory.local)
        try:
            yield
        finally:
            self._load(self._initial)

    def _load(self, local: Mapping[str, Any]) -> None:
        if local:
            torch.clear_autocast_cache()
            self._model.load_state_dict(local, strict=False)

    def scored_memory(self, worker: int, memories: Memories) -> tuple[ClientMemory, dict[str, Any]]:
        """A copy of an honest worker's memory, and the keywords for `evaluate`."""
        memory = memories.open(self._honest[worker], with_state="state" in self.evaluate_asks)
        offered = {"worker": worker, "state": memory.state}
        return memory, {name: offered[name] for name in self.evaluate_asks}

    def scorers(self, indices: NDArray[np.int64]) -> NDArray[np.int64]:
        """The worker whose model scores each example: its owner, or the honest ones in turn."""
        owners = self._examples.owners(indices, self._owns_data)
        in_turn = np.array(self.honest)[indices % len(self._honest)]
        return np.where(np.isin(owners, self.honest), owners, in_turn)

    def scored(self, indices: NDArray[np.int64]) -> list[int]:
        """The places of the examples that count. An attacker's suit no honest worker's model."""
        owners = self._examples.owners(indices, self._owns_data)
        kept = np.flatnonzero(np.isin(owners, [-1, *self.honest]))
        return list(map(int, kept if kept.size else range(len(indices))))

    def summary(self, scores: dict[int, Scores]) -> Scores:
        """Each worker's scores, their mean and the worst. NaN counts as the worst."""
        self._scores, found = scores, {}
        for name in dict.fromkeys(name for own in scores.values() for name in own):
            values = np.array([own.get(name, math.nan) for own in scores.values()])
            found[f"mean-worker-{name}"] = float(values.mean())
            if STANDARD.fullmatch(name):
                worst = values.max() if name in ("loss", "rmse") else values.min()
                found[f"worst-worker-{name}"] = float(worst)
            else:
                found[f"min-worker-{name}"] = float(values.min())
                found[f"max-worker-{name}"] = float(values.max())
            found |= {f"worker-{k}-{name}": float(v) for k, v in zip(scores, values, strict=True)}
        return found

    def results(self, shared: Callable[[], Any], memories: Memories) -> list[PersonalModel]:
        """As of the latest evaluation. `shared` returns the trained module."""
        found = []
        for worker, scores in self._scores.items():
            if name := self._honest.get(worker):
                memory = memories.open(name)
                build = partial(_joined, shared, memory.local, memory.edits.get(MODEL, {}))
                found.append(PersonalModel(worker, scores, memory.state, build))
        return found


def _joined(shared: Callable[[], Any], local: Mapping[str, Any], edits: dict[str, Any]) -> Any:
    model = copy_module(shared(), {})
    if edits:
        Watch({MODEL: model}, Spares(), enters_tensors=True).apply(edits)
        # A parameter that the worker has replaced has the values of its last round
        weights = {name: w for name, w in shared().named_parameters() if w.requires_grad}
        model.load_state_dict(weights, strict=False)
    model.load_state_dict(local, strict=False)
    return model.eval()

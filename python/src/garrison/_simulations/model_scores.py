"""Computes the outputs and scores of the loaded model, or of the workers' own models."""

import math
from collections.abc import Callable, Iterator
from contextlib import contextmanager, nullcontext
from typing import Any, NamedTuple

import numpy as np
import torch
from torch import Tensor

from garrison._errors import GarrisonError
from garrison._simulations.attacked_examples import Asked, AttackedExamples
from garrison._simulations.examples import Examples
from garrison._simulations.loss_terms import LossTerms
from garrison._simulations.memories import ClientMemory, Memories
from garrison._simulations.objective import Objective
from garrison._simulations.own_scores import own_scores
from garrison._simulations.personal_models import PersonalModels
from garrison._simulations.task import Function, Task
from garrison._simulations.worker_data import WorkerData
from garrison._simulations.worker_module import WorkerModule
from garrison._sites.scores import Scores, number


class Scored(NamedTuple):
    outputs: Any
    """A row for each example; empty unless these are logits or single values."""
    loss: float
    correct: int
    terms: float
    """The number of examples or tokens over which the loss is a mean."""


class ModelScores(NamedTuple):
    """Each method's `state` has the server's buffers. No call changes what another one sees."""

    module: WorkerModule
    data: WorkerData
    memories: Memories
    task: Task
    examples: Examples
    attacked: AttackedExamples
    objective: Objective
    personal: PersonalModels
    on_device: Callable[[Any], Any]
    batch_size: int

    @property
    def _model(self) -> Any:
        return self.module.flat.module

    @contextmanager
    def _using(
        self, state: Tensor, worker: int | None = None, *, with_loss: bool = True
    ) -> Iterator[dict[str, Any]]:
        """Loads the server's model, or an honest worker's. Yields the keywords for `evaluate`."""
        memory, keywords = ClientMemory(), dict[str, Any]()
        if worker is not None:
            memory, keywords = self.personal.scored_memory(worker, self.memories)
        with self.module.lent(memory, state, with_loss=with_loss), self.personal.using(memory):
            self._model.eval()
            yield keywords

    def of_batch(self, batch: Any, count: int, state: Tensor) -> Scored:
        with self._using(state):
            return self._of_batch(batch, count)

    def _of_batch(self, batch: Any, count: int) -> Scored:
        inputs, targets = self.on_device(batch)
        terms = LossTerms()
        with torch.no_grad():
            with terms if self.objective.has_tokens else nullcontext():
                outputs, loss = self.objective.outputs_and_loss(self._model, inputs, targets)
            scores, correct = self.objective.scores(outputs, targets)
        width = self.objective.has_outputs * (self.objective.classes or 1)
        if scores.numel() != count * width:
            raise GarrisonError(f"model: expected outputs for {count} examples, got {scores.shape}")
        return Scored(scores.reshape(count, width), loss.item(), correct, terms.count(count))

    def _in_batches(self, asked: Asked) -> Scored:
        starts = range(0, len(asked.indices), self.batch_size)
        parts = (asked.part(slice(start, start + self.batch_size)) for start in starts)
        return _joined([self._of_batch(self.attacked.batch(p), len(p.indices)) for p in parts])

    def of_examples(self, asked: Asked, state: Tensor) -> Scored:
        """Each example gets the local layers of a worker."""
        if not self.personal.local:
            with self._using(state):
                return self._in_batches(asked)
        order, parts = [], []
        for worker, places in self._by_worker(asked):
            with self._using(state, worker):
                parts.append(self._in_batches(asked.part(places)))
            order += places.tolist()
        scored = _joined(parts)
        return scored._replace(outputs=scored.outputs.cpu()[np.argsort(order)])

    def own(self, asked: Asked, state: Tensor) -> Scores:
        """Those of `evaluate`, and on the test examples those of each worker."""
        personal, examples = self.personal, self.examples
        models_differ = bool(personal.local or personal.evaluate_asks)
        found = {} if models_differ else self._evaluated(asked.indices, state)
        if personal.are_scored and examples.are_tests(asked.indices):
            each: dict[int, Scores] = {}
            for worker in personal.honest:
                indices = examples.test_of(worker)
                each[worker] = self._standard(self.attacked.untouched(indices), state, worker)
                each[worker] |= self._evaluated(indices, state, worker)
            sizes = [len(examples.test_of(worker)) for worker in each]
            pooled = _pooled(list(each.values()), sizes) if models_differ else found
            return pooled | personal.summary(each)
        if self.task.evaluate is not None and models_differ:
            groups = self._by_worker(asked)
            parts = [self._evaluated(asked.indices[places], state, k) for k, places in groups]
            return _pooled(parts, [len(places) for _, places in groups])
        return found

    def success(self, asked: Asked, state: Tensor) -> float:
        """That of a backdoor, on examples with its trigger and its targets."""
        if self.task.success is None:
            return self._share_with_target(asked, state)
        if not self.personal.local:
            return self._own_success(self.task.success, asked, state, None)
        return sum(
            self._own_success(self.task.success, asked.part(places), state, worker) * len(places)
            for worker, places in self._by_worker(asked)
        ) / len(asked.indices)

    def _own_success(
        self, success: Function, asked: Asked, state: Tensor, worker: int | None
    ) -> float:
        with self.data.borrowed(asked.indices):
            data = self.attacked.data_set(asked)
            with self._using(state, worker, with_loss=False), torch.no_grad():
                share = number("success: the result", success(self._model, data))
        if share < 0 or share > 1:
            raise GarrisonError(f"success: expected a share from 0 to 1, got {share}")
        return share

    def _share_with_target(self, asked: Asked, state: Tensor) -> float:
        """Counts only the examples whose class the backdoor changes."""
        hits = changed = 0
        for start in range(0, len(asked.indices), self.batch_size):
            part = asked.part(slice(start, start + self.batch_size))
            wanted = self.attacked.batch(part)[1].reshape(-1).cpu()
            differs = wanted != self.examples.batch(part.indices)[1].reshape(-1).cpu()
            answers = self.of_examples(part, state).outputs.argmax(1).cpu()
            hits += int((differs & (answers == wanted)).sum())
            changed += int(differs.sum())
        return hits / changed if changed else math.nan

    def _by_worker(self, asked: Asked) -> list[tuple[int, Any]]:
        """Each worker whose model scores some of the examples, with their places."""
        scorers = self.personal.scorers(asked.indices)
        return [(k, np.flatnonzero(scorers == k)) for k in np.unique(scorers).tolist()]

    def _evaluated(self, indices: Any, state: Tensor, worker: int | None = None) -> Scores:
        if self.task.evaluate is None:
            return {}
        with self.data.borrowed(indices), self._using(state, worker, with_loss=False) as keywords:
            data = self.examples.subset(indices)
            return own_scores(self.task.evaluate, self._model, data, **keywords)

    def _standard(self, asked: Asked, state: Tensor, worker: int) -> Scores:
        with self._using(state, worker):
            scored = self._in_batches(asked)
        accuracy = scored.correct / len(asked.indices)
        return ({"accuracy": accuracy} if self.objective.classes else {}) | {"loss": scored.loss}


def _joined(parts: list[Scored]) -> Scored:
    terms = sum(part.terms for part in parts)
    # A mean over no tokens is NaN
    losses = sum(part.loss * part.terms for part in parts if part.terms)
    outputs, correct = torch.cat([p.outputs for p in parts]), sum(p.correct for p in parts)
    return Scored(outputs, losses / terms if terms else 0.0, correct, terms)


def _pooled(parts: list[Scores], sizes: list[int]) -> Scores:
    return {
        name: float(np.average([part.get(name, np.nan) for part in parts], weights=sizes))
        for name in parts[0]
    }

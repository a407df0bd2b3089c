"""Computes the outputs and scores of the loaded model, or of the workers' own models."""

import math
from collections.abc import Callable, Iterator
from typing import Any

import numpy as np
import torch

from garrison._errors import GarrisonError
from garrison._simulations.attacked_examples import Asked, AttackedExamples
from garrison._simulations.examples import Examples
from garrison._simulations.objective import Objective
from garrison._simulations.own_scores import own_scores
from garrison._simulations.personal_models import PersonalModels
from garrison._simulations.task import Function, Task
from garrison._sites.scores import Scores, number


class ModelScores:
    def __init__(
        self,
        model: Any,
        task: Task,
        examples: Examples,
        attacked: AttackedExamples,
        objective: Objective,
        personal: PersonalModels,
        on_device: Callable[[Any], Any],
    ) -> None:
        self._model, self._task, self._examples = model, task, examples
        self._attacked, self._objective = attacked, objective
        self._personal, self._on_device = personal, on_device

    def of_batch(self, batch: Any, count: int) -> tuple[Any, float, int]:
        """The outputs, the mean loss, and the number of right answers."""
        inputs, targets = self._on_device(batch)
        with torch.no_grad():
            outputs, loss = self._objective.outputs_and_loss(self._model, inputs, targets)
            scores, correct = self._objective.scores(outputs, targets)
        expected = count * (self._objective.classes or 1)
        if self._objective.has_outputs and scores.numel() != expected:
            raise GarrisonError(f"model: expected outputs for {count} examples, got {scores.shape}")
        return scores, loss.item(), correct

    def of_examples(self, asked: Asked) -> tuple[Any, float, int]:
        """The same, where each example gets the local layers of a worker."""
        count = len(asked.indices)
        if not self._personal.local:
            return self.of_batch(self._attacked.batch(asked), count)
        width = self._objective.has_outputs * (self._objective.classes or 1)
        outputs, loss, correct = torch.empty(count, width, device="cpu"), 0.0, 0
        for places, _ in self._by_worker(asked):
            batch = self._attacked.batch(asked.part(places))
            scores, mean, right = self.of_batch(batch, len(places))
            outputs[places] = scores.reshape(len(places), width).to(outputs)
            loss, correct = loss + mean * len(places) / count, correct + right
        return outputs, loss, correct

    def own(self, asked: Asked, batch_size: int, reload: Callable[[], None]) -> Scores:
        """Those of `evaluate`, and on the test examples those of each worker.

        `reload` undoes what the user's function has done to the model.
        """
        personal, evaluate, examples = self._personal, self._task.evaluate, self._examples
        models_differ = bool(personal.local or personal.evaluate_asks)
        found: Scores = {}
        if evaluate is not None and not models_differ:
            found = own_scores(evaluate, self._model, examples.subset(asked.indices))
        each: dict[int, Scores] = {}
        if personal.are_scored and examples.are_tests(asked.indices):
            for worker in personal.honest:
                reload()
                with personal.scoring(worker) as keywords:
                    indices = examples.test_of(worker)
                    each[worker] = self._standard(self._attacked.untouched(indices), batch_size)
                    each[worker] |= self._evaluated(indices, keywords)
            sizes = [len(examples.test_of(worker)) for worker in each]
            pooled = _pooled(list(each.values()), sizes) if models_differ else found
            return pooled | personal.summary(each)
        if evaluate is not None and models_differ:
            parts, sizes = [], []
            for places, keywords in self._by_worker(asked, reload):
                parts.append(self._evaluated(asked.indices[places], keywords))
                sizes.append(len(places))
            return _pooled(parts, sizes)
        return found

    def success(self, asked: Asked, batch_size: int, reload: Callable[[], None]) -> float:
        """That of a backdoor, on examples with its trigger and its targets."""
        if self._task.success is None:
            return self._share_with_target(asked, batch_size)
        if not self._personal.local:
            return self._own_success(self._task.success, asked)
        return sum(
            self._own_success(self._task.success, asked.part(places)) * len(places)
            for places, _ in self._by_worker(asked, reload)
        ) / len(asked.indices)

    def _own_success(self, success: Function, asked: Asked) -> float:
        data = self._attacked.data_set(asked)
        with torch.no_grad():
            share = number("success: the result", success(self._model.eval(), data))
        if share < 0 or share > 1:
            raise GarrisonError(f"success: expected a share from 0 to 1, got {share}")
        return share

    def _share_with_target(self, asked: Asked, batch_size: int) -> float:
        """Counts only the examples whose class the backdoor changes."""
        self._model.eval()
        hits = changed = 0
        for start in range(0, len(asked.indices), batch_size):
            part = asked.part(slice(start, start + batch_size))
            wanted = self._attacked.batch(part)[1].reshape(-1).cpu()
            differs = wanted != self._examples.batch(part.indices)[1].reshape(-1).cpu()
            answers = self.of_examples(part)[0].argmax(1).cpu()
            hits += int((differs & (answers == wanted)).sum())
            changed += int(differs.sum())
        return hits / changed if changed else math.nan

    def _by_worker(
        self, asked: Asked, reload: Callable[[], None] = lambda: None
    ) -> Iterator[tuple[Any, dict[str, Any]]]:
        """Loads each worker's model, and yields the places of its examples and its keywords."""
        scorers = self._personal.scorers(asked.indices)
        for worker in np.unique(scorers).tolist():
            reload()
            with self._personal.scoring(worker) as keywords:
                yield np.flatnonzero(scorers == worker), keywords

    def _evaluated(self, indices: Any, keywords: dict[str, Any]) -> Scores:
        if self._task.evaluate is None:
            return {}
        data = self._examples.subset(indices)
        return own_scores(self._task.evaluate, self._model, data, **keywords)

    def _standard(self, asked: Asked, batch_size: int) -> Scores:
        self._model.eval()
        count, losses, correct = len(asked.indices), 0.0, 0
        for start in range(0, count, batch_size):
            part = asked.part(slice(start, start + batch_size))
            _, loss, right = self.of_batch(self._attacked.batch(part), len(part.indices))
            losses, correct = losses + loss * len(part.indices), correct + right
        accuracy = {"accuracy": correct / count} if self._objective.classes else {}
        return accuracy | {"loss": losses / count}


def _pooled(parts: list[Scores], sizes: list[int]) -> Scores:
    return {
        name: float(np.average([part.get(name, np.nan) for part in parts], weights=sizes))
        for name in parts[0]
    }

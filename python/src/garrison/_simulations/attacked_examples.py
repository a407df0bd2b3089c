"""Makes the examples that the JVM asks for, with the changes that its attacks want."""

from collections.abc import Mapping, Sequence
from functools import partial
from operator import itemgetter
from typing import Any, NamedTuple

import numpy as np
import torch
from numpy.typing import NDArray
from torch.utils.data import TensorDataset

from garrison._batches import each_tensor, leaves
from garrison._bridge.functions import Functions
from garrison._errors import GarrisonError
from garrison._simulations.array_triggers import USERS_FUNCTION, ArrayTriggers, stamp_chosen
from garrison._simulations.examples import Examples
from garrison._simulations.task import Task

_TO_COLLUDE = "An attack that forges rows has a method forge(view) instead."
# A client's examples are poisoned in batches of this size
_BATCH = 32
# That of RemoteInputs.java, for an example whose target the user's function gives
_OWN_TARGET = -16_777_213


class Asked(NamedTuple):
    """The examples of a request. The fields are those of ExampleField.java."""

    indices: NDArray[np.int64]
    triggers: NDArray[np.int64]
    targets: NDArray[np.float32]
    factor: float
    poison: int

    def part(self, places: slice | NDArray[np.intp]) -> Asked:
        arrays = self.indices[places], self.triggers[places], self.targets[places]
        return Asked(*arrays, self.factor, self.poison)


class AttackedExamples:
    """`targets` has the true target of every example, as the JVM knows it."""

    def __init__(
        self,
        examples: Examples,
        targets: NDArray[np.float32],
        arrays: ArrayTriggers,
        task: Task,
        functions: Functions,
        tuples_as: type,
    ) -> None:
        self._examples, self._targets, self._functions = examples, targets, functions
        self._arrays, self._trigger, self._tuples_as = arrays, task.trigger, tuples_as
        self._target = task.target

    def batch(self, asked: Asked) -> Any:
        """Returns a pair of inputs and targets."""
        inputs, targets = self._examples.batch(asked.indices)
        aimed = asked.targets == _OWN_TARGET
        asked = asked._replace(targets=np.where(aimed, self._targets[asked.indices], asked.targets))
        if self._changes_targets(asked):
            targets = torch.from_numpy(asked.targets).to(targets).reshape(targets.shape)
        if asked.factor != 1:
            inputs = each_tensor(
                lambda t: t * asked.factor if t.is_floating_point() else t,
                inputs,
                tuples_as=self._tuples_as,
            )
        for number in sorted(set(asked.triggers.tolist()) - {0}):
            trigger = partial(self._arrays.stamp, number)
            own = self._trigger if number == USERS_FUNCTION else None
            chosen = torch.from_numpy(asked.triggers == number)
            inputs = stamp_chosen(own or trigger, inputs, chosen, self._tuples_as)
        if aimed.any():
            targets = self._with_own_targets(inputs, targets, torch.from_numpy(aimed))
        return self._poisoned(asked.poison, inputs, targets) if asked.poison else (inputs, targets)

    def stacked(self, asked: Sequence[Asked]) -> tuple[Any, Any] | None:
        """Several batches along a new first axis; None unless they lie in tensors as they are.

        Only their targets may be changed.
        """
        indices, triggers, targets, factors, poisons = map(np.array, zip(*asked, strict=True))
        if triggers.any() or poisons.any() or (factors != 1).any() or _OWN_TARGET in targets:
            return None
        if (found := self._examples.gather(indices.reshape(-1))) is None:
            return None
        inputs, labels = (part.unflatten(0, indices.shape) for part in found)
        for k in np.flatnonzero((targets != self._targets[indices]).any(1)):
            labels[k] = torch.from_numpy(targets[k]).to(labels).reshape(labels.shape[1:])
        return inputs, labels

    def untouched(self, indices: NDArray[np.int64]) -> Asked:
        return Asked(indices, np.zeros_like(indices), self._targets[indices], 1, 0)

    def changes(self, asked: Asked) -> bool:
        """Whether an attack changes any of these examples."""
        changes_inputs = asked.factor != 1 or asked.poison or asked.triggers.any()
        return bool(changes_inputs) or self._changes_targets(asked)

    def data_set(self, asked: Asked) -> Any:
        """Returns the examples in the order and the form that they have in the user's data set."""
        order = asked.indices.argsort(kind="stable")
        clean = self._examples.subset(asked.indices[order])
        if not self.changes(asked):
            return clean
        starts = range(0, len(order), _BATCH)
        batches = [self.batch(asked.part(slice(start, start + _BATCH))) for start in starts]
        if sum(len(targets) for _, targets in batches) != len(order):
            # A poison may drop or add examples, which leaves no order to restore
            order = np.arange(sum(len(targets) for _, targets in batches))
        if type(clean) is TensorDataset and len(clean.tensors) == 2:
            return TensorDataset(*(torch.cat(parts)[order] for parts in zip(*batches, strict=True)))
        is_named = isinstance(clean[0], Mapping)
        rows = [_rows(batch, is_named) for batch in batches]
        self._check_rows(rows[0], batches[0])
        poisoned = [example for part in rows for example in part]
        return [poisoned[place] for place in order]

    def _with_own_targets(self, inputs: Any, targets: Any, chosen: Any) -> Any:
        assert self._target is not None
        marked = each_tensor(torch.clone, inputs, tuples_as=self._tuples_as)
        target = partial(self._target, marked)
        return stamp_chosen(target, targets, chosen, self._tuples_as, ("target", "targets"))

    def _changes_targets(self, asked: Asked) -> bool:
        return bool((asked.targets != self._targets[asked.indices]).any())

    def _poisoned(self, number: int, inputs: Any, targets: Any) -> Any:
        name = list(self._functions)[number - 1]
        try:
            batch = self._functions.part(name).on_batch(inputs, targets)
        except Exception as error:
            error.add_note(f"{name} got a batch's inputs and targets. {_TO_COLLUDE}")
            raise
        if not isinstance(batch, tuple | list) or len(batch) != 2:
            raise GarrisonError(
                f"{name}: expected (inputs, targets), got {type(batch).__name__}. {_TO_COLLUDE}"
            )
        return batch

    def _check_rows(self, rows: list[Any], batch: Any) -> None:
        """The client collates the rows again, which must give the batch that was poisoned."""
        refusal = GarrisonError(
            "client: a poisoned batch cannot be taken apart into examples for it; let the data set"
            " return tensors, and collate_fn only stack or pad them"
        )
        try:
            again = self._examples.join(rows)
        except Exception as error:
            raise refusal from error
        ours, theirs = list(leaves(batch)), list(leaves(again))
        if len(ours) != len(theirs) or not all(map(_are_same, ours, theirs, strict=True)):
            raise refusal


def _rows(batch: Any, is_named: bool) -> list[Any]:
    inputs, targets = batch
    whole = {**inputs, "labels": targets} if is_named and isinstance(inputs, Mapping) else (*batch,)
    return [each_tensor(itemgetter(k), whole, tuples_as=tuple) for k in range(len(targets))]


def _are_same(first: Any, second: Any) -> bool:
    if not (torch.is_tensor(first) and torch.is_tensor(second)):
        return type(first) is type(second) and bool(first == second)
    return bool(first.shape == second.shape and first.nan_to_num().equal(second.nan_to_num()))

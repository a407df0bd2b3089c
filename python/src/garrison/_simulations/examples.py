"""The examples of a simulation, which the JVM knows only by index and target."""

import itertools
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import AbstractContextManager, nullcontext
from pathlib import Path
from typing import Any

import numpy as np
import torch
from numpy.typing import NDArray
from torch.utils.data import (
    ConcatDataset,
    DataLoader,
    IterableDataset,
    Subset,
    TensorDataset,
    default_collate,
)

from garrison._errors import GarrisonError
from garrison._simulations.data_hash import DataHash
from garrison._simulations.held_out import HeldOut
from garrison._simulations.plain_data import copied, is_plain
from garrison._simulations.readings import Readings

Collate = Callable[[list[Any]], Any]
_SURVEY_BATCH = 256
_PARTS = {
    "datasets": "train",
    "test": "test",
    "trusted_examples": "trusted",
    "eval_datasets": "validation",
}


class Examples:
    """Data sets, one after the other. A batch is a pair of inputs and targets."""

    def __init__(
        self,
        named: Mapping[str, Any],
        collate: Collate | None,
        folder: Path | None = None,
        held_out: HeldOut | None = None,
        own_tests: Sequence[int] = (),
        test_source: str = "test",
    ) -> None:
        """`test_source` is the argument with the test examples; empty if nobody sees them."""
        self._test_source = test_source
        self.own_tests = own_tests
        """The size of each worker's part of the test examples; empty if all share them."""
        self._folder = folder
        self.held_out = held_out
        """How the test examples were taken from the user's training examples, if they were."""
        self.parts: dict[str, list[int]] = {}
        """The numbers of the data sets for `train` and `test`, and any for `trusted`.

        Any for `validation` have all examples of `train` once more, without augmentation.
        """
        for number, name in enumerate(named):
            part = _PARTS.get(name.partition("[")[0], "train")
            self.parts.setdefault(part, []).append(number)
        self.names, self._sets = list(named), list(named.values())
        self._are_plain = list(map(is_plain, self._sets))
        self.reading: Callable[[Iterable[int]], AbstractContextManager[Any]] = nullcontext
        """Surrounds each reading of single examples, and gets the numbers of their data sets."""
        self._collate = collate or _stack
        self.starts = [0, *itertools.accumulate(map(len, self._sets))]
        self._starts = np.array(self.starts)
        self._readings = {
            part: Readings(range(self.starts[sets[0]], self.starts[sets[-1] + 1]))
            for part, sets in self.parts.items()
        }
        self._train_targets = np.empty(0, np.float32)
        # For each example, the number of its pair of tensors, or -1, and its row there
        self._source_of = np.full(self.starts[-1], -1, np.int32)
        self._place_of = np.zeros(self.starts[-1], np.int64)
        pairs: dict[tuple[int, int], tuple[int, tuple[Any, Any]]] = {}
        for data, (start, end) in zip(self._sets, itertools.pairwise(self.starts), strict=True):
            if not collate and (whole := _tensors_behind(data)):
                inputs, targets, self._place_of[start:end] = whole
                entry = pairs.setdefault((id(inputs), id(targets)), (len(pairs), (inputs, targets)))
                self._source_of[start:end] = entry[0]
        self._sources = [pair for _, pair in pairs.values()]

    def data_set(self, number: int) -> Any:
        return self._sets[number]

    def is_plain(self, number: int) -> bool:
        """Whether reading a data set runs no code of the user's, and its examples can be copied."""
        return self._are_plain[number]

    def sets_of(self, indices: NDArray[np.int64]) -> list[int]:
        numbers: list[int] = np.unique(self._locate(indices)[0]).tolist()
        return numbers

    def test(self) -> Any:
        """The test examples, as `subset` gives them."""
        number = self.parts["test"][0]
        return self.subset(np.arange(*self.starts[number : number + 2]))

    def test_of(self, worker: int) -> NDArray[np.int64]:
        """The indices of a worker's test examples."""
        number = self.parts["test"][0]
        start, end = self.starts[number : number + 2]
        if self.own_tests:
            start += sum(self.own_tests[:worker])
            end = start + self.own_tests[worker]
        return np.arange(start, end)

    def are_tests(self, indices: NDArray[np.int64]) -> bool:
        return bool((self._locate(indices)[0] == self.parts["test"][0]).all())

    def owners(self, indices: NDArray[np.int64], owns_data: bool) -> NDArray[np.int64]:
        """Each example's worker, or -1. `owns_data` says whether each has a training set."""
        sets, within = self._locate(indices)
        if plain := self.parts.get("validation"):
            sets = np.where(sets >= plain[0], sets - plain[0], sets)
        owners = np.where(owns_data & (sets < len(self.parts["train"])), sets, -1)
        if self.own_tests:
            testers = np.cumsum(self.own_tests).searchsorted(within, "right")
            owners = np.where(sets == self.parts["test"][0], testers, owners)
        return owners.astype(np.int64)

    def subset(self, indices: NDArray[np.int64]) -> Any:
        """A data set for the user's functions, which is a copy if the examples are plain.

        What lies in a TensorDataset comes as one.
        """
        owners, within = self._locate(indices)
        numbers = self.sets_of(indices)
        sets = [self._sets[k] for k in numbers]
        is_whole = len(sets) == 1 and np.array_equal(within, np.arange(len(sets[0])))
        if is_whole and type(sets[0]) is TensorDataset:
            return TensorDataset(*copied(sets[0].tensors))
        if self._collate is _stack and all(map(_lies_in_tensors, sets)):
            return TensorDataset(*self.batch(indices))
        if all(map(self.is_plain, numbers)):
            return copied([self._sets[k][i] for k, i in zip(owners, within.tolist(), strict=True)])
        if is_whole:
            return sets[0]
        starts = np.cumsum([0, *map(len, sets)])
        return Subset(
            ConcatDataset(sets), (starts[np.searchsorted(numbers, owners)] + within).tolist()
        )

    def _locate(self, indices: NDArray[np.int64]) -> tuple[NDArray[np.intp], NDArray[np.int64]]:
        """The number of each example's data set, and its index there."""
        owners = self._starts.searchsorted(indices, "right") - 1
        return owners, indices - self._starts[owners]

    def batch(self, indices: NDArray[np.int64]) -> tuple[Any, Any]:
        if (found := self.gather(indices)) is not None:
            return found
        owners, within = self._locate(indices)
        with self.reading(set(owners.tolist())):
            examples = [self._sets[k][i] for k, i in zip(owners, within.tolist(), strict=True)]
            for readings in self._readings.values():
                readings.note(indices.tolist(), examples)
            # The user's function may change them, or pass them on to a poison that does
            return self.join(examples if self._collate is _stack else copied(examples))

    def augmentation_warnings(self, validates: bool) -> list[str]:
        """Says which held-out examples have differed between two readings."""
        uses = [("test", "test", self._test_source)] if self._test_source else []
        if validates and "validation" in self.parts:
            uses.append(("validation", "validation", "eval_datasets"))
        elif validates:
            uses.append(("validation", "train", "datasets"))
        warnings = []
        for use, part, argument in uses:
            if self._readings[part].differ(self._example):
                target = "eval_datasets" if argument == "datasets" else argument
                warnings.append(
                    f"the {use} examples differ between two readings, so their scores include the"
                    f" augmentation of {argument}; give the same examples without it as {target}="
                )
        return warnings

    def _example(self, index: int) -> Any:
        (owner,), (within,) = self._locate(np.array([index]))
        with self.reading([owner]):
            # Each reading finds a data set's own generator in the same state
            self._sets[owner][int(within)]
            return copied(self._sets[owner][int(within)])

    def gather(self, indices: NDArray[np.int64]) -> tuple[Any, Any] | None:
        """A batch without a loop over its examples; None unless they lie in tensors of one form."""
        sources, places = self._source_of[indices], self._place_of[indices]
        if sources.min() < 0:
            return None
        ends = [*np.flatnonzero(np.diff(sources)) + 1, len(indices)]
        runs = [(self._sources[sources[a]], places[a:b]) for a, b in itertools.pairwise([0, *ends])]
        if len({tuple((t.shape[1:], t.dtype, t.device) for t in pair) for pair, _ in runs}) > 1:
            return None
        inputs, targets = ([_select(pair[k], picked) for pair, picked in runs] for k in range(2))
        return (
            (inputs[0], targets[0]) if len(runs) == 1 else (torch.cat(inputs), torch.cat(targets))
        )

    def join(self, examples: list[Any]) -> tuple[Any, Any]:
        """Collates examples into a batch."""
        batch = self._collate(examples)
        if isinstance(batch, Mapping) and "labels" in batch:
            return {name: batch[name] for name in batch if name != "labels"}, batch["labels"]
        if not isinstance(batch, list | tuple) or len(batch) != 2:
            raise GarrisonError(
                'datasets: expected pairs of input and target, or dictionaries with "labels";'
                " give a collate_fn that returns (inputs, targets)"
            )
        return batch[0], batch[1]

    def survey(self, sets: Sequence[int], scalar: bool) -> tuple[str, NDArray[np.float32]]:
        """Reads some data sets once, for their hash and, if each is one number, their targets."""
        digest, found = DataHash(self._folder), []
        for k in sets:
            first, end = self.starts[k : k + 2]
            digest.add_size(end - first)
            for start in range(first, end, _SURVEY_BATCH):
                indices = np.arange(start, min(start + _SURVEY_BATCH, end))
                inputs, targets = self.batch(indices)
                digest.add((inputs, targets))
                kept = (
                    targets.float().reshape(len(indices))
                    if scalar
                    else torch.zeros(len(indices), device="cpu")
                )
                found.append(kept.numpy(force=True))
        all_targets = np.concatenate(found)
        if sets == self.parts["train"]:
            self._train_targets = all_targets
        elif sets == self.parts.get("validation"):
            _check_same_classes(self._train_targets, all_targets)
        return digest.result(), all_targets


def _check_same_classes(augmented: NDArray[np.float32], plain: NDArray[np.float32]) -> None:
    """In another order, trained examples would be scored. Augmentation may change a real target."""
    if (augmented % 1 == 0).all() and (count := np.count_nonzero(augmented != plain)):
        raise GarrisonError(
            f"eval_datasets: {count} targets differ from those of datasets; give the same examples"
            " in the same order, and split both by the same indices"
        )


def are_data_sets(given: Any) -> bool:
    """Whether it is a list of data sets, and not a list of examples."""
    if not (isinstance(given, list | tuple) and given):
        return False
    if isinstance(first := given[0], list):
        return all(isinstance(example, Mapping | tuple | list) for example in first)
    is_example = isinstance(first, Mapping | tuple | str | torch.Tensor | np.ndarray)
    return not is_example and (hasattr(first, "__len__") or isinstance(first, IterableDataset))


def check_data_set(name: str, data: Any) -> None:
    if isinstance(data, DataLoader):
        raise GarrisonError(f"{name}: Garrison draws the batches; give the loader's dataset")
    if isinstance(
        data, IterableDataset | Mapping | tuple | str | torch.Tensor | np.ndarray
    ) or not (hasattr(data, "__len__") and hasattr(data, "__getitem__")):
        raise GarrisonError(
            f"{name}: expected a data set with a length and examples by index, like"
            f" TensorDataset(x, y), got {type(data).__name__}"
        )
    if len(data) == 0:
        raise GarrisonError(f"{name}: has no examples; give it some, or leave it out")


def _stack(examples: list[Any]) -> Any:
    try:
        return default_collate(examples)
    except (RuntimeError, TypeError) as error:
        raise GarrisonError(
            f"datasets: {error}; transform the examples, or give a collate_fn"
        ) from error


def _select(tensor: Any, places: NDArray[np.int64]) -> Any:
    return tensor.index_select(0, torch.from_numpy(places).to(tensor.device))


def _lies_in_tensors(data: Any) -> bool:
    if type(data) is Subset:
        return _lies_in_tensors(data.dataset)
    if type(data) is ConcatDataset:
        return all(map(_lies_in_tensors, data.datasets))
    return type(data) is TensorDataset


def _tensors_behind(data: Any) -> tuple[Any, Any, NDArray[np.int64]] | None:
    """The inputs, targets and order of a plain TensorDataset, which needs no loop per batch."""
    if type(data) is Subset and (inner := _tensors_behind(data.dataset)):
        return inner[0], inner[1], inner[2][np.asarray(data.indices)]
    if type(data) is TensorDataset and len(data.tensors) == 2:
        return data.tensors[0], data.tensors[1], np.arange(len(data))
    return None

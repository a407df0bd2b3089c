"""Lends the user's data sets to each worker as that worker has left them."""

from collections.abc import Iterable, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from typing import Any

import numpy as np
from numpy.typing import NDArray

from garrison._simulations.examples import Examples
from garrison._simulations.generators import own_randomness
from garrison._simulations.isolation.spares import Spares
from garrison._simulations.isolation.watch import Watch, watch_of_copy
from garrison._simulations.memories import ClientMemory

_HONEST, _HOSTILE = "data", "attacked data"
_COPY = "copy"


@dataclass(frozen=True)
class _OfOthers:
    """The ids of the objects that belong to another watch."""

    owners: dict[int, int]
    own: int

    def __contains__(self, key: object) -> bool:
        return self.owners.get(key, self.own) != self.own if isinstance(key, int) else False


class WorkerData:
    """Plain tensors and lists need no watch, since the user's code only gets copies of them."""

    def __init__(self, examples: Examples, spares: Spares) -> None:
        self._examples, self._spares = examples, spares
        self._watches: dict[int, Watch] = {}
        """By the number of the first data set that has their objects."""
        self._owners: dict[int, int] = {}
        self._alive: list[Any] = []
        self._needs: dict[int, set[int]] = {}
        self._self_changing: set[int] = set()
        """The watches whose objects change whenever an example is read."""
        self._reader = ClientMemory()

    @property
    def changes_itself(self) -> bool:
        return bool(self._self_changing)

    @contextmanager
    def surveying(self) -> Iterator[None]:
        """Around the first reading of all examples, which may fill caches and open files."""
        examples = self._examples
        for number, name in enumerate(examples.names):
            if not examples.is_plain(number):
                self._add_watch(number, name)
        try:
            yield
        except BaseException:
            for watch in self._watches.values():
                watch.undo()
            raise
        changed = {own for own, watch in self._watches.items() if watch.change() is not None}
        self._self_changing = {own for own in changed if self._keeps_changing(own)}
        for own in changed:
            if own in self._self_changing:
                self._watches[own].undo()
            else:
                self._watches[own].renew_if_changed()
        examples.reading = self._reading

    def _add_watch(self, number: int, name: str) -> None:
        """Workers' sets often wrap the same one, which is then watched once."""
        roots, others = {name: self._examples.data_set(number)}, _OfOthers(self._owners, number)
        watch = self._watches[number] = Watch(roots, self._spares, skipped=others)
        used = {self._owners[key] for key in watch.parts.met}
        self._needs[number] = {number}.union(*(self._needs[other] for other in used))
        self._owners |= dict.fromkeys(watch.parts.objects, number)
        self._alive.append(watch.parts.objects)

    def _keeps_changing(self, own: int) -> bool:
        if self._watches[own].changed_values():
            return True
        roots, others = {"": self._examples.data_set(own)}, _OfOthers(self._owners, own)
        again = Watch(roots, self._spares, skipped=others)
        with own_randomness():
            self._examples.batch(np.array([self._examples.starts[own]]))
        return again.change() is not None

    def _watched(self, sets: Iterable[int]) -> list[int]:
        return sorted(set[int]().union(*(self._needs.get(number, ()) for number in sets)))

    @contextmanager
    def read_by(self, memory: ClientMemory) -> Iterator[None]:
        """Says for which worker Garrison reads examples, where that changes their data set."""
        before, self._reader = self._reader, memory
        try:
            yield
        finally:
            self._reader = before

    @contextmanager
    def _reading(self, sets: Iterable[int]) -> Iterator[None]:
        changing = self._self_changing and self._self_changing.intersection(self._watched(sets))
        with self._lending(sorted(changing), self._reader, _HONEST):
            yield

    @contextmanager
    def _lending(self, watched: list[int], memory: ClientMemory, role: str) -> Iterator[None]:
        with ExitStack() as stack:
            for own in watched:
                # They are the user's own objects, which a rule may change between two calls
                self._watches[own].renew_if_changed()
            for own in watched:
                stack.enter_context(_lent(self._watches[own], memory, role, str(own)))
            yield

    @contextmanager
    def lent(
        self, indices: NDArray[np.int64], memory: ClientMemory, *, is_hostile: bool = False
    ) -> Iterator[Any]:
        """Yields a data set with these examples. An attack's changes stay out of honest rounds."""
        role, data = _HOSTILE if is_hostile else _HONEST, self._examples.subset(indices)
        with (
            self._lending(self._watched(self._examples.sets_of(indices)), memory, role),
            _lent(watch_of_copy("data", data, self._owners), memory, role, _COPY),
        ):
            yield data

    @contextmanager
    def borrowed(self, indices: NDArray[np.int64]) -> Iterator[None]:
        """For a function that gets these examples, and whose changes reach nobody."""
        with self._lending(self._watched(self._examples.sets_of(indices)), ClientMemory(), _HONEST):
            yield


def _lent(watch: Watch, memory: ClientMemory, role: str, name: str) -> Any:
    key, honest = f"{role} {name}", f"{_HONEST} {name}"
    if key not in memory.edits and honest in memory.edits:
        memory.edits[key] = memory.edits[honest]
    return watch.lent(memory.edits, key, is_trial=memory.name.is_trial)

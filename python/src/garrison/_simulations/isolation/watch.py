"""Notices what a call changes within some objects, takes it back, and repeats it later."""

import copy
import math
from collections import OrderedDict
from collections.abc import Container, Iterable, Iterator, Mapping
from contextlib import contextmanager
from itertools import chain
from operator import is_
from typing import Any

import torch

from garrison._errors import GarrisonError
from garrison._simulations.isolation.fields import (
    DATA,
    MISSING,
    has_same_form,
    has_storage,
    is_same,
)
from garrison._simulations.isolation.parts import Parts
from garrison._simulations.isolation.spares import VERSION, Spare, Spares

type Edits = dict[str, Any]
"""New contents by their paths. They apply to any objects that were built in the same way."""

LARGE = 2**26
"""Bytes of shared tensors of which a worker may have its own copies."""
VALUES = "[...]"
"""Ends the path of a tensor's or an array's values."""
# With more containers, a data set consists of records
_MANY = 4096


class Watch:
    """Between two calls, the objects are as they were when it was made or last renewed."""

    def __init__(
        self,
        roots: Mapping[str, Any],
        spares: Spares,
        *,
        skipped: Container[int] = (),
        reloaded: Iterable[Any] = (),
        limit: float = LARGE,
        **entering: bool,
    ) -> None:
        """`reloaded` has the tensors whose values the caller sets before each call."""
        self._roots, self._spares, self._limit = roots, spares, limit
        self._skipped, self._entering = skipped, entering
        self._reloaded = set(map(id, reloaded))
        self._is_lent = False
        self.renewals = 0
        """How often it has accepted a change."""
        self._renew()

    def _renew(self) -> None:
        self.parts = parts = Parts(self._roots, self._skipped, **self._entering)
        self._containers = list(parts.containers.values())
        self._sizes = list(map(len, self._containers))
        self._contents = list(map(_contents, self._containers))
        # Most are a layer's empty dictionaries of hooks
        self._filled = [container for container in self._containers if len(container)]
        self._dicts = [container for container in self._filled if isinstance(container, dict)]
        has_records = len(self._containers) > _MANY and not self._entering
        self._copies = list(map(copy.copy, self._containers)) if has_records else None
        self._entries = [] if has_records else list(self._all_entries())
        self._values = [field.get() for field in parts.fields]
        loaded = {_storage(t) for t in parts.tensors.values() if id(t) in self._reloaded} - {None}
        kept = {
            path: tensor
            for path, tensor in parts.tensors.items()
            if id(tensor) not in self._reloaded and _storage(tensor) not in loaded
        }
        spares = self._spares.of(kept | parts.arrays)
        # The first path names a storage
        self._named = {path: spare for spare, path in _inverted(spares).items()}
        self._compared = [
            s for s in self._named.values() if s.copy is not None or s.sample is not None
        ]
        counted = {path: spares[path] for path in kept.keys() & spares if spares[path].copy is None}
        self._counted, self._of_counted = [kept[path] for path in counted], [*counted.values()]
        self._versions = list(map(VERSION, self._counted))

    def _all_entries(self) -> Iterator[Any]:
        return chain(*self._filled, *map(dict.values, self._dicts))

    def _containers_look_same(self) -> bool:
        if self._copies is not None:
            # Several times faster, but it takes a replaced entry that is equal for the same
            try:
                return self._containers == self._copies
            except RuntimeError, ValueError:  # The truth of two tensors or arrays is ambiguous
                return False
        if list(map(len, self._containers)) != self._sizes:
            return False
        return all(map(is_, self._all_entries(), self._entries, strict=True))

    def _changed_containers(self) -> list[tuple[str, Any, Any]]:
        if self._containers_look_same():
            return []
        return [
            (path, container, old)
            for (path, container), old in zip(
                self.parts.containers.items(), self._contents, strict=True
            )
            if (old or len(container)) and not is_same(old, _contents(container))
        ]

    def _changed_fields(self) -> list[tuple[Any, Any]]:
        pairs = zip(self.parts.fields, self._values, strict=True)
        return [(field, old) for field, old in pairs if not field.is_same(old, field.get())]

    def changed_values(self) -> dict[str, Spare]:
        """The storages whose values have changed, by their paths."""
        suspects = set(filter(Spare.looks_changed, self._compared))
        if (versions := list(map(VERSION, self._counted))) != self._versions:
            written = zip(self._of_counted, versions, self._versions, strict=True)
            touched = {spare for spare, new, old in written if new != old} - suspects
            # Loading a whole state_dict writes the same values
            changed = {spare for spare in touched if spare.place is None or spare.has_changed()}
            if not (suspects := suspects | changed):
                self._versions = versions
        if not suspects:
            return {}
        return {path: spare for path, spare in self._named.items() if spare in suspects}

    def change(self) -> str | None:
        """The path of something that has changed; None if nothing has."""
        for path, container, old in self._changed_containers():
            if isinstance(container, dict):
                key = next(chain(*_dict_edit(old, container)[:2]), "")
                return f"{path.removesuffix('.__dict__')}.{key}"
            return path
        for field, _ in self._changed_fields():
            return str(field.path)
        return next(iter(self.changed_values()), None)

    def renew_if_changed(self) -> None:
        """Accepts what other code has changed since the last call."""
        if self._is_lent or self.change() is None:
            return
        for spare in self.changed_values().values():
            spare.accept()
        self.renewals += 1
        self._renew()

    def undo(self) -> None:
        self._undo(self._changed_containers(), self._changed_fields(), self.changed_values())

    def _undo(self, containers: list[Any], fields: list[Any], values: dict[str, Spare]) -> None:
        for _, container, old in containers:
            _fill(container, old)
        # A hook needs a tensor that requires a gradient, and that needs one of floats
        for field, old in reversed(fields):
            field.set(old)
        for spare in values.values():
            spare.restore()
        if values:
            self._versions = list(map(VERSION, self._counted))

    def take(self) -> Edits:
        """Undoes the changes, and returns them."""
        containers, fields = self._changed_containers(), self._changed_fields()
        values = self.changed_values()
        try:
            return self._edits(containers, fields, values)
        finally:
            self._undo(containers, fields, values)

    def _edits(self, containers: list[Any], fields: list[Any], values: dict[str, Spare]) -> Edits:
        edits: Edits = {}
        sizes = {path: spare.live.nbytes for path, spare in values.items()}
        for field, old in fields:
            new, path = field.get(), field.path.removesuffix(DATA)
            if field.path.endswith(DATA) and path in self.parts.tensors:
                if id(self.parts.tensors[path]) not in self._reloaded:
                    sizes[path] = new.nbytes
                elif has_same_form(old, new):
                    continue
                # As after `resize_`
                new = new.clone() if _storage(new) == _storage(old) else new
            edits[field.path] = new
        if sum(sizes.values()) > self._limit:
            raise GarrisonError(
                f"{max(sizes, key=sizes.__getitem__)}: your code changes it, but all workers share"
                f" it, and none may have more than {LARGE >> 20} MiB of own copies; change only a"
                " clone, or let the layer train"
            )
        for path, container, old in containers:
            is_dict = isinstance(container, dict)
            edits[path] = _dict_edit(old, container) if is_dict else list(container)
        return edits | {path + VALUES: spare.live.clone() for path, spare in values.items()}

    def apply(self, edits: Edits) -> None:
        """Leaves out those whose objects are gone."""
        if not edits:
            return
        for field in self.parts.fields:
            if field.path in edits:
                field.set(edits[field.path])
        for path, new in edits.items():
            if isinstance(container := self.parts.containers.get(path), dict):
                _edit_dict(container, *new)
            elif container is not None:
                _fill(container, new)
            elif path.endswith(VALUES) and (spare := self._named.get(path.removesuffix(VALUES))):
                spare.live.copy_(new)
                # The version counters of its tensors know nothing of this
                pairs = zip(self._of_counted, self._versions, strict=True)
                self._versions = [-1 if own is spare else version for own, version in pairs]

    @contextmanager
    def lent(self, kept: dict[str, Edits], key: str, *, is_trial: bool) -> Iterator[None]:
        """Gives a call the edits under a key, and puts its new ones there. It may be nested."""
        if self._is_lent:
            yield
            return
        edits = kept.get(key, {})
        # Objects that a worker has added are its own, but a trial must leave them alone too
        own = None
        if is_trial and edits:
            own = Watch({key: edits}, Spares(keeps_all=True), skipped=self.parts.objects)
        self._is_lent = True
        try:
            self.apply(edits)
            yield
            if is_trial:
                self.undo()
            elif edits := self.take():
                kept[key] = edits
            else:
                kept.pop(key, None)
        except BaseException:
            self.undo()
            raise
        finally:
            self._is_lent = False
            if own is not None:
                own.undo()


def watch_of_copy(name: str, data: Any, skipped: Container[int] = ()) -> Watch:
    """For an object that was made for one call."""
    return Watch({name: data}, Spares(keeps_all=True), skipped=skipped, limit=math.inf)


def _inverted(spares: dict[str, Spare]) -> dict[Spare, str]:
    first: dict[Spare, str] = {}
    for path, spare in spares.items():
        first.setdefault(spare, path)
    return first


def _storage(tensor: torch.Tensor) -> int | None:
    return tensor.untyped_storage().data_ptr() if has_storage(tensor) else None


def _contents(container: Any) -> tuple[Any, ...]:
    if isinstance(container, dict):
        return tuple((key, dict.__getitem__(container, key)) for key in container)
    return tuple(container)


def _dict_edit(old: tuple[Any, ...], now: dict[Any, Any]) -> tuple[Any, Any, Any]:
    """The new entries, the deleted keys, and any order that matters."""
    before = dict(old)
    new = {
        key: value for key, value in _contents(now) if not is_same(before.get(key, MISSING), value)
    }
    deleted = [key for key in before if key not in now]
    return new, deleted, list(now) if isinstance(now, OrderedDict) else []


def _edit_dict(container: Any, new: dict[Any, Any], deleted: list[Any], order: list[Any]) -> None:
    base = _base(container)
    for key in filter(container.__contains__, deleted):
        base.__delitem__(container, key)
    for key, value in new.items():
        base.__setitem__(container, key, value)
    for key in filter(container.__contains__, order):
        container.move_to_end(key)


def _fill(container: Any, contents: Any) -> None:
    if isinstance(container, dict):
        new = dict(contents)
        stale = [key for key in container if key not in new]
        # A dictionary that keeps its keys is never empty meanwhile, which other threads might see
        keeps_order = [key for key in container if key in new] == list(new)
        _edit_dict(container, {}, stale if keeps_order else list(container), [])
        _edit_dict(container, new, [], [])
    else:
        container.clear()
        (container.update if isinstance(container, set) else container.extend)(contents)


def _base(container: dict[Any, Any]) -> Any:
    """A subclass may refuse or redirect writes."""
    return OrderedDict if isinstance(container, OrderedDict) else dict

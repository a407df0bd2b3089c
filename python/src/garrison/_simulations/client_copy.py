"""Gives each worker of each run its own copy of a client that is an object."""

import inspect
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from garrison._bridge.snapshots import Snapshots, owner
from garrison._client_state import encode
from garrison._errors import GarrisonError
from garrison._simulations.task import Function


class ClientCopy:
    """One copy serves until a call changes it. The user's own object is never called."""

    def __init__(self, name: str, given: Function) -> None:
        self._name, self._copy = name, given
        self._snapshots: Snapshots | None = None
        if not (inspect.isfunction(given) or inspect.isbuiltin(given)):
            try:
                self._snapshots = Snapshots(name, given)
            except GarrisonError as error:
                print(f"warn: {error}; all workers and runs share it", file=sys.stderr)
        self._is_fresh = False
        self._whole, self._parts = b"", dict[str, bytes]()

    @contextmanager
    def having(self, attributes: dict[str, dict[str, Any]]) -> Iterator[Function]:
        """Yields the client with a worker's changed attributes, and then notes the new ones."""
        if (snapshots := self._snapshots) is None:
            yield self._copy
            return
        if not self._is_fresh:
            self._copy = snapshots.load(snapshots.initial)
            self._whole, self._parts = snapshots.dump(self._copy), self._dump_each(snapshots)
        self._is_fresh = False
        known = attributes.pop(self._name, {})
        for name, value in known.items():
            object.__setattr__(owner(self._copy), name, value)
        yield self._copy
        if not known and snapshots.dump(self._copy) == self._whole:
            self._is_fresh = True
            return
        values, parts = _attributes(self._copy), self._dump_each(snapshots)
        changed = {
            name: value
            for name, value in values.items()
            if name in known or parts[name] != self._parts.get(name)
        }
        if not changed:
            raise GarrisonError(
                f"{self._name}: changes something that is bound to it; take a parameter `state`,"
                " and keep it there"
            )
        # Refuses what cannot be stored, by the attribute's name
        encode(**{f"self.{name}": value for name, value in changed.items()})
        attributes[self._name] = changed

    def _dump_each(self, snapshots: Snapshots) -> dict[str, bytes]:
        return {name: snapshots.dump([value]) for name, value in _attributes(self._copy).items()}


def _attributes(client: Function) -> dict[str, Any]:
    state: Any = object.__getstate__(owner(client))
    match state:
        case (plain, dict(slots)):
            return {**(plain or {}), **slots}
        case dict(plain):
            return plain
    return {}

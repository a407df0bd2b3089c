"""Leaves a simulation's records in the user's object, and hides them from the next simulation."""

import inspect
import sys
import types
import weakref
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, contextmanager
from typing import Any, NamedTuple

from garrison._bridge.fingerprints import settings_hash
from garrison._bridge.snapshots import owner

_ABSENT = object()


class _Change(NamedTuple):
    given: Any
    left: Any
    left_hash: bytes


# By the object's id, since it may be unhashable. In an attribute, this would enter its pickles.
_CHANGES: dict[int, dict[str, _Change]] = {}
# Objects without weak references stay alive, so that no other gets their id
_HELD: list[Any] = []
# The ids of the objects whose next use in the user's own loop gets a warning.
_TO_WARN_OF: set[int] = set()


@contextmanager
def as_given(parts: Iterable[Any]) -> Iterator[None]:
    """Undoes for a while what simulations left. What the user has changed since then stays."""
    with ExitStack() as stack:
        for one in _with_helpers(map(owner, parts)):
            for name, change in _CHANGES.get(id(one), {}).items():
                if _stands(one, name, change):
                    _set(one, name, change.given)
                    stack.callback(_set, one, name, change.left)
                elif _get(one, name) is change.left and (
                    settings_hash(change.left) != settings_hash(change.given)
                ):
                    print(
                        f"warn: {type(one).__name__}: `{name}` was edited after a simulation had"
                        " changed it, and is used as it is now; give a new object to start afresh",
                        file=sys.stderr,
                    )
        yield


def leave_records(part: Any, first: Any, last: Any, dump: Callable[[Any], bytes]) -> None:
    """Gives an object the attributes in which two copies of it differ."""
    seen: set[int] = set()

    def update(one: Any, before: Any, after: Any) -> None:
        if id(one) in seen:
            return
        seen.add(id(one))
        changes = _start_anew(one)
        for name in _attributes(before) | _attributes(after):
            given, old, new = (_get(holder, name) for holder in (one, before, after))
            if old is new:
                continue
            if _is_helper(given, one) and type(given) is type(old) is type(new):
                update(given, old, new)
            # A copy's methods and lambdas refer to that copy
            elif not inspect.isroutine(new) and dump(old) != dump(new):
                if type(given) is type(new) is list and dump(new[: len(old)]) == dump(old):
                    # The user may hold a log under another name
                    log, given = given, given.copy()
                    log.extend(new[len(old) :])
                    new = log
                _set(one, name, new)
                changes[name] = _Change(given, new, settings_hash(new))

    update(owner(part), owner(first), owner(last))


def set_reuse_warning(part: Any, is_due: bool) -> None:
    """Decides whether `warn_of_reuse` will report the records that a simulation has just left."""
    (_TO_WARN_OF.add if is_due else _TO_WARN_OF.discard)(id(owner(part)))


def warn_of_reuse(name: str, part: Any) -> None:
    """Warns once that the user's own loop starts from the state in which a simulation ended."""
    if id(owner(part)) not in _TO_WARN_OF:
        return
    set_reuse_warning(part, False)
    changed = {
        f"`{attribute}`"
        for holder in _with_helpers([owner(part)])
        for attribute, change in _CHANGES.get(id(holder), {}).items()
        if _stands(holder, attribute, change)
    }
    if changed:
        print(
            f"warn: {name}: goes on from the {', '.join(sorted(changed))} that a simulation left in"
            " it; to start afresh, use a new object, or give simulate update_objects=False",
            file=sys.stderr,
        )


def _start_anew(one: Any) -> dict[str, _Change]:
    """Removes the records of the previous simulation, and returns the place for new ones."""
    if id(one) not in _CHANGES:
        try:
            weakref.finalize(one, _CHANGES.pop, id(one))
        except TypeError:
            _HELD.append(one)
    changes = _CHANGES.setdefault(id(one), {})
    for name, change in changes.items():
        if _stands(one, name, change):
            _set(one, name, change.given)
    changes.clear()
    return changes


def _stands(one: Any, name: str, change: _Change) -> bool:
    return _get(one, name) is change.left and settings_hash(change.left) == change.left_hash


def _with_helpers(objects: Iterable[Any]) -> Iterable[Any]:
    found: dict[int, Any] = {}
    waiting = list(objects)
    while waiting:
        if id(one := waiting.pop()) not in found:
            found[id(one)] = one
            waiting += (value for value in _attributes(one).values() if _is_helper(value, one))
    return found.values()


def _is_helper(value: Any, holder: Any) -> bool:
    """Whether it is a plain object of the user's, whose attributes count one by one."""
    modules = {kind.__module__ for kind in type(value).__mro__[:-1]} - {"abc", "typing"}
    return modules == {type(holder).__module__} != {"builtins"}


def _attributes(one: Any) -> dict[str, Any]:
    slots = {
        name: getattr(one, name)
        for kind in type(one).__mro__
        for name, member in vars(kind).items()
        if "__slots__" in vars(kind)
        if isinstance(member, types.MemberDescriptorType) and hasattr(one, name)
    }
    return {**slots, **getattr(one, "__dict__", {})}


def _get(one: Any, name: str) -> Any:
    return _attributes(one).get(name, _ABSENT)


def _set(one: Any, name: str, value: Any) -> None:
    if value is not _ABSENT:
        object.__setattr__(one, name, value)
    elif name in _attributes(one):
        object.__delattr__(one, name)

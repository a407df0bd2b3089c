"""Undoes what calls of a user's function did to the variables that its code can reach."""

import ast
import collections
import itertools
import random
import sys
import types
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import partial
from typing import Any

import numpy as np

from garrison._bridge.fingerprints import global_names, members, reached
from garrison._bridge.rows import is_tensor

Undo = Callable[[], object]
_MISSING = object()


class SavedVariables:
    """Restores values in place, so that the user's own references to them stay valid.

    It covers the user's globals, closures, defaults and attributes, and the containers, arrays and
    random generators in them. It cannot restore files, or the objects of other libraries.
    """

    def __init__(self, part: Any) -> None:
        values, holders = reached(part)
        self._undos = [undo for value in values for undo in _save_contents(value)]
        self._undos += [undo for holder in holders for undo in _save_variables(holder)]

    def restore(self) -> None:
        for undo in self._undos:
            undo()


def _save_contents(value: Any) -> Iterator[Undo]:
    generators: Any = np.random.RandomState, getattr(sys.modules.get("torch"), "Generator", ())
    if isinstance(value, dict | set):
        # Counter.update would count pairs, so it gets a mapping
        items = dict(value) if isinstance(value, dict) else set(value)
        yield from (value.clear, partial(value.update, items))
    elif isinstance(value, list | collections.deque | bytearray):
        yield from (value.clear, partial(value.extend, list(value)))
    elif isinstance(value, np.ndarray):
        # A mapped file may be larger than the memory
        if value.flags.writeable and not isinstance(value, np.memmap):
            yield partial(np.copyto, value, value.copy())
    elif is_tensor(value):
        yield partial(_restore_tensor, value, value.detach().clone())
    elif isinstance(value, np.random.Generator):
        yield partial(setattr, value.bit_generator, "state", value.bit_generator.state)
    elif isinstance(value, random.Random) and not isinstance(value, random.SystemRandom):
        yield partial(value.setstate, value.getstate())
    elif isinstance(value, generators):
        yield partial(value.set_state, value.get_state())


def _restore_tensor(tensor: Any, saved: Any) -> None:
    """Writes only after a change, since an expanded or a sparse tensor may allow none."""
    if not tensor.is_sparse and not tensor.equal(saved):
        tensor.data.copy_(saved)


def _save_variables(holder: Any) -> Iterator[Undo]:
    slots = getattr(type(holder), "__slots__", ())
    attributes = [*members(holder), *((name, getattr(holder, name, _MISSING)) for name in slots)]
    yield partial(_restore_attributes, holder, {name: _kept(item) for name, item in attributes})
    if isinstance(holder, types.FunctionType):
        scope = holder.__globals__
        saved = {name: _kept(scope.get(name, _MISSING)) for name in global_names(holder.__code__)}
        yield partial(_restore_globals, scope, saved)
        for cell in holder.__closure__ or ():
            with suppress(ValueError):  # The variable has no value yet
                yield partial(setattr, cell, "cell_contents", _kept(cell.cell_contents))


def _kept(value: Any) -> Any:
    """A counter cannot be set back or copied, so its variable gets a new one."""
    if type(value) is not itertools.count:
        return value
    return itertools.count(*ast.literal_eval(f"[{repr(value).removeprefix('count(')[:-1]}]"))


def _restore_attributes(holder: Any, saved: dict[str, Any]) -> None:
    # These bypass the hooks of a frozen data class or of a layer
    base: Any = type if isinstance(holder, type) else object
    now = dict(members(holder))
    for name in now.keys() - saved.keys():
        base.__delattr__(holder, name)
    for name, value in saved.items():
        current = now[name] if name in now else getattr(holder, name, _MISSING)
        if value is not _MISSING and current is not value:
            base.__setattr__(holder, name, value)


def _restore_globals(scope: dict[str, Any], saved: dict[str, Any]) -> None:
    for name, value in saved.items():
        if value is _MISSING:
            scope.pop(name, None)
        else:
            scope[name] = value

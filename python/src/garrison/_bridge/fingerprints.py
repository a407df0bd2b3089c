"""Hashes what a user's function or object holds, and the variables that its code can reach."""

import collections
import functools
import hashlib
import itertools
import random
import sys
import types
from collections.abc import Iterator
from contextlib import suppress
from typing import Any

import numpy as np

from garrison._bridge.rows import is_tensor
from garrison._bridge.snapshots import owner

# Of a larger array or list only a sample is read, since code may name a whole data set
_VALUES, _ITEMS = 2**18, 2**10
_DEPTH = 12


def settings_hash(part: Any) -> bytes:
    """Covers its attributes, its closure and all its methods, alike in every process."""
    return _Walk(part, follows_globals=False).hash(part)


def members(holder: Any) -> list[tuple[str, Any]]:
    """Its attributes and methods. Lazy annotations would lead to a class's line number."""
    return [
        (name, item)
        for name, item in list(getattr(holder, "__dict__", {}).items())
        if not name.startswith("__") or (callable(item) and not name.startswith("__annotate"))
    ]


def variables(part: Any) -> tuple[dict[str, bytes], list[Any]]:
    """A hash for each variable that it can reach, and the states of the random generators."""
    walk = _Walk(part, follows_globals=True)
    walk.hash(part)
    generators = [random, np.random, *walk.generators]
    if "torch" in sys.modules:
        generators.append(sys.modules["torch"].default_generator)
    return dict(walk.named), [walk.hash(_state(generator)) for generator in generators]


def reached(part: Any) -> tuple[list[Any], list[Any]]:
    """The values that it can reach, and those among them whose attributes are the user's."""
    walk = _Walk(part, follows_globals=True)
    walk.hash(part)
    return list(walk.values.values()), walk.holders


class _Walk:
    """Enters the user's code, but not that of libraries."""

    def __init__(self, part: Any, follows_globals: bool) -> None:
        self._package = str(getattr(owner(part), "__module__", "")).partition(".")[0]
        self._follows_globals = follows_globals
        self._seen: dict[int, Any] = {}
        self.named: dict[str, bytes] = {}
        """By their paths, each before the variable that contains it."""
        self.generators: list[Any] = []
        self.values: dict[int, Any] = {}
        self.holders: list[Any] = []

    def hash(self, value: Any, path: str = "", depth: int = 0) -> bytes:
        self.values[id(value)] = value
        digest = hashlib.sha256(type(value).__name__.encode())
        if isinstance(value, str | bytes | int | float | np.generic | range | itertools.count):
            digest.update(repr(value).encode())
        elif isinstance(value, np.ndarray) or is_tensor(value):
            digest.update(_sample(value))
        elif isinstance(value, set | frozenset):
            digest.update(b"".join(sorted(self.hash(item, path, depth + 1) for item in value)))
        elif id(value) not in self._seen and depth < _DEPTH:
            if not isinstance(value, tuple):
                self._seen[id(value)] = value
            for item in self._items(value):
                digest.update(self.hash(item, path, depth + 1))
            for name, item in self._variables(value):
                self.named[f"{path}.{name}"] = self.hash(item, f"{path}.{name}", depth + 1)
                digest.update(self.named[f"{path}.{name}"])
        return digest.digest()

    def _items(self, value: Any) -> Iterator[Any]:
        torchs = getattr(sys.modules.get("torch"), "Generator", ())
        if isinstance(value, (random.Random, np.random.Generator, np.random.RandomState, torchs)):
            self.generators.append(value)
        elif isinstance(value, dict | list | tuple | collections.deque):
            items = list(value.items() if isinstance(value, dict) else value)
            yield from (len(items), *items[:: 1 + len(items) // _ITEMS])
        elif isinstance(value, types.CodeType):
            yield from (value.co_code, value.co_names, *value.co_consts)
        elif isinstance(value, types.MethodType):
            yield from (value.__self__, value.__func__)
        elif isinstance(value, staticmethod | classmethod):
            yield value.__func__
        elif isinstance(value, property):
            yield value.fget
        elif isinstance(value, functools.partial):
            yield value.func
        elif isinstance(value, types.FunctionType):
            yield value.__code__ if self._is_users(value.__module__) else value.__name__
        elif self._is_users(type(value).__module__):
            yield from type(value).__mro__

    def _variables(self, value: Any) -> Iterator[tuple[str, Any]]:
        if isinstance(value, functools.partial):
            yield from (("args", value.args), *value.keywords.items())
        elif isinstance(value, types.FunctionType) and self._is_users(value.__module__):
            code, scope = value.__code__, value.__globals__ if self._follows_globals else {}
            for name, cell in zip(code.co_freevars, value.__closure__ or (), strict=True):
                with suppress(ValueError):  # The variable has no value yet
                    yield name, cell.cell_contents
            parameters = reversed(code.co_varnames[: code.co_argcount])
            yield from zip(parameters, reversed(value.__defaults__ or ()), strict=False)
            yield from (value.__kwdefaults__ or {}).items()
            yield from ((name, scope[name]) for name in sorted(global_names(code) & scope.keys()))
        if self._has_users_attributes(value):
            self.holders.append(value)
            yield from members(value)
            for name in getattr(type(value), "__slots__", ()):
                yield name, getattr(value, name, None)

    def _has_users_attributes(self, value: Any) -> bool:
        if isinstance(value, types.ModuleType):
            return self._follows_globals and self._is_users(value.__name__)
        module = (value if isinstance(value, type | types.FunctionType) else type(value)).__module__
        layer = getattr(sys.modules.get("torch.nn"), "Module", ())
        return isinstance(value, (types.SimpleNamespace, layer)) or self._is_users(module)

    def _is_users(self, module: str | None) -> bool:
        package = str(module).partition(".")[0]
        if package in sys.stdlib_module_names or package in ("garrison", "numpy", "torch"):
            return False
        file = str(getattr(sys.modules.get(package), "__file__", ""))
        return package == self._package or "-packages" not in file


def global_names(code: types.CodeType) -> set[str]:
    """The names that the code may look up among its globals."""
    inner = (global_names(part) for part in code.co_consts if isinstance(part, types.CodeType))
    return set(code.co_names).union(*inner)


def _sample(array: Any) -> bytes:
    flat = array.detach().to_dense().reshape(-1) if is_tensor(array) else array.flat
    some = flat[:: 1 + len(flat) // _VALUES]
    if is_tensor(some):
        # Apple's mps has no float64
        some = some.cpu()
        some = (some.double() if some.is_floating_point() else some).numpy(force=True)
    return repr(array.shape).encode() + (b"" if some.dtype == object else bytes(some.tobytes()))


def _state(generator: Any) -> Any:
    if isinstance(generator, np.random.Generator):
        return generator.bit_generator.state
    if isinstance(generator, random.SystemRandom):
        return generator.random()
    return repr(generator.getstate()) if hasattr(generator, "getstate") else generator.get_state()

"""Follows all that a user's function or object refers to, and hashes it alike in every process.

`fingerprints.py` cannot serve here: checkpoints hold its hashes, and it samples large values.
"""

import dis
import functools
import hashlib
import importlib.util
import itertools
import os
import re
import sys
import types
from collections.abc import Container, Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any

import numpy as np
import torch

from garrison._bridge.fingerprints import members
from garrison._simulations.data_hash import add_to

_SCALARS = type(None), str, bytes, int, float, complex, np.generic, range, itertools.count
_PICKLE_PROTOCOL = 4


class Reach:
    """Enters the user's code, with its global variables, and the state of any object.

    Code in an installed library counts by its version and the file that defines it. `own` has the
    ids of the model's layers and weights, whose modes and values are left out.
    """

    def __init__(self, part: Any, own: Container[int] = ()) -> None:
        self.objects: dict[int, Any] = {}
        """All that it refers to, by id."""
        self.names: set[str] = set()
        """The global variables and attributes that its code names."""
        self.unreadable: set[str] = set()
        """The types of the objects that raised an error when they were read."""
        self._own = own
        self._texts: set[str] = set()
        self._places: dict[int, int] = {}
        self._modules: list[types.ModuleType] = []
        self._digest = hashlib.sha256()
        self._walk(part)
        self._walk_named_attributes()
        if self.names & {"environ", "getenv"}:
            self._walk(sorted(item for item in os.environ.items() if item[0] in self._texts))
        self.hash = self._digest.hexdigest()

    def _walk(self, root: Any) -> None:
        # Without recursion, since the user's objects may be nested to any depth
        waiting = [root]
        while waiting:
            value = waiting.pop()
            self._add(type(value).__name__)
            if issubclass(type(value), _SCALARS):
                self._add(repr(value))
                if type(value) is str and value.isidentifier():
                    self._texts.add(value)
            elif id(value) in self._places:
                self._add(str(self._places[id(value)]))
            else:
                # Whether equal tuples are one object depends on how the code was loaded
                if type(value) not in (tuple, frozenset, types.CodeType):
                    self._places[id(value)], self.objects[id(value)] = len(self._places), value
                try:
                    parts = list(self._parts(value))
                except Exception:  # A proxy may raise anything at any attribute
                    parts = []
                    self.unreadable.add(type(value).__name__)
                self._add(str(len(parts)))
                waiting += parts

    def _walk_named_attributes(self) -> None:
        """Of the user's modules only what is named counts, so one file can hold several rules."""
        done: set[tuple[int, str]] = set()
        while due := [
            (number, name)
            for number, module in enumerate(self._modules)
            for name in sorted(vars(module).keys() & (self.names | self._texts))
            if (number, name) not in done and not name.startswith("__")
        ]:
            done.update(due)
            self._walk([(name, vars(self._modules[number])[name]) for number, name in due])

    def _add(self, text: str) -> None:
        self._digest.update(f"{len(text)}:{text}".encode(errors="backslashreplace"))

    def _parts(self, value: Any) -> Iterator[Any]:
        if type(value) in (list, tuple):
            yield from value
        elif type(value) in (dict, types.MappingProxyType):
            yield from value.items()
        elif isinstance(value, set | frozenset):
            yield from sorted(value, key=lambda item: re.sub("0x[0-9a-f]+", "", repr(item)))
        elif isinstance(value, np.ndarray):
            yield from (str(value.dtype), value.shape)
            flat = np.ascontiguousarray(value).reshape(-1)
            yield flat.tolist() if value.dtype.hasobject else _sha256(flat.view(np.uint8))
        elif isinstance(value, torch.Tensor):
            yield from self._of_tensor(value)
        elif isinstance(value, torch.nn.Module):
            yield from self._of_layer(value)
        elif isinstance(value, types.CodeType):
            self.names.update(value.co_names)
            yield from (value.co_code, value.co_exceptiontable, value.co_consts, value.co_names)
            yield from (value.co_varnames, value.co_argcount, value.co_kwonlyargcount)
        elif isinstance(value, types.FunctionType):
            yield from _of_function(value)
        elif isinstance(value, types.MethodType):
            yield from (value.__self__, value.__func__)
        elif isinstance(value, property):
            yield from (value.fget, value.fset)
        elif isinstance(value, staticmethod | classmethod):
            yield value.__func__
        elif isinstance(value, types.ModuleType):
            if is_users(value.__name__):
                self._modules.append(value)
            else:
                yield _library(value.__name__)
        elif isinstance(value, type):
            yield from _of_class(value)
        else:
            yield from _of_object(value)

    def _of_tensor(self, tensor: Any) -> Iterator[Any]:
        yield list((tensor._backward_hooks or {}).values())
        if id(tensor) not in self._own:
            # A lazy or a meta tensor has no values
            with suppress(RuntimeError, ValueError):
                digest = hashlib.sha256()
                add_to(digest, tensor)
                yield str(tensor.dtype), tuple(tensor.shape), digest.hexdigest()

    def _of_layer(self, layer: Any) -> Iterator[Any]:
        if (compiled := getattr(layer, "_orig_mod", None)) is not None:
            yield compiled
            return
        yield type(layer)
        for name, value in vars(layer).items():
            if "_hooks" in name and isinstance(value, dict):
                # Their keys count all hooks of the process
                yield list(value.values())
            elif name != "training" or id(layer) not in self._own:
                yield name, value


def _of_function(function: types.FunctionType) -> Iterator[Any]:
    scope = function.__globals__
    if is_users(scope.get("__name__")):
        yield from (function.__code__, function.__defaults__, function.__kwdefaults__)
        yield vars(function)
        yield from _globals(function.__code__, scope)
    else:
        yield function.__qualname__, _library(scope.get("__name__"))
        if hasattr(function, "__wrapped__"):
            yield function.__wrapped__
            return
    for cell in function.__closure__ or ():
        with suppress(ValueError):  # The variable has no value yet
            yield cell.cell_contents


def _globals(code: types.CodeType, scope: dict[str, Any]) -> Iterator[Any]:
    """Yields the global variables that code reads, and the user's modules that it imports."""
    instructions = list(dis.get_instructions(code))
    for k, instruction in enumerate(instructions):
        name = instruction.argval
        if instruction.opname == "IMPORT_NAME":
            level, names = (earlier.argval for earlier in instructions[k - 2 : k])
            yield from _imported(name, level, names, scope.get("__package__"))
        elif instruction.opname in ("LOAD_GLOBAL", "LOAD_NAME") and name in scope:
            yield name, scope[name]
        elif instruction.opname == "LOAD_GLOBAL" and name == "globals":
            yield sys.modules.get(scope.get("__name__", ""))
    for constant in code.co_consts:
        if isinstance(constant, types.CodeType):
            yield from _globals(constant, scope)


def _imported(name: str, level: Any, names: Any, package: str | None) -> Iterator[Any]:
    """Loads the user's module now, or its code would count only from the second call on."""
    dots = "." * level if isinstance(level, int) else ""
    # An import that fails here is in a branch that never runs, or the run will report it
    with suppress(Exception):
        name = importlib.util.resolve_name(dots + name, package)
        top = importlib.util.find_spec(name.partition(".")[0])
        if top and not _is_standard(name) and not _is_installed(top.origin):
            __import__(name, fromlist=names or ())
            yield sys.modules[name]


def _of_class(kind: type) -> Iterator[Any]:
    if not is_users(kind.__module__):
        yield kind.__qualname__, _library(kind.__module__)
        return
    yield kind.__bases__
    yield from members(kind)


def _of_object(value: Any) -> Iterator[Any]:
    """Yields the state that a pickle would hold. A file or a lock counts only by its type."""
    yield type(value)
    attributes = getattr(value, "__dict__", {})
    if "__wrapped__" in attributes and not is_users(type(value).__module__):
        yield attributes["__wrapped__"]
        return
    if isinstance(value, torch.jit.ScriptFunction):
        yield value.code
        return
    if is_users(type(value).__module__):
        # Its own __getstate__ may leave some out
        yield attributes
    with suppress(Exception):  # Each class refuses a pickle in its own way
        reduced = value.__reduce_ex__(_PICKLE_PROTOCOL)
        if isinstance(reduced, str):
            yield reduced
        else:
            yield reduced[:3], [list(items or ()) for items in reduced[3:5]]


def _is_standard(module: str | None) -> bool:
    """An upgrade of these packages must not make a run another one."""
    package = str(module).partition(".")[0]
    return package in sys.stdlib_module_names or package in ("garrison", "numpy", "torch")


def _is_installed(file: Any) -> bool:
    return bool({"site-packages", "dist-packages"} & set(Path(str(file)).parts))


def is_users(module: str | None) -> bool:
    file = getattr(sys.modules.get(str(module)), "__file__", "")
    return module == "__main__" or not (_is_standard(module) or _is_installed(file))


@functools.cache
def _library(module: str) -> str:
    if _is_standard(module):
        return module
    package = sys.modules.get(module.partition(".")[0])
    file = Path(str(getattr(sys.modules.get(module), "__file__", "")))
    source = _sha256(file.read_bytes()) if file.suffix == ".py" and file.is_file() else ""
    return f"{module} {getattr(package, '__version__', '')} {source}"


def _sha256(contents: Any) -> str:
    return hashlib.sha256(contents).hexdigest()

"""Finds all that can change within some objects."""

import dis
import enum
import functools
import logging
import re
import sys
import types
import weakref
from argparse import Namespace
from collections import UserDict, UserList, deque
from collections.abc import Container, Iterator, Mapping
from pathlib import PurePath
from typing import Any

import numpy as np
import torch

from garrison._simulations.isolation import fields
from garrison._simulations.isolation.fields import SCALARS, Field
from garrison._simulations.reach import is_users

type _Named = Iterator[tuple[str, Any]]

_CONSTANTS = (
    *SCALARS,
    *(range, slice, type(...), enum.Enum, PurePath, re.Pattern, logging.Logger, weakref.ref),
    *(types.ModuleType, types.CodeType, types.MethodDescriptorType, types.MemberDescriptorType),
    *(types.GetSetDescriptorType, types.WrapperDescriptorType),
    *(np.generic, np.dtype, np.ufunc, torch.dtype, torch.device, torch.layout, torch.memory_format),
)
# Other objects of the standard library, like files and locks, have a state outside Python
_RECORDS = types.SimpleNamespace, Namespace, UserDict, UserList
# Their objects hold caches of compiled code
_MACHINERY = "torch._dynamo", "torch._inductor", "torch._ops", "torch.jit", "typing"
_REGISTRIES = "_modules", "_parameters", "_buffers"


class Parts:
    """Each part is named by a short path from a root, which is the same in every process."""

    def __init__(
        self,
        roots: Mapping[str, Any],
        skipped: Container[int] = (),
        *,
        enters_code: bool = False,
        enters_tensors: bool = False,
    ) -> None:
        """`skipped` has the ids of objects that are left out, with all that only they hold."""
        self.objects: dict[int, Any] = {}
        self.met: set[int] = set()
        """The ids of the skipped objects that it has come to."""
        self.containers: dict[str, Any] = {}
        """Dictionaries, lists, deques and sets, and the attributes of objects."""
        self.fields: list[Field] = []
        self.tensors: dict[str, Any] = {}
        self.arrays: dict[str, Any] = {}
        self.code: dict[str, Any] = {}
        """The user's functions and classes."""
        self.opaque: dict[str, Any] = {}
        """The objects whose state cannot be seen, like iterators."""
        self._enters_code, self._enters_tensors = enters_code, enters_tensors
        waiting = deque(roots.items())
        # A layer has its usual name, even if a bound method leads there sooner
        for path, root in roots.items():
            if issubclass(type(root), torch.nn.Module):
                waiting += root.named_modules(prefix=path)
        while waiting:
            path, value = waiting.popleft()
            if id(value) in skipped:
                self.met.add(id(value))
            elif id(value) not in self.objects:
                self.objects[id(value)] = value
                waiting += (part for part in self._enter(path, value) if not _is_plain(part[1]))

    def _enter(self, path: str, value: Any) -> _Named:
        kind = type(value)
        # A proxy may raise anything at `isinstance`
        if issubclass(kind, _CONSTANTS) or kind is object:
            return
        if issubclass(kind, torch.Tensor):
            yield from self._of_tensor(path, value)
        elif issubclass(kind, np.ndarray):
            _add(self.arrays, path, value)
            if value.dtype.hasobject:
                yield from _numbered(path, value.flat)
        elif issubclass(kind, dict | list | set | deque | tuple | frozenset):
            yield from self._of_container(path, value)
        elif issubclass(kind, type | types.FunctionType):
            yield from self._of_code(path, value)
        elif kind in (types.MethodType, types.BuiltinMethodType, types.MethodWrapperType):
            yield path, value.__self__
            yield f"{path}.__func__", getattr(value, "__func__", None)
        elif kind is functools.partial:
            yield from ((f"{path}.{key}", getattr(value, key)) for key in ("func", "args"))
            yield f"{path}.keywords", value.keywords
        elif kind is property:
            yield from _numbered(path, (value.fget, value.fset))
        elif field := fields.of_generator(path, value):
            self.fields.append(field)
        elif (pandas := sys.modules.get("pandas")) and kind in (pandas.DataFrame, pandas.Series):
            self.fields.append(fields.of_frame(path, value))
        else:
            yield from self._of_object(path, value)

    def _of_tensor(self, path: str, tensor: Any) -> _Named:
        if torch.nn.parameter.is_lazy(tensor):
            return
        _add(self.tensors, path, tensor)
        if self._enters_tensors:
            self.fields += fields.of_tensor(path, tensor)
            yield f"{path}.__dict__", vars(tensor)

    def _of_container(self, path: str, value: Any) -> _Named:
        if not isinstance(value, tuple | frozenset):
            _add(self.containers, path, value)
        if not isinstance(value, dict):
            yield from _numbered(path, value)
            return
        owner, _, name = path.rpartition(".")
        has_attributes = name == "__dict__" or name in _REGISTRIES
        for place, (key, part) in enumerate(dict.items(value)):
            if has_attributes:
                yield f"{owner}.{key}", part
            elif not _is_plain(part):
                # The keys of hooks count all hooks of the process
                yield f"{path}[{key if type(key) is str else place!r}]", part

    def _of_object(self, path: str, value: Any) -> _Named:
        kind = type(value)
        if issubclass(kind, torch.jit.ScriptModule):
            yield from ((f"{path}.{key}", part) for key, part in value.named_parameters())
            yield from ((f"{path}.{key}", part) for key, part in value.named_buffers())
            return
        if kind.__module__.startswith(_MACHINERY) and not issubclass(kind, torch.nn.Module):
            return
        is_standard = kind.__module__.partition(".")[0] in sys.stdlib_module_names
        if is_standard and not issubclass(kind, _RECORDS):
            if hasattr(value, "__wrapped__"):
                yield path, value.__wrapped__
            else:
                self.opaque[path] = value
            return
        slots = [
            name
            for base in kind.__mro__
            if "__slots__" in vars(base)
            for name, member in vars(base).items()
            if type(member) is types.MemberDescriptorType
        ]
        if not (slots or kind.__dictoffset__):
            self.opaque[path] = value
        if kind.__dictoffset__:
            yield f"{path}.__dict__", object.__getattribute__(value, "__dict__")
        # A parametrization gives a layer another class
        for name in slots + ["__class__"] * issubclass(kind, torch.nn.Module):
            yield from self._of_field(fields.attribute(f"{path}.{name}", value, name))
        yield kind.__name__, kind

    def _of_field(self, field: Field) -> _Named:
        self.fields.append(field)
        yield field.path, field.get()

    def _of_code(self, path: str, code: Any) -> _Named:
        is_class = isinstance(code, type)
        if not is_users(code.__module__ if is_class else code.__globals__.get("__name__")):
            if not is_class:
                yield path, getattr(code, "__wrapped__", None)
            return
        _add(self.code, path, code)
        if not self._enters_code:
            return
        if is_class:
            yield from ((base.__name__, base) for base in code.__bases__)
            for name, member in vars(code).items():
                is_method = callable(member) and name != "__annotate_func__"
                if is_method or not name.startswith(("__", "_abc_")):
                    yield from self._of_field(
                        fields.attribute(f"{code.__name__}.{name}", code, name)
                    )
        else:
            yield from self._of_function(code)

    def _of_function(self, function: types.FunctionType) -> _Named:
        name, code = function.__name__, function.__code__
        yield f"{name}.__dict__", vars(function)
        yield from _numbered(name, (function.__defaults__, function.__kwdefaults__))
        variables, attributes = _names(code)
        found = [fields.variable(function.__globals__, variable) for variable in variables]
        cells = zip(code.co_freevars, function.__closure__ or (), strict=True)
        found += (fields.attribute(variable, cell, "cell_contents") for variable, cell in cells)
        for field in found:
            yield from self._of_field(field)
            if type(module := field.get()) is types.ModuleType and is_users(module.__name__):
                for key in filter(vars(module).__contains__, attributes):
                    yield from self._of_field(fields.attribute(f"{field.path}.{key}", module, key))


@functools.lru_cache(maxsize=1024)
def _names(code: types.CodeType) -> tuple[list[str], list[str]]:
    """The global variables that code uses, and all names in it."""
    uses = (step for step in dis.get_instructions(code) if step.opname.endswith("_GLOBAL"))
    variables, names = {step.argval for step in uses}, set(code.co_names)
    for inner in code.co_consts:
        if isinstance(inner, types.CodeType):
            variables.update(_names(inner)[0])
            names.update(_names(inner)[1])
    return sorted(variables), sorted(names)


def _add(parts: dict[str, Any], path: str, value: Any) -> None:
    """Two functions may have variables of the same name."""
    parts[f"{path}#{len(parts)}" if path in parts else path] = value


def _numbered(path: str, values: Any) -> _Named:
    return ((f"{path}[{k}]", value) for k, value in enumerate(values) if not _is_plain(value))


def _is_plain(value: Any) -> bool:
    """A quick test, since a data set may list millions of names with their classes."""
    kind = type(value)
    return kind in SCALARS or (kind is tuple and SCALARS.issuperset(map(type, value)))

"""Saves what PyTorch modules hold, so that every example starts from the same state."""

import sys
from collections import deque
from collections.abc import Iterable, Mapping
from functools import cache
from inspect import ismemberdescriptor
from operator import is_
from types import SimpleNamespace
from typing import Any

import numpy as np
import torch

from garrison._errors import GarrisonError
from garrison._sites.privacy.torch_seeds import GENERATORS
from garrison._sites.privacy.torch_tensors import SavedTensor


class SavedState:
    """Covers weights, buffers, modes, hooks and other attributes.

    It follows containers, modules and objects of the member's own classes. It leaves the objects of
    libraries alone, since a logger or a connection may be in use by another thread.
    """

    def __init__(self, modules: Mapping[str, torch.nn.Module], dataset: object) -> None:
        self.generators: list[Any] = []
        self._tensors: list[tuple[str, SavedTensor]] = []
        self._arrays: list[tuple[str, Any, Any]] = []
        self._containers: list[_SavedContainer] = []
        self._others: list[_SavedAttributes] = []
        self._scripted: list[tuple[Any, str, torch.Tensor]] = []
        seen, waiting = {id(dataset): dataset}, deque[tuple[str, Any]](modules.items())
        while waiting:
            name, value = waiting.popleft()
            if id(value) not in seen:
                seen[id(value)] = value
                waiting.extend(
                    (_joined(name, key), part)
                    for key, part in self._save(name, value)
                    if not isinstance(part, str | int | float | None)
                )
        # Most containers are a module's empty tables of hooks, which one call can check
        self._empty = [saved.live for saved in self._containers if not saved.items]
        self._filled = [saved for saved in self._containers if saved.items]

    def restore(self) -> list[str]:
        """Returns the names of what had changed."""
        changed = []
        for name, saved in self._tensors:
            tensor = saved.tensor
            if saved.restore():
                changed.append(name)
            if saved.tensor is not tensor:
                for holder in self._filled:
                    holder.items = [saved.tensor if i is tensor else i for i in holder.items]
        for name, array, copy in self._arrays:
            if array.shape != copy.shape or array.tobytes() != copy.tobytes():
                if array.shape != copy.shape:
                    array.resize(copy.shape, refcheck=False)
                array[...] = copy
                changed.append(name)
        for container in self._containers if any(self._empty) else self._filled:
            changed += container.restore()
        for attributes in self._others:
            changed += attributes.restore()
        for module, name, tensor in self._scripted:
            if getattr(module, name) is not tensor:
                setattr(module, name, tensor)
                changed.append(name)
        return changed

    def _save(self, name: str, value: Any) -> Iterable[tuple[object, Any]]:
        """Returns the value's parts."""
        if isinstance(value, dict | list | set | deque | bytearray):
            self._containers.append(_SavedContainer(name, value))
            return value.items() if isinstance(value, dict) else enumerate(value)
        if isinstance(value, tuple):
            return enumerate(value)
        if isinstance(value, torch.Tensor) and not value.is_meta:
            try:
                self._tensors.append((name, SavedTensor(value)))
            except RuntimeError as error:
                raise GarrisonError(
                    f"{name}: the site cannot keep a copy to compare it with, so use an ordinary"
                    f" tensor or free some memory: {' '.join(str(error).split())}"
                ) from None
            return [("", vars(value))]
        if isinstance(value, np.ndarray) and value.flags.writeable:
            self._arrays.append((name, value, value.copy()))
        elif isinstance(value, type):
            return self._save_others(name, value) if _is_own(value.__module__) else ()
        elif isinstance(value, GENERATORS):
            self.generators.append(value)
        elif isinstance(value, getattr(torch.jit, "ScriptModule", ())):
            script: Any = value
            own = [*script.named_parameters(recurse=False), *script.named_buffers(recurse=False)]
            self._scripted += [(value, key, tensor) for key, tensor in own]
            return [*own, *script.named_children()]
        elif isinstance(value, torch.nn.Module | SimpleNamespace) or _is_own(
            type(value).__module__
        ):
            kinds = [("", kind) for kind in type(value).__mro__ if _is_own(kind.__module__)]
            return [("", getattr(value, "__dict__", None)), *kinds, *self._save_others(name, value)]
        return ()

    def _save_others(self, name: str, owner: object) -> Iterable[tuple[object, Any]]:
        if not (isinstance(owner, type) or _slots(type(owner))):
            return ()
        self._others.append(saved := _SavedAttributes(name, owner))
        return saved.items.items()


class _SavedAttributes:
    """A class's attributes or an object's slots, which are in no dictionary that can be written."""

    def __init__(self, name: str, owner: object) -> None:
        self._name, self._owner = name, owner
        self.items = self._current()

    def _current(self) -> dict[str, Any]:
        owner = self._owner
        if isinstance(owner, type):
            return {key: value for key, value in vars(owner).items() if not key.endswith("__")}
        return {key: getattr(owner, key) for key in _slots(type(owner)) if hasattr(owner, key)}

    def restore(self) -> list[str]:
        now, saved, absent = self._current(), self.items, object()
        keys = [key for key in now | saved if now.get(key, absent) is not saved.get(key, absent)]
        base: Any = type if isinstance(self._owner, type) else object
        for key in keys:
            if key in saved:
                base.__setattr__(self._owner, key, saved[key])
            else:
                base.__delattr__(self._owner, key)
        return [_joined(self._name, key) for key in keys]


def _slots(kind: type) -> list[str]:
    own = (vars(base) for base in kind.__mro__ if vars(base).get("__slots__"))
    return [key for names in own for key, one in names.items() if ismemberdescriptor(one)]


class _SavedContainer:
    def __init__(self, name: str, live: Any) -> None:
        self._name, self.live = name, live
        self.items = self._current()

    def _current(self) -> list[Any]:
        return [*self.live, *self.live.values()] if isinstance(self.live, dict) else [*self.live]

    def restore(self) -> list[str]:
        live, items, current = self.live, self.items, self._current()
        if len(current) == len(items) and all(map(is_, current, items, strict=True)):
            return []
        if not isinstance(live, dict):
            live.clear()
            (live.update if isinstance(live, set) else live.extend)(items)
            return [self._name]
        saved = dict(zip(items, items[len(items) // 2 :], strict=False))
        keys = [key for key in {**saved, **live} if live.get(key) is not saved.get(key)]
        live.clear()
        for key, value in saved.items():
            live[key] = value
        return [_joined(self._name, key) for key in keys]


def _joined(name: str, key: object) -> str:
    """Weights and buffers get the names that they have in a state_dict."""
    if not isinstance(key, str) or key in ("", "_modules", "_parameters", "_buffers"):
        return name
    return f"{name}.{key}" if name else key


@cache
def _is_own(module: str) -> bool:
    """Whether a Python module is the member's code, and not that of an installed library."""
    package, file = module.partition(".")[0], getattr(sys.modules.get(module), "__file__", "")
    installed = any(folder in str(file) for folder in ("site-packages", "dist-packages"))
    return not (installed or package in sys.stdlib_module_names or package in ("garrison", "torch"))

"""Copies a user's object through bytes, which a checkpoint can hold."""

import collections
import io
import pickle
import random
import sys
import types
import uuid
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import numpy as np

from garrison._bridge.rows import is_tensor
from garrison._errors import GarrisonError

_PROTOCOL = 4
_PLAIN = {type(None), bool, int, float, str, bytes, tuple, list, dict, set, frozenset}
_CODE = type, types.FunctionType, types.ModuleType, types.CodeType


def owner(part: Any) -> Any:
    """The object that a bound method belongs to, or else the part itself."""
    return part.__self__ if isinstance(part, types.MethodType) else part


class Snapshots:
    """Pickles in which code, data sets and things like open files are only names.

    So all copies share those, and local classes and lambdas work. Loading imports nothing: it
    knows the names in the original, common containers, and the classes of the original's module.
    """

    def __init__(self, name: str, original: Any) -> None:
        self._name, self._module = name, type(owner(original)).__module__
        self._shared: dict[str, Any] = {}
        self._keys: dict[int, str] = {}
        self._copyable: dict[type, bool] = {}
        self._is_original = True
        self.initial = self.dump(original)
        self.dump(_common_values())
        self._is_original = False
        self.load(self.initial)

    def dump(self, part: Any) -> bytes:
        file = io.BytesIO()
        with self._copying():
            _Pickler(file, self, owner(part)).dump(part)
        return file.getvalue()

    def load(self, snapshot: bytes) -> Any:
        with self._copying():
            return _Unpickler(io.BytesIO(snapshot), self).load()

    @contextmanager
    def _copying(self) -> Iterator[None]:
        try:
            yield
        except GarrisonError:
            raise
        except Exception as error:  # Each class fails in its own way
            raise GarrisonError(
                f"{self._name}: its state cannot be copied ({error}); keep it in arrays and numbers"
            ) from error

    def key(self, value: Any) -> str | None:
        """The name of a value that is shared, and None for one that is copied."""
        if id(value) not in self._keys:
            if not self._is_shared(value):
                return None
            named = value if hasattr(value, "__qualname__") else type(value)
            key = f"{getattr(named, '__module__', '')}:{named.__qualname__}"
            if key in self._shared or named is not value or "<" in key:
                # Only the original's values come in the same order in another process
                key += f"#{len(self._shared) if self._is_original else uuid.uuid4()}"
            self._keys[id(value)], self._shared[key] = key, value
        return self._keys[id(value)]

    def value(self, key: str) -> Any:
        if key in self._shared:
            return self._shared[key]
        module, _, name = key.partition(":")
        if module == self._module or module.startswith(("torch.nn.modules.", "torch.optim.")):
            found = getattr(sys.modules.get(module), name, None)
            if isinstance(found, type) and found.__module__ == module:
                return found
        raise GarrisonError(
            f"{self._name}: its stored state needs {key.partition('#')[0]}, which a new object"
            " lacks; create that attribute in __init__, and train again in a new folder"
        )

    def _is_shared(self, value: Any) -> bool:
        kind = type(value)
        if kind in _PLAIN:
            return kind is dict and "__builtins__" in value
        if isinstance(value, np.ndarray | types.MethodType) or is_tensor(value):
            return False
        if kind is types.BuiltinFunctionType:
            return isinstance(value.__self__, types.ModuleType | type | None)
        data = sys.modules.get("torch.utils.data")
        if isinstance(value, _CODE) or kind is object or (data and isinstance(value, data.Dataset)):
            return True
        if kind not in self._copyable:
            try:
                self._copyable[kind] = not isinstance(value.__reduce_ex__(_PROTOCOL), str)
            except TypeError:
                self._copyable[kind] = False
        return not self._copyable[kind]


class _Pickler(pickle.Pickler):
    def __init__(self, file: io.BytesIO, snapshots: Snapshots, root: Any) -> None:
        super().__init__(file, _PROTOCOL)
        self._snapshots, self._root = snapshots, root

    def persistent_id(self, value: Any) -> str | None:
        # A lambda that mentions `self` must mean the copy
        if type(value) is types.FunctionType and any(v is self._root for v in _cells(value)):
            return None
        return self._snapshots.key(value)

    def reducer_override(self, value: Any) -> Any:
        if isinstance(value, types.MethodType):
            return types.MethodType, (value.__func__, value.__self__)
        if isinstance(value, types.FunctionType):
            defaults = value.__defaults__, value.__kwdefaults__
            return _closure, (value.__code__, value.__globals__, *defaults, _cells(value))
        if is_tensor(value) and not value.is_sparse:
            # PyTorch's own form is a second pickle, which would be free to import anything
            torch, kind = sys.modules["torch"], str(value.dtype).removeprefix("torch.")
            array = (value.float() if kind == "bfloat16" else value).numpy(force=True)
            trains = value.requires_grad and value.is_leaf
            is_parameter = isinstance(value, torch.nn.Parameter)
            grad = value.grad if trains else None
            return _tensor, (array, kind, str(value.device), trains, is_parameter, grad)
        return NotImplemented


class _Unpickler(pickle.Unpickler):
    def __init__(self, file: io.BytesIO, snapshots: Snapshots) -> None:
        super().__init__(file)
        self._snapshots = snapshots

    def persistent_load(self, key: Any) -> Any:
        return self._snapshots.value(key)

    def find_class(self, module: str, name: str) -> Any:
        return self._snapshots.value(f"{module}:{name}")


def _cells(function: types.FunctionType) -> list[Any]:
    return [cell.cell_contents for cell in function.__closure__ or ()]


def _closure(code: Any, scope: Any, defaults: Any, keywords: Any, cells: list[Any]) -> Any:
    function = types.FunctionType(code, scope, None, defaults, tuple(map(types.CellType, cells)))
    function.__kwdefaults__ = keywords
    return function


def _tensor(array: Any, kind: str, device: str, trains: bool, is_parameter: bool, grad: Any) -> Any:
    import torch

    from garrison._accelerator import nearest_device

    dtype = getattr(torch, kind)
    tensor = torch.from_numpy(array).to(nearest_device(device, dtype), dtype)
    tensor = torch.nn.Parameter(tensor, trains) if is_parameter else tensor.requires_grad_(trains)
    tensor.grad = grad
    return tensor


def _common_values() -> list[Any]:
    """What an object may come to hold, although it starts without."""
    return [
        (np.zeros(1), np.float32(0), _tensor, types.SimpleNamespace),
        (np.random.default_rng(0), np.random.RandomState(0), random.Random),
        (collections.Counter, collections.OrderedDict, collections.defaultdict, collections.deque),
        (bool, int, float, complex, list, dict, set, range, slice, bytearray),
    ]

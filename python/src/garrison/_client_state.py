"""Stores what a client remembers as JSON and tensors, so that reading it can run no code."""

import inspect
import json
from collections import Counter, OrderedDict, defaultdict, deque
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
import safetensors.torch
import torch

from garrison._accelerator import nearest_device
from garrison._bridge.part import is_required, parameters
from garrison._errors import GarrisonError

_TREE = "tree"
_SEQUENCES: dict[str, Any] = {kind.__name__: kind for kind in (list, tuple, set, frozenset)}
_MAPPINGS: dict[str, Any] = {kind.__name__: kind for kind in (dict, OrderedDict, Counter)}
_FACTORIES: dict[str, Any] = {kind.__name__: kind for kind in (int, float, list, dict, set)}


def asked_for(function: Callable[..., Any]) -> set[str]:
    """Which of `worker` and `state` it takes. With a default but None, they are settings."""
    further = list(parameters(function).values())[2:]
    asked = {found.name for found in further if is_required(found) or found.default is None}
    return asked & {"worker", "state"}


def check_parameters(name: str, function: Callable[..., Any], *, has_round: bool = True) -> None:
    """Refuses a required parameter after the model and the data that no call would fill."""
    known = ["round"] * has_round + ["state", "worker"]
    try:
        # A decorator may fill parameters of the function that it wraps
        signature = inspect.signature(function, follow_wrapped=False)
    except ValueError:  # Functions in C may have no signature
        return
    for found in list(signature.parameters.values())[2:]:
        if is_required(found) and found.name not in known:
            raise GarrisonError(
                f"{name}: nothing fills its parameter `{found.name}`; after the model and the data,"
                f" it may take {', '.join(known[:-1])} and {known[-1]}, so rename it or give it a"
                " default"
            )


class Packed(NamedTuple):
    """Some values by name, as trees of JSON that refer to tensors on the processor."""

    trees: dict[str, Any]
    tensors: dict[str, torch.Tensor]

    @staticmethod
    def read(file: Path) -> Packed:
        with _reading():
            return _with_trees(safetensors.torch.load_file(file))

    def plus(self, **values: Any) -> Packed:
        """Copies the tensors of the further values."""
        tensors = dict(self.tensors)
        try:
            trees = {name: _tree(value, name, tensors) for name, value in values.items()}
        except RecursionError:
            raise GarrisonError("client: its state contains itself; store a copy") from None
        return Packed(self.trees | trees, tensors)

    def unpack(self, names: Iterable[str], *, copies: bool) -> dict[str, Any]:
        """Those that it has. Tensors return to their devices, or to one that the machine has."""

        def tensor(key: str) -> torch.Tensor:
            return self.tensors[key].clone() if copies else self.tensors[key]

        with _reading():
            return {name: _value(self.trees[name], tensor) for name in names if name in self.trees}

    def to_bytes(self) -> bytes:
        tree = json.dumps(["dict", list(self.trees.items())]).encode()
        text = torch.frombuffer(bytearray(tree), dtype=torch.uint8)
        stored: bytes = safetensors.torch.save(self.tensors | {_TREE: text})
        return stored


def pack(**values: Any) -> Packed:
    return Packed({}, {}).plus(**values)


def encode(**values: Any) -> bytes:
    """`decode` returns the values as a dictionary."""
    return pack(**values).to_bytes()


def decode(stored: bytes) -> Any:
    with _reading():
        packed = _with_trees(safetensors.torch.load(stored))
    return packed.unpack(packed.trees, copies=False)


def _with_trees(tensors: dict[str, torch.Tensor]) -> Packed:
    _, pairs = json.loads(tensors.pop(_TREE).numpy().tobytes())
    return Packed(dict(pairs), tensors)


@contextmanager
def _reading() -> Iterator[None]:
    try:
        yield
    except MemoryError, torch.OutOfMemoryError:
        raise
    except Exception as error:  # Each library fails in its own way
        raise damaged() from error


def damaged() -> GarrisonError:
    return GarrisonError("client: its stored state is damaged; restore it, or use a new folder")


def _tree(value: Any, name: str, tensors: dict[str, torch.Tensor]) -> Any:
    def stored(tensor: torch.Tensor) -> str:
        key = str(len(tensors))
        tensors[key] = tensor.detach().to("cpu", copy=True).contiguous()
        return key

    def pairs() -> list[Any]:
        places = ((key, part, f"{name}[{key!r}]") for key, part in value.items())
        return [[_tree(key, at, tensors), _tree(part, at, tensors)] for key, part, at in places]

    kind = type(value)
    if value is None or kind in (bool, int, float, str):
        return value
    if kind in (torch.Tensor, torch.nn.Parameter) and value.layout == torch.strided:
        trains = value.requires_grad and value.is_leaf
        return ["tensor", stored(value), str(value.device), trains]
    if (kind is np.ndarray or isinstance(value, np.generic)) and value.dtype.kind in "biuf":
        return ["array" if kind is np.ndarray else "scalar", stored(torch.tensor(np.array(value)))]
    if kind in _SEQUENCES.values() or kind is deque:
        parts = [_tree(part, f"{name}[{k}]", tensors) for k, part in enumerate(value)]
        return [kind.__name__, parts, *([value.maxlen] if kind is deque else [])]
    if kind in _MAPPINGS.values():
        return [kind.__name__, pairs()]
    if kind is defaultdict and value.default_factory in _FACTORIES.values():
        return [kind.__name__, pairs(), value.default_factory.__name__]
    remedy = "tensors, arrays, numbers and texts, also in lists and dictionaries"
    if hasattr(value, "state_dict"):
        remedy = "its state_dict()"
    raise GarrisonError(
        f"client: {name} is a {kind.__name__}, which cannot be kept between rounds; let the"
        f" parameter `state` hold {remedy}"
    )


def _value(tree: Any, tensors: Callable[[str], torch.Tensor]) -> Any:
    def mapping(pairs: Any) -> dict[Any, Any]:
        return {_value(key, tensors): _value(part, tensors) for key, part in pairs}

    match tree:
        case None | bool() | int() | float() | str():
            return tree
        case ["tensor", key, device, trains]:
            tensor = tensors(key)
            return tensor.to(nearest_device(device, tensor.dtype)).requires_grad_(trains)
        case ["array", key]:
            return tensors(key).numpy()
        case ["scalar", key]:
            return tensors(key).numpy()[()]
        case ["deque", parts, length]:
            return deque((_value(part, tensors) for part in parts), length)
        case ["defaultdict", pairs, factory]:
            return defaultdict(_FACTORIES[factory], mapping(pairs))
        case [kind, pairs] if kind in _MAPPINGS:
            return _MAPPINGS[kind](mapping(pairs))
        case [kind, parts]:
            return _SEQUENCES[kind](_value(part, tensors) for part in parts)
    raise ValueError("no value has this form")

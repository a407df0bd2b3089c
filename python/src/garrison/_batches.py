"""Walks the tensors of a PyTorch batch, and keeps the types of the objects around them."""

import copy
from collections import UserDict
from collections.abc import Callable, Iterator, Mapping
from dataclasses import fields, is_dataclass
from types import ModuleType
from typing import Any

import torch


def leaves(tree: Any, around: tuple[int, ...] = ()) -> Iterator[Any]:
    """All that is neither a container nor an object with tensors in it."""
    if id(tree) in around:
        return
    if (parts := _parts(tree, around)) is None:
        yield tree
    else:
        for part in parts.values():
            yield from leaves(part, (*around, id(tree)))


def each_tensor(
    function: Callable[..., Any], tree: Any, *others: Any, tuples_as: type = list
) -> Any:
    """Applies a function to the tensors of batches of one form. Plain tuples become `tuples_as`."""
    return _apply(function, torch.is_tensor, tuples_as, (), tree, *others)


def has_plain_tuple(tree: Any, around: tuple[int, ...] = ()) -> bool:
    """Returns whether the batch has a tuple on which `tuples_as` acts."""
    if isinstance(tree, tuple) and not hasattr(tree, "_make"):
        return True
    if id(tree) in around or not isinstance(tree, Mapping | list | tuple):
        return False
    parts = tree.values() if isinstance(tree, Mapping) else tree
    return any(has_plain_tuple(part, (*around, id(tree))) for part in parts)


def to_device(tree: Any, device: torch.device, tuples_as: type = tuple) -> Any:
    """An object's own `to` decides what moves: a PackedSequence keeps its lengths on the CPU."""

    def moves_itself(value: Any) -> bool:
        has_method = callable(getattr(value, "to", None))
        return has_method and (device.type != "cpu" or _has_tensor(value, set()))

    def move(value: Any) -> Any:
        moved = value.to(device)
        return value if moved is None else moved

    return _apply(move, moves_itself, tuples_as, (), tree)


def _apply(
    function: Callable[..., Any],
    takes: Callable[[Any], bool],
    tuples_as: type,
    around: tuple[int, ...],
    tree: Any,
    *others: Any,
) -> Any:
    if takes(tree):
        return function(tree, *others)
    if id(tree) in around or (parts := _parts(tree, around)) is None:
        return tree
    theirs = [_parts(other, ()) or {} for other in others]
    if not isinstance(tree, Mapping | list | tuple):
        tuples_as = tuple  # An object may rely on the types of its attributes
    around = (*around, id(tree))
    new = {
        key: _apply(function, takes, tuples_as, around, part, *(one[key] for one in theirs))
        for key, part in parts.items()
    }
    if isinstance(tree, tuple):
        return getattr(tree, "_make", tuples_as)(new.values())
    if isinstance(tree, Mapping) and not isinstance(tree, dict | UserDict):
        return new
    twin: Any = copy.copy(tree)
    for key, part in new.items():
        if isinstance(tree, Mapping | list):
            twin[key] = part
        elif part is not parts[key]:
            object.__setattr__(twin, key, part)
    return twin


def _parts(tree: Any, around: tuple[int, ...]) -> Mapping[Any, Any] | None:
    if isinstance(tree, Mapping):
        return tree
    if isinstance(tree, list | tuple):
        return dict(enumerate(tree))
    if isinstance(tree, torch.Tensor | torch.nn.Module | type | ModuleType):
        return None
    if is_dataclass(tree):
        return {field.name: getattr(tree, field.name, None) for field in fields(tree)}
    attributes: dict[str, Any] = getattr(tree, "__dict__", {})
    return attributes if _has_tensor(attributes, {*around, id(tree)}) else None


def _has_tensor(value: Any, seen: set[int]) -> bool:
    if torch.is_tensor(value):
        return True
    if id(value) in seen or isinstance(value, torch.nn.Module | type | ModuleType):
        return False
    seen.add(id(value))
    if not isinstance(value, Mapping | list | tuple):
        value = getattr(value, "__dict__", ())
    parts = value.values() if isinstance(value, Mapping) else value
    return any(_has_tensor(part, seen) for part in parts)

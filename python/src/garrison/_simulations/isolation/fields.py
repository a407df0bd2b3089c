"""The changeable places of Python's and PyTorch's objects that are not entries of a container."""

import json
import random
from collections import OrderedDict
from collections.abc import Callable, Iterator
from functools import partial
from typing import Any, NamedTuple

import numpy as np
import torch

SCALARS = frozenset({type(None), bool, int, float, complex, str, bytes})
MISSING = object()
"""The value of a variable or attribute that has none."""
DATA = ".data"
"""Ends the path of the field that says which memory a tensor has."""


def is_same(old: Any, new: Any) -> bool:
    """Whether they are one object, or equal values that cannot change."""
    if old is new:
        return True
    if type(old) is not type(new):
        return False
    if type(old) is tuple:
        return len(old) == len(new) and all(map(is_same, old, new, strict=True))
    return type(old) in SCALARS and bool(old == new)


class Field(NamedTuple):
    path: str
    get: Callable[[], Any]
    set: Callable[[Any], None]
    is_same: Callable[[Any, Any], bool] = is_same


def attribute(path: str, owner: Any, name: str) -> Field:
    """Also serves a closure's cell, a class and a Python module."""
    base: Any = type if isinstance(owner, type) else object

    def get() -> Any:
        try:
            return vars(owner)[name] if base is type else getattr(owner, name)
        except AttributeError, KeyError, ValueError:
            return MISSING

    def put(value: Any) -> None:
        if value is MISSING:
            base.__delattr__(owner, name)
        else:
            base.__setattr__(owner, name, value)

    return Field(path, get, put)


def variable(scope: dict[str, Any], name: str) -> Field:
    def put(value: Any) -> None:
        if value is MISSING:
            del scope[name]
        else:
            scope[name] = value

    return Field(name, partial(scope.get, name, MISSING), put)


def of_tensor(path: str, tensor: Any) -> Iterator[Field]:
    yield attribute(f"{path}.requires_grad", tensor, "requires_grad")
    yield attribute(path + DATA, tensor, "data")._replace(is_same=_is_same_memory)
    for name in "_backward_hooks", "_post_accumulate_grad_hooks":
        get, put = partial(_hooks, tensor, name), partial(_set_hooks, tensor, name)
        yield Field(f"{path}.{name}", get, put)


def has_same_form(old: Any, new: Any) -> bool:
    if (old.shape, old.dtype, old.device) != (new.shape, new.dtype, new.device):
        return False
    return bool(old.layout == new.layout and (not has_storage(old) or old.stride() == new.stride()))


def has_storage(tensor: Any) -> bool:
    """False for sparse tensors, and for subclasses that keep their values in other tensors."""
    return tensor.layout == torch.strided and not tensor.is_nested and tensor.data_ptr() != 0


def _is_same_memory(old: Any, new: Any) -> bool:
    if old.layout != torch.strided or old.is_nested:
        return True
    return old.data_ptr() == new.data_ptr() and has_same_form(old, new)


def _hooks(tensor: Any, name: str) -> tuple[Any, ...]:
    hooks = getattr(tensor, name)
    return tuple(hooks.items()) if hooks else ()


def _set_hooks(tensor: Any, name: str, hooks: tuple[Any, ...]) -> None:
    # Autograd and the hooks' handles hold on to the dictionary
    if getattr(tensor, name) is None:
        setattr(tensor, name, OrderedDict())
    getattr(tensor, name).clear()
    getattr(tensor, name).update(hooks)


def of_generator(path: str, source: Any) -> Field | None:
    """The state of a random generator as text, which a checkpoint can hold. None for others."""
    get: Callable[[], Any]
    put: Callable[[Any], Any]
    if type(source) is random.Random:
        get, put = source.getstate, lambda s: source.setstate((s[0], tuple(s[1]), s[2]))
    elif isinstance(source, np.random.RandomState):
        get, put = partial(source.get_state, legacy=False), source.set_state
    elif isinstance(source, np.random.Generator):
        bits = source.bit_generator
        get, put = partial(getattr, bits, "state"), partial(setattr, bits, "state")
    elif isinstance(source, torch.Generator):
        get, put = source.get_state, lambda s: source.set_state(torch.ByteTensor(s))
    else:
        return None
    return Field(
        path,
        lambda: json.dumps(get(), default=lambda array: array.tolist()),
        lambda text: put(json.loads(text)),
    )


def of_frame(path: str, frame: Any) -> Field:
    """A shallow copy suffices, since pandas copies a shared column before it writes to it."""
    return Field(
        path,
        partial(frame.copy, deep=False),
        lambda values: frame.__init__(values.copy(deep=False)),
        lambda old, new: old.equals(new),
    )

"""Finds the optimizers of this process, and the tensors that they hold."""

import gc
import sys
from collections.abc import Iterator
from types import SimpleNamespace
from typing import Any, NamedTuple

import numpy as np

# From an optimizer through its state and a weight's entry to a list of tensors, with one to spare
_MAX_DEPTH = 5


class Held(NamedTuple):
    key: str
    tensor: Any


def optimizers() -> list[Any]:
    """Returns all optimizers, since a loop of the member's own does not hand them over."""
    # Start from the few classes that define this method, since the whole test is slow.
    roots = [kind for kind in _with_subclasses([object]) if "zero_grad" in vars(kind)]
    wanted = {id(kind): kind for kind in _with_subclasses(roots) if _is_optimizer(kind)}
    return [value for value in gc.get_referrers(*wanted.values()) if id(type(value)) in wanted]


def _with_subclasses(roots: list[type]) -> list[type]:
    """Returns the classes and all that inherit from them, each once."""
    kinds: dict[int, type] = {}
    pending = list(roots)
    for kind in pending:
        if id(kind) not in kinds:
            kinds[id(kind)] = kind
            pending += type.__subclasses__(kind)
    return list(kinds.values())


def _is_optimizer(kind: type) -> bool:
    """Goes by the methods, since a wrapper need not inherit from PyTorch's class."""
    torch = sys.modules["torch"]
    # ASGD's average never returns to the model
    if issubclass(kind, (torch.optim.ASGD, torch.nn.Module)):
        return False
    return _defines(kind, "step") and _defines(kind, "zero_grad")


def _defines(kind: type, name: str) -> bool:
    return any(name in vars(base) for base in kind.__mro__)


def tensors_of(holder: Any) -> Iterator[Held]:
    """Yields the tensors in an object's fields and containers.

    An optimizer's NumPy arrays count too, and so do the fields of its own module's helper objects.
    """
    is_optimizer = _is_optimizer(type(holder))

    def walk(value: Any, key: str, depth: int) -> Iterator[Held]:
        # Goes by type(value), since isinstance raises on a weak proxy whose object is gone
        if is_plain(value):
            yield Held(key, value)
        elif is_optimizer and _is_shareable(value):
            yield Held(key, sys.modules["torch"].from_numpy(value))
        elif depth and issubclass(type(value), dict):
            for name, part in list(value.items()):
                is_field = isinstance(name, str) and name.isidentifier()
                yield from walk(part, name if is_field else key, depth - 1)
        elif depth and issubclass(type(value), list | tuple):
            for part in list(value):
                yield from walk(part, key, depth - 1)
        elif depth and is_optimizer and _is_helper(type(value), holder):
            yield from walk(getattr(value, "__dict__", {}), key, depth)

    return walk(getattr(holder, "__dict__", {}), "", _MAX_DEPTH)


def _is_helper(kind: type, holder: Any) -> bool:
    is_own = kind is SimpleNamespace or kind.__module__ == type(holder).__module__
    # Other optimizers are examined by themselves, and models are not the optimizer's own
    return is_own and not _defines(kind, "zero_grad")


def _is_shareable(value: Any) -> bool:
    """Returns whether it is an array of floats whose memory a tensor can use."""
    is_float = type(value) is np.ndarray and value.dtype in (np.float16, np.float32, np.float64)
    return is_float and value.flags.writeable and value.flags.forc and min((0, *value.strides)) == 0


def is_plain(value: Any) -> bool:
    """Returns whether it is an ordinary dense tensor of floats."""
    torch = sys.modules["torch"]
    if type(value) not in (torch.Tensor, torch.nn.Parameter):
        return False
    is_dense = value.layout == torch.strided and not (value.is_meta or value.is_nested)
    return bool(is_dense and value.is_floating_point())

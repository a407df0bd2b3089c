"""What a loss can reach by name, beside the model and the batch that it is given."""

import inspect
from collections import deque
from contextlib import suppress
from functools import partial
from typing import Any

import numpy as np
import torch

from garrison._sites.privacy.torch_tensors import fingerprint

# Larger values are usually the data themselves, and too slow to compare at each step
_MOST_VALUES = 1 << 16
_DEPTH = 2


def variables_of(loss: Any) -> dict[str, Any]:
    """The loss itself, its attributes, its bound and default arguments, globals and closure."""
    owner = getattr(loss, "__self__", loss)
    named = {"loss": owner, **getattr(owner, "__dict__", {})}
    if isinstance(loss, partial):
        named |= {f"argument {k}": value for k, value in enumerate(loss.args)}
        named |= loss.keywords | variables_of(loss.func)
    elif inspect.isfunction(function := getattr(loss, "__func__", loss)):
        code = function.__code__
        named |= {n: function.__globals__[n] for n in code.co_names if n in function.__globals__}
        named |= {
            n: p.default
            for n, p in inspect.signature(function).parameters.items()
            if p.default is not p.empty
        }
        for name, cell in zip(code.co_freevars, function.__closure__ or (), strict=True):
            # A variable that is not assigned yet has no value
            with suppress(ValueError):
                named[name] = cell.cell_contents
    return named


def contents_of(loss: Any, tensors: bool = True) -> dict[str, object]:
    """A value for each variable, which changes if that is assigned or written to.

    Without `tensors`, all tensors count as equal.
    """
    return {name: _contents(value, _DEPTH, tensors) for name, value in variables_of(loss).items()}


def _contents(value: Any, depth: int, tensors: bool) -> object:
    if isinstance(value, int | str):
        return value
    if isinstance(value, float | np.generic):
        return repr(value)
    if isinstance(value, np.ndarray) and value.size <= _MOST_VALUES:
        return value.tobytes()
    if torch.is_tensor(value) and not tensors:
        return None
    if torch.is_tensor(value) and value.numel() <= _MOST_VALUES:
        # A tensor without plain memory is compared like any other object
        with suppress(RuntimeError):
            return fingerprint(value)
    if isinstance(value, dict | list | set | tuple | deque):
        parts = list(value.values() if isinstance(value, dict) else value)
        is_small = depth and len(parts) ** _DEPTH <= _MOST_VALUES
        return [_contents(part, depth - 1, tensors) for part in parts] if is_small else len(parts)
    return id(value)

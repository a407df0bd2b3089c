"""Makes batches that share no memory with the data set, since a loss may change them in place."""

import copy
from collections import UserDict
from collections.abc import Callable
from dataclasses import fields, is_dataclass
from typing import Any

import numpy as np
import torch

from garrison._batches import to_device

Collate = Callable[[list[Any]], Any]


def batch_of(examples: list[Any], collate: Collate | None, device: torch.device) -> Any:
    if collate is None:
        batch = torch.utils.data.default_collate(examples)
    else:
        # The examples may be mere keys, for which collate returns views of a table
        batch = _copied(collate(_copied(examples)))
    return batch if device.type == "cpu" else to_device(batch, device)


def _copied(value: Any) -> Any:
    """A deep copy would copy the whole table of which a tensor is a row."""
    if isinstance(value, torch.Tensor):
        return value.clone()
    if isinstance(value, np.ndarray):
        return value.copy()
    if type(value) is tuple or (isinstance(value, tuple) and hasattr(value, "_make")):
        return getattr(value, "_make", tuple)(map(_copied, value))
    if isinstance(value, list | dict | UserDict):
        twin: Any = copy.copy(value)
        for key, part in enumerate(value) if isinstance(value, list) else value.items():
            twin[key] = _copied(part)
        return twin
    if is_dataclass(value) and not isinstance(value, type):
        twin = copy.copy(value)
        for field in fields(value):
            object.__setattr__(twin, field.name, _copied(getattr(value, field.name, None)))
        return twin
    return value

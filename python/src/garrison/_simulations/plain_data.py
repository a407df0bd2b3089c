"""Data sets that hold their examples as they are, so that the user's code can get copies."""

from typing import Any

import numpy as np
import torch
from torch.utils.data import ConcatDataset, Subset, TensorDataset

from garrison._simulations.isolation.fields import SCALARS


def copied(value: Any) -> Any:
    """Copies tensors, arrays and plain containers, and shares anything else."""
    if isinstance(value, torch.Tensor):
        return value.clone()
    if type(value) is np.ndarray:
        return value.copy()
    if type(value) is dict:
        return {key: copied(part) for key, part in value.items()}
    if type(value) in (list, tuple):
        return type(value)([part if type(part) in SCALARS else copied(part) for part in value])
    return value


def is_plain(data: Any) -> bool:
    if type(data) is Subset:
        return is_plain(data.dataset)
    if type(data) is ConcatDataset:
        return all(map(is_plain, data.datasets))
    return type(data) is TensorDataset or (type(data) is list and all(map(_is_copied, data[:1])))


def _is_copied(value: Any) -> bool:
    if type(value) in (dict, list, tuple):
        return all(map(_is_copied, value.values() if type(value) is dict else value))
    return type(value) in (*SCALARS, np.ndarray) or isinstance(value, torch.Tensor | np.generic)

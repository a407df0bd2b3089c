"""Data sets of plain tensors, whose rows can be read without any of the member's code."""

from typing import Any

import numpy as np
import torch
from torch.utils.data import Subset, TensorDataset

from garrison._sites.privacy.torch_operations import TYPES
from garrison._sites.privacy.torch_recorder import Unlisted, is_ordinary


class Table:
    """Raises `Unlisted` for any other data set. Only types decide that, and never a row."""

    def __init__(self, dataset: Any) -> None:
        self._subsets = []
        while _is_exactly(dataset, Subset) and _is_sequence(dataset.indices):
            self._subsets.append(dataset.indices)
            dataset = dataset.dataset
        self.has_tuples = _is_exactly(dataset, TensorDataset)
        self.columns = dataset.tensors if self.has_tuples else (dataset,)
        if type(self.columns) not in (list, tuple) or not all(map(_is_column, self.columns)):
            raise Unlisted(f"gives a {type(dataset).__name__}, which is no table of plain tensors")
        self._rows = min(map(len, self.columns))
        self.form = self.has_tuples, [(column.shape[1:], column.dtype) for column in self.columns]

    def index_of(self, row: Any) -> int:
        """Returns a row's index in the columns. Raises `LookupError` if it has no plain one."""
        for indices in self._subsets:
            row = indices[row]
            row = row.tolist() if isinstance(row, np.integer) or _is_column(row) else row
        if type(row) is not int or not -self._rows <= row < self._rows:
            raise IndexError(row)
        return row


def _is_exactly(dataset: Any, kind: Any) -> bool:
    """Returns whether PyTorch's own method reads it, and not a subclass's or a replacement."""
    origin = getattr(kind.__getitem__, "__globals__", None)
    return type(dataset) is kind and origin is vars(torch.utils.data.dataset)


def _is_sequence(indices: Any) -> bool:
    is_array = type(indices) in (np.ndarray, torch.Tensor)
    return indices.ndim == 1 if is_array else type(indices) in (list, tuple, range)


def _is_column(tensor: Any) -> bool:
    """An attribute of the instance could replace a method."""
    is_plain = is_ordinary(tensor) and not vars(tensor)
    return is_plain and tensor.dtype in TYPES and not tensor.requires_grad

"""Warns of examples that were copied by value, where no index shows it."""

import logging
from collections.abc import Hashable, Iterator
from typing import Any

import numpy as np
import torch
from torch.utils.data import ConcatDataset, Subset, TensorDataset

LOG = logging.getLogger("garrison")

# Among fewer different rows, equal ones are to be expected
FEWEST_ROWS = 10


def warn_of_copies(dataset: Any) -> None:
    """Equal rows are not merged, since they may belong to different persons."""
    rows = [
        hash(contents)
        for columns in {tuple(map(id, table)): table for table in _tables(dataset)}.values()
        if all(type(one) in (list, tuple, np.ndarray) or _is_plain(one) for one in columns)
        for row in zip(*columns, strict=False)
        if (contents := _contents(row)) is not None
    ]
    if FEWEST_ROWS <= (different := len(set(rows))) < len(rows):
        LOG.warning(
            "dataset: %d of its %d stored rows equal an earlier one; if they are copies, as"
            " after oversampling, each is a unit of the privacy budget and the example is protected"
            " far less, so keep one and give class_weights",
            len(rows) - different,
            len(rows),
        )


def _tables(dataset: Any) -> Iterator[tuple[Any, ...]]:
    if isinstance(dataset, Subset):
        yield from _tables(dataset.dataset)
    elif isinstance(dataset, ConcatDataset):
        for part in dataset.datasets:
            yield from _tables(part)
    elif type(dataset) is TensorDataset:
        yield dataset.tensors
    else:
        yield (dataset,)


def _is_plain(tensor: Any) -> bool:
    return (
        type(tensor) is torch.Tensor
        and tensor.layout == torch.strided
        and not (tensor.is_nested or tensor.is_quantized or tensor.is_meta)
    )


def _contents(value: Any) -> Hashable:
    """None if it cannot be compared without running the member's code."""
    if type(value) in (list, tuple, dict):
        parts = tuple(map(_contents, value.values() if type(value) is dict else value))
        return None if None in parts else parts
    if _is_plain(value):
        # NumPy lacks the short types of floats
        short = value.is_floating_point() and value.element_size() < 4
        value = (value.float() if short else value).numpy(force=True)
    if isinstance(value, np.ndarray | np.generic):
        contents: Hashable = value.tobytes()
        return contents
    # The numbers -1 and -2 have the same hash
    return repr(value) if type(value) in (bool, int, float, str) else None

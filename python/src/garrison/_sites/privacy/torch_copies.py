"""Warns of examples that were copied within tensors, where no index shows it."""

import logging
from collections.abc import Iterator
from typing import Any

import torch
from torch.utils.data import ConcatDataset, Subset, TensorDataset

LOG = logging.getLogger("garrison")

# Among fewer different rows, equal ones are to be expected
FEWEST_ROWS = 10


def warn_of_copies(dataset: Any) -> None:
    """Equal rows are not merged, since they may belong to different persons."""
    tables = {tuple(map(id, tensors)): tensors for tensors in _tables(dataset)}
    rows = [
        hash(tuple(_contents(tensor[row]) for tensor in tensors))
        for tensors in tables.values()
        if all(map(_is_plain, tensors))
        for row in range(len(tensors[0]))
    ]
    if FEWEST_ROWS <= (different := len(set(rows))) < len(rows):
        LOG.warning(
            "dataset: %d of the %d rows of its tensors equal an earlier one; if they are copies, as"
            " after oversampling, each is a unit of the privacy budget and the example is protected"
            " far less, so keep one and give class_weights",
            len(rows) - different,
            len(rows),
        )


def _tables(dataset: Any) -> Iterator[tuple[torch.Tensor, ...]]:
    if isinstance(dataset, Subset):
        yield from _tables(dataset.dataset)
    elif isinstance(dataset, ConcatDataset):
        for part in dataset.datasets:
            yield from _tables(part)
    elif type(dataset) is TensorDataset:
        yield dataset.tensors
    elif isinstance(dataset, torch.Tensor):
        yield (dataset,)


def _is_plain(tensor: torch.Tensor) -> bool:
    return (
        type(tensor) is torch.Tensor
        and tensor.layout == torch.strided
        and not (tensor.is_nested or tensor.is_quantized or tensor.is_meta)
    )


def _contents(row: torch.Tensor) -> bytes:
    # NumPy lacks the short types of floats
    short = row.is_floating_point() and row.element_size() < 4
    return (row.float() if short else row).numpy(force=True).tobytes()

"""Reads a PyTorch tensor in pieces, so that converting a large one needs no copy of the whole."""

from collections.abc import Iterator
from typing import Any

import numpy as np
import torch
from numpy.typing import NDArray

_MAX_VALUES = 2**18


def pieces(tensor: Any, dtype: torch.dtype | None = None) -> Iterator[Any]:
    """Yields the values in row-major order, as contiguous vectors on the processor."""
    tensor = tensor.detach()
    if tensor.numel() <= _MAX_VALUES:
        flat = tensor.to("cpu", dtype).reshape(-1)
        # `contiguous` would keep the stride of a single value, which rules out a view of its bytes
        yield flat.clone(memory_format=torch.contiguous_format)
    elif len(tensor) == 1:
        yield from pieces(tensor[0], dtype)
    else:
        rows = max(1, _MAX_VALUES // tensor[0].numel())
        for start in range(0, len(tensor), rows):
            yield from pieces(tensor[start : start + rows], dtype)


def byte_pieces(tensor: Any, dtype: torch.dtype | None = None) -> Iterator[NDArray[np.uint8]]:
    """Yields the bytes of `pieces`."""
    for piece in pieces(tensor, dtype):
        yield piece.view(torch.uint8).numpy()

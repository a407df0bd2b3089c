"""The passes over rows that are no formula, or are faster than theirs."""

import math
from collections.abc import Sequence

import torch
from torch import Tensor

from garrison._device.buffers import Buffers, blocks

# Columns of one matrix product. Many small ones use all cores, and a power of two would alias.
_CHUNK = 1000
# The doubles that `products` holds at once. A processor would convert fewer on one core
_AT_ONCE_ON_CPU, _AT_ONCE_ON_CARD = 2**21, 2**25
# Weights in this range keep all their digits as floats
_LEAST, _GREATEST = 1e-30, 1e30


def products(rows: list[Tensor], centre: Tensor | None, buffers: Buffers) -> Tensor:
    """As in RowSpace.java. They are taken in double, which neither TF32 nor autocast touches."""
    n, length = len(rows), rows[0].shape[0]
    room = max(n * _CHUNK, _AT_ONCE_ON_CPU if buffers.is_cpu else _AT_ONCE_ON_CARD)
    chunks = math.ceil(length / _CHUNK)
    chunks = math.ceil(chunks / math.ceil(chunks / (room // (n * _CHUNK))))
    width = chunks * _CHUNK
    taken = buffers.take(1 << (n * width - 1).bit_length(), torch.float64)
    matrix = taken[: n * width].view(n, width)
    batches = matrix.view(n, chunks, _CHUNK).transpose(0, 1)
    total = matrix.new_zeros(n, n)
    for parts in blocks(rows if centre is None else [*rows, centre], width):
        filled = matrix[:, : parts[0].shape[0]]
        if filled.shape[1] < width:
            matrix[:, filled.shape[1] :] = 0
        for wide, part in zip(filled.unbind(), parts, strict=False):
            wide.copy_(part)
        if centre is not None:
            filled.sub_(parts[-1])
        total += torch.bmm(batches, batches.mT).sum(0)
    buffers.give(taken)
    return total


def weighted_sum(weights: Sequence[float], rows: list[Tensor], buffers: Buffers) -> Tensor:
    """No weight is 0. A processor adds in float, and again in double where that overflows."""
    out = buffers.take(rows[0].shape[0])
    tries_float = buffers.is_cpu and all(_LEAST < abs(weight) < _GREATEST for weight in weights)
    for target, *parts in blocks([out, *rows], buffers.columns):
        if tries_float:
            torch.mul(parts[0], weights[0], out=target)
            for weight, part in zip(weights[1:], parts[1:], strict=True):
                target.add_(part, alpha=weight)
            if math.isfinite(target.sum()):
                continue
        wide = torch.zeros_like(target, dtype=torch.float64)
        for weight, part in zip(weights, parts, strict=True):
            wide.add_(part, alpha=weight)
        target.copy_(wide)
    return out

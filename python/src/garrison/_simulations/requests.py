"""Reads what PythonReplica.java sends with a question about a model and some batches."""

from typing import NamedTuple

import numpy as np
import torch
from numpy.typing import NDArray

from garrison._bridge.connection import Connection
from garrison._device.memory import Memory
from garrison._simulations.attacked_examples import Asked
from garrison._simulations.memories import Name

# In place of a slot
_LEFT_OUT, _TRAVELS = 0, -1


class Request(NamedTuple):
    """Tensors that have travelled are on the processor. All batches have the same size."""

    weights: torch.Tensor | None
    """None if the model has them already."""
    state: torch.Tensor
    round_start: torch.Tensor | None
    """None unless the loss takes it, and the round began with other weights."""
    seeds: tuple[int, ...]
    offsets: torch.Tensor
    """A row for each batch, which is empty if there are none."""
    asked: list[Asked]
    owners: list[Name]
    slots: tuple[int, ...]
    """Those of the memory that get the rows; empty if the JVM gets them."""


def read_request(jvm: Connection, dimension: int, state_size: int, memory: Memory) -> Request:
    def found(slot: int, travelled: NDArray[np.float32]) -> torch.Tensor | None:
        if slot == _LEFT_OUT:
            return None
        return torch.from_numpy(travelled) if slot == _TRAVELS else memory[slot]

    (weights_slot, start_slot, classes), slots = jvm.read_ints(), jvm.read_ints()
    loads, has_start = weights_slot == _TRAVELS, start_slot == _TRAVELS
    seeds, poisons = jvm.read_ints(), jvm.read_ints()
    owners = [Name.read(jvm) for _ in seeds]
    indices, triggers = (np.array(jvm.read_ints()).reshape(len(seeds), -1) for _ in range(2))
    ends = np.cumsum([loads * dimension, state_size, has_start * dimension])
    values = jvm.read_array(ends[-1] + len(seeds) * (classes + 1) + indices.size)
    weights, state, start, rest = np.split(values, ends)
    each = rest.reshape(len(seeds), -1)
    targets, factors = each[:, classes:-1], each[:, -1].tolist()
    return Request(
        found(weights_slot, weights),
        torch.from_numpy(state),
        found(start_slot, start),
        seeds,
        torch.from_numpy(each[:, :classes].copy()),
        list(map(Asked, indices, triggers, targets, factors, poisons, strict=True)),
        owners,
        slots,
    )

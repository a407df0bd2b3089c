"""Reads what PythonReplica.java sends with a question about a model and some batches."""

from typing import NamedTuple

import numpy as np
import torch
from numpy.typing import NDArray

from garrison._bridge.connection import Connection
from garrison._simulations.attacked_examples import Asked


class Request(NamedTuple):
    """The tensors are on the processor. All batches have the same size."""

    weights: torch.Tensor | None
    """None if the model has them already."""
    state: torch.Tensor
    round_start: NDArray[np.float32]
    """Empty unless the loss takes it, and the round began with other weights."""
    seeds: tuple[int, ...]
    offsets: torch.Tensor
    """A row for each batch, which is empty if there are none."""
    asked: list[Asked]


def read_request(jvm: Connection, dimension: int, state_size: int) -> Request:
    loads, has_start, classes = jvm.read_ints()
    seeds, poisons = jvm.read_ints(), jvm.read_ints()
    indices, triggers = (np.array(jvm.read_ints()).reshape(len(seeds), -1) for _ in range(2))
    ends = np.cumsum([loads * dimension, state_size, has_start * dimension])
    values = jvm.read_array(ends[-1] + len(seeds) * (classes + 1) + indices.size)
    weights, state, start, rest = np.split(values, ends)
    each = rest.reshape(len(seeds), -1)
    targets, factors = each[:, classes:-1], each[:, -1].tolist()
    return Request(
        torch.from_numpy(weights) if loads else None,
        torch.from_numpy(state),
        start,
        seeds,
        torch.from_numpy(each[:, :classes].copy()),
        list(map(Asked, indices, triggers, targets, factors, poisons, strict=True)),
    )

"""Calls a user's function that divides the examples, for PythonPartition.java."""

from collections.abc import Iterable, Mapping
from typing import Any

import numpy as np
from numpy.typing import NDArray
from torch.utils.data import Subset

from garrison._bridge.part import Part, parameters
from garrison._errors import GarrisonError
from garrison._simulations.examples import Examples


def divide(part: Part, examples: Examples, offered: Mapping[str, Any]) -> list[list[int]]:
    """The indices of each worker's examples. The function gets the values that it names.

    It divides the data set that the user gave, and any held-out examples are removed afterwards.
    """
    held_out = examples.held_out
    data = held_out.given[0] if held_out else examples.data_set(0)
    asked = parameters(part.given)
    for name, one in asked.items():
        is_open = one.kind in (one.VAR_POSITIONAL, one.VAR_KEYWORD)
        if name not in offered and one.default is one.empty and not is_open:
            raise GarrisonError(
                f"{part.name}: has the parameter {name}; here a partition may ask for"
                f" {', '.join(offered)}"
            )
    function = part.snapshots.load(part.snapshots.initial) if part.snapshots else part.given
    result = function(**{name: offered[name] for name in asked.keys() & offered})
    is_list = isinstance(result, Iterable) and not isinstance(result, Mapping)
    shards = list(result) if is_list else []
    if len(shards) != offered["n"]:
        raise GarrisonError(
            f"{part.name}: expected a list of indices for each of {offered['n']} workers, got"
            f" {len(shards) if is_list else type(result).__name__}; take a parameter n"
        )
    shards = [_indices(f"{part.name}: worker {k}", s, data) for k, s in enumerate(shards)]
    if held_out:
        shards = [held_out.in_training(shard) for shard in shards]
        if not all(map(len, shards)):
            raise GarrisonError(f"{part.name}: all of a worker's examples are held out; give test=")
    return [shard.tolist() for shard in shards]


def _indices(whose: str, shard: Any, data: Any) -> NDArray[np.int64]:
    if isinstance(shard, Subset) and (shard.dataset is data or isinstance(shard.dataset, range)):
        shard = shard.indices if shard.dataset is data else list(shard)
    expected = f"{whose} needs indices from 0 to {len(data) - 1}, or a Subset of the data set"
    try:
        indices = np.asarray(shard)
    except (TypeError, ValueError) as error:
        raise GarrisonError(expected) from error
    if not indices.size:
        raise GarrisonError(f"{whose} has no examples; give each at least one")
    is_whole = indices.ndim == 1 and indices.dtype.kind in "iu"
    if not is_whole or indices.min() < 0 or indices.max() >= len(data):
        raise GarrisonError(expected)
    return indices

"""Finds the rows of a data set that are the same example, as after oversampling."""

import logging
from bisect import bisect_right
from collections import Counter
from collections.abc import Hashable, Iterator, Mapping, Sized
from typing import Any

from torch.utils.data import ConcatDataset, StackDataset, Subset, TensorDataset

LOG = logging.getLogger("garrison")


def origins_of(dataset: Any) -> list[int] | None:
    """For each row, the first one that is the same example. None if no example is repeated.

    It follows indices and never compares contents, since two persons may have equal rows.
    """
    if not isinstance(dataset, Subset | ConcatDataset | StackDataset):
        _warn_of_shared_objects(dataset)
        return None
    first: dict[tuple[tuple[Hashable, Hashable], ...], int] = {}
    sources, origins = {}, []
    for row in range(len(dataset)):
        places = []
        for source, index in _parts(dataset, row):
            name = tuple(map(id, source.tensors)) if type(source) is TensorDataset else id(source)
            sources[name] = source
            places.append((name, index))
        origins.append(first.setdefault(tuple(places), row))
    used = Counter(name for name, _ in {place for example in first for place in example})
    if any(isinstance(one, Sized) and used[name] < len(one) for name, one in sources.items()):
        LOG.warning(
            "dataset: a Subset leaves examples out; if it chooses them by position, as random_split"
            " does, one added row changes which others are used, and the privacy budget does not"
            " cover that; choose each by its own key or values"
        )
    for source in sources.values():
        _warn_of_shared_objects(source)
    if len(first) == len(origins):
        return None
    LOG.warning(
        "dataset: its %d rows repeat %d examples, and the copies of each are one unit of the"
        " privacy budget; to favour a rare class, give class_weights",
        len(origins),
        len(first),
    )
    return origins


def _parts(dataset: Any, row: Any) -> Iterator[tuple[Any, Hashable]]:
    """Where an example comes from, which is several places if data sets are stacked."""
    source, index = _followed(dataset, row)
    if type(source) is StackDataset:
        parts = source.datasets
        for part in parts.values() if isinstance(parts, Mapping) else parts:
            yield from _parts(part, index)
    else:
        yield source, index


def _followed(dataset: Any, index: Any) -> tuple[Any, Hashable]:
    """The innermost data set, and the example's index there."""
    while True:
        index = index.tolist() if hasattr(index, "tolist") else index
        # nonzero() gives each index as a tensor of one element
        if isinstance(index, list) and len(index) == 1:
            index = index[0]
        if not isinstance(index, int):
            return dataset, index if isinstance(index, Hashable) else repr(index)
        size = len(dataset) if isinstance(dataset, Sized) else 0
        if isinstance(dataset, Mapping) or not -size <= index < size:
            return dataset, index
        index %= size
        # A subclass with another length gives its indices another meaning
        if isinstance(dataset, Subset) and size == len(dataset.indices):
            try:
                dataset, index = dataset.dataset, dataset.indices[index]
            except LookupError:
                # The example is unreadable, which is reported when it is sampled
                return dataset, index
        elif isinstance(dataset, ConcatDataset) and size == dataset.cumulative_sizes[-1]:
            part = bisect_right(dataset.cumulative_sizes, index)
            start = dataset.cumulative_sizes[part - 1] if part else 0
            dataset, index = dataset.datasets[part], index - start
        else:
            return dataset, index


def _warn_of_shared_objects(dataset: Any) -> None:
    """They are not merged, since a cache may give one object to persons with equal rows."""
    if isinstance(dataset, list | tuple):
        objects = [id(one) for one in dataset if not isinstance(one, int | float | str | None)]
        if len(set(objects)) < len(objects):
            LOG.warning(
                "dataset: the list holds one object several times, and a budget for rows counts"
                " each as a unit, so a repeated example is protected far less; list each once"
            )

"""Tells whether a script evaluates on the examples that it trains on."""

from typing import Any

from torch.utils.data import DistributedSampler, RandomSampler, SequentialSampler, Subset


def is_part_of(scored: Any, trained: Any) -> bool:
    """Whether one data set is the other, or a `Subset` of its examples. Copies go unnoticed."""
    (base, rows), (other, theirs) = _source(scored), _source(trained)
    if base is None or base is not other:
        return False
    return theirs is None or (rows is not None and set(rows) <= set(theirs))


def dataset_of(loader: Any) -> Any:
    """None if the loader may read only a part of it."""
    sampler = getattr(getattr(loader, "batch_sampler", None), "sampler", None)
    reads_all = type(sampler) in (DistributedSampler, RandomSampler, SequentialSampler)
    return loader.dataset if reads_all else None


def _source(dataset: Any) -> tuple[Any, list[int] | None]:
    if not isinstance(dataset, Subset):
        return dataset, None
    base, rows = _source(dataset.dataset)
    return base, [int(k) if rows is None else rows[int(k)] for k in dataset.indices]

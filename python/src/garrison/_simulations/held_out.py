"""Holds a fifth of the examples out of a simulation that was given no test examples."""

import bisect
import zlib
from collections.abc import Sequence
from typing import Any

import numpy as np
from numpy.typing import NDArray
from torch.utils.data import ConcatDataset, Subset

from garrison._errors import GarrisonError

_ONE_IN = 5


class HeldOut:
    """One of every five neighbours in the underlying data set, so an added example moves no other.

    An example that several workers share is held out at all of them, and is tested once.
    """

    def __init__(self, sets: Sequence[Any]) -> None:
        self.given = sets
        origins = [[_origin(data, k) for k in range(len(data))] for data in sets]
        held = {origin for own in origins for origin in own if _is_drawn(origin[1])}
        for own in origins:
            if held.issuperset(own):
                held.remove(own[0])
        self._is_kept = [np.array([origin not in held for origin in own]) for own in origins]
        pooled = (origin for own in origins for origin in own)
        places = {origin: place for place, origin in enumerate(pooled) if origin in held}
        if not places:
            raise GarrisonError("test: missing, and there are too few examples to hold some out")
        self._places = places
        self._origins = origins
        self.train, self.test = self.split(sets)

    def split(self, sets: Sequence[Any]) -> tuple[list[Any], Any]:
        """The training sets and the test set of the given examples, in any version of them."""
        train = [
            Subset(data, np.flatnonzero(is_kept).tolist())
            for data, is_kept in zip(sets, self._is_kept, strict=True)
        ]
        pooled = sets[0] if len(sets) == 1 else ConcatDataset(sets)
        return train, Subset(pooled, [*self._places.values()])

    def joined(self, train: NDArray[Any], test: NDArray[Any]) -> NDArray[Any]:
        """Puts values of the two parts of a single data set into the order of that data set."""
        tested = dict(zip(self._places, test, strict=True))
        kept = iter(train)
        values = (tested[one] if one in tested else next(kept) for one in self._origins[0])
        return np.fromiter(values, train.dtype)

    def in_training(self, indices: NDArray[np.int64]) -> NDArray[np.int64]:
        """Turns indices into a single data set into those of its training part."""
        is_kept = self._is_kept[0]
        places: NDArray[np.int64] = is_kept.cumsum() - 1
        return places[indices[is_kept[indices]]]


def _origin(data: Any, index: int) -> tuple[int, int]:
    """The identity of the data set that holds an example, and its index there."""
    if type(data) is Subset:
        return _origin(data.dataset, int(data.indices[index]) % len(data.dataset))
    if type(data) is ConcatDataset:
        part = bisect.bisect_right(data.cumulative_sizes, index)
        return _origin(data.datasets[part], index - (part and data.cumulative_sizes[part - 1]))
    return id(data), index


def _is_drawn(index: int) -> bool:
    """A fixed place would always take the same class of examples whose classes take turns."""
    block, place = divmod(index, _ONE_IN)
    return zlib.crc32(str(block).encode()) % _ONE_IN == place

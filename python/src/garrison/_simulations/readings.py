"""Notices examples that differ between two readings, as under random augmentation."""

import hashlib
import itertools
from collections.abc import Callable, Iterable
from typing import Any

import numpy as np
import torch

from garrison._batches import leaves
from garrison._simulations.data_hash import add_to
from garrison._simulations.generators import seeded

_MAX_WATCHED = 1024
_MAX_READ_AGAIN = 128


class Readings:
    """Compares the first two readings of a sample of the examples in a range of indices.

    It relies on the readings that a run makes anyway. A further one would advance a data set's own
    generator, and so change the run.
    """

    def __init__(self, indices: range) -> None:
        self._watched = indices[:: 1 + len(indices) // _MAX_WATCHED]
        self._first: dict[int, bytes] = {}
        self._repeated: dict[int, bytes] = {}
        self._differ = False
        self._has_read_again = False

    def note(self, indices: Iterable[int], examples: Iterable[Any]) -> None:
        for index, example in zip(indices, examples, strict=True):
            if self._differ:
                return
            if index in self._watched and index not in self._repeated:
                digest = _digest(example)
                if index not in self._first:
                    self._first[index] = digest
                elif digest == self._first[index]:
                    self._repeated[index] = digest
                else:
                    self._differ = True

    def differ(self, read: Callable[[int], Any]) -> bool:
        """Two readings may have had the same seed, so equal ones get a third with another.

        That changes no run, since an own generator would have made them differ.
        """
        if self._repeated and not (self._differ or self._has_read_again):
            self._has_read_again = True
            sample = itertools.islice(self._repeated.items(), _MAX_READ_AGAIN)
            with seeded(1, torch.device("cpu")):
                self._differ = any(_digest(read(index)) != first for index, first in sample)
        return self._differ


def _digest(example: Any) -> bytes:
    digest = hashlib.sha256()
    for leaf in leaves(example):
        if isinstance(leaf, np.ndarray | np.generic) and not leaf.dtype.hasobject:
            digest.update(leaf.tobytes())
        else:
            add_to(digest, leaf)
    return digest.digest()

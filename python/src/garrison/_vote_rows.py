"""Matches the models' answers to the examples of a vote."""

import hashlib
import sys
import warnings
from collections import Counter
from collections.abc import Sequence
from typing import Any

import numpy as np

from garrison._errors import GarrisonError
from garrison._vote_answers import BLOCK_ROWS, as_vector

REMEDY = "give your input's index as index=, to match the answers by their labels"


class Rows:
    """The examples of a vote: their `count`, and their pandas `index` or None.

    Both come from the caller or from more than f models, so liars cannot change what the honest
    models agree on.
    """

    def __init__(self, models: Sequence[Any], f: int, index: Any) -> None:
        self._indexes = {
            k: answers.index
            for k, answers in enumerate(models)
            if _is_pandas(answers, "Series") or _is_pandas(answers, "DataFrame")
        }
        self._aligns = index is not None
        self._lengths: dict[int, int] = {}
        self._problems: dict[int, str] = {}
        for k, answers in enumerate(models):
            try:
                self._lengths[k] = len(as_vector(answers))
            except Exception as error:
                self._problems[k] = str(error)
        self.index = index
        if index is None:
            self.count = self._common_length(len(models))
            self.index = self._common_index(len(models), f)
        elif _is_pandas(index, "Index") and index.is_unique:
            self.count = len(index)
        else:
            raise GarrisonError("index: expected a pandas Index without repeats, like frame.index")

    def _common_length(self, models: int) -> int:
        for length, count in Counter(self._lengths.values()).items():
            if 2 * count > models:
                return length
        raise GarrisonError(
            "predictions: most models must give vectors of the same length; give one answer per"
            " example, and no probabilities"
        )

    def _common_index(self, models: int, f: int) -> Any:
        """Returns the index of more than f models, or None, and rules out those with another."""
        complete = [k for k, length in self._lengths.items() if length == self.count]
        digests = {}
        for k in filter(self._indexes.__contains__, complete):
            try:
                digests[k] = _digest(self._indexes[k])
            except Exception as error:
                self._problems[k] = f"its index cannot be read: {error}"
        if not digests:
            return None
        ((commonest, count),) = Counter(digests.values()).most_common(1)
        others = [k for k in digests if digests[k] != commonest]
        if len(others) > f or 2 * (len(complete) - len(others)) <= models:
            raise GarrisonError(
                f"predictions: the indexes of {len(others)} of {models} models differ from the"
                f" commonest; {REMEDY}, or give arrays if all are in the same order"
            )
        used = {commonest} if count > f else set(digests.values())
        if len(digests) < len(complete) and used != {_digest(np.arange(self.count))}:
            warnings.warn(
                "only some models' answers have an index, so they are read by position, and the"
                f" certificate holds only if all are in your input's order; {REMEDY}",
                stacklevel=4,
            )
        if count <= f:
            # The commonest index may be the liars', so it must not rule out another.
            return None
        self._problems.update(dict.fromkeys(others, f"its index is not the others'; {REMEDY}"))
        return next(self._indexes[k] for k in digests if k not in others)

    def places(self, model: int) -> Any:
        """Returns the examples that a model's answers belong to, or raises why there are none."""
        if model in self._problems:
            raise ValueError(self._problems[model])
        if self._aligns and model in self._indexes:
            places = self.index.get_indexer(self._indexes[model])
            if (places < 0).any() or (np.bincount(places) > 1).any():
                raise ValueError("its index has repeated or unknown labels; give it the input's")
            return places
        if self._lengths[model] != self.count:
            raise ValueError(f"it gave {self._lengths[model]} answers for {self.count} examples")
        return slice(None)


def _is_pandas(value: Any, kind: str) -> bool:
    return isinstance(value, getattr(sys.modules.get("pandas"), kind, ()))


def _digest(index: Any) -> bytes:
    """Hashes an index's labels in order.

    Index.equals is not transitive: a liar's floats can equal two different indexes of large IDs.
    """
    digest = hashlib.sha256()
    for start in range(0, len(index), BLOCK_ROWS):
        labels = [_plain(label) for label in index[start : start + BLOCK_ROWS].tolist()]
        digest.update(ascii(labels).encode())
    return digest.digest()


def _plain(label: Any) -> Any:
    """Returns a label in a form that does not depend on the type that stores it."""
    if type(label) in (int, str):
        return label
    if isinstance(label, tuple):
        return tuple(map(_plain, label))
    if isinstance(label, np.generic):
        label = label.item()
    return int(label) if isinstance(label, float) and label.is_integer() else label

"""The values and hashes of frozen tensors."""

import hashlib
import math
from collections.abc import Iterable, Iterator
from typing import Any

import numpy as np

from garrison._sites.model.names import Shapes
from garrison._sites.network.codecs import Vector
from garrison._sites.network.vectors import CHUNK, StoredVector


def floats(tensor: Any) -> Iterator[Vector]:
    """An array's or a PyTorch tensor's values, in chunks."""
    if hasattr(tensor, "detach"):
        return (
            part.float().numpy(force=True) for part in tensor.contiguous().view(-1).split(CHUNK)
        )
    flat = np.ravel(tensor)
    return (np.asarray(flat[k : k + CHUNK], np.float32) for k in range(0, flat.size, CHUNK))


def hash_of(tensor: Any) -> bytes:
    """As docs/protocol.md defines it."""
    digest = hashlib.sha256()
    for chunk in floats(tensor):
        digest.update(np.where(np.isnan(chunk), np.float32(np.nan), chunk).astype("<f4").data)
    return digest.digest()[:16]


def split(shapes: Shapes, values: Vector) -> dict[str, Vector]:
    """Views of a vector that holds these tensors in order."""
    parts = np.split(values, np.cumsum([math.prod(s) for s in shapes.values()], dtype=int))[:-1]
    return {name: part.reshape(shapes[name]) for name, part in zip(shapes, parts, strict=True)}


class FrozenValues:
    def __init__(self, shapes: Shapes, chunks: Iterable[Vector]) -> None:
        self._shapes = shapes
        self._values = StoredVector(sum(map(math.prod, shapes.values()))).fill(chunks)

    def copy(self) -> dict[str, Vector]:
        return split(self._shapes, self._values.copy())

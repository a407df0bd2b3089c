"""Vectors as long as a model. They are processed in chunks, so that no step needs a whole copy."""

import ctypes
import logging
import mmap
import os
import tempfile
import weakref
from collections.abc import Callable, Iterable, Iterator

import numpy as np

from garrison._sites.network.codecs import FLOAT32, Vector

LOG = logging.getLogger("garrison")
CHUNK = FLOAT32.per_frame
_LARGE = 2**23

type Chunks = Callable[[], Iterator[Vector]]
"""Each call yields a vector's values anew, in order. The caller must not change them."""


class StoredVector:
    """Starts as zeros. A large one lies in an unnamed temporary file, where the system has them.

    All its copies then share the file's cached pages until they are changed, and the system can
    reclaim those pages.
    """

    def __init__(self, size: int) -> None:
        self.size = size
        self._file = _temporary_file(4 * size) if size >= _LARGE else None
        if self._file is None:
            self._values = np.zeros(size, np.float32)
        else:
            weakref.finalize(self, os.close, self._file)

    def fill(self, chunks: Iterable[Vector]) -> StoredVector:
        """Overwrites the values. No copy may be in use."""
        for start, chunk in positioned(chunks):
            if self._file is None:
                self._values[start : start + chunk.size] = chunk
            elif os.pwrite(self._file, chunk.data, 4 * start) != chunk.nbytes:
                raise OSError(f"{tempfile.gettempdir()} is full")
        return self

    def read(self, start: int, count: int) -> Vector:
        """Values that the caller must not change."""
        if self._file is None:
            return self._values[start : start + count]
        return np.frombuffer(os.pread(self._file, 4 * count, 4 * start), np.float32)

    def chunks(self) -> Iterator[Vector]:
        return (self.read(start, CHUNK) for start in range(0, self.size, CHUNK))

    def copy(self) -> Vector:
        if self._file is None:
            return self._values.copy()
        _return_free_memory()
        return np.frombuffer(mmap.mmap(self._file, 0, access=mmap.ACCESS_COPY), np.float32)


def _return_free_memory() -> None:
    """glibc may keep the memory of a member's last copy of the model, which no mapping can use."""
    if trim := getattr(ctypes.CDLL(None), "malloc_trim", None):
        trim(ctypes.c_size_t(0))


def _temporary_file(length: int) -> int | None:
    if not hasattr(os, "posix_fallocate"):
        return None
    try:
        with tempfile.TemporaryFile(prefix="garrison-") as file:
            os.posix_fallocate(file.fileno(), 0, length)
            return os.dup(file.fileno())
    except OSError as error:
        LOG.info("no temporary file (%s), so the model takes more memory", error.strerror)
        return None


def chunks_of(values: Vector) -> Chunks:
    return lambda: (values[start : start + CHUNK] for start in range(0, values.size, CHUNK))


def joined(chunks: Iterable[Vector], size: int) -> Vector:
    values = np.empty(size, np.float32)
    for start, chunk in positioned(chunks):
        values[start : start + chunk.size] = chunk
    return values


def positioned(chunks: Iterable[Vector]) -> Iterator[tuple[int, Vector]]:
    """Each chunk with the index of its first value."""
    start = 0
    for chunk in chunks:
        yield start, chunk
        start += chunk.size


def regrouped(chunks: Iterable[Vector], size: int) -> Iterator[Vector]:
    """The same values in chunks of this size. The last may be shorter."""
    parts, missing = [], size
    for chunk in chunks:
        while chunk.size:
            parts.append(chunk[:missing])
            chunk, missing = chunk[missing:], missing - parts[-1].size
            if not missing:
                yield parts[0] if len(parts) == 1 else np.concatenate(parts)
                parts, missing = [], size
    if parts:
        yield np.concatenate(parts)

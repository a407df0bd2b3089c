"""Receives the models that come with the server's requests."""

from collections.abc import Iterator
from typing import Any, NamedTuple

import numpy as np

from garrison._errors import extra
from garrison._sites.network import wire
from garrison._sites.network.codecs import BFLOAT16, FLOAT32, SIGN, SILENT_SIGN, Codec
from garrison._sites.network.vectors import StoredVector, positioned


class Model(NamedTuple):
    """Its vectors never change."""

    parameters: StoredVector
    state: StoredVector


class Downloads:
    """Under `sign`, it keeps the last step's parameters, since the next may come as a vote."""

    def __init__(self, task: Any, codec: Codec) -> None:
        self._dimension, self._state_size = task.dimension, task.state_size
        self._codec = codec if codec is BFLOAT16 else FLOAT32
        self.follows_votes = codec in (SIGN, SILENT_SIGN)
        self._kept: StoredVector | None = None
        self._last: Model | None = None
        self._averages = bytearray()
        self._state_of_drift: StoredVector | None = None

    def add_averages(self, values: bytes) -> None:
        self._averages += values
        if len(self._averages) > 4 * self._state_size:
            raise wire.violation("too many running averages")

    def read(self, kind: str, asked: Any, frames: Iterator[bytes]) -> Model | None:
        """A request's model, or None if the kept parameters have drifted."""
        # After a drift, the server repeats only the parameters
        standing = self._state_of_drift if kind == "step" else None
        if kind == "changed":
            parameters = self._changed(asked, frames)
        elif not asked.same_model:
            codec = self._codec if kind == "step" else FLOAT32
            chunks = wire.read_vector(frames, 0, self._dimension, codec)
            parameters = StoredVector(self._dimension).fill(chunks)
        elif self._last:
            parameters, standing = self._last
        else:
            raise wire.violation("a reference to a model that it has not sent")
        state = standing if standing and not self._averages else self._take_state()
        if self.follows_votes and kind in ("step", "changed"):
            self._kept, self._state_of_drift = parameters, None if parameters else state
        self._last = Model(parameters, state) if parameters else None
        return self._last

    def _take_state(self) -> StoredVector:
        averages, self._averages = self._averages, bytearray()
        if len(averages) != 4 * self._state_size:
            raise wire.violation("too few running averages")
        return StoredVector(self._state_size).fill([np.frombuffer(averages, "<f4")])

    def _changed(self, asked: Any, frames: Iterator[bytes]) -> StoredVector | None:
        if not self.follows_votes:
            raise wire.violation("an unexpected message changed")
        parameters, how = self._kept, asked.vote
        if asked.HasField("vote"):
            vote = wire.read_vector(frames, 0, self._dimension, SILENT_SIGN if how.silent else SIGN)
            before = parameters or StoredVector(self._dimension)
            parameters = StoredVector(self._dimension).fill(
                before.read(start, signs.size) * np.float32(how.keep) - np.float32(how.move) * signs
                for start, signs in positioned(vote)
            )
        return parameters if parameters and _checksum(parameters) == asked.checksum else None


def _checksum(parameters: StoredVector) -> int:
    # Only for those who need it: on a platform without its wheel, the import warns
    with extra("site"):
        import google_crc32c
    checksum = 0
    for chunk in parameters.chunks():
        checksum = google_crc32c.extend(checksum, FLOAT32.encode(chunk))
    return checksum

"""Receives the models that come with the server's requests."""

from collections.abc import Iterator
from typing import Any

import numpy as np

from garrison import _wire as wire
from garrison._codecs import BFLOAT16, FLOAT32, SIGN, SILENT_SIGN, Codec, Vector
from garrison._errors import extra


class Downloads:
    """Under `sign`, it keeps the last step's parameters, since the next may come as a vote."""

    def __init__(self, task: Any, codec: Codec) -> None:
        self._dimension, self._state_bytes = task.dimension, 4 * task.state_size
        self._codec = codec if codec is BFLOAT16 else FLOAT32
        self.follows_votes = codec in (SIGN, SILENT_SIGN)
        self._kept: Vector | None = None
        self._averages = bytearray()
        self._averages_of_drift = bytearray()

    def add_averages(self, values: bytes) -> None:
        self._averages += values
        if len(self._averages) > self._state_bytes:
            raise wire.violation("too many running averages")

    def read(self, kind: str, asked: Any, frames: Iterator[bytes]) -> tuple[Vector, Vector] | None:
        """A request's parameters and state, or None if the kept parameters have drifted."""
        averages, self._averages = self._averages, bytearray()
        if kind == "step":
            # After a drift, the server repeats only the parameters
            averages, self._averages_of_drift = averages or self._averages_of_drift, bytearray()
        if len(averages) != self._state_bytes or (kind == "changed" and not self.follows_votes):
            raise wire.violation(f"an unexpected message {kind}")
        state = np.frombuffer(averages, "<f4")
        if kind == "evaluation_asked":
            return wire.read_vector(frames, 0, self._dimension), state
        parameters = (
            wire.read_vector(frames, 0, self._dimension, self._codec)
            if kind == "step"
            else self._changed(asked, frames)
        )
        if self.follows_votes:
            self._kept = parameters
        if parameters is None:
            self._averages_of_drift = averages
            return None
        return parameters, state

    def _changed(self, asked: Any, frames: Iterator[bytes]) -> Vector | None:
        parameters, how = self._kept, asked.vote
        if asked.HasField("vote"):
            vote = wire.read_vector(frames, 0, self._dimension, SILENT_SIGN if how.silent else SIGN)
            if parameters is not None:
                parameters = parameters * np.float32(how.keep) - np.float32(how.move) * vote
        if parameters is None or _checksum(parameters) != asked.checksum:
            return None
        return parameters


def _checksum(parameters: Vector) -> int:
    # Only for those who need it: on a platform without its wheel, the import warns
    with extra("site"):
        import google_crc32c
    return int(google_crc32c.value(FLOAT32.encode(parameters)))

"""How the values of a frame are encoded, as in dev.garrison.cluster.codec."""

from typing import Protocol

import numpy as np
from numpy.typing import NDArray

from garrison._precision import from_bfloat16, to_bfloat16

type Vector = NDArray[np.float32]


class Codec(Protocol):
    per_frame: int
    """How many values take 256 KiB."""

    def size(self, count: int) -> int:
        """How many bytes so many values take."""

    def encode(self, values: Vector) -> bytes: ...

    def decode(self, data: memoryview, count: int) -> Vector: ...


class _Float32:
    per_frame = 2**16

    def size(self, count: int) -> int:
        return 4 * count

    def encode(self, values: Vector) -> bytes:
        return bytes(values.astype("<f4", copy=False).tobytes())

    def decode(self, data: memoryview, count: int) -> Vector:
        return np.frombuffer(data, "<f4")


class _Bfloat16:
    per_frame = 2**17

    def size(self, count: int) -> int:
        return 2 * count

    def encode(self, values: Vector) -> bytes:
        return bytes(to_bfloat16(values).astype("<u2", copy=False).tobytes())

    def decode(self, data: memoryview, count: int) -> Vector:
        return from_bfloat16(np.frombuffer(data, "<u2"))


class _Sign:
    """A bit for each value, set if it is negative."""

    per_frame = 2**21

    def size(self, count: int) -> int:
        return (count + 7) // 8

    def encode(self, values: Vector) -> bytes:
        return bytes(np.packbits(values < 0, bitorder="little"))

    def decode(self, data: memoryview, count: int) -> Vector:
        negative = np.unpackbits(np.frombuffer(data, np.uint8), count=count, bitorder="little")
        return 1 - 2 * negative.astype(np.float32)


class _SilentSign:
    """The signs of each 64 values are followed by as many bytes that mark zeros and NaN."""

    per_frame = 2**20

    def size(self, count: int) -> int:
        return 2 * SIGN.size(count)

    def encode(self, values: Vector) -> bytes:
        marks = self._marks(values.size)
        data = np.empty(marks.size, np.uint8)
        data[~marks] = np.packbits(values < 0, bitorder="little")
        data[marks] = np.packbits(~(np.abs(values) > 0), bitorder="little")
        return bytes(data)

    def decode(self, data: memoryview, count: int) -> Vector:
        both, marks = np.frombuffer(data, np.uint8), self._marks(count)
        signs = SIGN.decode(both[~marks].data, count)
        signs[np.unpackbits(both[marks], count=count, bitorder="little") == 1] = 0
        return signs

    def _marks(self, count: int) -> NDArray[np.bool_]:
        """Which bytes mark zeros."""
        blocks, rest = divmod(SIGN.size(count), 8)
        halves = [False, True]
        return np.concatenate([np.tile(np.repeat(halves, 8), blocks), np.repeat(halves, rest)])


FLOAT32: Codec = _Float32()
BFLOAT16: Codec = _Bfloat16()
SIGN: Codec = _Sign()
SILENT_SIGN: Codec = _SilentSign()
CODECS = {
    "float32": FLOAT32,
    "bfloat16": BFLOAT16,
    "sign": SIGN,
    "sign,zero:positive": SIGN,
    "sign,zero:silent": SILENT_SIGN,
}

"""The frames of docs/protocol.md."""

import struct
from collections.abc import Iterable, Iterator
from importlib.resources import files
from typing import Any

from google.protobuf.descriptor_pb2 import FileDescriptorSet
from google.protobuf.message import DecodeError
from google.protobuf.message_factory import GetMessages

from garrison._errors import GarrisonError
from garrison._sites.network.codecs import FLOAT32, Codec, Vector
from garrison._sites.network.vectors import positioned, regrouped

_HEADER = struct.Struct("<IIQQI")
_FLOATS, _CODED, _PER_AVERAGES = 1, 2, 32_768
LONGEST_FRAME = _HEADER.size + 4 * FLOAT32.per_frame

# sites.proto and wire.proto, compiled; test_session.py has the command. Generated code would demand
# a version of protobuf, on which TensorFlow and Flower disagree.
SCHEMA = FileDescriptorSet.FromString(files("garrison").joinpath("protocol.binpb").read_bytes())
MESSAGES: dict[str, Any] = {
    name.rpartition(".")[2]: message for name, message in GetMessages(list(SCHEMA.file)).items()
}


class Ended(Exception):
    """The run was completed while a vector was on its way."""


def violation(what: str) -> GarrisonError:
    return GarrisonError(f"the server broke the protocol with {what}; tell whoever runs it")


def unknown(what: str) -> GarrisonError:
    return GarrisonError(f"this site does not know {printable(what)}; upgrade its Python package")


def printable(text: str, longest: int = 300) -> str:
    """The server's words, fit for a terminal."""
    return "".join(letter if letter.isprintable() else " " for letter in text[:longest])


def control(kind: str, **fields: Any) -> bytes:
    return b"\0" + bytes(MESSAGES["ToServer"](**{kind: fields}).SerializeToString())


def _kind(codec: Codec) -> int:
    return _FLOATS if codec is FLOAT32 else _CODED


def vector(
    channel: int, step: int, chunks: Iterable[Vector], codec: Codec = FLOAT32
) -> Iterator[bytes]:
    for start, part in positioned(regrouped(chunks, codec.per_frame)):
        yield _HEADER.pack(_kind(codec), channel, step, start, part.size) + codec.encode(part)


def averages(worker: int, step: int, chunks: Iterable[Vector]) -> Iterator[bytes]:
    for part in regrouped(chunks, _PER_AVERAGES):
        yield control("averages", worker=worker, step=step, values=FLOAT32.encode(part))


def read_control(frame: bytes) -> tuple[str, Any]:
    try:
        fields = MESSAGES["ToNode"].FromString(frame[1:]).ListFields()
    except DecodeError:
        fields = []
    if frame[:1] != b"\0" or len(fields) != 1:
        raise violation("an unexpected frame")
    return fields[0][0].name, fields[0][1]


def read_vector(
    frames: Iterator[bytes], channel: int, size: int, codec: Codec = FLOAT32
) -> Iterator[Vector]:
    """The values of each of a vector's frames."""
    filled = 0
    for frame in frames:
        if len(frame) < _HEADER.size:
            raise violation("an unexpected frame")
        kind, theirs, _, start, count = _HEADER.unpack_from(frame)
        data = memoryview(frame)[_HEADER.size :]
        if not 0 < count <= size - filled or len(data) != codec.size(count):
            raise violation("a vector of the wrong length")
        if (kind, theirs, start) != (_kind(codec), channel, filled):
            raise violation("values out of order")
        yield codec.decode(data, count)
        filled += count
        if filled == size:
            return
    raise Ended

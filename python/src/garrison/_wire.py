"""The frames of docs/site-protocol.md."""

import struct
from collections.abc import Iterator
from typing import Any

import numpy as np
from google.protobuf.descriptor_pb2 import FileDescriptorProto
from google.protobuf.message import DecodeError
from google.protobuf.message_factory import GetMessages
from numpy.typing import NDArray

from garrison._errors import GarrisonError

PROTOCOL = 1
_HEADER = struct.Struct("<IIQQI")
_FLOATS, _PER_FRAME, _PER_AVERAGES = 1, 65_536, 32_768
LONGEST_FRAME = _HEADER.size + 4 * _PER_FRAME

# What a site uses of sites.proto and wire.proto. Generated code would demand a version of
# protobuf, on which TensorFlow and Flower disagree.
FIELDS = {
    "EnrolRequest": "string token 1, bytes public_key 2",
    "EnrolReply": "string certificate 1",
    "ToNode": "StepAsked step 2, StateAsked state_asked 3, StateVector state_vector 4,"
    " StateRestored state_restored 5, EvaluationAsked evaluation_asked 6, Averages averages 8,"
    " Task task 10",
    "ToServer": "Refused refused 2, Answered answered 3, StateVector state_vector 4,"
    " StateSent state_sent 5, Evaluated evaluated 6, Averages averages 8, Hello hello 9,"
    " Joined joined 10",
    "Hello": "repeated uint32 protocols 1",
    "Task": "uint32 protocol 1, string certificate 2, uint32 seat 3, uint32 seats 4,"
    " uint64 dimension 5, uint32 state_size 6, repeated Tensor tensors 7, string codec 8,"
    " float worker_momentum 16, float worker_clip 17, double l1 18, double l2 19",
    "Tensor": "string name 1, repeated int64 shape 2, bool state 3",
    "Joined": "uint64 examples 1",
    "Refused": "string reason 1",
    "StepAsked": "uint64 step 1, Work work 3",
    "Work": "uint32 steps 1, float rate 2",
    "Averages": "uint32 worker 1, uint64 step 2, bytes values 3",
    "Answered": "uint32 worker 1, uint64 step 2, bool sent 3, float loss 4",
    "StateAsked": "uint64 request 1",
    "StateVector": "uint32 worker 1, string name 2, uint64 length 3, uint32 channel 4",
    "StateSent": "uint64 request 1",
    "StateRestored": "",
    "EvaluationAsked": "uint64 step 1",
    "Evaluated": "uint64 step 1, double loss 2, optional double accuracy 3, string problem 4",
}


def _classes() -> dict[str, Any]:
    file = FileDescriptorProto(name="site.proto", syntax="proto3")
    for name, fields in FIELDS.items():
        message = file.message_type.add(name=name)
        for *label, kind, key, number in (field.split() for field in fields.split(",") if field):
            field = message.field.add(name=key, number=int(number))
            field.label = field.LABEL_REPEATED if label == ["repeated"] else field.LABEL_OPTIONAL
            if kind in FIELDS:
                field.type, field.type_name = field.TYPE_MESSAGE, "." + kind
            else:
                field.type = getattr(field, "TYPE_" + kind.upper())
            if label == ["optional"]:
                field.proto3_optional, field.oneof_index = True, len(message.oneof_decl)
                message.oneof_decl.add(name="_" + key)
    return dict(GetMessages([file]))


MESSAGES = _classes()


class Ended(Exception):
    """The run was completed while a vector was on its way."""


def violation(what: str) -> GarrisonError:
    return GarrisonError(f"the server broke the protocol with {what}; tell whoever runs it")


def printable(text: str) -> str:
    """The server's words, fit for a terminal."""
    return "".join(letter if letter.isprintable() else " " for letter in text[:300])


def control(kind: str, **fields: Any) -> bytes:
    return b"\0" + bytes(MESSAGES["ToServer"](**{kind: fields}).SerializeToString())


def vector(channel: int, step: int, values: NDArray[np.float32]) -> Iterator[bytes]:
    for start in range(0, values.size, _PER_FRAME):
        part = values[start : start + _PER_FRAME].astype("<f4", copy=False)
        yield _HEADER.pack(_FLOATS, channel, step, start, part.size) + part.tobytes()


def averages(worker: int, step: int, values: NDArray[np.float32]) -> Iterator[bytes]:
    for start in range(0, values.size, _PER_AVERAGES):
        part = values[start : start + _PER_AVERAGES].astype("<f4", copy=False)
        yield control("averages", worker=worker, step=step, values=part.tobytes())


def read_control(frame: bytes) -> tuple[str, Any]:
    try:
        fields = MESSAGES["ToNode"].FromString(frame[1:]).ListFields()
    except DecodeError:
        fields = []
    if frame[:1] != b"\0" or len(fields) != 1:
        raise violation("an unexpected frame")
    return fields[0][0].name, fields[0][1]


def read_vector(frames: Iterator[bytes], channel: int, size: int) -> NDArray[np.float32]:
    values, filled = np.empty(size, np.float32), 0
    for frame in frames:
        count, odd = divmod(len(frame) - _HEADER.size, 4)
        if odd or not 0 < count <= size - filled:
            raise violation("a vector of the wrong length")
        kind, theirs, _, start, claimed = _HEADER.unpack_from(frame)
        if (kind, theirs, start, claimed) != (_FLOATS, channel, filled, count):
            raise violation("values out of order")
        values[filled : filled + count] = np.frombuffer(frame, "<f4", offset=_HEADER.size)
        filled += count
        if filled == size:
            return values
    raise Ended

"""What one worker of one run remembers. ClientMemory.java keeps it between the rounds."""

from dataclasses import dataclass, field
from typing import Any

import numpy as np
from numpy.typing import NDArray

from garrison._bridge.connection import Connection
from garrison._client_state import damaged, decode, encode

# A float holds so many bytes as an exact integer, whereas four could make a NaN
_WIDTH = 3
_NO_WORKER = -1


@dataclass
class ClientMemory:
    worker: int | None
    """None for the server."""
    state: dict[Any, Any] = field(default_factory=dict)
    attributes: dict[str, dict[str, Any]] = field(default_factory=dict)
    """For each client object by its name, the attributes that it has changed."""
    local: dict[str, Any] = field(default_factory=dict)
    """The tensors of the layers that stay with the worker; empty until it has trained."""

    @staticmethod
    def read(jvm: Connection) -> ClientMemory:
        number, size = jvm.read_int(), jvm.read_int()
        worker = None if number == _NO_WORKER else number
        if not size:
            return ClientMemory(worker)
        jvm.write(size)
        match decode(_unpacked(jvm.read_array(size))):
            case {"state": dict(state), "attributes": dict(attributes), "local": dict(local)}:
                return ClientMemory(worker, state, attributes, local)
        raise damaged()

    def write(self, jvm: Connection) -> None:
        packed = self._packed()
        jvm.write(packed.size, rows=[packed])
        if packed.size:
            jvm.read_int()

    def _packed(self) -> NDArray[np.float32]:
        """The first float is the number of bytes that pad the last one."""
        if not (self.state or self.attributes or self.local):
            return np.empty(0, np.float32)
        stored = encode(state=self.state, attributes=self.attributes, local=self.local)
        padding = -len(stored) % _WIDTH
        triples = np.frombuffer(stored + bytes(padding), np.uint8).reshape(-1, _WIDTH)
        words = np.zeros((1 + len(triples), 4), np.uint8)
        words[0, 0], words[1:, :_WIDTH] = padding, triples
        return words.view("<u4")[:, 0].astype(np.float32)


def _unpacked(values: NDArray[np.float32]) -> bytes:
    with np.errstate(invalid="ignore"):
        words = values.astype("<u4")
    stored: bytes = words[1:, None].view(np.uint8)[:, :_WIDTH].tobytes()
    return stored[: len(stored) - int(words[0])]

"""A connection to the JVM, whose end is PythonConnection.java.

A Unix socket carries integers as 8 bytes, big-endian, and text as its length and UTF-8. Rows pass,
joined end to end, through a ring of slots in shared memory, so both processes copy at the same
time. The writer sends a byte for each slot that it has filled. The reader returns a byte for each
slot that the writer needs again.
"""

import mmap
import socket
import struct
import tempfile
from collections.abc import Callable, Sequence
from contextlib import suppress
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from garrison._errors import GarrisonError

# In floats. The ring stays in the processor's cache, and fits a container's small /dev/shm.
_SLOT = 2**18
_RING = 4 * _SLOT


class Connection:
    """One thread at a time. Raises ConnectionError if the JVM has ended."""

    def __init__(self, announce: Callable[[str], None], is_alive: Callable[[], bool]) -> None:
        """`announce` tells the JVM of a private folder, which exists until it has connected."""
        for parent in "/dev/shm", None, "/tmp":
            try:
                with (
                    socket.socket(socket.AF_UNIX) as listener,
                    tempfile.TemporaryDirectory(prefix="garrison-", dir=parent) as folder,
                ):
                    self._ring = _map(Path(folder, "ring"))
                    listener.bind(f"{folder}/socket")
                    listener.listen()
                    announce(folder)
                    self._socket = _accept(listener, is_alive)
                return
            except ConnectionError:
                raise
            except OSError as error:
                problem = error
        raise GarrisonError(f"Rule needs a temporary folder: {problem}; set TMPDIR to one")

    def close(self) -> None:
        self._socket.close()

    def write(self, *values: int | str) -> None:
        message = bytearray()
        for value in values:
            if isinstance(value, str):
                text = value.encode(errors="replace")
                message += struct.pack(">q", len(text)) + text
            else:
                message += struct.pack(">q", value)
        self._socket.sendall(message)

    def write_rows(self, rows: Sequence[NDArray[np.float32]]) -> None:
        written = 0
        for row in rows:
            rest = row.reshape(-1)
            while rest.size:
                if written >= _RING and written % _SLOT == 0:
                    self._read(1)
                at, count = written % _RING, min(rest.size, _SLOT - written % _SLOT)
                self._ring[at : at + count] = rest[:count]
                written, rest = written + count, rest[count:]
                if written % _SLOT == 0:
                    self._pass_slot()
        if written % _SLOT:
            self._pass_slot()

    def read_ints(self) -> tuple[int, ...]:
        count = int.from_bytes(self._read(8))
        return struct.unpack(f">{count}q", self._read(8 * count))

    def read_text(self) -> str:
        return self._read(int.from_bytes(self._read(8))).decode()

    def read_row(self, row: NDArray[np.float32]) -> None:
        """Fills a flat array."""
        for start in range(0, row.size, _SLOT):
            self._read(1)
            part = row[start : start + _SLOT]
            part[:] = self._ring[start % _RING :][: part.size]
            if start + _RING < row.size:
                self._pass_slot()

    def _pass_slot(self) -> None:
        self._socket.sendall(b"\0")

    def _read(self, count: int) -> bytes:
        data = b""
        while len(data) < count:
            if not (more := self._socket.recv(count - len(data))):
                raise ConnectionResetError
            data += more
        return data


def _map(path: Path) -> NDArray[np.float32]:
    # With a sparse file, a full disk would show as SIGBUS
    path.write_bytes(bytes(4 * _RING))
    with path.open("r+b") as file:
        return np.frombuffer(mmap.mmap(file.fileno(), 0), np.float32)


def _accept(listener: socket.socket, is_alive: Callable[[], bool]) -> socket.socket:
    listener.settimeout(0.1)
    while is_alive():
        with suppress(TimeoutError):
            accepted, _ = listener.accept()
            accepted.settimeout(None)
            return accepted
    raise ConnectionRefusedError

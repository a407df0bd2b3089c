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
from collections.abc import Callable, Iterable
from contextlib import suppress
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from garrison._errors import GarrisonError

# In floats. The ring stays in the processor's cache, and fits a container's small /dev/shm.
_SLOT = 2**18
_RING = 4 * _SLOT

Value = int | str | list[int]


class Closed(ConnectionError):
    """The JVM has ended. The user's functions may raise a ConnectionError of their own."""


class Connection:
    """One thread at a time. Raises Closed if the JVM has ended."""

    def __init__(self, announce: Callable[[str], None], is_alive: Callable[[], bool]) -> None:
        """`announce` tells the JVM of a private folder, which exists until it has connected."""
        self._unsent, self._unread = bytearray(), bytearray()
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
        raise GarrisonError(f"the JVM needs a temporary folder: {problem}; set TMPDIR to one")

    def close(self) -> None:
        self._socket.close()

    def limit_waits(self, seconds: float) -> None:
        """A longer wait for the JVM then raises TimeoutError."""
        self._socket.settimeout(seconds)

    def write(self, *values: Value, rows: Iterable[NDArray[np.float32]] = ()) -> None:
        """Sends one message. A list travels as its length and its integers."""
        for value in values:
            if isinstance(value, str):
                text = value.encode(errors="replace")
                self._unsent += struct.pack(">q", len(text)) + text
            elif isinstance(value, list):
                self._unsent += struct.pack(f">{1 + len(value)}q", len(value), *value)
            else:
                self._unsent += struct.pack(">q", value)
        self._write_rows(rows)
        if self._unsent:
            self._flush()

    def _write_rows(self, rows: Iterable[NDArray[np.float32]]) -> None:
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

    def read_int(self) -> int:
        return int.from_bytes(self._read(8), signed=True)

    def read_ints(self) -> tuple[int, ...]:
        count = self.read_int()
        return struct.unpack(f">{count}q", self._read(8 * count))

    def read_text(self) -> str:
        return self._read(self.read_int()).decode()

    def read_array(self, *shape: int) -> NDArray[np.float32]:
        array = np.empty(shape, np.float32)
        self.read_row(array.reshape(-1))
        return array

    def read_row(self, row: NDArray[np.float32]) -> None:
        """Fills a flat array."""
        for start in range(0, row.size, _SLOT):
            self._read(1)
            part = row[start : start + _SLOT]
            part[:] = self._ring[start % _RING :][: part.size]
            if start + _RING < row.size:
                self._pass_slot()

    def _pass_slot(self) -> None:
        self._unsent.append(0)
        self._flush()

    def _flush(self) -> None:
        try:
            self._socket.sendall(self._unsent)
        except ConnectionError as error:
            raise Closed from error
        self._unsent.clear()

    def _read(self, count: int) -> bytearray:
        while len(self._unread) < count:
            try:
                more = self._socket.recv(65_536)
            except ConnectionError as error:
                raise Closed from error
            if not more:
                raise Closed
            self._unread += more
        data = self._unread[:count]
        del self._unread[:count]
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
    raise Closed

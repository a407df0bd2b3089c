"""The child process that runs rules and attacks, RuleServer.java.

A JVM needs its own handler of SIGSEGV. Inside Python, it would abort as soon as faulthandler, Ray
or any other library replaced that handler.
"""

import atexit
import itertools
import os
import re
import subprocess
import threading
import weakref
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, suppress

import numpy as np
from numpy.typing import NDArray

from garrison._bridge.connection import Closed, Connection, Value
from garrison._bridge.java import command
from garrison._errors import GarrisonError, NotEnoughRows

_FAILURES: dict[str, type[Exception]] = {
    "rows": NotEnoughRows,
    "user": GarrisonError,
    "memory": MemoryError,
    "internal": RuntimeError,
}
# A scheduler signals all processes of a job, and Python may want to finish its round
_IGNORING_SIGNALS = ["/bin/sh", "-c", 'trap "" HUP INT TERM USR1; exec "$@"', "sh"]


def failure(status: str, message: str) -> Exception:
    """The exception for an answer that is not "ok"."""
    return _FAILURES[status](re.sub("pass a RuleContext.*", "garrison train has that", message))


class Jvm:
    """Any thread. Concurrent calls each get a connection, and so a thread of the JVM."""

    def __init__(self) -> None:
        self._process = subprocess.Popen(
            _IGNORING_SIGNALS + command(), stdin=subprocess.PIPE, bufsize=0, start_new_session=True
        )
        assert self._process.stdin
        self._commands = self._process.stdin
        self._owner = os.getpid()
        self._ids = itertools.count()
        self._idle: list[Connection] = []
        self._connections: weakref.WeakSet[Connection] = weakref.WeakSet()

    def new_number(self) -> int:
        return next(self._ids)

    def check_owner(self) -> None:
        if self._owner != os.getpid():
            raise GarrisonError("a Rule does not survive a fork; make another in this process")

    def is_alive(self) -> bool:
        return self._process.poll() is None

    def close(self) -> None:
        """Ends the JVM. A forked process only closes its copies of the descriptors."""
        self._commands.close()
        for connection in list(self._connections):
            connection.close()
        self._idle.clear()
        if self._owner == os.getpid():
            self._process.kill()
            self._process.wait()
        else:
            # Or Popen would warn of a running child, which is not this process's
            self._process.returncode = 0

    @contextmanager
    def call(
        self,
        *request: Value,
        rows: Iterable[NDArray[np.float32]] = (),
        callback: Callable[[str, Connection], bool] = lambda *_: False,
        on_abandoning: Callable[[], None] = lambda: None,
    ) -> Iterator[Connection]:
        """Yields a connection from which to read the answer, or raises the JVM's failure."""
        with self._connection(on_abandoning) as connection:
            connection.write(*request, rows=rows)
            while callback(status := connection.read_text(), connection):
                pass
            if status == "ok":
                yield connection
                return
            message = connection.read_text()
        raise failure(status, message)

    @contextmanager
    def _connection(self, on_abandoning: Callable[[], None]) -> Iterator[Connection]:
        try:
            connection = self._take()
            try:
                yield connection
            except BaseException:
                # After Ctrl-C, the next call must not read the rest of this answer
                connection.close()
                on_abandoning()
                raise
            self._idle.append(connection)
        except Closed, BrokenPipeError:
            # Its sockets close a moment before it has a status
            with suppress(subprocess.TimeoutExpired):
                self._process.wait(5)
            status = self._process.returncode
            what = "dropped a call" if status is None else f"ended with status {status}"
            raise GarrisonError(
                f"the rules' JVM {what}; check the free memory and GARRISON_JAVA_OPTS,"
                " then make a new Rule"
            ) from None

    def _take(self) -> Connection:
        with suppress(IndexError):
            return self._idle.pop()
        connection = Connection(lambda folder: self._tell(f"connect {folder}"), self.is_alive)
        self._connections.add(connection)
        return connection

    def release(self, number: int) -> None:
        # A JVM that has ended holds nothing
        with suppress(BrokenPipeError):
            self._tell(f"release {number}")

    def _tell(self, line: str) -> None:
        """One short write to a pipe is atomic, so finalizers can call this without a lock."""
        if self._commands.closed:
            raise BrokenPipeError
        self._commands.write(os.fsencode(line + "\n"))


_lock = threading.Lock()
_current: Jvm | None = None


def jvm() -> Jvm:
    """This process's JVM. It starts at the first use, and again if it has ended."""
    global _current
    with _lock:
        if _current is None or not _current.is_alive():
            _close()
            _current = Jvm()
        return _current


def _close() -> None:
    global _current
    if _current is not None:
        _current.close()
        _current = None


def _after_fork() -> None:
    global _lock
    _lock = threading.Lock()
    _close()


atexit.register(_close)
# Sites import this module on Windows too
if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_after_fork)

"""The lock that a running site holds on its home, as Java sites do."""

import errno
import logging
import os
import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from garrison._errors import GarrisonError

LOG = logging.getLogger("garrison")


@dataclass
class _Held:
    file: int | None
    alone: bool
    sites: int = 0


# A file lock belongs to the whole process, and ends when any descriptor of its file is closed
_HELD: dict[tuple[int, Path], _Held] = {}
_GUARD = threading.RLock()


@contextmanager
def locked(home: Path, alone: bool, name: str = "running") -> Iterator[None]:
    """Sites may share a home unless one of them needs it `alone`."""
    key = os.getpid(), home.resolve() / name
    with _GUARD:
        held = _HELD.get(key) or _Held(_lock(home, alone, name), alone)
        if held.sites and (alone or held.alone):
            raise _in_use(home)
        held.sites += 1
        _HELD[key] = held
    try:
        yield
    finally:
        with _GUARD:
            held.sites -= 1
            if not held.sites:
                del _HELD[key]
                if held.file is not None:
                    os.close(held.file)


def _lock(home: Path, alone: bool, name: str) -> int | None:
    try:
        if sys.platform == "win32":
            raise OSError("there are none on Windows")
        import fcntl

        descriptor = os.open(home / name, os.O_RDWR | os.O_CREAT, 0o600)
        try:
            fcntl.lockf(descriptor, (fcntl.LOCK_EX if alone else fcntl.LOCK_SH) | fcntl.LOCK_NB)
        except OSError as error:
            os.close(descriptor)
            # POSIX allows either for a lock that another process holds
            if error.errno in (errno.EACCES, errno.EAGAIN):
                raise _in_use(home) from None
            raise
        return descriptor
    except OSError as error:
        if alone:
            raise GarrisonError(f"{home}: limits need a file lock, but: {error}") from None
        LOG.info("%s is used without a file lock: %s", home, error)
        return None


def _in_use(home: Path) -> GarrisonError:
    return GarrisonError(f"{home}: another site is using this home; stop that one first")

"""The files of a site's home."""

import errno
import json
import os
import sys
import tempfile
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from garrison import _formats
from garrison._errors import GarrisonError


@contextmanager
def accessing(path: Path) -> Iterator[None]:
    """Turns a failure of the file system into one line for the member."""
    try:
        yield
    except OSError as error:
        raise GarrisonError(
            f"{path}: {error.strerror}; the home must be a folder of your own, with free space"
        ) from None


def write_private(file: Path, parts: Iterable[bytes | memoryview]) -> None:
    """Whole or not at all, and readable by its owner alone."""
    descriptor, draft = tempfile.mkstemp(dir=file.parent)
    try:
        with open(descriptor, "wb") as stream:
            stream.writelines(parts)
            stream.flush()
            sync(descriptor)
        rename(Path(draft), file)
    finally:
        Path(draft).unlink(missing_ok=True)


def rename(old: Path, new: Path) -> None:
    """Within one folder, atomically and durably."""
    os.replace(old, new)
    sync_folder(new.parent)


def remove(file: Path) -> None:
    """The file stays away after a power cut."""
    file.unlink(missing_ok=True)
    sync_folder(file.parent)


def make_private_folder(folder: Path) -> None:
    """Durably creates it and its parents, where they are missing."""
    missing = [one for one in (folder, *folder.parents) if not one.is_dir()]
    folder.mkdir(0o700, parents=True, exist_ok=True)
    for created in missing:
        sync_folder(created.parent)


def sync(descriptor: int) -> None:
    """Returns once the disk has the file. On macOS, `fsync` leaves it in the drive's cache."""
    if sys.platform == "darwin":
        import fcntl

        try:
            fcntl.fcntl(descriptor, fcntl.F_FULLFSYNC)
            return
        except OSError as error:
            # Network file systems may lack the request
            if error.errno not in (errno.ENOTSUP, errno.EOPNOTSUPP, errno.ENOTTY, errno.EINVAL):
                raise
    os.fsync(descriptor)


def sync_folder(folder: Path) -> None:
    """Makes its new names outlast a power cut. That needs the right to list it."""
    if os.name == "posix" and os.access(folder, os.R_OK):
        descriptor = os.open(folder, os.O_RDONLY)
        try:
            sync(descriptor)
        except OSError as error:
            # Some network file systems cannot sync a folder
            if error.errno not in (errno.EINVAL, errno.ENOTSUP, errno.EOPNOTSUPP):
                raise
        finally:
            os.close(descriptor)


def write_json(file: Path, contents: Mapping[str, Any]) -> None:
    with accessing(file):
        write_private(file, [json.dumps(contents, indent=2).encode(), b"\n"])


def read_json(file: Path, latest_format: int) -> dict[str, Any]:
    """The file's object, which is empty if there is no such file."""
    with accessing(file):
        if not os.path.lexists(file):
            return {}
        data = file.read_bytes()
    try:
        contents: dict[str, Any] = json.loads(data)
        _formats.check_format(file, contents["format"], latest_format)
    except (KeyError, RecursionError, TypeError, ValueError):
        raise GarrisonError(f"{file}: damaged; restore it from a backup") from None
    return contents

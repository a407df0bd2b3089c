"""The files of a site's home."""

import errno
import json
import os
import tempfile
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Any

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
            os.fsync(descriptor)
        os.replace(draft, file)
    finally:
        Path(draft).unlink(missing_ok=True)
    sync_folder(file.parent)


def sync_folder(folder: Path) -> None:
    """Makes its new names outlast a power cut."""
    if os.name == "posix":
        descriptor = os.open(folder, os.O_RDONLY)
        try:
            os.fsync(descriptor)
        except OSError as error:
            # Some network file systems cannot sync a folder
            if error.errno != errno.EINVAL:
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
        check_format(file, contents["format"], latest_format)
    except (KeyError, RecursionError, TypeError, ValueError):
        raise GarrisonError(f"{file}: damaged; restore it from a backup") from None
    return contents


def check_format(file: Path, given: int, latest: int) -> None:
    if given > latest:
        raise GarrisonError(f"{file}: a newer Garrison wrote it; upgrade this package")

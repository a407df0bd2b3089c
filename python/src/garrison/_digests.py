"""Checks the files of a run or an export against the digests that FileDigests.java records."""

import hashlib
import json
from pathlib import Path

from garrison import _formats
from garrison._errors import GarrisonError

_FILE = "digests.json"
_CHECKPOINT = "model.ckpt-"


def check_digests(folder: Path, *names: str) -> None:
    """Refuses files that have changed or are missing. A file without a digest passes."""
    digests = _read(folder / _FILE)
    for name in names:
        if name not in digests:
            continue
        try:
            with (folder / name).open("rb") as stream:
                is_intact = hashlib.file_digest(stream, "sha256").hexdigest() == digests[name]
        except OSError as error:
            raise GarrisonError(f"{folder / name}: {error.strerror}; restore it") from error
        if not is_intact:
            raise GarrisonError(
                f"{folder / name}: is damaged or was edited; restore it, or delete"
                f" {folder / _FILE} to accept your own change"
            )


def check_weights(folder: Path, index: Path) -> None:
    """Refuses weights that were saved elsewhere. TensorFlow checks them against their index."""
    name = index.relative_to(folder).as_posix()
    checkpoints = [file for file in _read(folder / _FILE) if file.startswith(_CHECKPOINT)]
    # Either all of a run's checkpoints have a digest, or none has
    if name.startswith(_CHECKPOINT) and checkpoints and name not in checkpoints:
        raise GarrisonError(
            f"{index}: is no checkpoint of this run; move its files away, or delete"
            f" {folder / _FILE} to accept your own change"
        )
    check_digests(folder, name)


def _read(file: Path) -> dict[str, str]:
    if not file.exists():
        return {}
    try:
        stored = json.loads(file.read_bytes())
        _formats.check_format(file, stored["format"], _formats.DIGESTS)
        return dict(stored["sha256"])
    except OSError as error:
        raise GarrisonError(f"{file}: {error.strerror}; make it readable") from error
    except (LookupError, RecursionError, TypeError, ValueError) as error:
        raise GarrisonError(f"{file}: is damaged; restore it, or delete it") from error

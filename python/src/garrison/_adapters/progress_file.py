"""The file in a site's home from which a trainer goes on after a restart."""

import io
import logging
import pickle
from collections import Counter
from functools import cache
from pathlib import Path
from typing import Any

import numpy as np
import torch

from garrison import _formats
from garrison._errors import GarrisonError
from garrison._sites.storage.files import accessing, write_private

LOG = logging.getLogger("garrison")
# Format 2 added the generators of further processes, and 3 those of all devices
_FORMAT = 3


class ProgressFile:
    """It holds only tensors and plain data, so reading it runs no code."""

    def __init__(self, home: Path, library: str) -> None:
        self._file = home / f"{library}-progress.pt"
        self._warn_once = cache(LOG.warning)

    def read(self, run: str) -> dict[str, Any] | None:
        """None unless the site has trained in this run."""
        with accessing(self._file):
            if not self._file.exists():
                return None
            contents = io.BytesIO(self._file.read_bytes())
        try:
            saved: dict[str, Any] = torch.load(contents, "cpu", weights_only=True)
            _formats.check_format(self._file, saved["format"], _FORMAT)
            return saved if saved["run"] == run else None
        except EOFError, LookupError, RuntimeError, TypeError, ValueError, pickle.PickleError:
            raise GarrisonError(
                f"{self._file}: damaged; delete it, and the optimizer and the data begin anew"
            ) from None

    def write(self, run: str, progress: dict[str, Any]) -> None:
        contents = io.BytesIO()
        torch.save(_plain({"format": _FORMAT, "run": run, **progress}), contents)
        try:
            write_private(self._file, [contents.getbuffer()])
        except OSError as error:
            self._warn_once(f"{self._file}: {error.strerror}; a restart would repeat some data")


def _plain(value: Any) -> Any:
    """Leaves out a scheduler's functions and other objects, which the script makes again."""
    if isinstance(value, np.generic | np.ndarray):
        return value.tolist()
    if isinstance(value, dict):
        kept = {key: _plain(part) for key, part in value.items() if _is_data(part)}
        return Counter(kept) if isinstance(value, Counter) else kept
    if isinstance(value, list | tuple):
        return (list if isinstance(value, list) else tuple)(map(_plain, value))
    return value


def _is_data(value: Any) -> bool:
    if isinstance(value, list | tuple):
        return all(map(_is_data, value))
    is_scalar = value is None or type(value) in (bool, int, float, str)
    return is_scalar or isinstance(value, dict | np.generic | np.ndarray | torch.Tensor)

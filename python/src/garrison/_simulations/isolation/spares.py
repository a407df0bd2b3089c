"""Keeps the values of tensors and arrays, so that a change in place can be seen and undone.

It works on whole storages, since `.data`, NumPy and other views write to them past the version
counter. Small ones are compared whole. A large one is copied to a file rather than to memory, and
compared if its version counter or a sample of its values has changed.
"""

import math
import shutil
import tempfile
from collections.abc import Iterator, Mapping
from operator import attrgetter
from pathlib import Path
from typing import IO, Any

import numpy as np
import torch
from torch import Tensor

from garrison._errors import GarrisonError
from garrison._simulations.isolation.fields import has_storage

# Bytes that are compared after each call, and bytes of the file
_IN_MEMORY, _ON_DISK = 2**24, 2**35
# So many storages are compared whole, and so many others by a sample
_COMPARED = 512
_SAMPLE, _CHUNK = 251, 2**20
_WORDS = torch.int64, torch.int32, torch.uint8
VERSION = attrgetter("_version")


class Spare:
    """The values that one storage had."""

    def __init__(self, name: str, live: Tensor) -> None:
        self.name, self.live = name, live
        self.copy: Tensor | None = None
        self.sample: Tensor | None = None
        self.place: tuple[IO[bytes], int] | None = None
        """A file, and the values' offset in it."""

    def accept(self) -> None:
        """Takes the present values."""
        if self.copy is not None:
            self.copy.copy_(self.live)
        if self.sample is not None:
            self.sample = self.sampled().clone()
        if self.place is not None:
            file, offset = self.place
            file.seek(offset)
            for chunk in self.live.split(_CHUNK):
                # NumPy's view of the storage itself would forbid resizing it
                file.write(chunk.to("cpu", copy=True).numpy().data)

    def sampled(self) -> Tensor:
        # An odd step meets all columns of the usual matrices
        return self.live[:: len(self.live) // _SAMPLE | 1]

    def looks_changed(self) -> bool:
        if self.copy is not None:
            return not self.live.equal(self.copy)
        return self.sample is not None and not self.sampled().equal(self.sample)

    def has_changed(self) -> bool:
        if self.place is None:
            return self.looks_changed()
        return not all(chunk.equal(stored) for chunk, stored in self._chunks(*self.place))

    def restore(self) -> None:
        if self.copy is not None:
            self.live.copy_(self.copy)
        elif self.place is not None:
            for chunk, stored in self._chunks(*self.place):
                chunk.copy_(stored)
        else:
            raise GarrisonError(
                f"{self.name}: your code has changed it in place, and it is too large for Garrison"
                " to restore; load it again, and change only a clone"
            )

    def _chunks(self, file: IO[bytes], offset: int) -> Iterator[tuple[Tensor, Tensor]]:
        file.seek(offset)
        for chunk in self.live.split(_CHUNK):
            stored = torch.frombuffer(bytearray(file.read(chunk.nbytes)), dtype=chunk.dtype)
            yield chunk, stored.to(chunk.device)


class Spares:
    """One for each storage, however many tensors and arrays view it."""

    def __init__(self, folder: Path | None = None, *, keeps_all: bool = False) -> None:
        """Large values are kept in the folder, if any. `keeps_all` has all values in memory."""
        self._known: dict[Any, Spare] = {}
        self._memory = math.inf if keeps_all else _IN_MEMORY
        self._copies = math.inf if keeps_all else _COMPARED
        self._disk = min(_ON_DISK, shutil.disk_usage(folder).free // 4) if folder else 0
        self._folder, self._end = folder, 0
        self._file: IO[bytes] | None = None

    def of(self, named: Mapping[str, Any]) -> dict[str, Spare]:
        """Returns the spare of each tensor and array that has one, with the present values."""
        views = {name: view for name, part in named.items() if (view := _whole(part)) is not None}
        keys = {name: (view.device, view.data_ptr(), view.nbytes) for name, view in views.items()}
        for key in self._known.keys() & keys.values():
            if self._known[key].looks_changed():
                self._known[key].accept()
        new = sorted(views, key=lambda name: views[name].nbytes)
        for place, name in enumerate(new):
            if keys[name] not in self._known:
                is_sampled = place >= len(new) - _COMPARED
                self._known[keys[name]] = self._keep(Spare(name, views[name]), is_sampled)
        return {name: self._known[key] for name, key in keys.items()}

    def _keep(self, spare: Spare, is_sampled: bool) -> Spare:
        size = spare.live.nbytes
        if size <= self._memory and self._copies > 0:
            self._memory, self._copies = self._memory - size, self._copies - 1
            spare.copy = spare.live.clone()
            return spare
        if is_sampled:
            spare.sample = spare.sampled()
        if self._end + size <= self._disk:
            if self._file is None:
                self._file = tempfile.TemporaryFile(dir=self._folder)  # noqa: SIM115
            spare.place, self._end = (self._file, self._end), self._end + size
        spare.accept()
        return spare

    def close(self) -> None:
        """Undoes and refuses any change that neither a version counter nor a sample has shown."""
        try:
            missed = [one for one in self._known.values() if one.place and one.has_changed()]
            for spare in missed:
                spare.restore()
        finally:
            self._known = {}
            if self._file is not None:
                self._file.close()
        if missed:
            raise GarrisonError(
                f"{missed[0].name}: your code has changed a few of its values through `.data` or"
                " NumPy, which reached other workers; it is restored, so discard this run, and"
                " change only a clone"
            )


def _whole(values: Any) -> Tensor | None:
    """The storage as integers, which compare bit by bit. None if nothing can be written there."""
    if isinstance(values, np.ndarray):
        if not values.flags.writeable or values.dtype.hasobject or not values.size:
            return None
        while isinstance(values.base, np.ndarray):
            values = values.base
        if isinstance(values.base, Tensor):
            return _whole(values.base)
        # A mapped file may be far larger than the memory
        if isinstance(values, np.memmap) or not (values.flags.forc and values.flags.writeable):
            return None
        whole = torch.from_numpy(values.ravel("K").view(np.uint8))
    elif has_storage(values) and not values.is_inference():
        empty = torch.empty(0, dtype=torch.uint8, device=values.device)
        whole = empty.set_(values.untyped_storage())
    else:
        return None
    return whole.view(next(word for word in _WORDS if len(whole) % word.itemsize == 0))

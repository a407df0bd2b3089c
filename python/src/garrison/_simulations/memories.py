"""What each worker of each run remembers. ClientMemory.java knows it only by a number."""

import itertools
import os
import shutil
import zipfile
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from garrison._bridge.connection import Connection
from garrison._client_state import Packed, damaged, pack
from garrison._errors import GarrisonError
from garrison._simulations.isolation.stored_edits import restored, split_storable, tensor_bytes
from garrison._simulations.isolation.watch import Edits

# Bytes of all memories, beyond which they go to the disk
_IN_MEMORY = 2**30
_NO_WORKER = -1
_CONTENTS = "state", "attributes", "local"


class Name(NamedTuple):
    number: int
    run: int
    worker: int | None
    """None for the server."""
    is_trial: bool
    """Whether the call's changes are dropped."""
    step: int = 0

    @staticmethod
    def read(jvm: Connection) -> Name:
        number, run, worker, is_trial, step = jvm.read_ints()
        return Name(number, run, None if worker == _NO_WORKER else worker, bool(is_trial), step)


SERVER = Name(0, 0, None, True)


@contextmanager
def naming(name: Name) -> Iterator[None]:
    """Has an exception say whose call it ended."""
    try:
        yield
    except Exception as error:
        if name.worker is not None and not isinstance(error, GarrisonError):
            error.add_note(f"This was worker {name.worker}, in round {name.step} (from 0).")
        raise


@dataclass
class ClientMemory:
    """A worker's memory during one call."""

    name: Name = SERVER
    state: dict[Any, Any] = field(default_factory=dict)
    attributes: dict[str, dict[str, Any]] = field(default_factory=dict)
    """For each client object by its name, the attributes that it has changed."""
    local: dict[str, Any] = field(default_factory=dict)
    """The tensors of the layers that stay with the worker; empty until it has trained."""
    edits: dict[str, Edits] = field(default_factory=dict)
    """What it has changed in the module, the loss and the data."""
    is_plain: bool = False
    """Whether it took part in the step at which its run gave up a faster way, or in a later one."""

    def pack(self) -> Packed | None:
        """Copies all but the edits. None if there is nothing to keep."""
        values = {key: getattr(self, key) for key in _CONTENTS}
        return pack(**values) if any(values.values()) else None


@dataclass
class _Kept:
    """Between two calls. What is None lies only in the file."""

    contents: Packed | None = None
    edits: dict[str, Edits] | None = None
    is_plain: bool = False
    file: Path | None = None
    size: int = 0
    """The bytes that it has in memory."""
    lost: list[str] = field(default_factory=list)
    """The paths of the edits that the file lacks."""


class Memories:
    """Those of one command."""

    def __init__(self, folder: Path, is_shared: Callable[[Any], bool], forgives: bool) -> None:
        """`is_shared` tells the parts of the module. `forgives` allows a resume without edits."""
        self._folder, self._is_shared, self._forgives = folder, is_shared, forgives
        self._kept: dict[int, _Kept] = {}
        self._files, self._size = itertools.count(), 0
        self._plain_runs: set[int] = set()

    def answer(self, request: str, jvm: Connection) -> bool:
        """Returns False for a request about something else."""
        match request:
            case "drop-memories":
                for number in jvm.read_ints():
                    self._drop(number)
            case "store-memory":
                jvm.write(self._store(Name.read(jvm)))
            case "restore-memory":
                self._restore(Name.read(jvm), jvm.read_text(), jvm.read_text())
                jvm.write(0)
            case "migrate-memory":
                name, file = Name.read(jvm), self._new_file()
                with _writing(file):
                    file.write_bytes(_from_floats(jvm.read_array(jvm.read_int())))
                self._adopt(name, file)
                jvm.write(0)
            case _:
                return False
        return True

    def open(self, name: Name, *, with_state: bool = True) -> ClientMemory:
        """Unless the name is a trial's, the memory must be given to `keep` afterwards."""
        is_plain = name.run in self._plain_runs
        if (kept := self._kept.get(name.number)) is None:
            return ClientMemory(name, is_plain=is_plain)
        contents = kept.contents or _read(kept.file)
        wanted = _CONTENTS if with_state else ("local",)
        values = contents.unpack(wanted, copies=name.is_trial or kept.contents is None)
        edits = kept.edits
        if edits is None:
            if kept.lost and not (name.is_trial or self._forgives):
                raise GarrisonError(
                    f"worker {name.worker} had changed {kept.lost[0]}, which a checkpoint cannot"
                    " hold; use a new folder, or give resume_with_changes=True to go on without"
                    " that change, as a restarted site would"
                )
            edits = restored(contents.unpack(["edits"], copies=True).get("edits", {}))
        return ClientMemory(name, **values, edits=dict(edits), is_plain=is_plain)

    def keep(self, memory: ClientMemory, contents: Packed | None) -> None:
        """`contents` is what the memory has packed."""
        if memory.name.is_trial:
            return
        if memory.is_plain:
            self._plain_runs.add(memory.name.run)
        self._drop(memory.name.number)
        if not (contents or memory.edits or memory.is_plain):
            return
        contents = contents or pack(**{key: {} for key in _CONTENTS})
        size = tensor_bytes([contents.tensors, memory.edits])
        kept = self._kept[memory.name.number] = _Kept(contents, memory.edits, memory.is_plain)
        if self._size + size <= _IN_MEMORY:
            kept.size, self._size = size, self._size + size
            return
        # Workers come in turn or at random, so the latest is no likelier to come next than another
        self._write(kept)
        kept.contents, kept.edits = None, kept.edits if kept.lost else None

    def _drop(self, number: int) -> None:
        if (kept := self._kept.pop(number, None)) is not None:
            self._size -= kept.size
            if kept.file is not None:
                kept.file.unlink()

    def _new_file(self) -> Path:
        return self._folder / f"memory-{next(self._files)}.safetensors"

    def _write(self, kept: _Kept) -> Path:
        if kept.file is None:
            assert kept.contents is not None
            edits, kept.lost = split_storable(kept.edits or {}, self._is_shared)
            further = {"edits": edits, "lost": kept.lost, "is_plain": kept.is_plain}
            with _writing(file := self._new_file()):
                file.write_bytes(kept.contents.plus(**further).to_bytes())
            kept.file = file
        return kept.file

    def _store(self, name: Name) -> str:
        """Returns a file that the JVM deletes, or no name if the memory is empty."""
        if (kept := self._kept.get(name.number)) is None:
            return ""
        file, link = self._write(kept), self._new_file()
        with _writing(link):
            os.link(file, link)
        return str(link)

    def _restore(self, name: Name, archive: str, entry: str) -> None:
        """Takes a copy, since a later checkpoint replaces the archive."""
        with (
            _writing(file := self._new_file()),
            zipfile.ZipFile(archive) as members,
            members.open(entry) as stored,
            file.open("wb") as copy,
        ):
            shutil.copyfileobj(stored, copy)
        self._adopt(name, file)

    def _adopt(self, name: Name, file: Path) -> None:
        facts = _read(file).unpack(["lost", "is_plain"], copies=False)
        self._drop(name.number)
        self._kept[name.number] = kept = _Kept(file=file, **facts)
        if kept.is_plain:
            self._plain_runs.add(name.run)


def _read(file: Path | None) -> Packed:
    assert file is not None
    found = Packed.read(file)
    if not found.trees.keys() >= set(_CONTENTS):
        raise damaged()
    return found


@contextmanager
def _writing(file: Path) -> Iterator[None]:
    try:
        yield
    except OSError as error:
        raise GarrisonError(
            f"{file.parent.parent}: cannot hold the clients' states ({error.strerror}); set TMPDIR"
            " to a folder with more room"
        ) from error


def _from_floats(values: NDArray[np.float32]) -> bytes:
    """Up to run format 9, a float held three bytes, and the first one counted the padding."""
    with np.errstate(invalid="ignore"):
        words = values.astype("<u4")
    stored: bytes = words[1:, None].view(np.uint8)[:, :3].tobytes()
    return stored[: len(stored) - int(words[0])]

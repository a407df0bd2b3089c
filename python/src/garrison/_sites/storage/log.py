"""The home's append-only record of tasks, decisions and sends, which Java sites write too."""

import json
import os
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from garrison import _formats
from garrison._sites.storage.files import accessing, sync, sync_folder

_TYPES: dict[str, type | tuple[type, ...]] = {
    "time": str,
    "run": str,
    "kind": str,
    "step": int,
    "bytes": int,
    "text": str,
    "gradients": int,
    "run-cost": (int, float),
}


class Log:
    def __init__(self, home: Path) -> None:
        self.file = home / "log.jsonl"
        self.is_kept = True
        self.updates = 0
        """Of the whole home, once `count_updates` has been called."""
        self.charges: dict[str, float] = {}
        """What the entries of the following updates say about the privacy ledger."""

    def add(
        self,
        run: str,
        kind: str,
        *,
        step: int | None = None,
        size: int | None = None,
        text: str | None = None,
    ) -> None:
        """The entry is on the disk when this returns. A send has a `size`, in bytes."""
        if not self.is_kept:
            return
        time = datetime.now(UTC).isoformat(timespec="milliseconds").replace("+00:00", "Z")
        entry: dict[str, Any] = dict(
            format=_formats.HOME_RECORDS,
            time=time,
            run=run,
            kind=kind,
            step=step,
            bytes=size,
            text=text,
        )
        if kind == "update":
            entry |= self.charges
        line = json.dumps({k: v for k, v in entry.items() if v is not None}, separators=(",", ":"))
        with accessing(self.file), open(self.file, "a+b", opener=_open_private) as stream:
            if stream.tell() == 0:
                sync_folder(self.file.parent)
            else:
                stream.seek(-1, os.SEEK_END)
                # A crash may have cut the last line short
                if stream.read(1) != b"\n":
                    line = "\n" + line
            stream.write(f"{line}\n".encode())
            stream.flush()
            sync(stream.fileno())
        self.updates += kind == "update"

    def count_updates(self) -> None:
        self.updates = sum(entry["kind"] == "update" for entry in self.entries() if entry)

    def entries(self) -> Iterator[dict[str, Any] | None]:
        """None stands for a damaged line."""
        with accessing(self.file):
            if self.file.exists():
                with self.file.open("rb") as lines:
                    yield from (self._parse(line) for line in lines if line.strip())

    def _parse(self, line: bytes) -> dict[str, Any] | None:
        try:
            entry: dict[str, Any] = json.loads(line)
            _formats.check_format(self.file, entry["format"], _formats.HOME_RECORDS)
        except (KeyError, RecursionError, TypeError, ValueError):
            return None
        is_typed = all(isinstance(entry[key], kind) for key, kind in _TYPES.items() if key in entry)
        return entry if is_typed and entry.keys() >= {"time", "run", "kind"} else None


def _open_private(path: str, flags: int) -> int:
    return os.open(path, flags, 0o600)

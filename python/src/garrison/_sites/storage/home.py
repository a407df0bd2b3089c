"""A site's private folder, with the member's limits, approvals and log."""

import logging
import os
import re
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

from garrison import _formats
from garrison._errors import GarrisonError
from garrison._sites.storage.approvals import Approvals
from garrison._sites.storage.files import (
    accessing,
    make_private_folder,
    read_json,
    write_json,
    write_private,
)
from garrison._sites.storage.foreign import foreign_files
from garrison._sites.storage.limits import Limits
from garrison._sites.storage.lock import locked
from garrison._sites.storage.log import Log

LOG = logging.getLogger("garrison")
_SEALED = 2
_OWN_FILE = re.compile(
    r"v[12]-[0-9a-f]{16}|(site|limits)\.json|log\.jsonl|tasks|running|\w+-progress\.pt"
)


class Home:
    """`invitation` names the folder of the key, so that a site can be invited again."""

    def __init__(self, path: Path, invitation: str) -> None:
        self.path, self._invitation = path, invitation
        self.log, self.approvals = Log(path), Approvals(path)
        with accessing(path):
            make_private_folder(path)
            for name in foreign_files(path):
                is_log = name == self.log.file.name
                effect = "keeps no log" if is_log else "ignores it"
                LOG.warning("%s is not a file of Garrison's, so the site %s", path / name, effect)
                self.log.is_kept &= not is_log
            self.limits = Limits.read(path)
            if self._is_restricted():
                self._require_private()
            elif os.access(path, os.W_OK):
                self._make_private()
            else:
                LOG.warning("%s is read-only, so the site keeps no log", path)
                self.log.is_kept = False

    def key_folder(self) -> Path:
        first, sealed = (self.path / f"v{k}-{self._invitation}" for k in (1, _SEALED))
        return sealed if first.is_file() or sealed.exists() else first

    def has_budget(self) -> bool:
        return bool(self._marks().get("privacy-budget")) or self._has_own("privacy.json")

    def mark_budget(self) -> None:
        """From now on a missing ledger stops the site. Seal, and create the ledger, first."""
        self._mark({"privacy-budget": True})

    def change_limits(self, changes: dict[str, Any]) -> None:
        """None keeps the stored value."""
        limits = self.limits.changed({k: v for k, v in changes.items() if v is not None})
        if limits != self.limits:
            with locked(self.path, alone=True):
                self.seal()
                self.log.add("", "limits", text=str(limits))
                limits.write(self.path)
            self.limits = limits

    def updates_left(self) -> int | None:
        most = self.limits.max_steps
        return max(0, most - self.log.updates) if most else None

    @contextmanager
    def in_use(self) -> Iterator[None]:
        """Around a site's runs. A home with limits or a budget serves one site at a time."""
        with ExitStack() as stack:
            self.limits = Limits.read(self.path)
            if self._is_restricted():
                stack.enter_context(locked(self.path, alone=True))
                self.seal()
                self.log.is_kept = True
            elif os.access(self.path, os.W_OK):
                # Nobody can then set a limit that this site would miss
                stack.enter_context(locked(self.path, alone=False))
            for name in "max_steps", "budget_per_run":
                if getattr(self.limits, name) and not self.log.file.exists():
                    raise GarrisonError(
                        f"{self.log.file} is gone, so {name} cannot be enforced; restore it,"
                        " or create it empty to count from zero"
                    )
            if self.limits.max_steps:
                self.log.count_updates()
            yield

    def seal(self) -> None:
        """Makes Garrison 0.2.0 refuse this home, since it would ignore the limits."""
        if clashes := foreign_files(self.path):
            raise GarrisonError(
                f"{self.path}: a limit or a budget needs the names of your own files there"
                f" ({', '.join(clashes)}); rename them, or move them out of the home"
            )
        self._require_private()
        self._mark({})
        with accessing(self.path):
            for first in {self.path / f"v1-{self._invitation}", *self.path.glob("v1-*")}:
                if _OWN_FILE.fullmatch(first.name) and not first.is_file():
                    if first.is_dir():
                        first.rename(first.with_name(f"v{_SEALED}{first.name[2:]}"))
                    write_private(first, [b"This home has limits that Garrison 0.2.0 ignores.\n"])

    def _is_restricted(self) -> bool:
        return self.has_budget() or bool(self.limits.in_force())

    def _marks(self) -> dict[str, Any]:
        file = self.path / "site.json"
        return read_json(file, _formats.HOME) if self._has_own(file.name) else {}

    def _has_own(self, name: str) -> bool:
        return os.path.lexists(self.path / name) and name not in foreign_files(self.path)

    def _mark(self, more: dict[str, Any]) -> None:
        before = self._marks()
        after = before | {"format": max(_SEALED, before.get("format", 1))} | more
        after.pop("sealed", None)
        if after != before:
            write_json(self.path / "site.json", after)

    def _is_open(self) -> bool:
        return os.name == "posix" and bool(self.path.stat().st_mode & 0o077)

    def _make_private(self) -> None:
        """A folder that also serves other purposes keeps its mode. The site's files are private."""
        if not self._is_open():
            return
        names = set(os.listdir(self.path)) - {self.model_file().name}
        is_shared = foreign_files(self.path) or not all(map(_OWN_FILE.fullmatch, names))
        if self.path.stat().st_uid != os.geteuid() or is_shared:
            LOG.warning("%s: other users have access; run chmod 700 on it", self.path)
            return
        self.path.chmod(0o700)
        if self._is_open():
            LOG.warning(
                "%s: other users have access, and chmod has no effect there, as in WSL's /mnt/c;"
                " use a Linux folder",
                self.path,
            )
        elif names:
            LOG.warning("%s: other users had access, so its mode is now 700", self.path)

    def _require_private(self) -> None:
        if self._is_open():
            raise GarrisonError(f"{self.path}: other users have access; run chmod 700 on it")

    def model_file(self) -> Path:
        """Where the final model goes. A file of that name that no site wrote is left alone."""
        file = self.path / "model.safetensors"
        if file.is_file():
            with file.open("rb") as stream:
                if b'"garrison.site-run"' not in stream.read(128):
                    return self.path / "final-model.safetensors"
        return file

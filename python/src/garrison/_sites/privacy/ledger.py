"""The privacy ledger in a site's home. Java sites use the same file and the same lock."""

import json
import logging
import os
import struct
import zlib
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import asdict, astuple, fields, replace
from pathlib import Path

from garrison import _formats
from garrison._errors import GarrisonError
from garrison._sites.privacy.account import ROW, Account, GroupAccount
from garrison._sites.storage.files import accessing, write_json
from garrison._sites.storage.home import Home
from garrison._sites.storage.lock import locked

LOG = logging.getLogger("garrison")
_FILE, _LOCK = "privacy.json", "privacy.lock"


class Ledger:
    """A charge is on the disk before it is granted, and nothing is ever refunded."""

    def __init__(self, home: Path) -> None:
        self._home, self.account = home, read(home)

    def charge(self, rate: float, noise: float, gradients: int) -> bool:
        """Pays for gradients before they are computed: for all, or for none if it returns False."""
        if read(self._home) != self.account:
            raise _unusable(self._home, "was replaced while the site ran")
        if charged := self.account.charged(rate, noise, gradients):
            _write(self._home, charged)
            self.account = charged
        return charged is not None


@contextmanager
def open_ledger(home: Path) -> Iterator[Ledger]:
    with locked(home, alone=True, name=_LOCK):
        yield Ledger(home)


def set_budget(home: Home, budget: Account) -> None:
    """What a home has spent counts against its new budget. A lost ledger is never started anew."""
    with locked(home.path, alone=True), locked(home.path, alone=True, name=_LOCK):
        home.seal()
        before = read(home.path) if home.has_budget() else None
        if (after := before.with_budget_of(budget) if before else budget) != before:
            home.log.add("", "limits", text=f"privacy budget {after.budget()}")
            _write(home.path, after)
        home.mark_budget()
        if before is None:
            home.log.count_updates()
            if sent := home.log.updates:
                LOG.warning("the privacy budget does not cover the %d earlier updates", sent)


def read(home: Path) -> Account:
    file = home / _FILE
    if not os.path.lexists(file):
        raise _unusable(home, "is missing")
    with accessing(file):
        data = file.read_bytes()
    try:
        stored = json.loads(data)
        _formats.check_format(file, stored["format"], _formats.PRIVACY_LEDGER)
        kind = GroupAccount if "unit" in stored else Account
        account = kind(*(stored[field.name] for field in fields(kind)))
        if stored["checksum"] != _checksum(account):
            raise ValueError("the checksum differs")
    except (KeyError, RecursionError, TypeError, ValueError, struct.error):
        raise _unusable(home, "is damaged") from None
    if stored["format"] < 3 and isinstance(account, GroupAccount) and account.unit == ROW:
        # In this format it names a column, which this spelling finds too
        return replace(account, unit="Row")
    return account


def _write(home: Path, account: Account) -> None:
    stored = {"format": _formats.PRIVACY_LEDGER, **asdict(account)}
    write_json(home / _FILE, {**stored, "checksum": _checksum(account)})


def _checksum(account: Account) -> int:
    return zlib.crc32(struct.pack(">8d", *astuple(account)[:8]) + bytes(account.unit, "utf-8"))


def _unusable(home: Path, state: str) -> GarrisonError:
    return GarrisonError(
        f"{home / _FILE}: the privacy ledger {state}, so what this home has spent is unknown;"
        " put the latest ledger back, or regard the budget as spent"
    )

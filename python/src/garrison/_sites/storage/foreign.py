"""Tells the member's own files from the site's, where they have the same names.

Any folder can be a home. A home is sealed before it gets a limit or a budget, and then no file
counts as foreign, so that damage never lifts one.
"""

import json
import os
from pathlib import Path
from typing import Any

from garrison._sites.storage.files import accessing

_RECORDS = "site.json", "limits.json", "privacy.json"
_LOG, _LOG_START = "log.jsonl", b'{"format":'


def foreign_files(home: Path) -> list[str]:
    """The names of the site's files that something else has taken."""
    with accessing(home):
        if _is_sealed(home):
            return []
        found = [n for n in _RECORDS if os.path.lexists(home / n) and not _record(home / n)]
        return found + [_LOG] * _is_foreign_log(home / _LOG)


def _is_sealed(home: Path) -> bool:
    markers = home.glob("v1-" + "[0-9a-f]" * 16)
    if any(map(Path.is_file, markers)):
        return True
    site = _record(home / "site.json")
    return site.get("format", 1) != 1 and site.get("sealed") is not False


def _record(file: Path) -> dict[str, Any]:
    """The contents of a file that Garrison may have written; otherwise nothing."""
    try:
        contents = json.loads(file.read_bytes()) if file.is_file() else None
    except (RecursionError, ValueError):
        return {}
    if not (isinstance(contents, dict) and isinstance(contents.get("format", ""), int | None)):
        return {}
    # Any key of limits.json may be a limit of a later release
    signs = {"site.json": {"private-key", "privacy-budget"}, "privacy.json": {"checksum"}}
    is_own = len(contents) == 1 or contents.keys() & signs.get(file.name, {"format"})
    return contents if is_own else {}


def _is_foreign_log(file: Path) -> bool:
    if not file.is_file():
        return file.is_dir()
    with file.open("rb") as lines:
        # A crash may have cut a line short
        starts = (line.replace(b" ", b"").strip(b"\0\r\n")[: len(_LOG_START)] for line in lines)
        is_empty = True
        for start in filter(None, starts):
            if _LOG_START.startswith(start):
                return False
            is_empty = False
    return not is_empty

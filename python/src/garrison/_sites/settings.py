"""The operator's `--site-settings`, which travel as they were typed."""

import json
import re
from collections.abc import Mapping

from garrison._sites.network import wire

type Settings = dict[str, bool | int | float | str]

# The limits of SiteSettings.java
_KEY = re.compile(r"[A-Za-z_][A-Za-z0-9_.-]{0,63}")
_MOST, _LONGEST = 64, 200
# Leading zeros mark a code, which stays text
_INTEGER = re.compile(r"-?(0|[1-9][0-9]*)")
_REAL = re.compile(rf"({_INTEGER.pattern}(\.[0-9]*)?|-?\.[0-9]+)([eE][-+]?[0-9]{{1,2}})?")


def read_settings(typed: Mapping[str, str]) -> Settings:
    fit = all(_KEY.fullmatch(key) and len(text) <= _LONGEST for key, text in typed.items())
    if not fit or len(typed) > _MOST:
        raise wire.violation("settings beyond the protocol's limits")
    return {key: _value(typed[key]) for key in sorted(typed)}


def describe_settings(settings: Settings) -> list[str]:
    """Lines that show each value whole, with its type, and without control characters."""
    return [
        f"setting {key}: {json.dumps(value, ensure_ascii=not str(value).isprintable())}"
        for key, value in settings.items()
    ]


def _value(text: str) -> bool | int | float | str:
    if text.lower() in ("true", "false"):
        return text.lower() == "true"
    if _REAL.fullmatch(text):
        return int(text) if _INTEGER.fullmatch(text) else float(text)
    return text[1:-1] if re.fullmatch(r"\".*\"|'.*'", text) else text

"""The spellings of a person's key, as in PersonKeys.java. person-keys.json tests both."""

import re
import unicodedata

# As in MissingValues.java
_MARKERS = {
    *("?", "na", "n/a", "n.a.", "n.a", "n/d", "n.d.", "k.a.", "#n/a", "#na", "#nv", "#n/d", "<na>"),
    *("nan", "-nan", "nat", "null", "(null)", "<null>", "[null]", "\\n", "none", "nil", "missing"),
    *("unknown", "undefined", "(blank)", "not available", "-", "--", "---", "\u2013", "\u2014"),
    *(".", "..", "...", "#div/0!", "#value!", "#ref!", "#name?", "#num!", "#null!"),
}
# U+3000 is the last of Unicode's spaces
_PADDING = "".join(filter(str.isspace, map(chr, range(0x3001)))) + "\0\ufeff\u200b"
# Without leading zeros, which make a code
_WHOLE = re.compile(r"[-+]?(0|[1-9]\d*)([.,]0*)?|[-+]?\d\.\d+[eE][-+]?\d+", re.ASCII)
# Larger whole numbers are not all doubles
_EXACT = 1e15
# A final ".0", zeros that lead a number, and a dash or underscore next to a letter
_DECORATION = re.compile(r"\.0*$|(?<![0-9])0+(?=[0-9])|(?<=[^\W\d_])[-_]|[-_](?=[^\W\d_])")


def canonical(text: str) -> str:
    """Is equal for spellings that surely mean one person."""
    key = unicodedata.normalize("NFC", text.strip(_PADDING))
    if key.lower() in ("true", "false"):
        return key.lower()
    if _WHOLE.fullmatch(key):
        value = float(key.replace(",", "."))
        if value.is_integer() and abs(value) < _EXACT:
            return str(int(value))
    return key


def alike(key: str) -> str:
    """Is equal for keys that may mean one person.

    They are not merged: in a unit of two persons, one could replace the other's row, and so move
    a sum by two clipping norms.
    """
    return _DECORATION.sub("", "".join(key.lower().split()))


def is_marker(key: str) -> bool:
    """Whether it stands for a missing value."""
    return key.lower() in _MARKERS

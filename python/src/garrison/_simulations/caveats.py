"""Keeps the red teams of a comparison from repeating each other's caveats."""

import re
from typing import Any, TextIO

# A note, or a line that is a sentence. A warning may be a finding about each of two defences.
_CAVEAT = re.compile(r"(note|gradients): .*|[A-Z][a-z]* .*\.")


class WithoutRepeats:
    """A stream that drops the caveats in `earlier`, and collects the others."""

    def __init__(self, stream: TextIO, earlier: set[str]) -> None:
        self._stream, self._earlier = stream, frozenset(earlier)
        self._all = earlier
        self._owes_break = False

    def write(self, text: str) -> int:
        line = text.removesuffix("\n")
        # `print` writes a line's break apart from its text
        is_dropped = line in self._earlier or (self._owes_break and text == "\n")
        self._owes_break = text in self._earlier
        if _CAVEAT.fullmatch(line):
            self._all.add(line)
        return len(text) if is_dropped else self._stream.write(text)

    def __getattr__(self, name: str) -> Any:
        return getattr(self._stream, name)

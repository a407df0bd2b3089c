#!/usr/bin/env python3
"""vocabulary.py COMMIT: refuses unusual words in the source files added since that commit.

Names count only where they are declared, since new code must be able to use older code.
"""

import re
import subprocess
import sys
from pathlib import Path

ESTABLISHED_TERMS = "SQUARES|SIGNIFICANT|RECENT|FREQUENT|COMMON"
RULES = {
    rf"(?<![\w.])_?(MOST|LEAST|FEWEST)_(?!{ESTABLISHED_TERMS})\w+(?=(: [^=\n]+)? ?=(?!=))": (
        "begin the name with MAX_ or MIN_"
    ),
    r"\b(one|some)(, \w+)*\)? ->|\blambda (one|some)\b": "name the parameter after what it holds",
    r"\b(One|Any|Immutable, any)[\s*]+thread\.": 'write "Not thread-safe." or "Thread-safe."',
    r"(\bdef|\w>+) doubts\b": "call them warnings",
    r"\bmain\(String(\[\]|\.\.\.) words\)": "call the parameter args",
}
# An overriding method cannot choose its name.
OVERRIDE = re.compile(r"@Override\s[^(]*\Z")
# These files quote the refused words, or were written for an earlier release.
EXEMPT = re.compile(r"^\.ci/(tests/test_)?vocabulary\.py$|/releases/")


def git_files(command: str, *args: str) -> list[str]:
    return subprocess.check_output(["git", command, "-z", *args], text=True).split("\0")[:-1]


def identity(name: str) -> str:
    """A Java file is known by its name, in whichever module and package."""
    return Path(name).name if name.endswith(".java") else name


def added_sources(commit: str) -> list[Path]:
    # Git takes a file for a new one if it has changed much and moved.
    earlier = {identity(name) for name in git_files("ls-tree", "-r", "--name-only", commit)}
    added = git_files("diff", "--name-only", "-M", "-l10000", "--diff-filter=A", commit)
    untracked = git_files("ls-files", "--others", "--exclude-standard")
    return [
        Path(name)
        for name in added + untracked
        if name.endswith((".java", ".py", ".sh"))
        and not EXEMPT.search(name)
        and identity(name) not in earlier
    ]


def findings(file: Path) -> list[str]:
    text = file.read_text(encoding="utf-8")
    found = []
    for pattern, remedy in RULES.items():
        for match in re.finditer(pattern, text):
            if not OVERRIDE.search(text, 0, match.start()):
                line = text.count("\n", 0, match.start()) + 1
                found.append(f"{file}:{line}: {match[0]!r}: {remedy}")
    return found


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    sys.exit("\n".join(line for file in added_sources(sys.argv[1]) for line in findings(file)) or 0)

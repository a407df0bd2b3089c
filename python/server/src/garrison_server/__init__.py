"""Garrison as pip installs it. Its folders are the tarball's, without the manual."""

import os
import signal
import sys
from pathlib import Path


def main() -> None:
    """Becomes bin/garrison, so that signals and the exit status are that program's own."""
    # Python ignores these two, and a program that replaces it would inherit that
    for number in signal.SIGPIPE, signal.SIGXFSZ:
        signal.signal(number, signal.SIG_DFL)
    command = Path(__file__).parent / "bin/garrison"
    os.execv(command, [str(command), *sys.argv[1:]])

"""What a member should see although nothing is wrong."""

import logging
import sys


def note(text: str) -> None:
    """Prints it, since logging hides notes by default. What silences warnings silences it too."""
    if logging.getLogger("garrison").isEnabledFor(logging.WARNING):
        print(f"note: {text}", file=sys.stderr)

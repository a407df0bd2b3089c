"""Decides whether rows stay in PyTorch's memory, or are copied to the JVM's heap."""

import os
from typing import Any

from garrison._errors import GarrisonError

# A card's kernels take longer to start than shorter rows take to copy
_LONG_ON_CARD = 2**16


def keeps_rows(device: Any, length: int, gains_on_cpu: bool = False) -> bool:
    """The JVM's kernels make fewer passes than PyTorch's, so a processor seldom gains."""
    asked = os.environ.get("GARRISON_ROWS", "")
    if asked not in ("", "device", "heap"):
        raise GarrisonError("GARRISON_ROWS: expected device or heap; correct it, or unset it")
    # Others may lack float64, as Apple's `mps` does
    if device.type not in ("cpu", "cuda"):
        return False
    if asked:
        return asked == "device"
    return gains_on_cpu if device.type == "cpu" else length >= _LONG_ON_CARD

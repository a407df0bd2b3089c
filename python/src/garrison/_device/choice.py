"""Decides whether rows stay in PyTorch's memory, or are copied to the JVM's heap."""

import os
from collections.abc import Mapping
from typing import Any

from garrison._errors import GarrisonError

# A card's kernels take longer to start than shorter rows take to copy
_LONG_ON_CARD = 2**16
# Shorter rows are copied within a processor's cache
_LONG_ON_CPU = 2**20
_PLAIN_RULES = "average", "krum", "multi-krum"
_FURTHER_PASSES = "pre_aggregators", "worker_momentum", "attack"


def has_few_passes(options: Mapping[str, Any]) -> bool:
    """Whether a run with these options only measures and averages its rows, or calls a function."""
    rule = options.get("aggregator")
    is_plain = callable(rule) or (isinstance(rule, str) and rule in _PLAIN_RULES)
    return is_plain and not any(map(options.get, _FURTHER_PASSES))


def keeps_rows(device: Any, length: int, few_passes: bool = False) -> bool:
    """The JVM's kernels make fewer passes than PyTorch's, so a processor gains only the copies."""
    asked = os.environ.get("GARRISON_ROWS", "")
    if asked not in ("", "device", "heap"):
        raise GarrisonError("GARRISON_ROWS: expected device or heap; correct it, or unset it")
    # Others may lack float64, as Apple's `mps` does
    if device.type not in ("cpu", "cuda"):
        return False
    if asked:
        return asked == "device"
    if device.type == "cpu":
        return few_passes and length >= _LONG_ON_CPU
    return length >= _LONG_ON_CARD

"""Tells a model's state from its weights.

Counters and running statistics are no gradients, and would dominate the distances of a rule.
"""

import logging
import re
from collections.abc import Iterable, Mapping
from typing import Any

import numpy as np
from numpy.typing import NDArray

from garrison._errors import GarrisonError

LOG = logging.getLogger("flwr")
# PyTorch's and Keras's, as in NamedTensors.java
_KNOWN = re.compile(r"(running_(mean|var)|moving_(mean|variance)(:\d+)?)$")


class Statistics:
    """Integer arrays, those with known names, and those that the user lists."""

    # Pickles of earlier releases lack it
    _taker = "the strategy"

    def __init__(self, listed: Iterable[str | int] | None, taker: str = "the strategy") -> None:
        if isinstance(listed, str) or not isinstance(listed, Iterable | None):
            raise GarrisonError(f"state: expected a list of names or positions, got {listed!r}")
        self._listed = [] if listed is None else list(listed)
        self._may_warn = listed is None
        self._taker = taker

    def names(self, model: Mapping[str, NDArray[Any]]) -> list[str]:
        """Warns once if neither the arrays' names nor the user can have told them apart."""
        listed = {_name(key, list(model)) for key in self._listed}
        numbered = all(re.fullmatch(r"[A-Za-z_]*\d+", name) for name in model)
        if self._may_warn and numbered and len(model) > 1:
            self._may_warn = False
            LOG.warning(
                "the arrays are only numbered, so the rule takes any running statistics for"
                " weights, and may then keep an attacker; give %s their positions as"
                " state=[...], or state=[] if the model has none",
                self._taker,
            )
        return [
            name
            for name, array in model.items()
            if name in listed or array.dtype.kind != "f" or is_statistic(name)
        ]


def is_statistic(name: str) -> bool:
    return _KNOWN.search(name) is not None


def _name(key: Any, names: list[str]) -> str:
    if isinstance(key, str) and key in names:
        return key
    if isinstance(key, int | np.integer) and not isinstance(key, bool) and 0 <= key < len(names):
        return names[int(key)]
    raise GarrisonError(
        f"state: the model has no array {key!r}; give positions from 0 to {len(names) - 1},"
        f" or names like {names[:3]}"
    )

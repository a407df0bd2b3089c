"""Notices state that copying a user's function or object does not capture."""

import sys
from collections.abc import Callable
from typing import Any

import numpy as np
from numpy.typing import NDArray

from garrison._bridge.fingerprints import variables
from garrison._bridge.rows import floats
from garrison._errors import GarrisonError

# A prime, so that the checks do not always meet the same trial of a search
_FIRST, _EVERY = 8, 53
# A GPU may add in another order at each call
_ROUNDING = 1e-4
_SHARED = "changes, and trials and runs share it; if results depend on it, scores are wrong"
_REMEDY = "keep all state in the attributes of an object, which Garrison copies"

Result = tuple[Any, bytes]
"""The array or tensor that a call returned, and the state after it."""


class HiddenStateCheck:
    """Checks some of the calls, by the variables that they change and by repeating them.

    A log alone changes a variable, and a random choice alone changes the result. So each of the
    two signs gets a warning, and only both together a refusal.
    """

    def __init__(self, name: str, part: Any) -> None:
        self._name, self._part = name, part
        self.is_on = True
        self._calls = {False: 0, True: 0}
        self._said: set[str] = set()
        self._before: dict[str, bytes] | None = None

    def around(self, call: Callable[[], Result], *, may_repeat: bool, in_run: bool) -> Result:
        """Makes a call. Outside a run, the user may change variables between two calls."""
        if not self._is_due(may_repeat):
            return call()
        before, generators = variables(self._part)
        result = call()
        after, generators_after = variables(self._part)
        changed = _changed(before, after)
        drew = generators != generators_after
        if may_repeat and not drew and _differ(floats(result[0]), floats(call()[0])):
            if changed:
                raise GarrisonError(
                    f"{self._name}: remembers earlier calls in `{changed}`, so trials and runs"
                    f" would disturb each other; {_REMEDY}"
                )
            self._warn("gave two results for the same rows; unless it is random, scores are wrong")
        if in_run:
            self._before = before if self._before is None else self._before
            changed = changed or _changed(self._before, after)
            if drew:
                self._warn("draws from a generator that runs share, so a seed will not repeat one")
        if changed:
            self._warn(f"`{changed}` {_SHARED}")
        return result

    def watch(self, call: Callable[[], Any], remedy: str) -> Any:
        """Makes a call whose result cannot be compared."""
        if not self._is_due(False):
            return call()
        before, result = variables(self._part)[0], call()
        if changed := _changed(before, variables(self._part)[0]):
            self._warn(f"`{changed}` {_SHARED}", remedy)
        return result

    def _is_due(self, may_repeat: bool) -> bool:
        if not self.is_on:
            return False
        self._calls[may_repeat] += 1
        return self._calls[may_repeat] <= _FIRST or self._calls[may_repeat] % _EVERY == 0

    def _warn(self, problem: str, remedy: str = _REMEDY) -> None:
        if problem not in self._said:
            self._said.add(problem)
            print(f"warn: {self._name}: {problem}; {remedy}", file=sys.stderr)


def _changed(before: dict[str, bytes], after: dict[str, bytes]) -> str | None:
    paths = (path for path in after if after[path] != before.get(path))
    return next((path.rpartition(".")[2] for path in paths), None)


def _differ(one: NDArray[np.float32], other: NDArray[np.float32]) -> bool:
    scale = np.abs(one[np.isfinite(one)]).max(initial=0)
    with np.errstate(over="ignore"):
        return one.shape != other.shape or not np.allclose(one, other, 0, _ROUNDING * scale, True)

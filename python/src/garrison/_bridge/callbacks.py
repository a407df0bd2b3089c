"""Answers the JVM's calls of the user's rules and pre-aggregators, from PythonPart.java."""

from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass
from typing import Any

import numpy as np
from numpy.typing import NDArray

from garrison._bridge.connection import Connection, Value
from garrison._bridge.decorators import decorated_code
from garrison._bridge.functions import Functions
from garrison._bridge.hidden_state import Result
from garrison._bridge.notes import Notes
from garrison._bridge.part import Part, Use
from garrison._bridge.rows import floats
from garrison._bridge.server_view import VIEWS, ServerViews
from garrison._errors import GarrisonError, NotEnoughRows

Seeded = Callable[[int], AbstractContextManager[None]]
_REQUESTS = {
    "remembers",
    "merges",
    "rows-for",
    "views",
    "begin-trial-run",
    "end-trial-run",
    "rule",
    "pre-aggregate",
}


@dataclass(frozen=True)
class Callbacks:
    functions: Functions
    seeded: Seeded | None = None
    """Seeds the global generators for one call. Only a run has it."""
    are_trials: bool = False
    """Whether an `Attack` makes the calls."""
    views: ServerViews | None = None
    """Shows the server to the parts that ask for it. Only a run has it."""

    def answer(self, request: str, jvm: Connection) -> bool:
        """False if the request is of another kind."""
        is_trial = request.startswith("trial-")
        request = request.removeprefix("trial-")
        if request not in _REQUESTS:
            return False
        part = self.functions.part(jvm.read_text())
        match request:
            case "remembers":
                jvm.write(self.seeded is not None and part.snapshots is not None)
            case "merges":
                jvm.write(hasattr(part.given, "rows_for"))
            case "rows-for":
                jvm.write(_rows_for(part, jvm.read_int()))
            case "views":
                self._check_views(part)
                jvm.write(*(name in self._asked_views(part) for name in VIEWS))
            case "begin-trial-run":
                part.begin_trial_run()
                jvm.write(0)
            case "end-trial-run":
                part.end_trial_run()
                jvm.write(0)
            case _:
                self._apply(part, jvm, is_rule=request == "rule", is_trial=is_trial)
        return True

    def call(self, part: Part, use: Use, memory: bytes, seed: int, step: int | None) -> Result:
        if (seeded := self.seeded) is None:
            return part.in_trial(use) if self.are_trials else part.in_own_loop(use)

        def with_seed(function: Any) -> NDArray[np.float32]:
            with seeded(seed):
                return use(function)

        return part.in_run(with_seed, memory, step)

    def _check_views(self, part: Part) -> None:
        # A decorator may supply them, which only a call shows
        if self.views is None and part.view_parameters and not decorated_code(part.given):
            raise _lacks_view(part, min(part.view_parameters))

    def _asked_views(self, part: Part) -> set[str]:
        return set() if self.views is None else part.views

    def _views(self, part: Part, jvm: Connection, step: int) -> AbstractContextManager[Any]:
        if self.views is None or not part.views:
            return nullcontext({})
        return self.views.during_call(part.name, jvm, step)

    def _apply(self, part: Part, jvm: Connection, is_rule: bool, is_trial: bool) -> None:
        step, seed, length, f = (jvm.read_int() for _ in range(4))
        if not part.is_in_trial_run:
            part.exposure.begin_call(step, is_trial=is_trial)
        workers = jvm.read_ints()
        rows, memory = read_with_memory(jvm, len(workers), length)
        reason = "left no row"
        notes = Notes(workers)

        def use(function: Any) -> NDArray[np.float32]:
            nonlocal reason
            offered = {"f": f, "workers": list(workers), **views}
            asked = part.keywords | self._asked_views(part)
            try:
                # Attacks send huge values on purpose
                with np.errstate(over="ignore", invalid="ignore"), notes.collecting():
                    result = function(rows.copy(), **{k: offered[k] for k in asked})
            except NotEnoughRows as error:
                reason = str(error)
                return rows[:0]
            except TypeError as error:
                if self.views is None and (name := _missing_view(part, error)):
                    raise _lacks_view(part, name) from error
                raise
            return (_row if is_rule else _matrix)(part.name, result, rows).copy()

        def checked(function: Any) -> NDArray[np.float32]:
            values = length if is_rule else rows.size
            return part.unwritten.around(lambda: use(function), values, rows)

        try:
            with self._views(part, jvm, step) as views:
                result, memory = self.call(part, checked, memory, seed, step)
        except Exception as error:
            # A rule may not expect a trial's attack, or the rows of a rate that is far too high
            if isinstance(error, GarrisonError) or not part.is_in_trial_run:
                raise
            jvm.write("failed", f"{part.name}: {type(error).__name__}: {error}")
            return
        if not len(result):
            write_with_memory(jvm, ["rows", f"{part.name}: {reason}"], result, memory)
        elif is_rule:
            write_with_memory(jvm, [*notes.message, "ok"], result, memory)
        else:
            senders = [workers[k] for k in _origins(part, result, rows)]
            write_with_memory(jvm, [*notes.message, "ok", senders], result, memory)


def _lacks_view(part: Part, name: str) -> GarrisonError:
    return GarrisonError(
        f"{part.name}: asks for `{name}`, and your own loop gives only rows; run it"
        " with garrison.simulate, or bind your own object with functools.partial"
    )


def _missing_view(part: Part, error: TypeError) -> str | None:
    """The view that a call lacked, if that is what Python's message says."""
    _, _, missing = str(error).partition("() missing ")
    return next((name for name in sorted(part.view_parameters) if f"'{name}'" in missing), None)


def read_with_memory(jvm: Connection, count: int, length: int) -> Result:
    """The end of a request from PythonMemory.java."""
    rows, memory = np.split(jvm.read_array(count * length + jvm.read_int()), [count * length])
    return rows.reshape(count, length), memory.astype("<u2").tobytes()


def write_with_memory(
    jvm: Connection, values: Sequence[Value], rows: NDArray[np.float32], memory: bytes
) -> None:
    """Two bytes make a float, since four could make a NaN. A pickle ignores the padding."""
    pairs = floats(np.frombuffer(memory + bytes(len(memory) % 2), "<u2"))
    jvm.write(*values, pairs.size, rows=[rows, pairs])


def _row(name: str, result: Any, rows: NDArray[np.float32]) -> NDArray[np.float32]:
    count, length = rows.shape
    if (shape := tuple(np.shape(result))) != (length,):
        raise GarrisonError(
            f"{name}: expected one row of shape ({length},) for {count} such rows, got"
            f" {type(result).__name__} of shape {shape}; reduce them along axis 0"
        )
    return floats(result)


def _matrix(name: str, result: Any, rows: NDArray[np.float32]) -> NDArray[np.float32]:
    count, length = rows.shape
    shape: tuple[int, ...] = () if result is None else floats(result).shape
    if shape != (0,) and (shape[1:] != (length,) or shape[0] > count):
        raise GarrisonError(
            f"{name}: expected up to {count} rows of length {length} from a pre-aggregator, got"
            f" {type(result).__name__} of shape {shape}; only the last in a list is the rule"
        )
    return floats(result)


def _rows_for(part: Part, n: int) -> int:
    count = part.given.rows_for(n)
    if not isinstance(count, int | np.integer) or not 0 <= int(count) <= n:
        raise GarrisonError(f"{part.name}: expected rows_for({n}) to be 0 to {n}, got {count!r}")
    return max(1, int(count))


def _origins(part: Part, result: NDArray[np.float32], rows: NDArray[np.float32]) -> Sequence[int]:
    """The given row whose worker each resulting one counts for."""
    most = _rows_for(part, len(rows)) if hasattr(part.given, "rows_for") else len(rows)
    if len(result) > most:
        raise GarrisonError(
            f"{part.name}: returned {len(result)} rows, but rows_for({len(rows)}) is {most};"
            " correct one of them"
        )
    if len(result) == len(rows):
        return range(len(rows))
    left, found = list(range(len(rows))), []
    for row in result:
        if (same := next((k for k in left if np.array_equal(rows[k], row)), None)) is None:
            if most < len(rows):
                return range(len(result))
            raise GarrisonError(
                f"{part.name}: made {len(result)} new rows of {len(rows)}, which the rule must know"
                " beforehand; give it a method rows_for(n) that returns their number"
            )
        left.remove(same)
        found.append(same)
    return found

"""Answers the JVM's calls of the user's rules and pre-aggregators, from PythonPart.java."""

from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

import numpy as np
from numpy.typing import NDArray

from garrison._bridge.carried_rows import CarriedRows
from garrison._bridge.connection import Connection
from garrison._bridge.decorators import decorated_code
from garrison._bridge.functions import Functions
from garrison._bridge.hidden_state import Result
from garrison._bridge.notes import Notes
from garrison._bridge.part import Part, Use
from garrison._bridge.server_view import VIEWS, ServerViews
from garrison._bridge.tensor_parts import copied, in_form
from garrison._errors import GarrisonError, NotEnoughRows

if TYPE_CHECKING:
    from garrison._device.memory import Memory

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
    memory: Memory | None = None
    """Holds the rows that do not travel."""
    device: Any = "cpu"
    """Of the tensors that a part gets if it asks for them."""

    def read_rows(self, part: Part, jvm: Connection, count: int, length: int) -> CarriedRows:
        return CarriedRows(jvm, (count, length), self.memory, self.device_of(part))

    def device_of(self, part: Part) -> Any:
        """None if the part takes arrays."""
        return self.device if part.takes_tensors else None

    def answer(self, request: str, jvm: Connection) -> bool:
        """False if the request is of another kind."""
        if self.memory is not None and self.memory.answer(request, jvm):
            return True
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

    def _views(
        self, part: Part, jvm: Connection, step: int, workers: Sequence[int]
    ) -> AbstractContextManager[Any]:
        if self.views is None or not part.views:
            return nullcontext({})
        weighed = workers if "weights" in part.views else ()
        return self.views.during_call(part.name, jvm, step, self.device_of(part), weighed)

    def _apply(self, part: Part, jvm: Connection, is_rule: bool, is_trial: bool) -> None:
        step, seed, length, f = (jvm.read_int() for _ in range(4))
        if not part.is_in_trial_run:
            part.exposure.begin_call(step, is_trial=is_trial)
        workers = jvm.read_ints()
        given = self.read_rows(part, jvm, len(workers), length)
        reason = "left no row"
        notes = Notes(workers, takes_exclusions=True)

        def use(function: Any) -> Any:
            nonlocal reason
            offered = {"f": f, "workers": list(workers), **views}
            if "weights" in offered:
                # The function may change them, and a check may call it again
                offered["weights"] = offered["weights"] * 1
            asked = part.keywords | self._asked_views(part)
            try:
                # Attacks send huge values on purpose
                with np.errstate(over="ignore", invalid="ignore"), notes.collecting():
                    result = function(given.copy(), **{k: offered[k] for k in asked})
            except NotEnoughRows as error:
                reason = str(error)
                return np.empty((0, length), np.float32)
            except TypeError as error:
                if self.views is None and (name := _missing_view(part, error)):
                    raise _lacks_view(part, name) from error
                raise
            return copied((_row if is_rule else _matrix)(part.name, result, given))

        def checked(function: Any) -> Any:
            values = length if is_rule else len(workers) * length
            return part.unwritten.around(lambda: use(function), values, given)

        try:
            with self._views(part, jvm, step, workers) as views:
                result, memory = self.call(part, checked, given.state, seed, step)
        except Exception as error:
            # A rule may not expect a trial's attack, or the rows of a rate that is far too high
            if isinstance(error, GarrisonError) or not part.is_in_trial_run:
                raise
            jvm.write("failed", f"{part.name}: {type(error).__name__}: {error}")
            return
        if not len(result):
            given.answer(jvm, ["rows", f"{part.name}: {reason}"], result, memory)
        elif is_rule:
            given.answer(jvm, [*notes.message, "ok"], result, memory)
        elif notes.has_exclusions:
            raise GarrisonError(
                f"{part.name}: only a rule can call exclude; a pre-aggregator returns fewer rows"
            )
        else:
            senders = [workers[k] for k in _origins(part, result, given)]
            given.answer(jvm, [*notes.message, "ok", senders], result, memory)


def _lacks_view(part: Part, name: str) -> GarrisonError:
    return GarrisonError(
        f"{part.name}: asks for `{name}`, and your own loop gives only rows; run it"
        " with garrison.simulate, or bind your own object with functools.partial"
    )


def _missing_view(part: Part, error: TypeError) -> str | None:
    """The view that a call lacked, if that is what Python's message says."""
    _, _, missing = str(error).partition("() missing ")
    return next((name for name in sorted(part.view_parameters) if f"'{name}'" in missing), None)


def _row(name: str, result: Any, given: CarriedRows) -> Any:
    """Returns a matrix with the one row."""
    count, length = given.shape
    if (shape := tuple(np.shape(result))) != (length,):
        raise GarrisonError(
            f"{name}: expected one row of shape ({length},) for {count} such rows, got"
            f" {type(result).__name__} of shape {shape}; reduce them along axis 0"
        )
    return in_form(result, given.device)[None]


def _matrix(name: str, result: Any, given: CarriedRows) -> Any:
    count, length = given.shape
    matrix: Any = None if result is None else in_form(result, given.device)
    shape: tuple[int, ...] = () if matrix is None else tuple(matrix.shape)
    if shape != (0,) and (shape[1:] != (length,) or shape[0] > count):
        raise GarrisonError(
            f"{name}: expected up to {count} rows of length {length} from a pre-aggregator, got"
            f" {type(result).__name__} of shape {shape}; only the last in a list is the rule"
        )
    return matrix


def _rows_for(part: Part, n: int) -> int:
    count = part.given.rows_for(n)
    if not isinstance(count, int | np.integer) or not 0 <= int(count) <= n:
        raise GarrisonError(f"{part.name}: expected rows_for({n}) to be 0 to {n}, got {count!r}")
    return max(1, int(count))


def _origins(part: Part, result: Any, given: CarriedRows) -> Sequence[int]:
    """The given row whose worker each resulting one counts for."""
    count = given.shape[0]
    most = _rows_for(part, count) if hasattr(part.given, "rows_for") else count
    if len(result) > most:
        raise GarrisonError(
            f"{part.name}: returned {len(result)} rows, but rows_for({count}) is {most};"
            " correct one of them"
        )
    if len(result) == count:
        return range(count)
    left, found = list(range(count)), []
    for row in result:
        if (same := next((k for k in left if (given.rows[k] == row).all()), None)) is None:
            if most < count:
                return range(len(result))
            raise GarrisonError(
                f"{part.name}: made {len(result)} new rows of {count}, which the rule must know"
                " beforehand; give it a method rows_for(n) that returns their number"
            )
        left.remove(same)
        found.append(same)
    return found

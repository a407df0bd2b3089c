"""The Java attacks on arrays."""

from collections.abc import Callable, Iterable, Sequence
from typing import Any

import numpy as np
from numpy.typing import NDArray

from garrison._bridge.adversary_view import forge
from garrison._bridge.connection import Connection
from garrison._bridge.functions import Functions, colludes
from garrison._bridge.lending import Lending
from garrison._bridge.rows import Rows, floats
from garrison._bridge.rule import Rule, median_statistics
from garrison._bridge.served import Served
from garrison._errors import GarrisonError


class Attack(Served):
    """An attack by f of n workers, named as on the command line: "little", "little,z:1.5".

    A colluding attack forges rows from the honest ones when it is called. One that searches, or
    otherwise adapts to the defence, needs `against`: a `Rule`, or the name or function for one.
    Its trials do not change that rule's memory. A local attack changes each attacker's own row,
    with `tamper`. Attacks that need the model, batches, messages or peers are refused here, and run
    in `simulate`. `spec` may also be your own colluding attack, which gets an `AdversaryView`.
    """

    _KIND = "attack"

    workers: tuple[int, ...]
    """The numbers of the rows that the last call forged."""

    delay: float
    """The seconds for which the attacker would hold back the row of the last `tamper`."""

    def __init__(
        self,
        spec: Any,
        n: int,
        f: int,
        *,
        against: Rule | str | Callable[..., Any] | None = None,
        seed: int = 0,
    ) -> None:
        if not (isinstance(spec, str) or colludes(spec)):
            raise GarrisonError(
                'spec: expected a name like "little", or an object with a method forge(view),'
                f" got {type(spec).__name__}"
            )
        self._against: Rule | None = None
        super().__init__(spec, n, f, seed)
        self.workers, self.delay = (), 0.0
        self._against = against if isinstance(against, Rule | None) else Rule(against, n, f)
        if self._against is not None:
            if self._against.n != n:
                raise GarrisonError(f"against: expected a rule for n={n}, got {self._against!r}")
            if self._against._jvm is not self._jvm:
                raise GarrisonError("against: that rule's JVM has ended; make a new Rule")

    def _answer(self, request: str, jvm: Connection) -> bool:
        if request == "forge":
            forge(jvm, self._callbacks(self._functions), self._answer, None)
            return True
        functions = Functions() if self._against is None else self._against._functions
        return self._callbacks(functions, are_trials=True).answer(request, jvm)

    @property
    def _lending(self) -> Lending:
        """The rule's, since the attack tries its rows there."""
        return (self._against or self)._own_lending

    @property
    def is_local(self) -> bool:
        """Whether the attack works through `tamper`."""
        return self._is_local

    def __call__(self, honest: Iterable[Any], workers: Sequence[int] | None = None) -> Any:
        """The f forged rows for up to n - f honest ones. The arguments are a `Rule`'s.

        Rows in one array or tensor give one, and any others give a list. Each call is one step.
        The attackers have the lowest numbers that no honest row has.
        """
        if self.is_local:
            raise GarrisonError(
                f"{self.spec}: changes an attacker's own row, and sees no others; call tamper(row)"
            )
        given, ids = self._read(honest, workers)
        if len(ids) > self.n - self.f:
            raise GarrisonError(
                f"{self.spec}: expected at most n - f = {self.n - self.f} honest rows,"
                f" got {len(ids)}"
            )
        liars = sorted(set(range(len(ids) + self.f)) - set(ids))[: self.f]
        with self._turn():
            if self._against is not None:
                # Each time, since loading a state gives either of them a new number
                with self._jvm.call("aim", self._id, self._against._id):
                    pass
            self.workers, forged = self._step(given, ids, liars)
        return given.several(forged, median_statistics(given))

    def tamper(
        self,
        row: Any,
        attacker: int = 0,
        *,
        step: int | None = None,
        statistics: NDArray[np.float32] | None = None,
    ) -> Any:
        """What an attacker, from 0 to f - 1, sends in place of its row. None stands for nothing.

        Each call is that attacker's next step, unless `step` says which. If the model's running
        statistics are not part of the row, pass them as `statistics`, which is changed in place.
        """
        if not self.is_local:
            raise GarrisonError(
                f"{self.spec}: forges rows from the honest ones; call it with those"
            )
        if attacker not in range(self.f):
            raise GarrisonError(f"attacker: expected 0 to f - 1 = {self.f - 1}, got {attacker!r}")
        if step is not None and not 0 <= step < 2**48:
            raise GarrisonError(f"step: expected 0 to 2^48 - 1, got {step}")
        given = Rows([row])
        reported = [given.statistics[0], floats([] if statistics is None else statistics)]
        count = sum(part.size for part in reported)
        request = -1 if step is None else step, count, [given.length + count], [1], [attacker]
        with (
            self._turn(),
            self._jvm.call("call", self._id, *request, rows=given.weights[0] + reported) as answer,
        ):
            sent, self.delay = answer.read_int(), answer.read_int() / 1e9
            values = answer.read_array(given.length + count)
        weights, within, apart = np.split(values, [given.length, given.length + reported[0].size])
        if statistics is not None:
            statistics[...] = apart.reshape(statistics.shape)
        return given.one(weights, within) if sent else None

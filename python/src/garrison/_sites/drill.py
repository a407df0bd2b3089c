"""Makes a site lie, with one of the local attacks in Java."""

import time
from collections.abc import Iterable

from garrison._bridge.attack import Attack
from garrison._errors import GarrisonError
from garrison._sites.network.codecs import Vector
from garrison._sites.network.vectors import joined
from garrison._sites.task import Task


def local_attack(spec: str, seed: int = 0) -> Attack:
    attack = Attack(spec, n=1, f=1, seed=seed)
    if not attack.is_local:
        raise GarrisonError(
            f"local_attack: {spec} needs the other sites' proposals; take a local attack, like"
            " blind-inversion,factor:100"
        )
    return attack


class Drill:
    """As at a Java site, it acts after the transforms and before the codec."""

    def __init__(self, spec: str, task: Task) -> None:
        self._task = task.message
        self._attack = local_attack(spec, (self._task.seed + self._task.seat) % 2**63)

    def forge(
        self, step: int, proposal: Iterable[Vector], state: Iterable[Vector]
    ) -> tuple[list[Vector], list[Vector]] | None:
        """The proposal and statistics to send instead, or None for no proposal."""
        statistics = joined(state, self._task.state_size)
        honest = joined(proposal, self._task.dimension)
        forged = self._attack.tamper(honest, step=step, statistics=statistics)
        time.sleep(self._attack.delay)
        return None if forged is None else ([forged], [statistics])

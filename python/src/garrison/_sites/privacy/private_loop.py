"""DP-SGD at a site: it charges the ledger, samples, adds the noise, and sends nothing else."""

import logging
import math
import time
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, closing, contextmanager
from typing import Protocol

import numpy as np
from numpy.typing import NDArray

from garrison._errors import GarrisonError
from garrison._sites.loop import Loop
from garrison._sites.model.layout import Tensors
from garrison._sites.model.names import listed
from garrison._sites.network import wire
from garrison._sites.privacy import noise
from garrison._sites.privacy.budget_guard import REMEDY, BudgetGuard
from garrison._sites.privacy.groups import Groups, check_unit
from garrison._sites.privacy.ledger import open_ledger
from garrison._sites.round import Round
from garrison._sites.site import Site
from garrison._sites.stages import Poisson, PrivateGradient
from garrison._sites.storage.home import Home
from garrison._sites.task import Task

LOG = logging.getLogger("garrison")


class Learner(Protocol):
    """A model with its examples."""

    rows: int
    places: dict[str, slice]
    """Where each trained weight is in a sum. Tied weights have the same place."""

    def load(self, tensors: Tensors) -> None: ...

    def clipped_sum(self, rows: Sequence[int], clip: float) -> NDArray[np.float64]:
        """Each row adds at most the norm `clip`, and does not change what the others add."""


class PrivateLoop(Loop):
    """No decision here depends on an example."""

    is_private = True

    def __init__(
        self, learner: Learner, groups: object = None, origins: Sequence[int] | None = None
    ) -> None:
        """`origins` has, for each row, the first row that is the same example."""
        self._learner = learner
        self._groups = None if groups is None else Groups(groups, learner.rows)
        copies = Groups(origins, learner.rows) if origins else None
        if self._groups and origins:
            self._groups.check_copies(origins)
        self._sampled = self._groups or copies
        self.rows = len(copies) if copies else learner.rows
        self.units = len(self._sampled) if self._sampled else learner.rows

    def train(self, site: Site) -> None:
        with closing(site._rounds(self)) as rounds:
            for asked in rounds:
                self.answer(asked)
        if site.tensors:
            self._learner.load(site.tensors)

    @contextmanager
    def using(self, home: Home) -> Iterator[None]:
        with ExitStack() as stack:
            if home.has_budget():
                ledger = stack.enter_context(open_ledger(home.path))
                home.mark_budget()
                self.budget = BudgetGuard(home, ledger)
                if not home.limits.evaluate_only:
                    check_unit(ledger.account.group, self._groups)
                    self.budget.warn_of_delta(self.units)
                    if ledger.account.group:
                        LOG.info("training groups by %s: %d", ledger.account.group, self.units)
            else:
                LOG.warning("the server decides the privacy loss; give Site a privacy_budget")
            yield

    def accept(self, task: Task) -> None:
        if not task.pipeline.is_private:
            raise GarrisonError(
                "the site trains privately, and the task has no privacy; the server needs --privacy"
            )
        places = self._learner.places
        sent = [places.get(task.layout.names.get(name, name)) for name in task.layout.weights]
        if kept := [name for name, place in places.items() if place not in sent]:
            raise GarrisonError(
                f"the site trains {listed(kept)}, which the server does not, and privacy does not"
                " cover local layers; share or freeze them"
            )
        if self.budget:
            self.budget.accept(task)

    def remark(self, task: Task) -> str:
        return self.budget.remark(task) if self.budget and not task.evaluate_only else ""

    def answer(self, asked: Round) -> None:
        """Sends one noised gradient, or the decrease over the local steps of plain SGD."""
        task, tensors = asked._answer.task, asked.tensors
        steps = asked.local_steps or 1
        factor = (asked.learning_rate or 0) if asked.local_steps else 1
        if steps < 1 or not 0 <= factor < math.inf:
            raise wire.violation("local steps or a learning rate out of range")
        if self.budget and not self.budget.charge(task, steps):
            asked._answer.leave(self.budget.why_spent(task, steps), REMEDY)
        # The server's parameters may be anything
        with np.errstate(all="ignore"):
            update = factor * self._gradient(task, tensors)
            for _ in range(steps - 1):
                update += factor * self._gradient(task, self._moved(tensors, update))
            asked._answer.send_vector(self._in_servers_order(task, update))

    def _gradient(self, task: Task, tensors: Tensors) -> NDArray[np.float64]:
        start = time.monotonic()
        rate, stage = task.pipeline[Poisson].rate, task.pipeline[PrivateGradient]
        self._learner.load(tensors)
        rows = self._sampled.sample(rate) if self._sampled else noise.sample(self.units, rate)
        total = self._learner.clipped_sum(rows, stage.clip)
        noise.add_noise(total, stage.noise * stage.clip)
        declared = self.budget.ledger.account.rows if self.budget else 0
        total /= rate * declared if declared else stage.divisor
        if self.budget:
            self.budget.await_answer_time(start)
        return total

    def _moved(self, tensors: Tensors, decrease: NDArray[np.float64]) -> Tensors:
        return {
            name: np.asarray(tensors[name] - decrease[place].reshape(tensors[name].shape), "f4")
            for name, place in self._learner.places.items()
            if name in tensors
        }

    def _in_servers_order(self, task: Task, update: NDArray[np.float64]) -> NDArray[np.float32]:
        """A weight that the server lists twice gets the same noise, and a frozen one zeros."""
        parts = []
        for tensor in task.message.tensors:
            if not tensor.state:
                place = self._learner.places.get(task.layout.names.get(tensor.name, tensor.name))
                parts.append(update[place] if place else np.zeros(math.prod(tensor.shape)))
        return np.concatenate(parts, dtype=np.float32)

"""Holds a server to a home's privacy budget, as BudgetGuard.java does."""

import logging
import math
import sys
import time

from garrison._errors import GarrisonError
from garrison._sites.privacy.ledger import Ledger
from garrison._sites.privacy.logged_charges import checked_run_costs
from garrison._sites.stages import Poisson, PrivateGradient
from garrison._sites.storage.home import Home
from garrison._sites.storage.limits import Exhausted
from garrison._sites.task import AWAIT_RESULT, Task

LOG = logging.getLogger("garrison")
REMEDY = "join with evaluate_only=True to get the final model"


class BudgetGuard:
    """No decision here depends on an example."""

    def __init__(self, home: Home, ledger: Ledger) -> None:
        self._home, self.ledger = home, ledger
        self._run_costs = checked_run_costs(home, ledger.account)
        self._cap = home.limits.budget_per_run
        self._was_late = False

    def warn_of_delta(self, units: int) -> None:
        account = self.ledger.account
        if account.delta * units > 0.1:
            LOG.warning(
                "delta:%g is not far below one over this site's %d %s, so the guarantee allows some"
                " of them to be revealed; choose delta:1e-%d or less",
                account.delta,
                units,
                "groups" if account.group else "rows",
                1 + math.ceil(math.log10(units)),
            )

    def accept(self, task: Task) -> None:
        if task.steps_left() == 0 or self.awaits_result(task):
            return
        self.check_left(task, REMEDY)
        planned = task.steps_left() or 1
        # A run that has begun goes on up to the cap, though repeated steps have made it dearer
        needed = 1 if task.run in self._run_costs else min(planned, self._affordable(task))
        if self._within_cap(task, _each(task)) < needed:
            share = self._run_share(task) + planned * self._share(task, _each(task))
            raise GarrisonError(
                f"the run would spend {_percent(share)} of the site's privacy budget, and"
                f" budget_per_run allows {self._cap}%; the server needs more noise or fewer steps"
            )

    def check_left(self, task: Task, remedy: str) -> None:
        """Raises unless the whole budget allows one more step."""
        if self._affordable(task):
            return
        if self.ledger.account.gradients:
            raise Exhausted(f"{self.why_spent(task)}; {remedy}")
        raise GarrisonError(
            f"one step would exceed the site's privacy budget {self.ledger.account.budget()};"
            " the server needs more noise or a lower rate"
        )

    def awaits_result(self, task: Task) -> bool:
        """Whether the site has given all that it can to this run, and only waits for its model."""
        may_wait = AWAIT_RESULT in task.message.features and not task.evaluate_only
        return may_wait and task.run in self._run_costs and not self._steps_left(task)

    def price(self, task: Task) -> list[str]:
        """Lines for the member."""
        if not task.pipeline.is_private:
            return []
        account = self.ledger.account
        bounds = self._steps_left(task), task.steps_left(), self._home.updates_left()
        steps = min(bound for bound in bounds if bound is not None)
        share = steps * self._share(task, _each(task)) if steps else 0
        left = 1 - account.share_of(account.spent) - share
        lines = [
            f"privacy: this run will spend {_percent(share)} of your privacy budget in {steps}"
            f" steps, if the server keeps to its plan; {_percent(left)} will be left",
            f"budget: {account.budget()} protects each {account.unit or 'row'}, and is never"
            " refilled",
        ]
        if (planned := task.steps_left()) != steps and not task.evaluate_only:
            plan = "no stated end" if planned is None else f"{planned} to go"
            lines.append(
                f"warning: the planned run does not fit: the site can make {steps} more steps, and"
                f" the run has {plan}"
            )
        return lines

    def remark(self, task: Task) -> str:
        if self.awaits_result(task):
            return "the site's privacy budget is spent for this run; it stays for the final model"
        left, planned = self._steps_left(task), task.steps_left()
        if planned is not None and planned <= left:
            return ""
        plan = "has no planned end" if planned is None else f"plans {planned}"
        return f"the site's privacy budget lasts for {left} more steps, and the run {plan}"

    def charge(self, task: Task, gradients: int) -> bool:
        """Pays for all gradients of an answer, or for none if it returns False."""
        before = self.ledger.account.spent
        if not (
            self._within_cap(task, gradients) and self.ledger.charge(*_mechanism(task), gradients)
        ):
            return False
        account = self.ledger.account
        self._run_costs[task.run] = self._run_costs.get(task.run, 0) + account.spent - before
        self._home.log.charges = {
            "gradients": account.gradients,
            "run-cost": self._run_costs[task.run],
        }
        return True

    def why_spent(self, task: Task, gradients: int | None = None) -> str:
        account = self.ledger.account
        if account.answers_left(*_mechanism(task), gradients or _each(task)):
            return f"the site's privacy budget is spent for this run, which may have {self._cap}%"
        return (
            f"the site's privacy budget is spent: it has used epsilon {account.epsilon_spent():.4f}"
            f" of {account.epsilon:g}, and one more step of this task would exceed that"
        )

    def await_answer_time(self, start: float) -> None:
        """Waits until a multiple of that time has passed since a value of `time.monotonic`."""
        if not (fixed := self._home.limits.answer_time):
            return
        if (took := time.monotonic() - start) > fixed and not self._was_late:
            self._was_late = True
            LOG.warning(
                "a gradient or the final scoring took %.3f s, which is over answer_time, and the"
                " server can see that; raise it",
                took,
            )
        time.sleep(fixed - (time.monotonic() - start) % fixed)

    def _steps_left(self, task: Task) -> int:
        return min(self._affordable(task), self._within_cap(task, _each(task)))

    def _affordable(self, task: Task) -> int:
        return self.ledger.account.answers_left(*_mechanism(task), _each(task))

    def _within_cap(self, task: Task, gradients: int) -> int:
        if not self._cap:
            return sys.maxsize
        return max(0, int((self._cap / 100 - self._run_share(task)) / self._share(task, gradients)))

    def _share(self, task: Task, gradients: int) -> float:
        return self.ledger.account.share_of_answer(*_mechanism(task), gradients)

    def _run_share(self, task: Task) -> float:
        return self.ledger.account.share_of(self._run_costs.get(task.run, 0))


def _mechanism(task: Task) -> tuple[float, float]:
    return task.pipeline[Poisson].rate, task.pipeline[PrivateGradient].noise


def _each(task: Task) -> int:
    return max(1, int(task.message.local_steps))


def _percent(share: float) -> str:
    return f"{max(0, share):.1%}".replace(".0%", "%")

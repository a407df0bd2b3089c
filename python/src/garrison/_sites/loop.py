"""The code that computes a site's updates, as far as the member's limits concern it."""

from contextlib import AbstractContextManager, nullcontext

from garrison._errors import GarrisonError
from garrison._sites.privacy.budget_guard import BudgetGuard
from garrison._sites.stages import Poisson
from garrison._sites.storage import limits
from garrison._sites.storage.home import Home
from garrison._sites.storage.limits import Exhausted
from garrison._sites.task import Task


class Loop:
    """A member's own loop, of which the package sees only the results.

    A subclass stands for a loop of this package.
    """

    is_private = False
    """Whether it carries out the private stages, and charges the home's budget."""
    rows: int | None = None
    """How many examples it trains on."""
    units = 0
    """How many rows or groups a private loop samples from."""
    budget: BudgetGuard | None = None
    """Set by `using`, if the loop charges one."""

    def using(self, home: Home) -> AbstractContextManager[None]:
        """Around all runs, while the site holds the home."""
        return nullcontext()

    def remark(self, task: Task) -> str:
        """A warning about an accepted task, for the member and the operator."""
        return ""

    def accept(self, task: Task) -> None:
        """Raises GarrisonError to refuse a task. The server gets the message."""


def check_home(loop: Loop, home: Home) -> None:
    """Refuses limits that cannot be enforced on this loop, or that its data miss."""
    if home.limits.evaluate_only:
        return
    if home.has_budget() and not loop.is_private:
        raise GarrisonError(
            f"{home.path} has a privacy budget, which cannot cover a loop of your own;"
            " train with garrison.torch.train_privately"
        )
    for name, least in ("min-batch", home.limits.min_batch), ("min-rows", home.limits.min_rows):
        if least and loop.rows is None:
            raise GarrisonError(
                f"{home.path / limits.FILE}: {name} cannot be enforced on a loop of your own;"
                " check it in that loop, and delete it from this file"
            )
        if loop.rows is not None and loop.rows < least:
            raise GarrisonError(f"{home.path}: {name} is {least}, but there are {loop.rows} rows")


def check_task(loop: Loop, home: Home, task: Task) -> None:
    if task.evaluate_only:
        return
    if task.pipeline.is_private and not loop.is_private:
        raise GarrisonError(
            "a loop of your own cannot carry out the stage private-gradient;"
            " train with garrison.torch.train_privately"
        )
    # Under a budget, a refusal must not tell the server anything about the number of rows
    if task.pipeline.is_private and not home.has_budget():
        least = home.limits.min_batch
        if task.pipeline[Poisson].rate * loop.units < least:
            raise GarrisonError(f"its batches are below this site's min-batch of {least}")
    if home.updates_left() == 0 and task.steps_left() != 0:
        raise Exhausted(
            f"this site has sent the {home.limits.max_steps} updates that its member allows;"
            " raise max_steps to go on"
        )
    loop.accept(task)

"""A site's part in one run: its decision on each task, and the run's end."""

import logging
import math
import shlex
import time
from collections import deque
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Any

from garrison._errors import GarrisonError
from garrison._sites.loop import Loop, check_task
from garrison._sites.model.labels import Labels
from garrison._sites.model.layout import Description
from garrison._sites.model.loading import load_into
from garrison._sites.network import wire
from garrison._sites.network.answers import Answers, notice
from garrison._sites.network.call import Call
from garrison._sites.network.identity import Identity
from garrison._sites.network.session import Session
from garrison._sites.notes import note
from garrison._sites.results import Results
from garrison._sites.round import Round
from garrison._sites.storage.home import Home
from garrison._sites.storage.limits import Exhausted
from garrison._sites.storage.origin import REMEDY
from garrison._sites.task import Task, hello

LOG = logging.getLogger("garrison")
_POLL = 0.2


class Redial(Exception):
    """The site hung up for an approval that has now come, or to join again as spent."""


class TaskRefused(GarrisonError):
    """The site refused a task, but might accept another."""


@dataclass(frozen=True)
class Contribution:
    """What a member has told its site to bring to a run."""

    tensors: Description | None
    examples: int
    scores: bool
    local_attack: str | None = None
    max_wait: float = math.inf
    labels: Labels = Labels()
    counts_examples: bool = False
    """Whether its answers may state the number of examples."""
    validates: bool = False


class Participant:
    def __init__(
        self, identity: Identity, home: Home, offer: Contribution, loop: Loop, results: Results
    ) -> None:
        self._identity, self._home, self._offer = identity, home, offer
        self._loop, self._results = loop, results
        self._offered = self._pending = self._accepted = self._refusal = ""
        self.awaits_result = False
        """Whether it last joined only for the final model, for lack of privacy budget."""
        self.session: Session | None = None
        """That of the latest call in which the site joined."""

    def join(self, call: Call) -> Iterator[Round]:
        call.send(hello(self._home.limits.evaluate_only, self._offer.validates))
        if (first := next(call.frames, None)) is None:
            return
        kind, message = wire.read_control(first)
        if kind != "task":
            raise wire.violation(f"{kind} before the task")
        if message.certificate:
            self._identity.store(message.certificate)
        task = self._check(message, call)
        if not self._is_approved() and not self._await_approval(task, call):
            # The call has ended, and this raises its status unless the run is complete
            deque(call.frames, maxlen=0)
            return
        if self._accepted != self._offered:
            self._accepted = self._offered
            self._home.log.add(task.run, "accepted", text=self._accepted)
            self._announce(task)
        examples, scores = self._disclosed(task)
        answers = Answers(task, call, self._home.log, self._offer.local_attack)
        budget = self._loop.budget
        self.awaits_result = bool(budget and budget.awaits_result(task))
        unit = budget.ledger.account.group if budget else ""
        answers.join(examples, scores, self._remark(task), unit, self.awaits_result)
        task.layout.receive_frozen(call.frames)
        self.session = Session(answers, self._home, self._results, scores, self._validates(task))
        seat = "to evaluate" if task.evaluate_only else f"in seat {message.seat} of {message.seats}"
        LOG.info("joined %s %s", self._identity.address, seat)
        yield from self.session.rounds(call.frames, lambda: self._return_if_spent(answers))

    def _return_if_spent(self, answers: Answers) -> None:
        if self.awaits_result:
            raise wire.violation("a step for a site whose privacy budget is spent")
        if (budget := self._loop.budget) and budget.awaits_result(answers.task):
            reason = budget.why_spent(answers.task)
            LOG.warning("%s; the site stays for the final model", reason)
            answers.leave_to_return(reason)
            raise Redial

    def has_final_model(self) -> bool:
        return bool(self.session and self.session.has_final_model)

    def finish(self, needs_model: bool = False) -> None:
        """After the server has said that the run is complete."""
        if self.session:
            outcome = "with" if self.has_final_model() else "without"
            if self.has_final_model() and not self.session.has_saved_it:
                outcome = "without saving"
            self._home.log.add(self.session.task.run, "complete", text=f"{outcome} the final model")
            self._home.approvals.forget(self._accepted)
        if self.has_final_model():
            self._score_final_model()
            if self._offer.tensors and self._offer.tensors.module is not None:
                load_into(self._offer.tensors.module, self._results.copy())
            return
        problem = (
            f"{self._identity.address}: NO FINAL MODEL: the run ended before its model arrived, so"
            f" what the site and its home hold may not be the final model; {REMEDY}"
        )
        if needs_model:
            raise GarrisonError(problem)
        LOG.error("%s", problem)

    def _score_final_model(self) -> None:
        start = time.monotonic()
        try:
            self._results.score_unless_done()
        except Exception:
            if not self._home.has_budget():
                raise
            # A server could make its model fail on one row, and see whether the site returns
            self._results.scores = {}
            LOG.exception("evaluate failed on the final model, so Site.scores is empty")
        if self._loop.budget:
            # The next call of a site that stays would show how long that took
            self._loop.budget.await_answer_time(start)

    def _check(self, message: Any, call: Call) -> Task:
        home, run = self._home, wire.printable(message.run, 32)
        try:
            task = Task(message, self._offer.tensors, home.limits.evaluate_only)
            if task.identity() != self._offered:
                self._offered = task.identity()
                home.log.add(run, "task", text="; ".join(self._describe(task)))
            self._offer.labels.check(message)
            check_task(self._loop, home, task)
        except GarrisonError as error:
            if self._refusal != str(error):
                self._refusal = str(error)
                home.log.add(run, "refused", text=self._refusal)
            call.send_last(notice(home.log, run, "refused", reason=self._refusal))
            if isinstance(error, Exhausted):
                raise
            raise TaskRefused(self._refusal) from None
        return task

    def _is_approved(self) -> bool:
        return not self._home.limits.approve or self._home.approvals.is_approved(self._offered)

    def _await_approval(self, task: Task, call: Call) -> bool:
        """Returns False if the call ends first."""
        log, reason = self._home.log, "it awaits its member's approval"
        if self._pending != self._offered:
            self._pending = self._offered
            text = "".join(f"{line}\n" for line in self._describe(task))
            log.add(task.run, "pending", text=self._offered)
            self._home.approvals.ask(self._offered, text)
            LOG.warning("a task awaits approval:\n%sTo accept: %s", text, self._approval_command())
        call.send(notice(log, task.run, "pending", reason=reason))
        return self._poll(call.ends_within)

    def _poll(self, ends_within: Callable[[float], bool]) -> bool:
        since = time.monotonic()
        while not self._is_approved():
            if time.monotonic() - since >= self._offer.max_wait:
                raise GarrisonError(f"the task awaits approval; run: {self._approval_command()}")
            if ends_within(_POLL):
                return False
        return True

    def _approval_command(self) -> str:
        home = shlex.quote(str(self._home.path))
        return f"python -m garrison.home approve {self._offered} --home {home}"

    def _announce(self, task: Task) -> None:
        LOG.info("accepted the task: %s", "; ".join(self._describe(task)))
        if self._offer.local_attack:
            LOG.info("this site lies, with the attack %s", self._offer.local_attack)
        if remark := self._remark(task):
            LOG.warning("%s", remark)
        allowed, planned = self._home.updates_left(), task.steps_left()
        if allowed is not None and (planned or 0) > allowed and not task.evaluate_only:
            LOG.warning("the run plans %d more steps, but max_steps leaves %d", planned, allowed)
        if not (self._home.limits.in_force() or self._home.has_budget()):
            note(
                "this site takes any task that fits its model, for any number of steps, and updates"
                " can reveal its data; see approve and max_steps in help(garrison.Site)"
            )

    def _remark(self, task: Task) -> str:
        of_labels = self._offer.labels.remark(task.message)
        return "; ".join(filter(None, [self._loop.remark(task), task.layout.remark, of_labels]))

    def _disclosed(self, task: Task) -> tuple[int, bool]:
        """The number of examples that the server is told, and whether it gets scores."""
        if task.is_private() or self._home.has_budget():
            return 0, False
        return self._offer.examples, self._offer.scores

    def _validates(self, task: Task) -> bool:
        is_private = task.is_private() or self._home.has_budget()
        return task.validates and self._offer.validates and not is_private

    def _describe(self, task: Task) -> list[str]:
        examples, scores = self._disclosed(task)
        sent = {
            "an update in each step": not task.evaluate_only,
            "the loss that it is given": not (task.evaluate_only or task.is_private()),
            "its scores": scores,
            "its validation loss": self._validates(task),
            "its number of examples": examples or self._offer.counts_examples,
        }
        sends = ", ".join(what for what, is_sent in sent.items() if is_sent) or "nothing"
        return [
            f"server: {self._identity.address}",
            *task.describe(),
            f"this site sends: {sends}",
            *(self._loop.budget.price(task) if self._loop.budget else []),
        ]

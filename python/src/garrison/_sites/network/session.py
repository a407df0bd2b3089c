"""Answers the requests of one connection, in their order."""

import logging
from collections.abc import Callable, Iterator
from typing import Any

from garrison._sites.network import wire
from garrison._sites.network.answers import Answers
from garrison._sites.network.downloads import Downloads, Model
from garrison._sites.network.vectors import StoredVector
from garrison._sites.results import Results
from garrison._sites.round import Answer, Round
from garrison._sites.storage.home import Home

LOG = logging.getLogger("garrison")


class Session:
    def __init__(
        self,
        answers: Answers,
        home: Home,
        results: Results,
        send_scores: bool,
        validates: bool = False,
    ) -> None:
        self.task, self._answers = answers.task, answers
        self._home, self._results, self._send_scores = home, results, send_scores
        self._downloads = Downloads(self.task.message, self.task.pipeline.codec)
        self._validates = validates
        self.has_final_model = self.has_saved_it = False

    def rounds(self, frames: Iterator[bytes], before_round: Callable[[], None]) -> Iterator[Round]:
        for kind, message in map(wire.read_control, frames):
            if kind == "averages":
                self._downloads.add_averages(message.values)
            elif kind == "notice":
                LOG.warning("the server says: %s", wire.printable(message.text, 1000))
            elif kind == "evaluation_asked" and message.validation:
                if not self.task.validates:
                    raise wire.violation("a validation that the task does not have")
                self._receive(kind, message, frames)
                loss = self._results.validation_loss() if self._validates else None
                self._answers.validation(message.step, loss)
            elif kind == "evaluation_asked":
                self._receive(kind, message, frames)
                scores = self._results.score() if self._send_scores else {}
                self._answers.scores(message.step, scores)
            elif kind == "final_model":
                self._receive(kind, message, frames)
                problem = "" if self._keep() else "it could not write the model to its home"
                self._answers.notify("final_model_received", step=message.step, problem=problem)
            elif self.task.evaluate_only:
                raise wire.violation(f"a message {kind} to a site that only evaluates")
            elif kind in ("step", "changed"):
                yield from self._step(message, self._receive(kind, message, frames), before_round)
            elif kind == "state_asked":
                self._answers.checkpoint(message.request)
            elif kind == "state_vector":
                self._restore(message.name, frames)
            elif kind != "state_restored":
                raise wire.violation(f"an unexpected message {kind}")

    def _receive(self, kind: str, asked: Any, frames: Iterator[bytes]) -> Model | None:
        if model := self._downloads.read(kind, asked, frames):
            self._results.receive(self.task, asked.step, model)
        return model

    def _keep(self) -> bool:
        self.has_final_model = True
        self.has_saved_it = self._results.save()
        return self.has_saved_it

    def _step(
        self, asked: Any, model: Model | None, before_round: Callable[[], None]
    ) -> Iterator[Round]:
        if model is None:
            self._answers.notify("drifted", step=asked.step)
        # A request that names no worker only keeps the parameters current
        elif asked.workers or not self._downloads.follows_votes:
            self._check_limits(asked)
            before_round()
            answer = Answer(asked.step, model, self._answers)
            if not self._send_again(answer):
                yield Round(asked, self._results.copy(), answer)
            self._results.trained = answer.trained
            answer.decline_unless_sent()

    def _send_again(self, answer: Answer) -> bool:
        """Spares the loop a second round of the step in which it unfroze layers."""
        earlier, self._results.trained = self._results.trained, None
        if earlier is None or not answer.repeats(earlier):
            return False
        earlier.tensors.update(self._results.copy() | earlier.tensors)
        answer.send(earlier.tensors, earlier.loss, earlier.examples)
        return True

    def _check_limits(self, asked: Any) -> None:
        task, limits = self.task.message, self._home.limits
        if self._home.updates_left() == 0:
            reason = f"it has sent the {limits.max_steps} updates that its member allows"
            self._answers.leave(reason, "raise max_steps to go on")
        if limits.approve and asked.work.steps != task.local_steps:
            raise wire.violation("other local steps than the approved ones")

    def _restore(self, name: str, frames: Iterator[bytes]) -> None:
        task = self.task.message
        chunks = wire.read_vector(frames, task.seats + 1, task.dimension)
        self.task.pipeline.restore(name, StoredVector(task.dimension).fill(chunks))

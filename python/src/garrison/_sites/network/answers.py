"""All that a site sends after its hello. Each message is in the home's log before it leaves."""

from collections.abc import Iterable
from itertools import chain
from typing import Any, NoReturn

import numpy as np

from garrison._errors import GarrisonError
from garrison._sites.drill import Drill
from garrison._sites.network import wire
from garrison._sites.network.call import Call
from garrison._sites.network.codecs import Vector
from garrison._sites.network.vectors import Chunks
from garrison._sites.scores import Scores, metrics_of
from garrison._sites.storage.log import Log
from garrison._sites.task import Task


def notice(log: Log, run: str, kind: str, **fields: Any) -> bytes:
    """Records a message that says nothing about the site's data, and returns its frame."""
    frame = wire.control(kind, **fields)
    log.add(run, "notice", step=fields.get("step"), size=len(frame), text=kind.replace("_", " "))
    return frame


class Answers:
    def __init__(self, task: Task, call: Call, log: Log, local_attack: str | None) -> None:
        self._drill = Drill(local_attack, task) if local_attack else None
        self.task, self._call, self._log = task, call, log
        self._seat, self._dimension = task.message.seat, task.message.dimension

    def join(
        self, examples: int, scores: bool, remark: str, unit: str = "", spent: bool = False
    ) -> None:
        frame = wire.control(
            "joined",
            examples=examples,
            no_scores=not scores,
            remark=remark,
            privacy_unit=unit,
            spent=spent,
            frozen_wanted=self.task.layout.frozen_wanted,
        )
        self._send("joined", None, len(frame), [frame])

    def update(
        self,
        step: int,
        update: Chunks,
        state: Iterable[Vector],
        loss: float | None,
        examples: int = 0,
    ) -> None:
        seat, codec = self._seat, self.task.pipeline.codec
        size = codec.size(self._dimension) + 4 * (self.task.message.state_size + (loss is not None))
        changed = " ".join(map(str, self.task.layout.changed))
        end = wire.control(
            "answered",
            worker=seat,
            step=step,
            sent=True,
            loss=loss,
            loss_withheld=loss is None,
            examples=examples,
            problem=changed and f"changed frozen tensors: {changed}",
        )
        # A diverged update is sent as it is, for the server's rule to handle
        with np.errstate(all="ignore"):
            proposal: Iterable[Vector] = self.task.pipeline.apply(update, self._dimension)()
            if self._drill:
                if (forged := self._drill.forge(step, proposal, state)) is None:
                    self.decline(step)
                    return
                proposal, state = forged
            values = wire.vector(1 + seat, step, proposal, codec)
            self._send("update", step, size, chain(values, wire.averages(seat, step, state), [end]))

    def decline(self, step: int) -> None:
        self.notify("answered", worker=self._seat, step=step)

    def scores(self, step: int, scores: Scores) -> None:
        loss, metrics = scores.get("loss"), metrics_of(scores)
        if not scores:
            self.notify("evaluated", step=step, problem="it reports no scores")
            return
        frame = wire.control(
            "evaluated",
            step=step,
            loss=loss,
            loss_withheld=loss is None,
            accuracy=scores.get("accuracy"),
            metrics=metrics,
        )
        self._send("scores", step, len(frame), [frame])

    def validation(self, step: int, loss: float | None) -> None:
        if loss is None:
            self.notify("evaluated", step=step, problem="it reports no scores")
            return
        frame = wire.control("evaluated", step=step, loss=loss)
        text = f"validation: loss {loss}"
        self._log.add(self.task.run, "scores", step=step, size=len(frame), text=text)
        self._call.send(frame)

    def checkpoint(self, request: int) -> None:
        channel = self.task.message.seats + 1
        for name, state in self.task.pipeline.checkpoint().items():
            head = wire.control(
                "state_vector", name=name, worker=self._seat, length=state.size, channel=channel
            )
            values = wire.vector(channel, request, state.chunks())
            self._send("state", None, 4 * state.size, chain([head], values))
        self.notify("state_sent", request=request)

    def notify(self, kind: str, **fields: Any) -> None:
        self._call.send(notice(self._log, self.task.run, kind, **fields))

    def leave(self, reason: str, remedy: str) -> NoReturn:
        """Tells the server the reason, and the member both."""
        self._log.add(self.task.run, "left", text=reason)
        self._call.send_last(notice(self._log, self.task.run, "leaving", reason=reason))
        raise GarrisonError(f"the site left the run, since {reason}; {remedy}")

    def leave_to_return(self, reason: str) -> None:
        """Says that the site will dial again for the final model."""
        self._log.add(self.task.run, "left", text=reason)
        self._call.send_last(
            notice(self._log, self.task.run, "leaving", reason=reason, returns=True)
        )

    def _send(self, kind: str, step: int | None, size: int, frames: Iterable[bytes]) -> None:
        self._log.add(self.task.run, kind, step=step, size=size)
        for frame in frames:
            self._call.send(frame)

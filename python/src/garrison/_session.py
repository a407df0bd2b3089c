"""A site's side of one connection, on frames alone."""

import math
from collections.abc import Callable, Iterator, Mapping
from typing import Any

import numpy as np
from numpy.typing import NDArray

from garrison import _wire as wire
from garrison._codecs import CODECS, Vector
from garrison._downloads import Downloads
from garrison._errors import GarrisonError
from garrison._precision import as_loaded

Tensors = dict[str, NDArray[np.float32]]
Shapes = dict[str, tuple[int, ...]]
Evaluate = Callable[[Tensors], tuple[float, float | None]]

# For a site that does not say which tensors it expects
_MOST_VALUES = 2**28


def shapes_of(tensors: Mapping[str, Any]) -> Shapes:
    return {name: tuple(np.shape(tensor)) for name, tensor in tensors.items()}


def _compare(ours: Shapes, theirs: Shapes) -> None:
    for name in [*theirs, *ours]:
        here, there = (list(side[name]) if name in side else "missing" for side in (ours, theirs))
        if here != there:
            raise GarrisonError(
                f"tensor {name[:200]!r} is {here} at the site and {there} at the server;"
                " use the model that the server started from"
            )


def _number(what: str, value: Any) -> float:
    try:
        return float(value)
    except (RuntimeError, TypeError, ValueError):
        raise GarrisonError(f"{what} must be one number, got {type(value).__name__}") from None


def _scores(given: Any) -> tuple[float, float | None]:
    try:
        # Unpacking a mapping would give its keys
        loss, accuracy = [] if isinstance(given, Mapping) else given
    except (TypeError, ValueError):
        raise GarrisonError(
            f"evaluate: expected (loss, accuracy) or (loss, None), got {type(given).__name__}"
        ) from None
    if accuracy is not None:
        accuracy = _number("evaluate: the accuracy", accuracy)
        if not 0 <= accuracy <= 1:
            raise GarrisonError(f"evaluate: expected an accuracy from 0 to 1, got {accuracy}")
    return _number("evaluate: the loss", loss), accuracy


class Round:
    """One step of the run. A round that sends nothing counts as absent."""

    def __init__(
        self, asked: Any, tensors: Tensors, answer: Callable[[Mapping[str, Any], float], None]
    ) -> None:
        self.step: int = asked.step
        self.tensors = tensors
        """The server's model, in float32. The arrays are yours to change."""
        self.local_steps: int | None = asked.work.steps or None
        self.learning_rate: float | None = asked.work.rate or None
        """The server's --local-steps and --local-learning-rate, if it has them."""
        self._answer = answer
        self._open = True

    def send(self, trained: Mapping[str, Any], loss: float) -> None:
        """Sends the weights' change, the running statistics, and the training loss."""
        if not self._open:
            raise GarrisonError(f"step {self.step} is over; send once, before the next round")
        if not hasattr(trained, "items"):
            raise GarrisonError(f"send: expected arrays by name, got {type(trained).__name__}")
        self._answer(trained, _number("send: the loss", loss))
        self._open = False


class Session:
    """Accepts or refuses a task, and then answers its requests."""

    def __init__(
        self, task: Any, send: Callable[[bytes], None], expected: Shapes | None, examples: int
    ) -> None:
        self._task, self._send = task, send
        self._shapes = {tensor.name: tuple(tensor.shape) for tensor in task.tensors}
        self._weights = [tensor.name for tensor in task.tensors if not tensor.state]
        self._state = [tensor.name for tensor in task.tensors if tensor.state]
        self._momentum: Vector | None = None
        self.latest: Tensors = {}
        self.is_current = False
        """Whether `latest` is the last model that this connection began to carry."""
        try:
            self._check(expected)
        except GarrisonError as error:
            send(wire.control("refused", reason=str(error)))
            raise
        self._codec = CODECS[task.codec]
        send(wire.control("joined", examples=examples))

    def _check(self, expected: Shapes | None) -> None:
        task = self._task
        if not task.tensors:
            raise GarrisonError(
                "the server trains a model of its own; join with garrison site join, or start it"
                " with --experiment tensors"
            )
        for option, given in {
            f"--codec {wire.printable(task.codec)}": task.codec not in CODECS,
            "--l1-regularize": task.l1,
            "--l2-regularize": task.l2,
        }.items():
            if given:
                raise GarrisonError(f"a Python site does not take {option}; leave it out")
        if expected is not None:
            _compare(expected, self._shapes)
        elif task.dimension + task.state_size > _MOST_VALUES:
            raise GarrisonError(f"the model has over {_MOST_VALUES} values; give Site its tensors")
        if (
            task.protocol != wire.PROTOCOL
            or not task.seat < task.seats < 2**31
            or len(self._shapes) != len(task.tensors)
            or any(len(s) > 32 or min(s, default=0) < 0 for s in self._shapes.values())
            or task.dimension != sum(map(self._size, self._weights))
            or task.state_size != sum(map(self._size, self._state))
        ):
            raise wire.violation("an inconsistent task")

    def rounds(self, frames: Iterator[bytes], evaluate: Evaluate | None) -> Iterator[Round]:
        task, downloads = self._task, Downloads(self._task, self._codec)
        for kind, message in map(wire.read_control, frames):
            if kind == "averages":
                downloads.add_averages(message.values)
            elif kind in ("step", "changed", "evaluation_asked"):
                self.is_current = False
                if (model := downloads.read(kind, message, frames)) is None:
                    self._send(wire.control("drifted", step=message.step))
                    continue
                parameters, state = model
                self.latest = self._split(self._weights, parameters)
                self.latest |= self._split(self._state, state)
                self.is_current = True
                tensors = {name: tensor.copy() for name, tensor in self.latest.items()}
                if kind == "evaluation_asked":
                    self._score(message.step, tensors, evaluate)
                # A request that names no worker only keeps the parameters current
                elif message.workers or not downloads.follows_votes:
                    yield from self._step(message, tensors)
            elif kind == "state_asked":
                self._checkpoint(message.request)
            elif kind == "state_vector" and message.name == "momentum":
                self._momentum = wire.read_vector(frames, task.seats + 1, task.dimension)
            elif kind != "state_restored":
                raise wire.violation(f"an unexpected message {kind}")

    def _step(self, asked: Any, tensors: Tensors) -> Iterator[Round]:
        seat, step = self._task.seat, asked.step

        def answer(trained: Mapping[str, Any], loss: float) -> None:
            _compare(shapes_of(trained), self._shapes)
            update, state = self._changes(trained)
            proposal = self._proposal(update)
            for frame in (
                *wire.vector(1 + seat, step, proposal, self._codec),
                *wire.averages(seat, step, state),
            ):
                self._send(frame)
            self._send(wire.control("answered", worker=seat, step=step, sent=True, loss=loss))

        current = Round(asked, tensors, answer)
        yield current
        if current._open:
            current._open = False
            self._send(wire.control("answered", worker=seat, step=step))

    def _changes(self, trained: Mapping[str, Any]) -> tuple[Vector, Vector]:
        """The weights' decrease and the new state, both without the rounding error of loading."""
        loaded = as_loaded(self.latest, trained)
        update = _join(self._weights, self.latest | loaded)
        for name, part in self._split(self._weights, update).items():
            part -= np.asarray(trained[name], np.float32)
        state = _join(self._state, trained)
        for name, part in self._split(self._state, state).items():
            if name in loaded:
                np.copyto(part, self.latest[name], where=part == loaded[name])
        return update, state

    def _proposal(self, update: Vector) -> Vector:
        clip, beta = self._task.worker_clip, self._task.worker_momentum
        if clip > 0 and (norm := float(np.linalg.norm(update.astype(float)))) > clip:
            update *= clip / norm
        # One diverged round must not spoil all later ones
        if beta and np.isfinite(update).all():
            update *= 1 - beta
            if self._momentum is not None:
                update += beta * self._momentum
            self._momentum = update
        return update

    def _score(self, step: int, tensors: Tensors, evaluate: Evaluate | None) -> None:
        if evaluate is None:
            self._send(wire.control("evaluated", step=step, problem="it reports no scores"))
            return
        loss, accuracy = _scores(evaluate(tensors))
        self._send(wire.control("evaluated", step=step, loss=loss, accuracy=accuracy))

    def _checkpoint(self, request: int) -> None:
        if self._momentum is not None:
            task, channel = self._task, self._task.seats + 1
            where = {"worker": task.seat, "length": task.dimension, "channel": channel}
            self._send(wire.control("state_vector", name="momentum", **where))
            for frame in wire.vector(channel, request, self._momentum):
                self._send(frame)
        self._send(wire.control("state_sent", request=request))

    def _size(self, name: str) -> int:
        return math.prod(self._shapes[name])

    def _split(self, names: list[str], values: Vector) -> Tensors:
        parts = np.split(values, np.cumsum([self._size(name) for name in names], dtype=int))[:-1]
        return {k: part.reshape(self._shapes[k]) for k, part in zip(names, parts, strict=True)}


def _join(names: list[str], tensors: Mapping[str, Any]) -> Vector:
    parts = (np.asarray(tensors[name], np.float32).ravel() for name in names)
    return np.concatenate([np.empty(0, np.float32), *parts])

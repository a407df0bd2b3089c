"""One step, as a member's loop sees it."""

from collections.abc import Mapping
from typing import Any, NamedTuple

from garrison._errors import GarrisonError
from garrison._precision import Widened
from garrison._sites.delta import Delta
from garrison._sites.model.description import Module, is_module
from garrison._sites.model.layout import Tensors
from garrison._sites.network.answers import Answers
from garrison._sites.network.codecs import Vector
from garrison._sites.network.downloads import Model
from garrison._sites.network.vectors import chunks_of
from garrison._sites.scores import number


class Round:
    """One step of the run. A round that sends nothing counts as absent.

    Attributes:
        run: The run's identity, which a resumed run keeps.
        step: The number of the step, counted from 0, whereas an attack's `first` and `last` count
            from 1. After an outage it may jump or repeat.
        tensors: The server's model. The arrays are yours to change. A site that was given a PyTorch
            module gets only the tensors that travel.
        local_steps: The server's `--local-steps`, or None.
        learning_rate: The server's `--local-learning-rate`, or None.
        total_rounds: The number of steps at which the run is planned to end, or None.
        settings: The server's `--site-settings`: numbers, truth values and texts by name.
    """

    def __init__(self, asked: Any, tensors: Tensors, answer: Answer) -> None:
        self.run = answer.task.run
        self.step: int = asked.step
        self.tensors = tensors
        self.local_steps: int | None = asked.work.steps or None
        self.learning_rate: float | None = asked.work.rate or None
        self.total_rounds = answer.task.total_rounds
        self.settings = dict(answer.task.settings)
        self._answer = answer

    def send(self, trained: Mapping[str, Any] | Module, loss: float | None = None) -> None:
        """Sends the weights' change and the running statistics.

        It returns once it has read all the arrays, which takes a while on a slow link.

        Args:
            trained: The model after this round's training: a PyTorch module, or arrays by name.
            loss: The training loss, or None to keep it at the site.

        Raises:
            GarrisonError: If the round is over, or the names or shapes are not the server's.
        """
        if not (hasattr(trained, "items") or is_module(trained)):
            raise GarrisonError(f"send: expected arrays by name, got {type(trained).__name__}")
        self._answer.send(trained, None if loss is None else number("send: the loss", loss))


class Trained(NamedTuple):
    """A round's result with changed frozen tensors, which the server may yet ask for."""

    run: str
    step: int
    state_size: int
    tensors: Widened
    loss: float | None
    examples: int = 0


class Answer:
    """The one answer to a step."""

    def __init__(self, step: int, model: Model, answers: Answers) -> None:
        self.task, self.leave = answers.task, answers.leave
        self._step, self._answers = step, answers
        self._model: Model | None = model
        self.trained: Trained | None = None

    def send(
        self, trained: Mapping[str, Any] | Module, loss: float | None, examples: int = 0
    ) -> None:
        layout = self.task.layout
        delta = Delta(layout.match(trained), layout.weights, layout.state)
        parameters, state = self._close()
        if layout.changed and (copy := layout.snapshot(trained)):
            self.trained = Trained(
                self.task.run, self._step, self.task.message.state_size, copy, loss, examples
            )
        self._answers.update(
            self._step, lambda: delta.decrease(parameters), delta.state(state), loss, examples
        )

    def repeats(self, earlier: Trained) -> bool:
        """Whether the server asks for that step again, now that frozen tensors travel."""
        is_same = (earlier.run, earlier.step) == (self.task.run, self._step)
        return is_same and bool(earlier.state_size < self.task.message.state_size)

    def send_vector(self, update: Vector) -> None:
        """Sends a gradient or decrease, with no loss and with the server's own statistics."""
        self._answers.update(self._step, chunks_of(update), self._close().state.chunks(), None)

    def decline_unless_sent(self) -> None:
        if self._model:
            self._close()
            self._answers.decline(self._step)

    def _close(self) -> Model:
        model, self._model = self._model, None
        if model is None:
            raise GarrisonError(f"step {self._step} is over; send once, before the next round")
        return model

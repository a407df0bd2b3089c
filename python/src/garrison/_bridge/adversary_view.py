"""What a colluding attack in Python knows. PythonForger.java answers its questions."""

from collections.abc import Callable
from dataclasses import dataclass
from functools import cached_property
from typing import Any

import numpy as np
from numpy.typing import NDArray

from garrison._bridge.callbacks import Callbacks
from garrison._bridge.connection import Connection
from garrison._bridge.notes import Notes
from garrison._bridge.rows import floats
from garrison._bridge.step_view import Answer, StepView, slices
from garrison._bridge.tensor_parts import in_form
from garrison._bridge.tensor_rows import TensorRows
from garrison._errors import GarrisonError

type _Floats = NDArray[np.float32]


@dataclass
class KnownModel:
    rows: TensorRows
    output_layer: tuple[str, ...]
    batch: Callable[[NDArray[np.int64]], tuple[Any, Any]]
    made_batch: tuple[Any, Any] | None = None
    """Takes the place of the JVM's batch while an attack asks for a gradient."""


class ModelInJvm:
    """Stands for a model of Garrison's own, whose tensors and examples Python cannot reach."""


class AdversaryView(StepView):
    """What a colluding attack knows at one step. It is valid until the attack returns.

    An attack is an object with a method `forge(view)`, or a function of the view. It returns one
    row that all attackers send, or a matrix with a row for each. Rows are flat NumPy arrays, or
    with `takes_tensors` tensors. If it has an attribute `target_class`, a run measures how often
    the `trigger` leads to that class.
    In an `Attack`, there is no model, and the members from `parameters` on are refused.
    """

    def __init__(
        self, name: str, jvm: Connection, answer: Answer, model: KnownModel | ModelInJvm | None
    ):
        super().__init__(name, jvm, answer)
        self._known = model
        self.step = jvm.read_int()
        """The number of the step, from 0."""
        self.seed = jvm.read_int() % 2**31
        """A seed for this step's random choices."""
        self._length = jvm.read_int()
        self.n = jvm.read_int()
        """The number of workers."""
        self.f = jvm.read_int()
        """The number of attackers that the defence expects."""
        self.honest_workers = jvm.read_ints()
        """The worker of each honest row."""
        self.attackers = jvm.read_ints()
        """The workers whose rows are to be forged."""
        self.honest: _Floats = np.empty((0, self._length), np.float32)
        """A matrix with the rows of all other workers."""

    @cached_property
    def previous(self) -> _Floats:
        """The defence's latest result, or zeros if there has been none."""
        return self._or_zeros(self._ask("previous")[1])

    def defence(self, forged: Any) -> _Floats:
        """What the defence would return if the attackers sent this, or zeros if it would skip.

        The trial runs on a copy, so the defence remembers nothing of it.
        """
        rows = floats(self._forged(forged))
        return self._or_zeros(self._ask("defence", len(rows), rows=rows)[1])

    def search(self, goal: Any, *, distinct: bool = False) -> _Floats:
        """The row that moves the defence's result farthest along `goal`, as `shrink` finds it.

        The server subtracts the result, so the model moves against the goal. With `distinct`, the
        search also tries rows that differ, and returns a matrix with a row for each attacker.
        """
        row = self._row("goal", goal)
        if not distinct:
            return self._shown(self._ask("search", rows=row)[1])
        rows = self._ask("search-distinct", rows=row)[1]
        return self._shown(rows.reshape(len(self.attackers), self._length))

    @property
    def parameters(self) -> _Floats:
        """A copy of the model's current trained weights, as a row."""
        self._model()
        return self._shown(self._ask("parameters")[1])

    @property
    def shapes(self) -> dict[str, tuple[int, ...]]:
        """The shape of each trained tensor, by its name in the `state_dict`."""
        return dict(self._torch_model().rows.shapes)

    @cached_property
    def layout(self) -> dict[str, slice]:
        """Where each of those tensors lies in a row. This is not the module's order."""
        return slices(self.shapes)

    def to_tensors(self, row: Any) -> dict[str, Any]:
        """A row as new PyTorch tensors, with the names and the order of `named_parameters()`.

        Frozen parameters are left out. `functional_call` and `load_state_dict` take the result.
        """
        return self._torch_model().rows.to_tensors(self._row("row", row))

    def to_row(self, tensors: Any) -> _Floats:
        """The row of a module's weights, of tensors by name, or of a list of tensors.

        A list has the order of `parameters()`, with or without the frozen ones. None counts as 0.
        """
        return self._shown(self._torch_model().rows.to_row(tensors))

    @property
    def output_layer(self) -> tuple[str, ...]:
        """The names of the tensors in the last layer that computes with a trained matrix."""
        return self._torch_model().output_layer

    @property
    def worker_momentum(self) -> float:
        """The honest workers' momentum, or 0."""
        self._model()
        return float(self._ask("momentum")[1][0])

    @property
    def workers_look_ahead(self) -> bool:
        """Whether honest workers send the look-ahead of their momentum, not the momentum itself."""
        self._model()
        return bool(self._ask("look-ahead")[0][0])

    @property
    def rate(self) -> float:
        """The server's learning rate at this step."""
        self._model()
        return float(self._ask("rate")[1][0])

    def examples(self, worker: int | None = None) -> int:
        """The number of an attacker's examples. By default, the attackers take turns by step."""
        return self._ask("examples", self._batch_of(worker, None)[0])[0][0]

    def batch(self, worker: int | None = None, number: int | None = None) -> tuple[Any, Any]:
        """The inputs and targets of an attacker's batch with a number, by default the step's."""
        model = self._torch_model()
        indices, _ = self._ask("batch", *self._batch_of(worker, number))
        return model.batch(np.array(indices))

    def update(self, worker: int | None = None, number: int | None = None) -> _Floats:
        """That batch's gradient, or the change of local steps, as an honest worker computes it."""
        return self._shown(self._ask("update", *self._batch_of(worker, number))[1])

    def gradient(self, inputs: Any, targets: Any, at: Any = None) -> _Floats:
        """The gradient of the loss on any batch, at `parameters` or at the row `at`."""
        return self._shown(self._gradient_and_loss(inputs, targets, at)[:-1])

    def loss(self, inputs: Any, targets: Any, at: Any = None) -> float:
        """The loss that `gradient` differentiates."""
        return float(self._gradient_and_loss(inputs, targets, at)[-1])

    def _gradient_and_loss(self, inputs: Any, targets: Any, at: Any) -> _Floats:
        model = self._torch_model()
        there = self._ask("parameters")[1] if at is None else self._row("at", at)
        model.made_batch = inputs, targets
        try:
            return self._ask("gradient", rows=there)[1]
        finally:
            model.made_batch = None

    def _torch_model(self) -> KnownModel:
        if isinstance(model := self._model(), ModelInJvm):
            raise GarrisonError(
                f"{self._name}: asks for the tensors or the examples, and the leaderboard's models"
                " offer only rows, such as `parameters` and `update`; run it with garrison.redteam"
            )
        return model

    def _model(self) -> KnownModel | ModelInJvm:
        if self._known is None:
            raise GarrisonError(
                f"{self._name}: asks for the model or its data, and an Attack has only rows; run it"
                " with garrison.simulate"
            )
        return self._known

    def _batch_of(self, worker: int | None, number: int | None) -> tuple[int, int]:
        self._model()
        worker = self.attackers[self.step % len(self.attackers)] if worker is None else worker
        number = self.step if number is None else number
        if worker not in self.attackers:
            raise GarrisonError(f"worker: expected one of {self.attackers}, got {worker!r}")
        if not isinstance(number, int | np.integer) or not 0 <= number < 2**40:
            raise GarrisonError(f"number: expected 0 to 2^40 - 1, got {number!r}")
        return int(worker), int(number)

    def _forged(self, given: Any) -> Any:
        """Returns a matrix with one row for all attackers, or a row for each."""
        shape = len(self.attackers), self._length
        rows: Any = None if given is None else in_form(given, self._device)
        found = None if rows is None else tuple(rows.shape)
        if found not in (shape, shape[1:], (1, self._length)):
            raise GarrisonError(
                f"{self._name}: expected one row of shape {shape[1:]}, or {shape} with a row for"
                f" each attacker, got {found}"
            )
        return rows.reshape(-1, self._length)

    def _or_zeros(self, row: _Floats) -> _Floats:
        return self._shown(row if row.size else np.zeros(self._length, np.float32))

    def __getstate__(self) -> dict[str, Any]:
        """An attack may keep a view among its attributes, but not the way to the JVM."""
        return super().__getstate__() | {"_known": None}


def forge(
    jvm: Connection, callbacks: Callbacks, answer: Answer, model: KnownModel | ModelInJvm | None
) -> None:
    """Answers a request for rows. `answer` serves the JVM's own requests meanwhile."""
    part = callbacks.functions.part(jvm.read_text())
    view = AdversaryView(part.name, jvm, answer, model)
    # The rows come last, in the form that the attack asks for
    carried = callbacks.read_rows(part, jvm, len(view.honest_workers), view._length)
    view.honest, view._device = carried.rows, carried.device
    notes = Notes(view.attackers, view.honest_workers)
    part.exposure.begin_call(view.step, is_trial=False)

    def use(attack: Any) -> Any:
        call = getattr(attack, "forge", attack)
        with notes.collecting():
            return part.unwritten.around(lambda: view._forged(call(view)), view._length, carried)

    try:
        rows, memory = callbacks.call(part, use, carried.state, view.seed, None)
        carried.answer(view._connection(), [*notes.message, "ok"], rows, memory)
    finally:
        view._jvm = None

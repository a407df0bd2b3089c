"""What a rule in Python sees of the server. ServerAnswers.java answers its questions."""

import math
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

import numpy as np
from numpy.typing import NDArray

from garrison._bridge.connection import Connection
from garrison._bridge.step_view import Answer, Shapes, StepView, slices
from garrison._bridge.tensor_rows import TensorRows

VIEWS = "server", "trusted", "weights"
"""The parameters that only a run can fill, in the order in which PythonNeeds.java reads them."""


class ServerView(StepView):
    """The server's model at one step of a simulation. It is valid until the call returns.

    A rule or pre-aggregator gets it by a parameter `server` that has no default.
    """

    def __init__(
        self,
        name: str,
        jvm: Connection,
        answer: Answer,
        step: int,
        shapes: Shapes,
        rows: TensorRows | None = None,
    ):
        super().__init__(name, jvm, answer)
        self._rows = TensorRows(shapes) if rows is None else rows
        self._length = sum(map(math.prod, shapes.values()))
        self.step = step
        """The number of the step, from 0."""
        self.shapes = dict(shapes)
        """The shape of each trained tensor, by its name in the `state_dict`."""
        self.layout = slices(shapes)
        """The slice of a row that holds each of those tensors. This is not the module's order."""

    @property
    def parameters(self) -> NDArray[np.float32]:
        """A copy of the trained weights that this step will update, as a row."""
        return self._shown(self._ask("parameters")[1])

    @property
    def rate(self) -> float:
        """The server's learning rate. Plain SGD subtracts it times the rule's result."""
        return float(self._ask("rate")[1][0])

    @property
    def worker_count(self) -> int:
        """The number of all workers, including those that were not sampled. Ids are below it."""
        return self._ask("worker-count")[0][0]

    def to_tensors(self, row: Any) -> dict[str, Any]:
        """A row as new PyTorch tensors, with the names and the order of `named_parameters()`.

        Frozen parameters are left out. `functional_call` and `load_state_dict` take the result.
        """
        return self._rows.to_tensors(self._row("row", row))

    def to_row(self, tensors: Any) -> NDArray[np.float32]:
        """The row of a module's weights, of tensors by name, or of a list of tensors.

        A list has the order of `parameters()`, with or without the frozen ones. None counts as 0.
        """
        return self._shown(self._rows.to_row(tensors))

    def __getstate__(self) -> dict[str, Any]:
        """A rule may keep a view among its attributes, but not the model's tensors."""
        return super().__getstate__() | {"_rows": None}


class TrustedExamples:
    """The server's own batch of `trusted_examples` examples. It is valid until the call returns.

    A rule gets it by a parameter `trusted` that has no default. The model is in training mode,
    and makes the same random choices in all calls of a step.
    """

    def __init__(self, server: ServerView) -> None:
        self._server = server

    def loss(self, at: Any = None) -> float:
        """The loss at the server's parameters, or at the row `at`. It may be NaN or infinite."""
        return float(self._ask_at("loss", at)[0])

    def gradient(self, at: Any = None) -> NDArray[np.float32]:
        """The gradient of that loss, as a row."""
        return self._server._shown(self._ask_at("gradient", at))

    def update(self) -> NDArray[np.float32]:
        """The reference of `fltrust`, which has the workers' local steps and clipping."""
        return self._server._shown(self._server._ask("update")[1])

    def _ask_at(self, question: str, at: Any) -> NDArray[np.float32]:
        server = self._server
        point = server._ask("parameters")[1] if at is None else server._row("at", at)
        return server._ask(question, rows=point)[1]


@dataclass(frozen=True)
class ServerViews:
    """Makes the views of a simulation."""

    answer: Answer
    shapes: Callable[[], Shapes]
    rows: Callable[[], TensorRows] | None = None
    """Knows the order of a PyTorch module, if the model is one."""

    @contextmanager
    def during_call(
        self, name: str, jvm: Connection, step: int, device: Any, weighed: Sequence[int]
    ) -> Iterator[dict[str, Any]]:
        """Yields the views by the names of their parameters. Without a device, they give arrays.

        `weighed` are the workers whose weights the part asks for.
        """
        rows = self.rows() if self.rows else TensorRows(self.shapes())
        server = ServerView(name, jvm, self.answer, step, rows.shapes, rows)
        server._device = device
        try:
            views: dict[str, Any] = {"server": server, "trusted": TrustedExamples(server)}
            if weighed:
                views["weights"] = server._shown(server._ask("weights", list(weighed))[1])
            yield views
            # Raise any failure of a question that the rule caught, since the JVM still waits
            server._connection()
        finally:
            server._jvm = None

"""Computes gradients and outputs for PythonReplica.java, with one copy of the user's model."""

import random
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import numpy as np
import torch
from numpy.typing import NDArray

from garrison._batches import has_plain_tuple, leaves, to_device
from garrison._bridge.adversary_view import KnownModel, forge
from garrison._bridge.callbacks import Callbacks
from garrison._bridge.connection import Connection, Value
from garrison._bridge.functions import Functions
from garrison._bridge.server_view import ServerViews
from garrison._bridge.tensor_rows import TensorRows
from garrison._errors import GarrisonError
from garrison._simulations.array_triggers import ArrayTriggers
from garrison._simulations.attacked_examples import Asked, AttackedExamples
from garrison._simulations.client_loss import ClientLoss
from garrison._simulations.examples import Examples
from garrison._simulations.objective import Objective, forward
from garrison._simulations.output_layer import order_of_use, output_layer
from garrison._simulations.own_client import OwnClient
from garrison._simulations.own_scores import own_scores
from garrison._simulations.partitions import divide
from garrison._simulations.task import Function, Task
from garrison._simulations.task_code import TaskCode
from garrison._sites.model.names import listed
from garrison.torch import save

# The value of WithheldLoss.java
_WITHHELD = np.array([0x7FC0_1055], np.uint32).view(np.float32)
# So many examples show whether a model's outputs are finite
_TRIED = 32


@contextmanager
def own_randomness() -> Iterator[None]:
    """Gives the user's generators back as they were, since each batch seeds them."""
    pythons, numpys = random.getstate(), np.random.get_state()
    gpus = range(torch.cuda.device_count()) if torch.cuda.is_initialized() else []
    try:
        with torch.random.fork_rng(gpus), torch.enable_grad():
            yield
    finally:
        random.setstate(pythons)
        np.random.set_state(numpys)


class SimulatedWorkers:
    """Serves the JVM's requests of one command."""

    def __init__(
        self,
        task: Task,
        code: TaskCode,
        examples: Examples,
        functions: Functions,
        folder: Path,
        client: OwnClient | None,
    ) -> None:
        self._client, self._own_evaluate = client, task.evaluate
        self._keep_tuples, self._model_fn = task.keep_tuples, task.model_fn
        self._code, self._model = code, code.copy.model
        self._is_training: bool | None = False
        self._examples, self._trigger, self._functions = examples, task.trigger, functions
        self._loss = ClientLoss(task.loss, self._model)
        self._file = folder / "initial.safetensors"
        self._arrays = ArrayTriggers(examples)
        self._device = next(self._model.parameters()).device
        self._result: NDArray[np.float32] | None = None
        views = ServerViews(
            self._answer_within_call, lambda: self._known.rows.shapes, lambda: self._known.rows
        )
        self._callbacks = Callbacks(functions, self._seeded, views=views)
        self._shards: dict[tuple[int, int], list[list[int]]] = {}
        self._without_gradient: set[str] = set()
        self.exports = False
        """Whether the JVM is to write the trained model's files."""
        self.score_names: list[str] = []
        """The names that the user's function for scores returned last."""

    def answer(self, request: str, jvm: Connection) -> None:
        match request:
            case "gradient":
                self._gradient(jvm)
            case "offset-gradient":
                self._gradient(jvm, self._objective.classes)
            case "takes-offsets":
                jvm.write(self._takes_offsets())
            case "evaluate":
                self._evaluate(jvm)
            case "client" if self._client:
                self._train_client(self._client, jvm)
            case "own-scores" if self._own_evaluate is not None:
                self._score(self._own_evaluate, jvm)
            case "forge":
                forge(jvm, self._callbacks, self._answer_within_call, self._known)
            case "partition":
                jvm.write(*self._partition(jvm.read_text(), jvm.read_int(), jvm.read_int()))
            case "divides":
                jvm.write(self._divides(jvm.read_text(), jvm.read_int(), jvm.read_int()))
            case "number":
                jvm.write(
                    1 + list(self._functions.values()).index(self._functions[jvm.read_text()])
                )
            case "task":
                self._describe(jvm)
            case "arrays":
                with self._seeded(0):
                    self._arrays.describe(jvm)
            case "trigger":
                self._arrays.register(jvm)
            case "layout":
                self._read_layout(jvm)
            case "train" | "test" | "trusted":
                digest, targets = self._surveys[request]
                ends = self._examples.starts[1 : 1 + len(self._examples.parts["train"])]
                jvm.write(ends if request == "train" else [len(targets)], digest, rows=[targets])
            case "initial-weights":
                drawn = self._draw_model(jvm.read_int())
                jvm.write(rows=[self._known.rows.to_row(drawn)])
            case "result":
                self._result = jvm.read_array(self._dimension + self._state_size)
                jvm.write(self.exports)
            case _ if not self._callbacks.answer(request, jvm):
                raise GarrisonError("the server is of another version; install both from one place")

    def _answer_within_call(self, request: str, jvm: Connection) -> bool:
        # The draws of the attack or rule must go on where they were
        with own_randomness():
            self.answer(request, jvm)
        return True

    def trained(self) -> Any:
        if self._result is None:
            raise GarrisonError("the run ended without a model; its output says why")
        _load(self._weights + self._state(), self._result)
        return self._model.eval()

    @property
    def _tuples_as(self) -> type:
        return tuple if self._keep_tuples else list

    def _first_batch(self) -> tuple[Any, Any]:
        self._seed(0)
        return self._examples.batch(np.zeros(2, np.int64))

    def _try_model(self, batch: Any) -> tuple[Any, Objective]:
        inputs, targets = self._on_device(batch)
        with torch.no_grad(), order_of_use(self._model) as self._layers:
            return inputs, Objective(self._loss, forward(self._model, inputs), targets, 2)

    def _try_loss(self) -> None:
        with own_randomness(), torch.no_grad():
            inputs, targets = self._on_device(self._first_batch())
            self._loss(forward(self._model, inputs), targets)

    def _takes_offsets(self) -> bool:
        with own_randomness(), torch.no_grad():
            inputs, targets = self._on_device(self._first_batch())
            return self._objective.takes_offsets(forward(self._model, inputs), targets)

    def _try_lists_then_tuples(self, batch: Any) -> tuple[Any, Objective]:
        """Settles `keep_tuples`. Models were written for both forms, since releases gave both."""
        try:
            result = self._try_model(batch)
            warning = (
                "a batch's tuples reach the model, the loss and the trigger as lists; give"
                " keep_tuples=True to keep them, or False to confirm this"
            )
        except Exception as error:
            self._keep_tuples = True
            result = self._try_model(self._first_batch())
            warning = (
                f"the model raises {type(error).__name__} if a batch's tuples become lists, so"
                " they stay tuples; give keep_tuples=True to confirm this"
            )
        print(f"warn: {warning}", file=sys.stderr)
        return result

    def _draw_model(self, seed: int) -> Any:
        with self._seeded(seed):
            return self._code.copy.draw_like(self._model_fn)

    def _describe(self, jvm: Connection) -> None:
        if self._model_fn is not None:
            # The given weights play no part then, so they must not tell stored runs apart
            self._code.copy.load_trained(self._draw_model(0))
        batch = self._first_batch()
        if self._keep_tuples is None and any(map(has_plain_tuple, batch)):
            inputs, objective = self._try_lists_then_tuples(batch)
        else:
            inputs, objective = self._try_model(batch)
        self._surveys = {
            part: self._examples.survey(sets, objective.has_outputs)
            for part, sets in self._examples.parts.items()
        }
        targets = np.concatenate([targets for _, targets in self._surveys.values()])
        objective.check(targets)
        self._attacked = AttackedExamples(
            self._examples, targets, self._arrays, self._trigger, self._functions, self._tuples_as
        )
        self._objective = objective
        self._loss.settle(self._try_loss)
        save(self._model, self._file)
        trusted = self._surveys.get("trusted")
        identity, hashes = self._code.hashes(trusted[0] if trusted else None)
        jvm.write(
            str(self._file),
            identity,
            objective.classes,
            objective.has_outputs,
            self._trigger is not None,
            any(torch.is_tensor(leaf) and leaf.is_floating_point() for leaf in leaves(inputs)),
            trusted is not None,
            self._loss.takes_start,
            self._model_fn is not None,
            self._client is not None,
            self._own_evaluate is not None,
            len(hashes),
            *(text for item in hashes.items() for text in item),
        )

    def _read_layout(self, jvm: Connection) -> None:
        weights, state = ([jvm.read_text() for _ in range(jvm.read_int())] for _ in range(2))
        tensors = self._model.state_dict(keep_vars=True)
        self._names, self._weights = weights, [tensors[name] for name in weights]
        places = {
            id(tensor): (module, name)
            for module in self._model.modules()
            for name, tensor in (
                *module.named_buffers("", False),
                *module.named_parameters("", False),
            )
        }
        self._state_places = [places[id(tensors[name])] for name in state]
        self._dimension = sum(tensor.numel() for tensor in self._weights)
        self._state_size = sum(tensor.numel() for tensor in self._state())
        last = output_layer(self._layers, self._weights)
        in_row = {id(tensors[name]): name for name in weights}
        rows = TensorRows(
            {name: tuple(tensors[name].shape) for name in weights},
            {name: (in_row.get(id(w)), w) for name, w in self._model.named_parameters()},
        )
        self._known = KnownModel(rows, tuple(weights[k] for k in last), self._examples.batch)
        self._code.warn_of_slips(rows)
        jvm.write(last)

    def _partition(self, name: str, n: int, seed: int) -> list[list[int]]:
        """Drawn once, so that all runs of a seed have the same shards."""
        if (n, seed) not in self._shards:
            offered: dict[str, Any] = {"seed": seed % 2**31, "n": n}
            if self._objective.has_outputs:
                kind = np.int64 if self._objective.classes else np.float32
                targets = self._surveys["train"][1]
                if held_out := self._examples.held_out:
                    targets = held_out.joined(targets, self._surveys["test"][1])
                offered["targets"] = targets.astype(kind)
            with self._seeded(seed):
                self._shards[n, seed] = divide(self._functions.part(name), self._examples, offered)
        return self._shards[n, seed]

    def _divides(self, name: str, n: int, seed: int) -> bool:
        """A function may be written for one number of workers, which the runs then ask for."""
        try:
            self._partition(name, n, seed)
        except Exception as error:
            print(
                f"note: {name} cannot divide the examples among {n} workers"
                f" ({type(error).__name__}), so the attackers keep parts of their own",
                file=sys.stderr,
            )
            return False
        return True

    def _state(self) -> list[Any]:
        """Looked up each time, since a layer may replace its buffer."""
        return [getattr(module, name) for module, name in self._state_places]

    def _gradient(self, jvm: Connection, offsets: int = 0) -> None:
        inputs, targets = self._prepare(jvm, training=True, offsets=offsets)

        def compute_loss() -> Any:
            outputs = forward(self._model, inputs)
            if offsets:
                outputs = self._objective.shifted(outputs, self._offsets)
            return self._objective.loss(outputs, targets)

        loss = compute_loss()
        lost = self._code.copy.backward(loss)
        self._warn_of_missing()
        parts = [torch.zeros_like(w) if w.grad is None else w.grad for w in self._weights]
        results = [*parts, *self._state(), loss]
        if lost:
            # The check computes again, which changes the running statistics
            results = [tensor.detach().clone() for tensor in results]
            self._code.copy.check_lost(lost, self._seeded(0)(compute_loss))
        jvm.write(rows=map(_array, results))

    def _warn_of_missing(self) -> None:
        named = zip(self._names, self._weights, strict=True)
        if news := {name for name, weight in named if weight.grad is None} - self._without_gradient:
            self._without_gradient |= news
            print(
                f"warn: a batch gives no gradient to {listed(sorted(news))}, and counts as zero"
                " there; freeze weights that are unused",
                file=sys.stderr,
            )

    def _evaluate(self, jvm: Connection) -> None:
        inputs, targets = self._prepare(jvm, training=False)
        with torch.no_grad():
            outputs = forward(self._model, inputs)
            loss = self._objective.loss(outputs, targets)
            scores, correct = self._objective.scores(outputs, targets)
        expected = self._count * (self._objective.classes or 1)
        if self._objective.has_outputs and scores.numel() != expected:
            raise GarrisonError(
                f"model: expected outputs for {self._count} examples, got {scores.shape}"
            )
        jvm.write(rows=[_array(scores), np.array([loss.item(), correct], np.float32)])

    def _train_client(self, client: OwnClient, jvm: Connection) -> None:
        asked = self._read_request(jvm)
        step, steps, rate_bits = (jvm.read_int() for _ in range(3))
        rate = float(str(np.int32(rate_bits).view(np.float32)))
        data = self._attacked.data_set(asked)
        start = [_array(weight).copy() for weight in self._weights]
        self._is_training = None
        try:
            loss = client.train(self._model, data, step, steps, rate)
        except Exception:
            # A loss may raise an error where an attack has merely ruined the model
            if not self._is_ruined(asked):
                raise
            loss, start = np.nan, [np.full_like(part, np.nan) for part in start]
        with np.errstate(over="ignore", invalid="ignore"):
            delta = [old - _array(new) for old, new in zip(start, self._weights, strict=True)]
        if not any(part.any() for part in delta):
            self._code.refuse_client_of_given_model()
        reported = _WITHHELD if loss is None else np.array([loss], np.float32)
        jvm.write(rows=[*delta, *map(_array, self._state()), reported])

    def _is_ruined(self, asked: Asked) -> bool:
        inputs, _ = self._on_device(self._attacked.batch(asked.part(slice(_TRIED))))
        with torch.no_grad():
            outputs = leaves(forward(self._model.eval(), inputs))
        return not all(part.isfinite().all() for part in outputs if torch.is_tensor(part))

    def _score(self, evaluate: Function, jvm: Connection) -> None:
        data = self._examples.subset(self._read_request(jvm).indices)
        self._is_training = None
        scores = own_scores(evaluate, self._model, data)
        self.score_names = list(scores)
        values: list[Value] = [len(scores)]
        for name, score in scores.items():
            key = "top1-X-acc" if name == "accuracy" else name
            values += key, int(np.float64(score).view(np.int64))
        jvm.write(*values)

    def _prepare(self, jvm: Connection, training: bool, offsets: int = 0) -> Any:
        """Loads a request's model, and returns its batch as the attacks want it."""
        asked = self._read_request(jvm, offsets)
        if training != self._is_training:
            self._model.train(training)
            self._is_training = training
        made = self._known.made_batch
        return self._on_device(self._attacked.batch(asked) if made is None else made)

    def _read_request(self, jvm: Connection, offsets: int = 0) -> Asked:
        """Loads its model, and seeds the generators."""
        seed, loads, poison, has_start = jvm.read_ints()
        indices, triggers = np.array(jvm.read_ints()), np.array(jvm.read_ints())
        self._count = len(indices)
        size = loads * self._dimension + self._state_size
        values = jvm.read_array(size + offsets + has_start * self._dimension + self._count + 1)
        self._offsets = values[size : size + offsets].copy()
        self._loss.set_start(self._weights, values[size + offsets : -1 - self._count])
        _load(loads * self._weights + self._state(), values)
        self._seed(seed % 2**32)
        return Asked(indices, triggers, values[-1 - self._count : -1], float(values[-1]), poison)

    def _on_device(self, batch: Any) -> Any:
        return to_device(batch, self._device, self._tuples_as)

    @contextmanager
    def _seeded(self, seed: int) -> Iterator[None]:
        with own_randomness():
            self._seed(seed % 2**32)
            yield

    def _seed(self, seed: int) -> None:
        random.seed(seed)
        np.random.seed(seed)
        # Seeding every kind of device takes as long as a small model's gradient
        (torch.default_generator if self._device.type == "cpu" else torch).manual_seed(seed)


def _load(tensors: Sequence[Any], values: NDArray[np.float32]) -> None:
    # Autocast would go on using its casts of the earlier weights
    torch.clear_autocast_cache()
    start = 0
    for tensor in tensors:
        part = torch.from_numpy(values[start : (start := start + tensor.numel())])
        tensor.detach().copy_(
            (part if tensor.is_floating_point() else part.round()).view(tensor.shape)
        )


def _array(tensor: Any) -> Any:
    return (tensor.to_dense() if tensor.is_sparse else tensor).float().numpy(force=True)

"""Computes gradients and outputs for PythonReplica.java, with one copy of the user's model."""

import logging
import re
import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager, nullcontext
from pathlib import Path
from typing import Any, NamedTuple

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
from garrison._device.choice import keeps_rows
from garrison._device.memory import Memory
from garrison._errors import GarrisonError
from garrison._simulations.array_triggers import ArrayTriggers
from garrison._simulations.attacked_examples import Asked, AttackedExamples
from garrison._simulations.client_loss import ClientLoss, models_loss
from garrison._simulations.client_rounds import ClientRounds
from garrison._simulations.examples import Examples
from garrison._simulations.flat_model import Batch, FlatModel
from garrison._simulations.generators import own_randomness, seed_all, seeded
from garrison._simulations.gradient_ways import Batches, Rows
from garrison._simulations.memories import ClientMemory, Memories
from garrison._simulations.model_scores import ModelScores
from garrison._simulations.objective import Objective, forward, outputs_of
from garrison._simulations.output_layer import order_of_use, output_layer
from garrison._simulations.own_client import OwnClient, is_client
from garrison._simulations.partitions import divide
from garrison._simulations.personal_models import PersonalModels
from garrison._simulations.purity import probing
from garrison._simulations.reports import PersonalModel
from garrison._simulations.requests import Request, read_request
from garrison._simulations.shared_rows import SharedRows
from garrison._simulations.step_gradients import LOG, StepGradients
from garrison._simulations.task import Task
from garrison._simulations.task_code import TaskCode
from garrison._simulations.threads import Lanes, leave_core_to_jvm
from garrison._simulations.worker_data import WorkerData
from garrison._simulations.worker_module import LOSS, WorkerModule
from garrison.torch import save

# The value of WithheldLoss.java
_WITHHELD = np.array([0x7FC0_1055], np.uint32).view(np.float32)
# So many examples show whether a model's outputs are finite
_TRIED = 32
# The default of Flags.java
_DEFAULT_BATCH = 32
# A sample of a row takes one value in so many
_SAMPLED = 1009
# So many values of gradients wait for the JVM at most, unless one gradient has more
_WAITING_ON_CPU, _WAITING_ON_CARD = 2**26, 2**28
# So many may lie in a file instead, which the system writes to the disk now and then
_SHARED = 2**24
# In place of that file's name
_TRAVELLING = ""


class Trained(NamedTuple):
    """What outlives the workers of a training."""

    model: Any
    unshare: Callable[[], Any]
    """Must be called before the user gets the model."""
    personal: list[PersonalModel]
    score_names: list[str]
    gradients: str | None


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
        personal: PersonalModels,
    ) -> None:
        self._client, self._task, self.personal = client, task, personal
        self._keep_tuples, self._model_fn = task.keep_tuples, task.model_fn
        self._code, self._model = code, code.copy.model
        self._examples, self._trigger, self._functions = examples, task.trigger, functions
        self._loss = ClientLoss(task.loss, self._model)
        self._folder, self._data = folder, WorkerData(examples, code.spares)
        self._file = folder / "initial.safetensors"
        self._arrays = ArrayTriggers(examples)
        self._device = next(self._model.parameters()).device
        self._memory = Memory(self._device)
        self._result: NDArray[np.float32] | None = None
        views = ServerViews(
            self._answer_within_call, lambda: self._known.rows.shapes, lambda: self._known.rows
        )
        self._callbacks = Callbacks(
            functions, self._seeded, views=views, memory=self._memory, device=self._device
        )
        self._shards: dict[tuple[int, int], list[list[int]]] = {}
        self._rows, self._shared = torch.empty(0), SharedRows(folder / "rows")
        self.exports = False
        """Whether the JVM is to write the trained model's files."""
        self.include_base: bool | None = None
        """Whether these files hold an adapter's base model, as for `save`."""
        self.has_few_passes = False
        """Whether the runs make only a few passes over a step's rows."""
        self._threads, self._keeps_rows = torch.get_num_threads(), False
        self._lanes = Lanes()
        self._gradients: StepGradients | None = None
        self.is_plain = False
        """Whether the user wants no other way to compute gradients than the plain one."""
        self.resumes_with_changes = False
        self.batch_size: Any = None
        """That of the options, if they have one."""
        self.eval_batch_size: Any = None
        self.score_names: list[str] = []
        """The names that the user's function for scores returned last."""

    def answer(self, request: str, jvm: Connection) -> None:
        match request:
            case "gradients":
                self._send_gradients(self._read_request(jvm), jvm)
            case "takes-offsets":
                jvm.write(self._takes_offsets())
            case "evaluate":
                self._evaluate(jvm)
            case "client" if self._rounds:
                self._train_client(self._rounds, jvm)
            case "own-scores" | "success":
                self._score(request, jvm)
            case "gives":
                jvm.write(getattr(self._task, jvm.read_text()) is not None)
            case "implies":
                jvm.write(jvm.read_text() in (self._client.implied if self._client else ()))
            case "is-client":
                jvm.write(is_client(self._functions[jvm.read_text()]))
            case "honest-workers":
                self.personal.read(jvm)
            case "scored-examples":
                jvm.write(self.personal.scored(np.array(jvm.read_ints())))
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
            case "augmented":
                warnings = self._examples.augmentation_warnings(validates=bool(jvm.read_int()))
                jvm.write(len(warnings), *warnings)
            case "train" | "test" | "trusted" | "validation":
                digest, targets = self._surveys[request]
                ends = self._examples.starts[1 : 1 + len(self._examples.parts["train"])]
                jvm.write(ends if request == "train" else [len(targets)], digest, rows=[targets])
            case "initial-weights":
                drawn = self._draw_model(jvm.read_int())
                jvm.write(rows=[self._known.rows.to_row(drawn)])
            case "result":
                self._result = jvm.read_array(self._flat.dimension + self._flat.state_size)
                jvm.write(self.exports)
            case _ if not (
                self._callbacks.answer(request, jvm) or self._memories.answer(request, jvm)
            ):
                raise GarrisonError("the server is of another version; install both from one place")

    def _answer_within_call(self, request: str, jvm: Connection) -> bool:
        if self._memory.answer(request, jvm):
            return True
        # The draws of the attack or rule must go on where they were
        with own_randomness():
            self.answer(request, jvm)
        return True

    def close(self) -> None:
        """Also frees the tensors, which would otherwise wait until Python collects cycles."""
        self._lanes.close()
        if self._gradients is not None:
            self._gradients.close()
        self._examples.reading = nullcontext
        vars(self).clear()

    def trained(self) -> Trained | None:
        """None if the JVM has sent no model."""
        if self._result is None or self._gradients is None:
            return None
        result = torch.from_numpy(self._result)
        self._flat.load_weights(result[: self._flat.dimension])
        self._flat.load_state(result[self._flat.dimension :])
        self._model.zero_grad()
        self._code.copy.set_mode(False)
        unshare = self._code.copy.base.hand_over(self._model)
        personal = self.personal.results(unshare, self._memories)
        way = None if self._client else self._gradients.way
        return Trained(self._model, unshare, personal, self.score_names, way)

    def _probing(self) -> AbstractContextManager[None]:
        return probing(self._model, {LOSS: self._loss.given}, self._code.spares)

    @property
    def _tuples_as(self) -> type:
        return tuple if self._keep_tuples else list

    def _first_batch(self) -> tuple[Any, Any]:
        self._seed(0)
        return self._examples.batch(np.zeros(2, np.int64))

    def _try_model(self, batch: Any) -> tuple[Any, Objective]:
        inputs, targets = self._on_device(batch)
        with torch.no_grad(), order_of_use(self._model) as self._layers:
            outputs = outputs_of(self._model, inputs, targets, self._loss)
            return inputs, Objective(self._loss, outputs, targets, 2)

    def _try_loss(self) -> None:
        with own_randomness(), torch.no_grad():
            inputs, targets = self._on_device(self._first_batch())
            self._loss(forward(self._model, inputs), targets)

    def _takes_offsets(self) -> bool:
        if self._loss.given is models_loss:
            return False
        with own_randomness(), self._probing(), torch.no_grad():
            inputs, targets = self._on_device(self._first_batch())
            return self._objective.takes_offsets(forward(self._model.eval(), inputs), targets)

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

    def _inspect(self) -> Any:
        """Reads all examples, and finds out what the outputs mean. Returns a batch's inputs."""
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
        if self._task.target is not None and self._task.success is None and not objective.classes:
            raise GarrisonError("target: the model has no classes to count; give success= too")
        self._attacked = AttackedExamples(
            self._examples, targets, self._arrays, self._task, self._functions, self._tuples_as
        )
        self._objective = objective
        self._loss.settle(self._try_loss)
        return inputs

    def _describe(self, jvm: Connection) -> None:
        if self._model_fn is not None:
            # The given weights play no part then, so they must not tell stored runs apart
            self._code.copy.load_trained(self._draw_model(0))
        with self._data.surveying(), self._probing():
            inputs, trusted = self._inspect(), self._surveys.get("trusted")
            identity, hashes = self._code.hashes(trusted[0] if trusted else None)
        objective = self._objective
        with _exporting(self.exports):
            save(
                self._model,
                self._file,
                local=self.personal.local,
                verify=self.exports,
                include_base=self.include_base,
            )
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
            self._task.evaluate is not None or self.personal.are_scored,
            self.personal.are_scored,
            len(hashes),
            *(text for item in hashes.items() for text in item),
            *self._describe_memory(),
        )

    def _describe_memory(self) -> tuple[bool, int]:
        """Whether the rows stay here, and the bytes of the model's card if it has one."""
        length = sum(weight.numel() for weight in self._model.parameters() if weight.requires_grad)
        keeps = self._keeps_rows = keeps_rows(self._device, length, self.has_few_passes)
        LOG.debug("rows: %s", self._device if keeps else "heap")
        if self._device.type != "cuda":
            return keeps, 0
        return keeps, torch.cuda.get_device_properties(self._device).total_memory

    def _read_layout(self, jvm: Connection) -> None:
        weights, state = ([jvm.read_text() for _ in range(jvm.read_int())] for _ in range(2))
        tensors = self._model.state_dict(keep_vars=True)
        self._flat = FlatModel(self._model, weights, state)
        last = output_layer(self._layers, self._flat.weights)
        in_row = {id(tensors[name]): name for name in weights}
        rows = TensorRows(
            {name: tuple(tensors[name].shape) for name in weights},
            {name: (in_row.get(id(w)), w) for name, w in self._model.named_parameters()},
        )
        self._known = KnownModel(rows, tuple(weights[k] for k in last), self._examples.batch)
        self._code.warn_of_slips(rows)
        self._lend_module()
        has_choice = not (self._client or self.is_plain or self._data.changes_itself)
        self._gradients = StepGradients(
            self._module,
            self._code.copy,
            self._batch_loss,
            self._loss.given,
            self._trial_batches if has_choice else None,
            self._lanes,
        )
        # Chosen once, since the last bits of each later request depend on it
        if not self._keeps_rows and self._gradients.is_light(
            int(self.batch_size or _DEFAULT_BATCH)
        ):
            leave_core_to_jvm(self._threads)
        jvm.write(last)

    def _lend_module(self) -> None:
        """From now on, each call has the module and the data to itself."""
        self._code.copy.set_mode(True)
        self._flat.load_weights(self._flat.copy_of_weights())
        module = self._module = WorkerModule(self._flat, self._loss.given, self._code.spares)
        memories = Memories(self._folder, module.has, self.resumes_with_changes)
        self._memories, data, attacked = memories, self._data, self._attacked
        fitting = self._objective.eval_batch_size(int(self.batch_size or _DEFAULT_BATCH))
        self._scores = ModelScores(
            *(module, data, memories, self._task, self._examples, attacked, self._objective),
            *(self.personal, self._on_device, int(self.eval_batch_size or fitting)),
        )
        parts = self._functions, module, data, attacked, self.personal, memories, self._is_ruined
        self._rounds = self._client and ClientRounds(self._client, *parts)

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
                f" ({type(error).__name__})",
                file=sys.stderr,
            )
            return False
        return True

    def _batch_loss(self, model: Any, batch: Batch) -> Any:
        if not batch.offsets.numel():
            return self._objective.outputs_and_loss(model, batch.inputs, batch.targets)[1]
        if self._loss.given is models_loss:
            raise GarrisonError("logit_offset: cannot reach into a model's own loss; give a loss")
        outputs = self._objective.shifted(forward(model, batch.inputs), batch.offsets)
        return self._objective.loss(outputs, batch.targets)

    def _batches(
        self,
        memories: list[ClientMemory],
        asked: Sequence[Asked],
        seeds: Sequence[int],
        offsets: Any,
    ) -> Batches:
        """The workers' batches as the attacks want them. `offsets` has a row for each."""
        made, offsets = self._known.made_batch, offsets.to(self._device)

        def draw(k: int) -> Batch:
            self._seed(seeds[k])
            with self._data.read_by(memories[k]):
                inputs, targets = self._on_device(made or self._attacked.batch(asked[k]))
            return Batch(inputs, targets, offsets[k])

        def stacked() -> Batch | None:
            found = None if made else self._attacked.stacked(asked)
            return found and Batch(found[0].to(self._device), found[1].to(self._device), offsets)

        return Batches(memories, len(asked[0].indices), draw, stacked)

    def _trial_batches(self, size: int, has_offsets: bool) -> Batches:
        """Two batches that are spread evenly over the training examples."""
        end = self._examples.starts[len(self._examples.parts["train"])]
        indices = np.linspace(0, end - 1, 2 * size, dtype=np.int64).reshape(2, size)
        classes = has_offsets * self._objective.classes
        offsets = torch.linspace(-1, 0, 2 * classes, dtype=torch.float32).view(2, classes)
        asked = list(map(self._attacked.untouched, indices))
        return self._batches([ClientMemory(), ClientMemory()], asked, (0, 1), offsets)

    def _send_gradients(self, request: Request, jvm: Connection) -> None:
        """Each worker's state and loss travel. So does its row, unless it has another place."""
        count, length = len(request.asked), self._flat.dimension
        if request.slots:
            kept = [self._memory.new(slot, length) for slot in request.slots]
            jvm.write(rows=[self._compute(request, 0, kept)])
        elif self._device.type == "cpu" and count > 1 and count * length <= _SHARED:
            tails = self._compute(request, 0, self._shared.matrix(count, length))
            jvm.write(str(self._shared.path), length, rows=[tails])
        else:
            jvm.write(_TRAVELLING, rows=self._travelling_rows(request))

    def _travelling_rows(self, request: Request) -> Iterator[Any]:
        count, length = len(request.asked), self._flat.dimension
        waiting = _WAITING_ON_CPU if self._device.type == "cpu" else _WAITING_ON_CARD
        most = max(1, min(count, waiting // length))
        if len(self._rows) < most:
            self._rows = torch.empty(most, length, dtype=torch.float32, device=self._device)
        for start in range(0, count, most):
            rows = self._rows[: min(most, count - start)]
            for row, tail in zip(rows, self._compute(request, start, rows), strict=True):
                yield from (_array(row), tail)

    def _compute(self, request: Request, start: int, rows: Rows) -> Any:
        """Fills the rows of the workers from `start` on, and returns their states and losses."""
        group = slice(start, start + len(rows))
        weights = None if request.weights is None or start > 0 else request.weights.to(self._device)
        state, offsets = request.state.to(self._device), request.offsets[group]
        assert self._gradients is not None
        memories = list(map(self._memories.open, request.owners[group]))
        batches = self._batches(memories, request.asked[group], request.seeds[group], offsets)
        states = state.new_empty(batches.count, len(state))
        losses = self._gradients.compute(
            weights, state, batches, rows, states, has_offsets=offsets.numel() > 0
        )
        for memory in memories:
            self._memories.keep(memory, None)
        return _array(torch.cat([states, losses[:, None]], 1))

    def _evaluate(self, jvm: Connection) -> None:
        request, made = self._read_request(jvm), self._known.made_batch
        asked = self._load(request)
        if made:
            scored = self._scores.of_batch(made, len(asked.indices), request.state)
        else:
            scored = self._scores.of_examples(asked, request.state)
        jvm.write(rows=[_array(scored.outputs), np.array(scored[1:], np.float32)])

    def _train_client(self, rounds: ClientRounds, jvm: Connection) -> None:
        request, flat = self._read_request(jvm), self._flat
        asked = self._load(request)
        step, steps, rate_bits, is_hostile = (jvm.read_int() for _ in range(4))
        work = step, steps, float(str(np.int32(rate_bits).view(np.float32)))
        if not request.slots and not len(self._rows):
            self._rows = request.state.new_empty(1, flat.dimension, device=self._device)
        slots = request.slots
        delta = self._memory.new(slots[0], flat.dimension) if slots else self._rows[0]
        memory = self._memories.open(request.owners[0]._replace(step=step))
        loss, buffers = rounds.train(memory, asked, work, bool(is_hostile), request.state, delta)
        if not _has_nonzero(delta):
            self._code.refuse_client_of_given_model()
        reported = _WITHHELD if loss is None else np.array([loss], np.float32)
        tail = [_array(buffers), reported]
        if slots:
            jvm.write(rows=tail)
        else:
            jvm.write(_TRAVELLING, rows=[_array(delta), *tail])

    def _is_ruined(self, asked: Asked) -> bool:
        inputs, targets = self._on_device(self._attacked.batch(asked.part(slice(_TRIED))))
        with torch.no_grad():
            outputs = leaves(outputs_of(self._model.eval(), inputs, targets, self._loss))
        return not all(part.isfinite().all() for part in outputs if torch.is_tensor(part))

    def _score(self, kind: str, jvm: Connection) -> None:
        request = self._read_request(jvm)
        asked = self._load(request)
        if kind == "success":
            scores = {kind: self._scores.success(asked, request.state)}
        else:
            scores = self._scores.own(asked, request.state)
            self.score_names = [name for name in scores if not re.match("worker-[0-9]+-", name)]
        values: list[Value] = [len(scores)]
        for name, score in scores.items():
            key = "top1-X-acc" if name == "accuracy" else name
            values += key, int(np.float64(score).view(np.int64))
        jvm.write(*values)

    def _read_request(self, jvm: Connection) -> Request:
        request = read_request(jvm, self._flat.dimension, self._flat.state_size, self._memory)
        self._loss.set_start(self._flat.weights, request.round_start)
        return request

    def _load(self, request: Request) -> Asked:
        """Loads the weights of a request with one batch, and seeds the generators."""
        if request.weights is not None:
            self._flat.load_weights(request.weights)
        self._seed(request.seeds[0])
        return request.asked[0]

    def _on_device(self, batch: Any) -> Any:
        return to_device(batch, self._device, self._tuples_as)

    def _seeded(self, number: int) -> AbstractContextManager[None]:
        return seeded(number, self._device)

    def _seed(self, number: int) -> None:
        seed_all(number, self._device)


@contextmanager
def _exporting(is_wanted: bool) -> Iterator[None]:
    """Keeps the remarks on an export from those who have asked for none."""

    def lets(_: logging.LogRecord) -> bool:
        return is_wanted

    logging.getLogger("garrison").addFilter(lets)
    try:
        yield
    finally:
        logging.getLogger("garrison").removeFilter(lets)


def _has_nonzero(row: Any) -> bool:
    """A sample nearly always spares the pass over the whole row."""
    return bool(row[::_SAMPLED].any() or row.any())


def _array(tensor: Any) -> Any:
    return (tensor.to_dense() if tensor.is_sparse else tensor).float().numpy(force=True)

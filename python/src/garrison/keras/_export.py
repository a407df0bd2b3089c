"""A Keras model as the pure functions gradient, evaluate and initial of docs/data.md."""

import os
from collections.abc import Callable
from pathlib import Path
from typing import Any

import keras
import tensorflow as tf

from garrison._errors import GarrisonError
from garrison._paths import local_path
from garrison.keras._checks import check_model, check_step, preserved, reference_step
from garrison.keras._task import Inputs, Objective, Targets
from garrison.keras._weights import MARK, Layout, join, size, split


def export(
    model: Any,
    folder: str | os.PathLike[str],
    *,
    raw_inputs: bool | None = None,
    targets: Targets | None = None,
    verbose: bool = True,
) -> None:
    """Writes a SavedModel for `--experiment saved-model`, and leaves the model unchanged.

    Args:
        model: A built model of Keras 3, with one input and one output.
        folder: Where to write it. An earlier export there is replaced.
        raw_inputs: Whether the model scales its inputs itself. It is inferred unless given.
        targets: What the loss takes: "classes" or "one-hot" for a class along the last axis, and
            "binary" or "value" for a target per output. It is inferred from Keras's own losses.
        verbose: Whether to print what was exported.

    Raises:
        GarrisonError: Unless one step of the export equals Keras's own. Nothing is written then.
    """
    _check_folder(local_path("folder", folder))
    check_model(model)
    layout, inputs = Layout(model), Inputs(model, raw_inputs)
    with preserved(model):
        outputs = model(inputs.cast(inputs.sample), training=False)
        objective = Objective(model, outputs, targets, None in inputs.shape[1:])
    expected = reference_step(model, layout, inputs, objective)
    functions = _Functions(model, layout, inputs, objective)
    try:
        signatures = functions.trace()
    except (AttributeError, NotImplementedError, TypeError, ValueError) as error:
        raise GarrisonError(
            f"the model does not run as a graph for any batch size ({' '.join(str(error).split())})"
            "; write its layers with keras.ops"
        ) from error
    batch = {functions.key: inputs.sample, "targets": objective.sample}
    check_step(signatures["gradient"], batch, layout, expected)
    try:
        tf.saved_model.save(tf.Module(), os.fspath(folder), signatures)
    except tf.errors.OpError as error:
        raise GarrisonError(f"{folder}: cannot be written: {error.message}") from error
    if verbose:
        print(
            f"{size(layout.parameters)} parameters, {size(layout.state)} running statistics,"
            f" {size(layout.frozen)} constants; {'raw' if inputs.raw else 'scaled'} inputs;"
            f" loss {objective.name}. One step equals Keras's.\n"
            f"Train with --experiment saved-model,path:{folder},data:DATA, and choose --optimizer"
            " and --lr there: Keras's optimizer is not exported."
        )


def _check_folder(folder: Path) -> None:
    """An earlier export may be replaced, but not a trained model or other files."""
    graph = folder / "saved_model.pb"
    if graph.is_file():
        contents = graph.read_bytes()
        free = bool(MARK.search(contents)) and b"serving_default" not in contents
    else:
        taken = "run.json", "saved_model.pbtxt", "fingerprint.pb", "variables"
        free = not folder.exists() or (
            folder.is_dir() and not any((folder / name).exists() for name in taken)
        )
    if not free:
        raise GarrisonError(f"{folder}: already holds something else; name a new folder")


class _Functions:
    def __init__(self, model: Any, layout: Layout, inputs: Inputs, objective: Objective) -> None:
        self._model, self._layout, self._inputs, self._objective = model, layout, inputs, objective
        self._first = {id(variable): variable.numpy() for variable in model.variables}
        self._mark = layout.mark(inputs.raw)
        self.key = "raw_inputs" if inputs.raw else "inputs"

    def trace(self) -> dict[str, Any]:
        layout, objective = self._layout, self._objective
        batch: dict[str, tuple[list[Any], Any]] = {
            "parameters": ([size(layout.parameters)], tf.float32),
            self.key: (self._inputs.shape, tf.float32),
            "targets": (objective.shape, objective.dtype),
        }
        state = {"state": ([size(layout.state)], tf.float32)} if layout.state else {}
        return {
            "gradient": _trace(self._gradient, **batch, seed=([], tf.int64)),
            "evaluate": _trace(self._evaluate, **batch, **state),
            "initial": _trace(self._initial),
        }

    def _scope(self, parameters: Any, state: Any, seed: Any) -> Any:
        layout = self._layout
        values = [(variable, self._first[id(variable)]) for variable in layout.frozen]
        values += split(parameters, layout.parameters) + split(state, layout.state)
        return keras.StatelessScope(values + layout.seeded(seed), collect_losses=True)

    def _forward(self, given: dict[str, Any], training: bool) -> tuple[Any, Any]:
        outputs = self._model(self._inputs.cast(given[self.key]), training=training)
        return outputs, self._objective.loss(
            self._objective.encode(given["targets"], outputs), outputs
        )

    def _gradient(self, **given: Any) -> dict[str, Any]:
        layout, parameters = self._layout, given["parameters"]
        with tf.GradientTape() as tape:
            tape.watch(parameters)
            with self._scope(parameters, tf.zeros(size(layout.state)), given["seed"]) as scope:
                _, loss = self._forward(given, training=True)
                loss += sum(tf.reduce_sum(penalty) for penalty in self._model.losses)
        results = {"loss": loss, "gradient": tape.gradient(loss, parameters)}
        if layout.state:
            # From zero, a layer moves to (1 - momentum) times the batch's statistic
            results["state"] = join(
                scope.get_current_value(v) / (1 - layout.momentum[id(v)]) for v in layout.state
            )
        return results

    def _evaluate(self, **given: Any) -> dict[str, Any]:
        with self._scope(given["parameters"], given.get("state"), tf.constant(0, tf.int64)):
            outputs, loss = self._forward(given, training=False)
        answers = tf.identity(self._objective.answers(outputs), name=self._mark)
        results = {"loss": loss * tf.cast(tf.shape(outputs)[0], tf.float32), "outputs": answers}
        if self._objective.targets != "value":
            said = tf.reshape(tf.argmax(answers, -1), tf.shape(given["targets"]))
            results["correct"] = tf.math.count_nonzero(said == tf.cast(given["targets"], tf.int64))
        if self._objective.takes_probabilities:
            results["values"] = tf.nn.softmax(answers)[..., 1:]
        return results

    def _initial(self) -> dict[str, Any]:
        parts = {"parameters": self._layout.parameters, "state": self._layout.state}
        return {key: join(self._first[id(v)] for v in part) for key, part in parts.items() if part}


def _trace(function: Callable[..., Any], **forms: tuple[list[Any], Any]) -> Any:
    specs = {name: tf.TensorSpec(*form, name=name) for name, form in forms.items()}
    return tf.function(function, autograph=False).get_concrete_function(**specs)

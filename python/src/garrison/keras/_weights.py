"""Where a model's variables lie in Garrison's flat vectors."""

import hashlib
import math
import os
import re
import warnings
from collections.abc import Iterable
from pathlib import Path
from typing import Any

import keras
import tensorflow as tf

from garrison._errors import GarrisonError
from garrison.keras._stored import read_model

MARK = re.compile(rb"garrison_keras_v(\d+)_(\w*)")
_FORMAT = 1


def all_layers(model: Any) -> list[Any]:
    """Keras has no public way to the layers within layers."""
    return list(model._flatten_layers())


def size(variables: Iterable[Any]) -> int:
    return sum(math.prod(variable.shape) for variable in variables)


def join(tensors: Iterable[Any]) -> Any:
    return tf.concat([tf.reshape(tensor, [-1]) for tensor in tensors], 0)


def split(vector: Any, variables: list[Any]) -> list[tuple[Any, Any]]:
    """Each variable with its part of the vector."""
    pieces = tf.split(vector, [size([v]) for v in variables]) if variables else []
    return [(v, tf.reshape(piece, v.shape)) for v, piece in zip(variables, pieces, strict=True)]


class Layout:
    """A model's variables: parameters, state (running statistics), seeds and frozen ones."""

    def __init__(self, model: Any) -> None:
        self.momentum = {
            id(variable): layer.momentum
            for layer in all_layers(model)
            if isinstance(layer, keras.layers.BatchNormalization)
            and layer.built
            and layer.trainable
            and layer.momentum < 1
            for variable in (layer.moving_mean, layer.moving_variance)
        }
        rest = model.non_trainable_variables
        self.parameters = list(model.trainable_variables)
        self.state = [v for v in rest if id(v) in self.momentum]
        self.seeds = [v for v in rest if v.name == "seed_generator_state"]
        self.frozen = [v for v in model.non_trainable_weights if id(v) not in self.momentum]

    def seeded(self, seed: Any) -> list[tuple[Any, Any]]:
        """Each generator with its state at a step. It counts its draws in the second number."""
        return [(v, tf.cast(tf.stack([seed, k << 16]), v.dtype)) for k, v in enumerate(self.seeds)]

    def digests(self) -> list[str]:
        """Of the trained variables' shapes, and of the frozen values."""
        shapes = [[list(v.shape) for v in part] for part in (self.parameters, self.state)]
        frozen = b"".join(v.numpy().tobytes() for v in self.frozen)
        return [hashlib.sha256(data).hexdigest()[:16] for data in (str(shapes).encode(), frozen)]

    def mark(self, raw_inputs: bool) -> str:
        """A node's name. Runs and their exports copy the graph, so load_weights finds it there."""
        inputs = "raw" if raw_inputs else "scaled"
        return "_".join([f"garrison_keras_v{_FORMAT}", *self.digests(), inputs, ""])


def load_weights(model: Any, run_or_export: str | os.PathLike[str]) -> None:
    """Sets the model's weights to those that a run scored, from its folder or its export.

    These are the weights that `garrison predict` uses: the latest ones or those of `--keep-best`,
    with the run's correction of the probabilities.

    The model must be the one that was exported, with the same frozen weights. Any other is
    refused, and left unchanged. Warns if its inputs or answers need the run's scaling.

    Args:
        model: The Keras model that was given to `export`.
        run_or_export: The folder of `--checkpoint-dir` or of `--export-dir`.
    """
    folder = Path(run_or_export)
    graph, parameters, state, schema = read_model(folder)
    layout, raw_inputs = Layout(model), False
    moving = layout.state
    if mark := MARK.search(graph.read_bytes() if graph.exists() else b""):
        if int(mark[1]) != _FORMAT:
            raise GarrisonError(f"{folder}: a newer Garrison exported it; upgrade this package")
        *digests, inputs = mark[2].decode().split("_")[:3]
        raw_inputs = inputs == "raw"
        parts = zip(("trainable", "frozen"), digests, layout.digests(), strict=True)
        if other := [part for part, theirs, ours in parts if theirs != ours]:
            raise GarrisonError(
                f"{folder}: its model had other {other[0]} weights; give the one that was exported"
            )
    elif (folder / "run.json").exists() and "saved-model" not in (folder / "run.json").read_text():
        raise GarrisonError(f"{folder}: not a run of saved-model; name a run of this Keras model")
    else:
        # The script of version 0.1 counted frozen weights as state
        moving = [v for v in model.non_trainable_variables if "float" in v.dtype]
    if (parameters.size, state.size) != (size(layout.parameters), size(moving)):
        raise GarrisonError(
            f"{folder}: has {parameters.size} parameters and {state.size} statistics, the model"
            f" {size(layout.parameters)} and {size(moving)}; give the one that was exported"
        )
    _warn_of_scaling(folder / "schema.json", schema, raw_inputs)
    for variable, value in split(parameters, layout.parameters) + split(state, moving):
        variable.assign(value)


def _warn_of_scaling(file: Path, schema: dict[str, Any], raw_inputs: bool) -> None:
    def scales(part: Any) -> bool:
        if isinstance(part, dict):
            own = (part.get("mean", 0), part.get("deviation", 1)) != (0, 1)
            return own or scales(list(part.values()))
        return isinstance(part, list) and any(map(scales, part))

    for key in ["label"] if raw_inputs else ["columns", "channels", "label"]:
        if scales(schema.get(key)):
            warnings.warn(
                f"the model was trained on standardized values of its {key};"
                f" {file} has the means and deviations",
                stacklevel=3,
            )

"""Reads the model that a run scored, from its folder or its export, as StoredModel.java does."""

import json
import re
import warnings
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
import tensorflow as tf
from numpy.typing import NDArray

from garrison import _formats
from garrison._digests import check_digests, check_weights
from garrison._errors import GarrisonError

_INDEX = re.compile(r"model\.ckpt-(\d+)(?:-(\d+))?\.index")
_RECORDED = re.compile(rb'model_checkpoint_path: "model\.ckpt-(\d+)[-"]')
_SHIFT = "bias-shift/"


class StoredModel(NamedTuple):
    graph: Path
    parameters: NDArray[Any]
    statistics: NDArray[Any]
    schema: dict[str, Any]


def read_model(folder: Path) -> StoredModel:
    """Reads an export, or a run's kept or latest model with any class balancing undone."""
    if (folder / "ensemble-models.json").exists():
        raise GarrisonError(
            f"{folder}: holds an ensemble, not one model; name one worker's folder in its export"
        )
    if (folder / "saved_model.pb").exists():
        graph, prefix, statistics = "saved_model.pb", folder / "variables/variables", "state"
    else:
        # Refuses a later run, whose checkpoints may hold more than is applied here
        run = _read_json(folder / "run.json", _formats.RUN)
        prefix = _scored_checkpoint(folder, run)
        graph, statistics = "model.pb", "model-state/averages"
    schema = _read_json(folder / "schema.json", _formats.SCHEMA)
    check_digests(folder, graph, "schema.json", "ensemble-models.json")
    check_weights(folder, Path(f"{prefix}.index"))
    try:
        file = tf.train.load_checkpoint(str(prefix))
        parameters = "parameters"
        if not file.has_tensor(parameters):
            raise GarrisonError(
                f"{folder}: no trained Keras model there; name a run of saved-model, or its export"
            )
        if file.has_tensor("best/kept") and _is_set(file.get_tensor("best/kept")):
            parameters, statistics = "best/parameters", "best/averages"
        return StoredModel(
            folder / graph,
            _add_bias_shift(file, file.get_tensor(parameters)),
            file.get_tensor(statistics) if file.has_tensor(statistics) else np.empty(0),
            schema,
        )
    except (tf.errors.OpError, IndexError, RuntimeError, ValueError) as error:
        raise GarrisonError(f"{prefix}: damaged; copy the whole folder again") from error


def _is_set(flag: bytes | NDArray[Any]) -> bool:
    """Reads a checkpoint's flag, which is JSON, or one float before run format 9."""
    return bool(json.loads(flag) if isinstance(flag, bytes) else flag[0])


def _scored_checkpoint(folder: Path, run: dict[str, Any]) -> Path:
    """Returns its files' prefix, as ScoredCheckpoint.java chooses it."""
    try:
        kind = run.get("degraded", {}).get("kind")
        was_cut_short = kind in ("stopped", "failed")
        if was_cut_short:
            # A run that ends within a step saves an earlier state than that of its last step
            scored = _read_json(folder / "outcome.json", _formats.OUTCOME).get("scored-step")
        else:
            scored = run.get("last-step")
        reached = max(int(scored or 0), _recorded_step(folder))
    except (AttributeError, OSError, TypeError, ValueError) as error:
        raise GarrisonError(f"{folder}: damaged; copy the whole folder again") from error
    if kind == "diverged":
        raise GarrisonError(
            f"{folder}: the run diverged, so it has no model; see its report, and train again"
        )
    step, prefix = _latest_checkpoint(folder)
    if step < reached:
        raise GarrisonError(
            f"{folder}: the last checkpoint, model.ckpt-{reached}, is missing; restore its files,"
            " or repeat the lost steps with garrison resume"
        )
    # The first format has no options, and does not say whether the run has ended
    if was_cut_short or ("options" in run and "ended" not in run):
        if step == 0:
            raise GarrisonError(
                f"{folder}: the run is unfinished, and has saved only its initial model; wait for"
                " it, or finish it with garrison resume"
            )
        warnings.warn(
            f"{folder}: the run is unfinished; its latest checkpoint is of step {step}",
            stacklevel=4,
        )
    return prefix


def _recorded_step(folder: Path) -> int:
    """Returns the step that the file `checkpoint` names as the latest, or else 0."""
    file = folder / "checkpoint"
    latest = _RECORDED.match(file.read_bytes() if file.is_file() else b"")
    return int(latest[1]) if latest else 0


def _latest_checkpoint(folder: Path) -> tuple[int, Path]:
    """Returns its step and its files' prefix. A second number counts those of one step."""
    prefixes = {
        (int(name[1]), int(name[2] or 0)): file.with_suffix("")
        for file in folder.glob("*.index")
        if (name := _INDEX.fullmatch(file.name))
    }
    if not prefixes:
        raise GarrisonError(f"{folder}: no checkpoint there; name a run's folder or its export")
    return max(prefixes)[0], prefixes[max(prefixes)]


def _add_bias_shift(checkpoint: Any, parameters: NDArray[Any]) -> NDArray[Any]:
    for name in checkpoint.get_variable_to_shape_map():
        if name.startswith(_SHIFT):
            start, amounts = int(name.removeprefix(_SHIFT)), checkpoint.get_tensor(name)
            if not 0 <= start <= parameters.size - amounts.size:
                raise ValueError(f"{name} lies outside the parameters")
            parameters[start : start + amounts.size] += amounts
    return parameters


def _read_json(file: Path, latest_format: int) -> dict[str, Any]:
    """Returns the file's object. Folders from before 0.2.0 lack the file, or its format number."""
    if not file.exists():
        return {}
    try:
        contents: dict[str, Any] = json.loads(file.read_bytes())
        _formats.check_format(file, contents.get("format", 1), latest_format)
    except OSError as error:
        raise GarrisonError(f"{file}: {error.strerror}; make it readable") from error
    except (AttributeError, RecursionError, ValueError) as error:
        raise GarrisonError(f"{file}: damaged; copy the whole folder again") from error
    return contents

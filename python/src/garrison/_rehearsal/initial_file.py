"""Writes the server's initial file from what a script has given its site."""

import inspect
import json
from collections.abc import Callable, Iterable, Mapping
from pathlib import Path
from typing import Any

import numpy as np
from safetensors.numpy import save_file

from garrison._errors import GarrisonError
from garrison._sites.model.description import arrays_of, is_module, tensors_of
from garrison._statistics import Statistics


def save_initial(model: Any, file: Path, labels: list[str], options: Mapping[str, Any]) -> None:
    """`labels` are those that the script has stated, if any."""
    if model is None:
        raise GarrisonError(
            "a rehearsal takes its initial weights from the script; give the site its model, as"
            " in Site(model), or in Flower as join(app, model=net)"
        )
    save: Callable[..., None] = _save_arrays
    if is_module(model):
        from garrison._sites.model.torch_file import save
    save_with(save, model, file, {**({"labels": labels} if labels else {}), **options})


def save_with(
    save: Callable[..., None], model: Any, file: Path, options: Mapping[str, Any]
) -> None:
    known = list(inspect.signature(save).parameters)[2:]
    if unknown := options.keys() - known:
        raise GarrisonError(
            f"save_options: {min(unknown)} does not apply to this model, which takes"
            f" {', '.join(known)}"
        )
    save(model, file, **options)


def _save_arrays(
    model: Any, file: Path, state: Iterable[str] = (), labels: list[str] | None = None
) -> None:
    tensors, marks = tensors_of(model)
    arrays = dict(tensors) | _arrays_of_torch(tensors)
    arrays = {name: np.require(array, None, "C") for name, array in arrays.items()}
    untrained = arrays.keys() - marks.trained if marks.trained else set()
    metadata = {
        "format": 3 if labels else 2,
        "state": sorted(untrained.union(Statistics(state).names(arrays))),
        "frozen": sorted(marks.frozen),
        "tied": dict(marks.tied),
        **({"labels": labels} if labels else {}),
    }
    save_file(arrays, file, {f"garrison.{k}": json.dumps(v) for k, v in metadata.items()})


def _arrays_of_torch(tensors: Mapping[str, Any]) -> dict[str, Any]:
    names = [name for name, tensor in tensors.items() if hasattr(tensor, "detach")]
    return arrays_of(tensors, names) if names else {}

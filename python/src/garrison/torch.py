"""Moves a PyTorch module's state_dict to and from a server and a Site."""

import json
import os
from collections.abc import Mapping
from typing import Any

import numpy as np
from numpy.typing import NDArray

from garrison._errors import GarrisonError, extra
from garrison._precision import Widened

with extra("torch"):
    import torch
    from safetensors.numpy import save_file

__all__ = ["get_tensors", "save", "set_tensors"]

_NARROW = {torch.bfloat16: "bfloat16", torch.float16: "float16"}


def get_tensors(model: torch.nn.Module) -> dict[str, NDArray[Any]]:
    """A copy of the state_dict in NumPy, with all floats as float32."""
    arrays, types = {}, {}
    for name, tensor in model.state_dict().items():
        if not isinstance(tensor, torch.Tensor) or tensor.is_complex() or tensor.is_quantized:
            raise GarrisonError(f"{name} is no tensor of real numbers; drop it from the state_dict")
        if tensor.dtype in _NARROW:
            types[name] = _NARROW[tensor.dtype]
        tensor = tensor.float() if tensor.is_floating_point() else tensor
        arrays[name] = tensor.numpy(force=True).copy()
    if not types:
        return arrays
    widened = Widened(arrays)
    widened.types = types
    return widened


def set_tensors(model: torch.nn.Module, tensors: Mapping[str, NDArray[Any]]) -> None:
    """Loads a round's tensors in place, so the model keeps its types, device and optimizer."""
    model.load_state_dict({name: torch.tensor(array) for name, array in tensors.items()})


def save(model: torch.nn.Module, file: str | os.PathLike[str]) -> None:
    """Writes the file for `--experiment tensors`. Buffers and frozen weights count as state."""
    tensors = {name: _readable(name, array) for name, array in get_tensors(model).items()}
    state = [name for name, t in model.state_dict(keep_vars=True).items() if not t.requires_grad]
    save_file(tensors, os.fspath(file), {"format": "pt", "garrison.state": json.dumps(state)})


def _readable(name: str, array: NDArray[Any]) -> NDArray[Any]:
    """The tensor in a type that the server reads. Its values must be exact in a finite float32."""
    most = float(np.finfo(np.float32).max) if array.dtype.kind == "f" else 2**24
    for value in array.min(initial=0).item(), array.max(initial=0).item():
        if not abs(value) <= most:
            raise GarrisonError(
                f"{name}: expected finite floats, or integers up to 2^24, got {value}; keep such"
                " a constant at the sites with register_buffer(..., persistent=False)"
            )
    known = array.dtype.name in ("float32", "int64", "int32", "uint8", "bool")
    return array if known else array.astype(np.int32)

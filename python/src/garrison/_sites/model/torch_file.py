"""Writes a PyTorch module as the server's initial file."""

import json
import os
from collections.abc import Iterable
from typing import Any

import numpy as np
import torch

from garrison._errors import GarrisonError
from garrison._exports.at_server import export_marks
from garrison._exports.loaders import source_files
from garrison._header import sort_header
from garrison._paths import local_path, refuse_replacing
from garrison._pieces import pieces
from garrison._sites.model.description import refuse_sharded, state_of
from garrison._sites.model.labels import labels_of
from garrison._sites.model.loading import note_shared
from garrison._sites.model.names import in_layers
from garrison._sites.model.tensor_file import stored_type, write_tensors


def save(
    model: torch.nn.Module,
    file: str | os.PathLike[str],
    *,
    local: str | Iterable[str] = (),
    frozen: str | Iterable[str] = (),
    labels: Iterable[str] | None = None,
    verify: bool = True,
    processor: Any = None,
    include_base: bool | None = None,
) -> None:
    """Writes the initial file for `--experiment tensors`.

    The file marks weights without `requires_grad` as frozen, weights that share their memory as
    tied, and buffers as running statistics. Layers are named as in the state_dict, with `*` for any
    text, such as `"fc"` or `"*.bn1"`.

    Args:
        model: The module that the sites will train.
        file: Where to write it, in the safetensors format.
        local: Layers that each site trains for itself. They are left out of the file.
        frozen: Further layers or buffers that never change, such as a mask.
        labels: The classes' names in the order of the outputs. The export holds them, and a site
            with others is refused. By default, they are a Transformers model's `config.id2label`.
        verify: Whether to try the export of a PEFT or Transformers model now, as `export` does.
            This loads a second copy of the model.
        processor: The tokenizer or processor for the export, or a list of them. By default, a
            Transformers model gets the one in the folder that it was loaded from.
        include_base: Whether an adapter's export also holds the whole base model. None includes
            it, with a warning, where `pipeline` needs it.

    Raises:
        GarrisonError: If a layer does not exist, or the server could not hold a value.
    """
    file = local_path("file", file)
    refuse_replacing("file", file, source_files(model))
    refuse_sharded(model)
    tensors, marks = state_of(model)

    def with_ties(names: set[str]) -> set[str]:
        sources = {marks.tied.get(name, name) for name in names}
        return {name for name in tensors if marks.tied.get(name, name) in sources}

    own = with_ties(in_layers("local", local, tensors))
    constant = with_ties(in_layers("frozen", frozen, tensors) | marks.frozen)
    named = labels_of(model, labels)
    exported = export_marks(model, named, processor, own, constant, verify, include_base)
    if named.are_stated or (named.names and "config.json" not in exported.get("files", ())):
        exported["labels"] = named.names
    shared = {name: tensor for name, tensor in tensors.items() if name not in own}
    types = {name: _readable_type(name, shared[name], name in constant) for name in shared}
    version = 3 if named.are_stated else 2
    if exported.keys() & {"companions", "base"}:
        version, exported["labels-stated"] = 4, named.are_stated
    metadata = {
        # A server that would not compare stated labels, or would export less, refuses the file
        "format": version,
        # A server that knows only this key takes frozen weights for state
        "state": [name for name in shared if name in constant or name not in marks.trained],
        "frozen": [name for name in shared if name in constant],
        "tied": {name: source for name, source in marks.tied.items() if name in shared},
        "local": sorted(own),
        **exported,
    }
    texts = {f"garrison.{key}": json.dumps(value) for key, value in metadata.items()}
    write_tensors(file, shared, types, {"format": "pt", **texts})
    sort_header(file)
    note_shared(shared)


def _readable_type(name: str, tensor: Any, constant: bool) -> torch.dtype:
    """A type in which the server reads the tensor. What travels must fit a finite float32."""
    dtype = stored_type(tensor)
    known = dtype in (torch.float32, torch.int64, torch.int32, torch.uint8, torch.bool)
    if constant and known:
        return dtype
    most = float(np.finfo(np.float32).max) if dtype.is_floating_point else 2**24
    for piece in pieces(tensor, dtype):
        array = piece.numpy()
        for value in array.min(initial=0).item(), array.max(initial=0).item():
            if not abs(value) <= most:
                raise GarrisonError(
                    f"{name}: expected finite floats, or integers up to 2^24, got {value}; name"
                    " such a constant in frozen=[...], or use register_buffer(...,"
                    " persistent=False)"
                )
    return dtype if known else torch.int32

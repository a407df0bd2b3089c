"""Writes PyTorch tensors as a safetensors file, without a copy of them in memory.

The library needs all values at once, in the file's types and on the processor. For a bfloat16 model
or one on a card, that is a whole copy in float32.
"""

import json
import tempfile
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import torch

from garrison._pieces import byte_pieces

# In the order in which the library stores them
_TYPES = {
    torch.uint64: "U64",
    torch.int64: "I64",
    torch.float32: "F32",
    torch.uint32: "U32",
    torch.int32: "I32",
    torch.uint16: "U16",
    torch.int16: "I16",
    torch.int8: "I8",
    torch.uint8: "U8",
    torch.bool: "BOOL",
}
_ALIGNMENT = 8


def stored_type(tensor: Any) -> torch.dtype:
    """All floats are stored as float32."""
    dtype: torch.dtype = torch.float32 if tensor.is_floating_point() else tensor.dtype
    return dtype


def write_tensors(
    file: Path,
    tensors: Mapping[str, Any],
    types: Mapping[str, torch.dtype],
    metadata: Mapping[str, str],
) -> None:
    """Gives the bytes of the library's `save_file`, with each tensor converted to its type."""
    names = sorted(tensors, key=lambda name: (list(_TYPES).index(types[name]), name))
    header: dict[str, Any] = {"__metadata__": metadata}
    end = 0
    for name in names:
        tensor, dtype = tensors[name], types[name]
        start, end = end, end + tensor.numel() * dtype.itemsize
        header[name] = {"dtype": _TYPES[dtype], "shape": tensor.shape, "data_offsets": [start, end]}
    text = json.dumps(header, ensure_ascii=False, separators=(",", ":")).encode()
    text += b" " * (-len(text) % _ALIGNMENT)
    # A running server may still be reading an earlier file of this name
    with tempfile.NamedTemporaryFile(dir=file.parent, delete_on_close=False) as draft:
        draft.write(len(text).to_bytes(8, "little") + text)
        for name in names:
            draft.writelines(piece.data for piece in byte_pieces(tensors[name], types[name]))
        draft.close()
        Path(draft.name).replace(file)

"""Tells the edits that a file can hold without a pickle from those like a hook or a new layer."""

from collections import deque
from collections.abc import Callable, Iterator
from typing import Any

import numpy as np
import torch

from garrison._client_state import pack
from garrison._errors import GarrisonError
from garrison._simulations.isolation.watch import Edits


def split_storable(
    kept: dict[str, Edits], is_shared: Callable[[Any], bool]
) -> tuple[dict[str, Edits], list[str]]:
    """Returns the edits that come back from a file as they are, and the paths of the others."""
    storable: dict[str, Edits] = {key: {} for key in kept}
    lost, seen = [], set[int]()
    for key, edits in kept.items():
        for path, edit in edits.items():
            parts = list(_mutable_parts(edit))
            # A file would turn a second name of an object into a copy, also an optimizer's key
            has_alias = any(map(is_shared, parts)) or not seen.isdisjoint(map(id, parts))
            seen.update(map(id, parts))
            if has_alias or not _can_pack(edit):
                lost.append(path.removesuffix(".__dict__"))
            else:
                storable[key][path] = edit
    return storable, lost


def restored(kept: dict[str, Edits]) -> dict[str, Edits]:
    """A file gives parameters back as plain tensors."""
    for edits in kept.values():
        for new, *_ in (edit for path, edit in edits.items() if path.endswith("._parameters")):
            for name, tensor in new.items():
                if tensor is not None:
                    new[name] = torch.nn.Parameter(tensor.detach(), tensor.requires_grad)
    return kept


def tensor_bytes(tree: Any) -> int:
    return sum(
        tensor.numel() * tensor.element_size()
        for tensor in _mutable_parts(tree)
        if torch.is_tensor(tensor)
    )


def _can_pack(edit: Any) -> bool:
    try:
        pack(edit=edit)
    except GarrisonError:
        return False
    return True


def _mutable_parts(tree: Any) -> Iterator[Any]:
    seen, waiting = set(), [tree]
    while waiting:
        value = waiting.pop()
        if isinstance(value, torch.Tensor | np.ndarray):
            yield value
        elif isinstance(value, dict | list | tuple | set | deque) and id(value) not in seen:
            seen.add(id(value))
            waiting += [*value, *value.values()] if isinstance(value, dict) else value
            if not isinstance(value, tuple):
                yield value

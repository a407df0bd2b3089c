"""Tells the edits that a file can hold without a pickle from those like a hook or a new layer."""

from collections.abc import Callable, Iterator
from typing import Any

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
            tensors = list(_tensors(edit))
            # A file would turn a second name of a tensor into a copy
            has_alias = any(map(is_shared, tensors)) or not seen.isdisjoint(map(id, tensors))
            seen.update(map(id, tensors))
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
    return sum(tensor.numel() * tensor.element_size() for tensor in _tensors(tree))


def _can_pack(edit: Any) -> bool:
    try:
        pack(edit=edit)
    except GarrisonError:
        return False
    return True


def _tensors(tree: Any) -> Iterator[Any]:
    seen, waiting = set(), [tree]
    while waiting:
        if isinstance(value := waiting.pop(), torch.Tensor):
            yield value
        elif isinstance(value, dict | list | tuple) and id(value) not in seen:
            seen.add(id(value))
            waiting += value.values() if isinstance(value, dict) else value

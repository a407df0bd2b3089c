"""Tells a simulation's examples from others, so that a stored run is not taken for it."""

import hashlib
import sys
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import numpy as np
import torch

from garrison._batches import leaves


class DataHash:
    """`folder` may hold a run whose hash covers only plain containers, and which keeps that one."""

    def __init__(self, folder: Path | None) -> None:
        files = [folder / name for name in ("run.json", "redteam.json")] if folder else []
        self._stored = b"".join(file.read_bytes() for file in files if file.is_file())
        self._whole, self._plain = hashlib.sha256(), hashlib.sha256()
        self._opaque: set[str] = set()

    def add_size(self, examples: int) -> None:
        for digest in self._whole, self._plain:
            digest.update(examples.to_bytes(8))

    def add(self, batch: Any) -> None:
        for leaf in leaves(batch):
            if isinstance(leaf, torch.Tensor | str | int | float | None):
                self._whole.update(bytes_of(leaf))
            elif isinstance(leaf, np.ndarray | np.generic) and not leaf.dtype.hasobject:
                self._whole.update(leaf.tobytes())
            else:
                self._opaque.add(type(leaf).__name__)
                self._whole.update(bytes_of(leaf))
        for leaf in _plain_leaves(batch) if self._stored else ():
            self._plain.update(bytes_of(leaf))

    def result(self) -> str:
        whole, plain = self._whole.hexdigest(), self._plain.hexdigest()
        keeps_plain = plain != whole and plain.encode() in self._stored
        if unseen := "objects" if keeps_plain else ", ".join(sorted(self._opaque)):
            print(
                f"warn: Garrison cannot compare the batches' {unseen} with a stored run's; after"
                " changing the data, use a new folder",
                file=sys.stderr,
            )
        return plain if keeps_plain else whole


def _plain_leaves(tree: Any) -> Iterator[Any]:
    if isinstance(tree, Mapping | list | tuple):
        for part in tree.values() if isinstance(tree, Mapping) else tree:
            yield from _plain_leaves(part)
    else:
        yield tree


def bytes_of(value: Any) -> Any:
    if isinstance(value, torch.Tensor):
        flat = value.detach().to_dense().cpu().reshape(-1)
        return flat.clone(memory_format=torch.contiguous_format).view(torch.uint8).numpy()
    return (repr(value) if isinstance(value, str | int | float) else type(value).__name__).encode()

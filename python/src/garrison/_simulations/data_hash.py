"""Tells a simulation's examples from others, so that a stored run is not taken for it."""

import hashlib
import sys
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import numpy as np
import torch

from garrison._batches import leaves
from garrison._pieces import byte_pieces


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
                add_to(self._whole, leaf)
            elif isinstance(leaf, np.ndarray | np.generic) and not leaf.dtype.hasobject:
                self._whole.update(leaf.tobytes())
            else:
                self._opaque.add(type(leaf).__name__)
                add_to(self._whole, leaf)
        for leaf in _plain_leaves(batch) if self._stored else ():
            add_to(self._plain, leaf)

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


def add_to(digest: Any, value: Any) -> None:
    """Hashes a tensor's bytes, a plain value's text, or the name of any other value's type."""
    if isinstance(value, torch.Tensor):
        for piece in byte_pieces(value.detach().to_dense()):
            digest.update(piece)
    else:
        text = repr(value) if isinstance(value, str | int | float) else type(value).__name__
        digest.update(text.encode())

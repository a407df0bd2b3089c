"""Buffers that may be a member's settings, such as class weights or the inputs' scale."""

import logging
import sys
from collections.abc import Mapping
from typing import Any

import numpy as np

from garrison._precision import rounded, stated_types
from garrison._sites.model.frozen import hash_of
from garrison._sites.model.names import listed
from garrison._statistics import is_statistic

LOG = logging.getLogger("garrison")


class Buffers:
    """Names those that the server's model overwrites, and that training leaves as they are.

    It outlasts connections. All names are the site's.
    """

    def __init__(self, tensors: Mapping[str, Any]) -> None:
        self._own = {
            name: hash_of(tensor)
            for name, tensor in tensors.items()
            if not (is_statistic(name) or name.endswith("num_batches_tracked"))
            # A sparse one can only be local
            and "sparse" not in str(getattr(tensor, "layout", ""))
        }
        types = {n: str(getattr(one, "dtype", "")).split(".")[-1] for n, one in tensors.items()}
        types |= stated_types(tensors)
        self._types = {n: kind for n, kind in types.items() if kind in ("bfloat16", "float16")}
        self._replaced: dict[str, bytes] = {}
        self._kept: dict[str, tuple[Any, str]] = {}
        self._servers: dict[str, Any] = {}

    def keep_class_weights(self, module: Any) -> None:
        """From now on, PyTorch's losses in this module keep their buffers, and never send them."""
        for path, part in module.named_modules(remove_duplicate=False):
            if isinstance(part, sys.modules["torch"].nn.modules.loss._Loss):
                for leaf in "weight", "pos_weight":
                    if (name := f"{path}.{leaf}") in self._own:
                        self._kept[name] = part, leaf

    def receive(self, tensors: dict[str, Any], trains: bool) -> None:
        """Puts the kept values among the server's. `trains` says whether `send` will follow."""
        self._replaced = {}
        for name in [name for name in self._own if name in tensors]:
            kind = self._types.get(name)
            loaded = rounded(np.asarray(tensors[name], np.float32), kind) if kind else tensors[name]
            if (theirs := hash_of(loaded)) != self._own[name]:
                self._replaced[name] = theirs
        if kept := [name for name in self._kept if name in self._replaced]:
            LOG.warning(
                "the site keeps its own class weights %s, which differ from the server's; they"
                " are not sent, but they enter its loss",
                listed(kept),
            )
            self._forget(kept)
        for name in self._kept.keys() & tensors.keys():
            self._servers[name] = tensors[name].copy()
            own = getattr(*self._kept[name]).float().numpy(force=True)
            tensors[name] = own.astype(tensors[name].dtype)
        if not trains:
            self._warn(list(self._replaced))

    def send(self, trained: Mapping[str, Any]) -> Mapping[str, Any]:
        """Returns the server's values of the kept buffers, to be sent in place of the site's."""
        now = {name: hash_of(trained[name]) for name in self._own if name in trained}
        self._own |= now
        self._warn([name for name, theirs in self._replaced.items() if now.get(name) == theirs])
        return {name: value for name, value in self._servers.items() if name in trained}

    def _warn(self, names: list[str]) -> None:
        if names:
            LOG.warning(
                "the server's model has replaced this site's values of %s, which training does not"
                " change; to keep them, ask the operator to name them in local=[...] of"
                " garrison.torch.save",
                listed(names),
            )
            self._forget(names)

    def _forget(self, names: list[str]) -> None:
        for name in names:
            del self._own[name], self._replaced[name]

"""Lends the one module, and the loss, to each worker as that worker has left them."""

import io
import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from typing import Any

import torch
from torch import Tensor

from garrison._errors import GarrisonError
from garrison._simulations.flat_model import FlatModel
from garrison._simulations.isolation.fields import DATA, has_storage
from garrison._simulations.isolation.spares import Spares
from garrison._simulations.isolation.watch import LARGE, VALUES, Watch
from garrison._simulations.memories import ClientMemory

MODEL, LOSS = "model", "loss"


class WorkerModule:
    """Between two calls, the module is the given one in training mode, with the loaded weights."""

    def __init__(self, flat: FlatModel, loss: Any, spares: Spares) -> None:
        self.flat, model = flat, flat.module
        reloaded = *flat.weights, *flat.state()
        self.watch = Watch(
            {MODEL: model}, spares, reloaded=reloaded, limit=LARGE, enters_tensors=True
        )
        parts = self.watch.parts
        self.loss_watch = Watch({LOSS: loss}, spares, skipped=parts.objects)
        for path, part in (parts.opaque | self.loss_watch.parts.opaque).items():
            if isinstance(part, Iterator) and not isinstance(part, io.IOBase):
                raise GarrisonError(
                    f"{path}: is an iterator, whose position all workers and runs would share;"
                    " keep a number in its place"
                )
        self._storages = {_address(t) for t in parts.tensors.values() if has_storage(t)}
        self._frozen = {
            path + ending: path
            for path, tensor in parts.tensors.items()
            if isinstance(tensor, torch.nn.Parameter) and not tensor.requires_grad
            for ending in (VALUES, DATA)
        }

    def has(self, part: Any) -> bool:
        """Whether all workers share an object, or a tensor's memory."""
        if isinstance(part, Tensor) and has_storage(part) and _address(part) in self._storages:
            return True
        return any(id(part) in watch.parts.objects for watch in (self.watch, self.loss_watch))

    @contextmanager
    def lent(
        self, memory: ClientMemory, state: Tensor, *, with_loss: bool = True
    ) -> Iterator[None]:
        """Gives the module a worker's edits and these buffers, and keeps the call's edits."""
        flat, is_trial = self.flat, memory.name.is_trial
        try:
            with ExitStack() as stack:
                if with_loss:
                    # It is the user's own object, which a rule may change between two calls
                    self.loss_watch.renew_if_changed()
                    stack.enter_context(self.loss_watch.lent(memory.edits, LOSS, is_trial=is_trial))
                stack.enter_context(self.watch.lent(memory.edits, MODEL, is_trial=is_trial))
                current = flat.current()
                if MODEL in memory.edits:
                    current.load_weights(flat.row)
                current.load_state(state)
                yield
                flat.put_buffers_back()
        finally:
            # A write through `.data` shows in no version counter
            flat.load_weights(flat.row)
        self._warn_of_frozen(memory)

    def _warn_of_frozen(self, memory: ClientMemory) -> None:
        if changed := [path for path in memory.edits.get(MODEL, ()) if path in self._frozen]:
            print(
                f"warn: worker {memory.name.worker} has changed the frozen"
                f" {self._frozen[changed[0]]}, which stays with it and never reaches the server;"
                " to train a layer only in some rounds, give it unfrozen, and freeze it in the"
                " client",
                file=sys.stderr,
            )
            self._frozen = {}


def _address(tensor: Tensor) -> int:
    return int(tensor.untyped_storage().data_ptr())

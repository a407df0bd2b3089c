"""The processes of one site, as torchrun starts them. Only the first talks to the server."""

import itertools
import logging
import os
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import timedelta
from typing import Any

import numpy as np

from garrison._errors import GarrisonError
from garrison._sites.model.layout import Tensors

LOG = logging.getLogger("garrison")
# In seconds, for the other processes to make their Site
_MEETING = 30.0
_POLL = 0.005
# The script's own group gives up after 10 or 30 minutes, and a server may take days
_PATIENCE = timedelta(days=3650)
_meetings = itertools.count()


class Ranks:
    """Every process must make the same calls in the same order. For one, they do nothing."""

    def __init__(self, several: bool = False) -> None:
        self.rank, self.count = 0, 1
        if several:
            self._torch = sys.modules["torch"]
            self._dist = self._torch.distributed
            self.rank, self.count = self._dist.get_rank(), self._dist.get_world_size()
            self._group = self._dist.new_group(backend="gloo", timeout=_PATIENCE)

    def share(self, value: Any = None) -> Any:
        """The first process's value."""
        if self.count == 1:
            return value
        box = [value]
        with self._together():
            self._dist.broadcast_object_list(box, 0, self._group)
        return box[0] if self.rank else value

    def share_tensors(self, tensors: Tensors) -> Tensors:
        """As `share`, without a second copy of them."""
        forms = self.share({name: (one.shape, one.dtype) for name, one in tensors.items()})
        if self.rank:
            tensors = {name: np.empty(*form) for name, form in forms.items()}
        with self._together():
            for one in tensors.values():
                self._dist.broadcast(self._torch.from_numpy(one.reshape(-1)), 0, self._group)
        return tensors

    def gather(self, value: Any) -> list[Any]:
        """The values of all processes, by rank."""
        values = [value] * self.count
        if self.count > 1:
            with self._together():
                self._dist.all_gather_object(values, value, self._group)
        return values

    @contextmanager
    def sharing_errors(self) -> Iterator[None]:
        """What the first process refuses in this block, all do."""
        try:
            yield
        except GarrisonError as error:
            self.share(str(error))
            raise
        if problem := self.share():
            raise GarrisonError(problem)

    @contextmanager
    def _together(self) -> Iterator[None]:
        try:
            # Python handles no signal while it blocks in a collective
            arrival = self._dist.all_reduce(
                self._torch.zeros(1, device="cpu"), group=self._group, async_op=True
            )
            while not arrival.is_completed():
                time.sleep(_POLL)
            arrival.wait()
            with self._torch.device("cpu"):
                yield
        except RuntimeError as error:
            raise GarrisonError(
                "another process of this site has ended; its output has the cause"
            ) from error


def ranks_of(invitation: str, distributed: bool | None) -> Ranks:
    """`invitation` is a hash that tells one site from another."""
    dist = sys.modules.get("torch.distributed")
    if not (dist and dist.is_available() and dist.is_initialized()):
        if distributed:
            raise GarrisonError(
                "distributed: PyTorch has no process group; start the script with torchrun, and"
                " call torch.distributed.init_process_group first"
            )
        return Ranks()
    if distributed is False or dist.get_world_size() == 1:
        return Ranks()
    return Ranks(distributed or _all_join(dist, invitation))


def _all_join(dist: Any, invitation: str) -> bool:
    """Whether all processes make this site. A collective would hang if only some make one."""
    store = dist.distributed_c10d._get_default_store()
    # The store outlasts torchrun's restarts
    meeting = f"garrison/{os.environ.get('TORCHELASTIC_RESTART_COUNT')}/{next(_meetings)}"
    store.add(f"{meeting}/{invitation}", 1)
    store.add(f"{meeting}/any", 1)
    count, deadline = dist.get_world_size(), time.monotonic() + _MEETING
    while store.add(f"{meeting}/any", 0) < count and time.monotonic() < deadline:
        time.sleep(_POLL)
    if store.add(f"{meeting}/any", 0) < count:
        seen = b"late"
    else:
        seen = b"one" if store.add(f"{meeting}/{invitation}", 0) == count else b"several"
    # The first to decide does so for all
    verdict = bytes(store.compare_set(f"{meeting}/verdict", "", seen))
    if verdict == b"late":
        LOG.warning(
            "not all %d processes have made a Site within %d seconds, so this one joins alone; give"
            " distributed=True to wait for them, or distributed=False not to wait",
            count,
            _MEETING,
        )
    return verdict == b"one"

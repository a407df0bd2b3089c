"""The processes of one site, as torchrun starts them. Only the first talks to the server."""

import itertools
import logging
import os
import pickle
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from datetime import timedelta
from typing import Any

import numpy as np
from numpy.typing import NDArray

from garrison._errors import GarrisonError
from garrison._sites.membership import PROCESS_ENDED, Membership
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

    def __init__(self, several: bool = False, prefix: str | None = None) -> None:
        """With the `prefix` of their keys in the store, they connect only once all iterate."""
        self.rank, self.count = 0, 1
        self._membership: Membership | None = None
        self._group: Any = None
        if not several:
            return
        self._torch = sys.modules["torch"]
        self._dist = dist = self._torch.distributed
        self.rank, self.count = dist.get_rank(), dist.get_world_size()
        if prefix is None:
            self._connect()
            return
        # This reference keeps the store's server alive, if it runs in this process.
        self._default_store = store = dist.distributed_c10d._get_default_store()
        # A wait of the script's would block a shared connection. Older versions cannot clone it.
        self._store = dist.PrefixStore(prefix, store.clone() if hasattr(store, "clone") else store)
        self._membership = Membership(dist, self._store)

    def opening(self) -> AbstractContextManager[None]:
        """Acts as `sharing_errors` in the site's constructor."""
        return self._membership.opening() if self._membership else self.sharing_errors()

    def begin(self, admits_late: bool) -> bool:
        """Announces that this process iterates. Returns False if it is the site on its own."""
        return self._membership.begin(admits_late) if self._membership else self.count > 1

    def deliver(self, send: Callable[[Tensors], None], tensors: Tensors) -> None:
        """Calls `send` with the tensors in the first process, as soon as the others iterate."""
        if not self._membership:
            send(tensors)
            return
        if self._membership.is_undecided:
            # The script may change its arrays in the meantime.
            tensors = {name: array.copy() for name, array in tensors.items()}
        size = sum(array.nbytes for array in tensors.values())
        self._membership.deliver(lambda: send(tensors), size)

    def share(self, value: Any = None) -> Any:
        """The first process's value."""
        if self.count == 1:
            return value
        with self._together():
            return self._broadcast_object(value, 0)

    def share_tensors(self, tensors: Tensors) -> Tensors:
        """As `share`, without a second copy of them."""
        forms = self.share({name: (one.shape, one.dtype) for name, one in tensors.items()})
        if self.rank:
            tensors = {name: np.empty(*form) for name, form in forms.items()}
        with self._together():
            for one in tensors.values():
                self._broadcast(one, 0)
        return tensors

    def gather(self, value: Any) -> list[Any]:
        """The values of all processes, by rank."""
        if self.count == 1:
            return [value]
        with self._together():
            return [self._broadcast_object(value, source) for source in range(self.count)]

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

    def _connect(self) -> None:
        try:
            if self._membership:
                # Unlike new_group, this needs no fixed place in the order of the script's groups.
                self._group = self._dist.ProcessGroupGloo(
                    self._store, self.rank, self.count, _PATIENCE
                )
            else:
                self._group = self._dist.new_group(backend="gloo", timeout=_PATIENCE)
        except RuntimeError as error:
            cause = str(error).partition("\n")[0]
            raise GarrisonError(
                f"the site's processes cannot connect through Gloo ({cause}); on each machine, set"
                " GLOO_SOCKET_IFNAME to a network interface that the others reach, such as eth0"
            ) from error

    def _broadcast(self, array: NDArray[Any], source: int) -> None:
        self._group.broadcast(self._torch.from_numpy(array.reshape(-1)), source).wait()

    def _broadcast_object(self, value: Any, source: int) -> Any:
        """Replaces PyTorch's function, which takes only the groups of `new_group`."""
        is_source = self.rank == source
        pickled = bytearray(pickle.dumps(value) if is_source else b"")
        self._broadcast(size := np.array([len(pickled)], np.int64), source)
        pickled = pickled or bytearray(size.item())
        self._broadcast(np.frombuffer(pickled, np.uint8), source)
        return value if is_source else pickle.loads(pickled)

    @contextmanager
    def _together(self) -> Iterator[None]:
        if self._group is None:
            self._connect()
        try:
            # Python handles no signal while it blocks in a collective
            arrival = self._group.allreduce([self._torch.zeros(1, device="cpu")])
            while not arrival.is_completed():
                time.sleep(_POLL)
            arrival.wait()
            with self._torch.device("cpu"):
                yield
        except RuntimeError as error:
            raise GarrisonError(PROCESS_ENDED) from error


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
    if distributed:
        return Ranks(several=True)
    # The store outlasts torchrun's restarts
    meeting = f"garrison/{os.environ.get('TORCHELASTIC_RESTART_COUNT')}/{next(_meetings)}"
    return Ranks(_all_join(dist, meeting, invitation), f"{meeting}/site")


def _all_join(dist: Any, meeting: str, invitation: str) -> bool:
    """Whether all processes make this site. A collective would hang if only some make one."""
    store = dist.distributed_c10d._get_default_store()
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

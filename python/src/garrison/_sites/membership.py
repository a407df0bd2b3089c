"""Decides whether the processes that have all made one `Site` also iterate over it together.

A script may iterate in one process only, and pass the tensors on by itself. No timeout can tell
that from a process that is merely slow. So the first process goes ahead after a short wait, and
queues its messages. If the others begin after all, a background thread delivers them, since the
script is by then blocked in a collective of its own.
"""

import atexit
import logging
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

from garrison._errors import GarrisonError

LOG = logging.getLogger("garrison")
PROCESS_ENDED = "another process of this site has ended; its output has the cause"
_GRACE_SECONDS = 5.0
_WARNING_SECONDS = 30.0
_POLL_SECONDS = 0.02
# An evaluation, a validation and the first round are queued whatever their size.
_MIN_QUEUED_MESSAGES = 3
_MAX_QUEUED_MESSAGES = 1000
_MAX_QUEUED_BYTES = 64 << 20
# These verdicts say which processes iterate. The first process decides for all.
_ALL, _FIRST, _OTHER = "all", "first", "other"
_REMEDY = "give distributed=True if all processes iterate, or distributed=False if only one does"


class Membership:
    """One process's part in the decision. It uses only a key-value store, and no collective.

    Not thread-safe; the lock guards only against its own background thread.
    """

    def __init__(self, dist: Any, store: Any) -> None:
        self._dist, self._store = dist, store
        self._rank, self._count = dist.get_rank(), dist.get_world_size()
        self._earlier_collectives = _collective_count(dist)
        self._has_begun = False
        self._verdict = ""
        self._queue: list[Callable[[], None]] = []
        self._queued_bytes = 0
        self._error: Exception | None = None
        self._lock = threading.RLock()
        self._thread = threading.Thread(target=self._watch, name="garrison-ranks", daemon=True)

    @contextmanager
    def opening(self) -> Iterator[None]:
        """Surrounds the opening of the home. If the first process fails there, all do."""
        if self._rank:
            if problem := self._await("problem"):
                raise GarrisonError(problem)
            yield
            return
        try:
            yield
        except BaseException as error:
            is_refusal = isinstance(error, GarrisonError)
            self._store.set("problem", str(error) if is_refusal else PROCESS_ENDED)
            raise
        self._store.set("problem", "")
        self._thread.start()
        atexit.register(self._stop)

    def begin(self, admits_late: bool) -> bool:
        """Announces that this process iterates. Returns False if it is the site on its own."""
        if self._rank:
            self._verdict = self._verdict or self._ask_first()
            if self._verdict == _FIRST:
                raise GarrisonError(
                    f"the site's first process has ended, or gone on without this one; {_REMEDY}"
                )
        elif not self._has_begun:
            self._has_begun = True
            self._thread.join(_GRACE_SECONDS)
            if not self._verdict:
                LOG.warning(
                    "not all %d processes iterate over their Site, so the first goes ahead; %s",
                    self._count,
                    _REMEDY,
                )
        if not admits_late:
            self._decide(_FIRST)
        return self._verdict not in (_FIRST, _OTHER)

    @property
    def is_undecided(self) -> bool:
        return not self._verdict

    def deliver(self, send: Callable[[], None], size: int) -> None:
        """Sends a message of `size` bytes now, once the others iterate, or never if they do not."""
        with self._lock:
            if self.is_undecided:
                self._queue.append(send)
                self._queued_bytes += size
                is_large = self._queued_bytes > _MAX_QUEUED_BYTES
                if len(self._queue) > (_MIN_QUEUED_MESSAGES if is_large else _MAX_QUEUED_MESSAGES):
                    self._decide(_FIRST)
                return
        self._thread.join()
        if self._verdict == _ALL:
            if self._error:
                raise self._error
            send()

    def _ask_first(self) -> str:
        with _store_errors():
            self._store.set("collectives", str(self._collectives()))
            is_earliest = self._store.add("iterating", 1) == 1
        verdict = self._await("verdict")
        if verdict == _OTHER:
            if not is_earliest:
                return _FIRST
            LOG.warning("only this process iterates over its Site, so it joins alone; %s", _REMEDY)
        return verdict

    def _await(self, key: str) -> str:
        """Polls for a value of the first process, since the store's own wait would time out."""
        warn_at = time.monotonic() + _WARNING_SECONDS
        with _store_errors():
            while not self._store.check([key]):
                if time.monotonic() > warn_at:
                    LOG.warning("this process waits for the others of its Site; %s", _REMEDY)
                    warn_at = float("inf")
                time.sleep(_POLL_SECONDS)
            return bytes(self._store.get(key)).decode()

    def _watch(self) -> None:
        """Runs in the first process's background thread until the verdict has been carried out."""
        try:
            while self.is_undecided:
                iterating = self._store.add("iterating", 0)
                if not self._dist.is_initialized():
                    self._decide(_FIRST)
                elif self._has_begun and iterating == self._count - 1:
                    self._decide(_ALL)
                elif iterating == 1 and self._waits_for_other() and not self._has_begun:
                    self._decide(_OTHER)
                else:
                    time.sleep(_POLL_SECONDS)
            while self._queue:
                self._queue.pop(0)()
        except (GarrisonError, RuntimeError) as error:
            # The script may be blocked in a collective, and never reach the call that raises this.
            LOG.error("%s", error)
            self._error = error

    def _waits_for_other(self) -> bool:
        """Returns whether the script has begun a collective that the iterating process has not."""
        return self._collectives() > int(self._store.get("collectives"))

    def _collectives(self) -> int:
        return _collective_count(self._dist) - self._earlier_collectives

    def _decide(self, verdict: str) -> None:
        with self._lock, _store_errors():
            if self.is_undecided:
                if verdict != _ALL:
                    self._queue.clear()
                self._verdict = verdict
                self._store.set("verdict", verdict)

    def _stop(self) -> None:
        """Ends the thread, since one that is inside PyTorch at exit would abort the process."""
        if self._thread.is_alive():
            self._decide(_FIRST)
            self._thread.join(_GRACE_SECONDS)


def _collective_count(dist: Any) -> int:
    """Counts the collectives begun in the default group. Returns 0 if its backend cannot tell."""
    try:
        return int(dist.group.WORLD._get_sequence_number_for_group())
    except (AttributeError, RuntimeError):
        return 0


@contextmanager
def _store_errors() -> Iterator[None]:
    try:
        yield
    except RuntimeError as error:
        raise GarrisonError(PROCESS_ENDED) from error

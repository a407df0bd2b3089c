"""A site that brings its own training loop."""

import logging
import math
import os
import queue
import threading
import time
from collections.abc import Generator, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

import grpc

from garrison import _wire as wire
from garrison._errors import GarrisonError
from garrison._identity import Identity
from garrison._routes import Route, routes
from garrison._session import Evaluate, Round, Session, Tensors, shapes_of

__all__ = ["Round", "Site"]

LOG = logging.getLogger("garrison")
_FINAL = (
    "UNAUTHENTICATED",
    "PERMISSION_DENIED",
    "FAILED_PRECONDITION",
    "INVALID_ARGUMENT",
    "ABORTED",
)
_FIRST_WAIT, _LONGEST_WAIT = 0.1, 10.0


class Site:
    """Yields the rounds of a run until it is complete, and reconnects by itself.

    `home` keeps the site's key. The names and shapes of `tensors` are compared with the server's
    before the site takes a seat. `evaluate` gets the server's tensors between rounds, and returns
    a loss and an accuracy (or None). `examples` is the size that the site claims for its data.
    Iterating raises GarrisonError if the site is refused or revoked, or has dialled in vain for
    `max_wait` seconds.
    """

    def __init__(
        self,
        invitation: str | os.PathLike[str],
        home: str | os.PathLike[str],
        tensors: Mapping[str, Any] | None = None,
        *,
        evaluate: Evaluate | None = None,
        examples: int = 0,
        max_wait: float = math.inf,
    ) -> None:
        self._identity = Identity(Path(invitation).expanduser(), Path(home).expanduser())
        self._shapes = None if tensors is None else shapes_of(tensors)
        self._evaluate, self._examples, self._max_wait = evaluate, examples, max_wait
        self._session: Session | None = None

    @property
    def tensors(self) -> Tensors:
        """The model that the server sent last; after a complete run, the final one."""
        return self._session.latest if self._session else {}

    def __iter__(self) -> Iterator[Round]:
        address, wait, since = self._identity.address, _FIRST_WAIT, time.monotonic()
        ways = routes(address)
        while True:
            earlier = self._session
            failures = yield from self._attempt(ways)
            if not failures:
                if self._session is earlier or not (self._session and self._session.is_current):
                    LOG.warning(
                        "%s: the run ended before its model arrived, so Site.tensors may not be"
                        " the final model; ask for the server's export",
                        address,
                    )
                return
            # During a run, a stranger in the network's path must not make the site give up
            if self._session is None and all("CERTIFICATE_VERIFY_FAILED" in f for f in failures):
                raise GarrisonError(
                    f"{address} is not the server of this invitation; check the address and"
                    " this machine's clock, or ask for a new invitation"
                )
            details = "; ".join(map(wire.printable, dict.fromkeys(failures)))
            if self._session is not earlier:
                wait, since = _FIRST_WAIT, time.monotonic()
            if time.monotonic() - since >= self._max_wait:
                raise GarrisonError(f"{address}: {details}; check the server, or raise max_wait")
            if wait == _FIRST_WAIT:
                LOG.warning("%s: %s; dialling again", address, details)
            time.sleep(wait)
            wait = min(2 * wait, _LONGEST_WAIT)

    def _attempt(self, ways: list[Route]) -> Generator[Round, None, list[str]]:
        """Tries the routes until one gives a seat. Returns the failures; none at the run's end."""
        address, earlier, failures = self._identity.address, self._session, []
        for k, route in enumerate(ways):
            try:
                with self._identity.connect(route) as channel, suppress(wire.Ended):
                    yield from self._join(channel)
                return []
            except grpc.RpcError as error:
                details = error.details() or error.code().name
                if error.code().name in _FINAL:
                    raise GarrisonError(f"{address}: {wire.printable(details)}") from None
            if self._session is not earlier:
                ways.insert(0, ways.pop(k))
                return [details]
            failures.append(details)
        return failures

    def _join(self, channel: grpc.Channel) -> Iterator[Round]:
        outbox: queue.SimpleQueue[bytes | None] = queue.SimpleQueue()
        outbox.put(wire.control("hello", protocols=[wire.PROTOCOL]))
        call = channel.stream_stream("/garrison.Sites/Join")(iter(outbox.get, None))
        try:
            if (first := next(call, None)) is None:
                return
            kind, task = wire.read_control(first)
            if kind != "task":
                raise wire.violation(f"{kind} before the task")
            if task.certificate:
                self._identity.store(task.certificate)
            try:
                session = Session(task, outbox.put, self._shapes, self._examples)
            except GarrisonError:
                # Closing the channel at once would lose the reason on its way to the server
                ended = threading.Event()
                if call.add_callback(ended.set):
                    ended.wait(5)
                raise
            session.latest = self.tensors
            self._session = session
            LOG.info("joined %s in seat %d of %d", self._identity.address, task.seat, task.seats)
            yield from session.rounds(call, self._evaluate)
        finally:
            outbox.put(None)

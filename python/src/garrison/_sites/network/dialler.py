"""Dials a server until a run is complete."""

import logging
import random
import time
from collections.abc import Generator, Iterator
from contextlib import closing, suppress

import grpc

from garrison._errors import GarrisonError
from garrison._place import rehearsal_folder, rehearsal_is_over
from garrison._sites.network import wire
from garrison._sites.network.call import Call
from garrison._sites.network.identity import Identity
from garrison._sites.network.reasons import is_absence, is_proxys_refusal, is_stranger, reason
from garrison._sites.network.routes import Route, routes
from garrison._sites.notes import note
from garrison._sites.participant import Participant, Redial, TaskRefused
from garrison._sites.round import Round

LOG = logging.getLogger("garrison")
_FINAL = ("UNAUTHENTICATED", "PERMISSION_DENIED", "INVALID_ARGUMENT", "ABORTED")
_FIRST_WAIT, _LONGEST_WAIT = 0.1, 10.0


class Dialler:
    def __init__(self, identity: Identity, max_wait: float, stays: bool) -> None:
        self._identity, self._address, self._max_wait = identity, identity.address, max_wait
        self._routes = routes(identity.address)
        # A rehearsal starts its server last
        self._longest_wait = 5 * _FIRST_WAIT if rehearsal_folder() else _LONGEST_WAIT
        self._had_seat, self._stays = False, stays
        # That status concerns only one run
        self._final = _FINAL if stays else (*_FINAL, "FAILED_PRECONDITION")

    def rounds(self, site: Participant) -> Iterator[Round]:
        wait, since, said = _FIRST_WAIT, time.monotonic(), ""
        while True:
            earlier = site.session
            try:
                failures = yield from self._attempt(site)
            except Redial:
                wait, since = _FIRST_WAIT, time.monotonic()
                continue
            except TaskRefused as refusal:
                if not self._stays:
                    raise GarrisonError(*refusal.args) from None
                failures = [str(refusal)]
            self._had_seat |= site.session is not None
            if not failures:
                return
            # During a run, a stranger in the network's path must not make the site give up
            if not self._had_seat and all(map(is_stranger, failures)):
                raise GarrisonError(
                    f"{self._address} is not the server of this invitation; check the address and"
                    " this machine's clock, or ask for a new invitation"
                )
            details = f"{self._address}: " + "; ".join(dict.fromkeys(map(reason, failures)))
            if site.session is not earlier:
                wait, since = _FIRST_WAIT, time.monotonic()
            if time.monotonic() - since >= self._max_wait:
                if any(map(is_proxys_refusal, failures)):
                    raise GarrisonError(f"max_wait has passed: {details}")
                raise GarrisonError(f"{details}; check the server, or raise max_wait")
            if rehearsal_is_over():
                raise GarrisonError(
                    "the run ended without this site; leave out --min-sites and --step-timeout, so"
                    " that the rehearsal waits for every site"
                )
            if wait == _FIRST_WAIT or details != said:
                said = details
                if all(map(is_absence, failures)):
                    note(f"waiting for the server at {self._address}")
                else:
                    LOG.warning("%s; dialling again", details)
            # Sites that lost the server together must not return together. The user's seed stays
            time.sleep(wait * random.SystemRandom().uniform(0.5, 1))
            wait = min(2 * wait, self._longest_wait)

    def _attempt(self, site: Participant) -> Generator[Round, None, list[str]]:
        """Tries the routes until one gives a seat. Returns the failures; none at the run's end."""
        earlier, failures = site.session, []
        for k, route in enumerate(self._routes):
            try:
                yield from self._call(route, site)
                return []
            except grpc.RpcError as error:
                details = error.details() or error.code().name
                if error.code().name in self._final:
                    raise GarrisonError(f"{self._address}: {wire.printable(details)}") from None
            if site.has_final_model():
                return []
            if site.session is not earlier:
                self._routes.insert(0, self._routes.pop(k))
                if details == "the task has changed":
                    self._had_seat = True
                    raise Redial
                return [details]
            failures.append(details)
        return failures

    def _call(self, route: Route, site: Participant) -> Iterator[Round]:
        if self._identity.is_enrolled():
            try:
                yield from self._join(route, site)
                return
            except grpc.RpcError as error:
                # A server that was restored from a backup may have forgotten the site's key
                if error.code() is not grpc.StatusCode.UNAUTHENTICATED:
                    raise
        self._identity.enrol(route)
        yield from self._join(route, site)

    def _join(self, route: Route, site: Participant) -> Iterator[Round]:
        with self._identity.connect(route) as channel, closing(Call(channel)) as call:
            with suppress(wire.Ended):
                yield from site.join(call)
            if details := call.details():
                LOG.warning("%s: %s", self._address, wire.printable(details))

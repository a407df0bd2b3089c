"""Spreads a comparison's jobs over Python processes, which run `process_main.py`.

They are not forked, which neither CUDA nor OpenMP survives. Unlike those of `multiprocessing`, they
do not run the user's script again, so that needs no guard and may be a notebook.
"""

import json
import os
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from multiprocessing.connection import Connection, Pipe, wait
from pathlib import Path
from typing import Any

import torch

from garrison._errors import GarrisonError
from garrison._simulations.parcel import pack
from garrison._simulations.teams import Study, Teams

_MAIN = (
    "import json, sys; sys.path[:] = json.loads(sys.argv[1]);"
    " from garrison._simulations.process_main import main; main(*sys.argv[2:])"
)
# Seconds in which a process ends its run and its JVM
_GRACE = 60


class Processes:
    """After an exception or an unfinished `map`, it can only be closed."""

    def __init__(self, study: Study, count: int) -> None:
        self._children: dict[Connection, subprocess.Popen[bytes]] = {}
        with ExitStack() as resources, _nameless_file(1 + count) as (ours, *theirs):
            resources.callback(self._end_children)
            pack(study, _path(ours))
            common = _waiting_policy(count) | os.environ
            for number, descriptor in enumerate(theirs):
                self._start(descriptor, common | _cards(study.model, number))
            self._resources = resources.pop_all()

    def _start(self, parcel: int, variables: dict[str, str]) -> None:
        ours, theirs = Pipe()
        with theirs:
            path = json.dumps([*map(str, sys.path)])
            self._children[ours] = subprocess.Popen(
                [sys.executable, "-P", "-c", _MAIN, path, _path(parcel), str(theirs.fileno())],
                env=variables,
                stdin=subprocess.PIPE,
                pass_fds=[parcel, theirs.fileno()],
                start_new_session=True,
            )

    def map[J, R](self, job: Callable[[Teams, J], R], items: Sequence[J]) -> Iterator[tuple[J, R]]:
        waiting, idle = list(reversed(items)), list(reversed(self._children))
        busy: dict[Any, J] = {}
        while waiting or busy:
            while waiting and idle:
                child = idle.pop()
                busy[child] = waiting.pop()
                # The answer says why a process has ended
                with suppress(ConnectionError):
                    child.send((job, busy[child]))
            for ready in wait(busy):
                assert isinstance(ready, Connection)
                idle.append(ready)
                yield busy.pop(ready), self._result(ready)

    def _result(self, child: Connection) -> Any:
        try:
            result, error = child.recv()
        except EOFError, ConnectionError:
            raise GarrisonError(
                f"processes: one ended with status {self._children[child].wait()}, perhaps for lack"
                " of memory; to resume, call again with the same report_dir and fewer processes"
            ) from None
        if error is not None:
            raise error
        return result

    def close(self) -> None:
        self._resources.close()

    def _end_children(self) -> None:
        try:
            for connection, process in self._children.items():
                assert process.stdin
                process.stdin.close()
                connection.close()
            for process in self._children.values():
                with suppress(subprocess.TimeoutExpired):
                    process.wait(_GRACE)
        finally:
            for process in self._children.values():
                process.kill()
                process.wait()


@contextmanager
def _nameless_file(count: int) -> Iterator[list[int]]:
    """Yields descriptors of a temporary file, each with its own position.

    The system deletes the file when the last one is closed, even if all processes are killed.
    """
    with ExitStack() as opened:
        with tempfile.NamedTemporaryFile(prefix="garrison-") as named:
            files = [opened.enter_context(open(named.name, "r+b")) for _ in range(count)]
        yield [file.fileno() for file in files]


def _path(descriptor: int) -> Path:
    """PyTorch maps a file into memory only by a path."""
    return Path(f"/dev/fd/{descriptor}")


def _waiting_policy(count: int) -> dict[str, str]:
    """Each process keeps the caller's number of threads, since another one changes the bits."""
    threads, cores = torch.get_num_threads(), os.process_cpu_count() or 1
    if threads == 1 or count * threads <= cores:
        return {}
    print(
        f"note: {count} processes with {threads} threads each share {cores} cores; on a processor,"
        f" torch.set_num_threads({max(1, cores // count)}) is faster",
        file=sys.stderr,
    )
    # Threads that spin would take the cores from those that compute
    return {"OMP_WAIT_POLICY": "PASSIVE"}


def _cards(model: Any, number: int) -> dict[str, str]:
    """Gives each process another card as its first, so the user's own "cuda" means that too."""
    weight = next(model.parameters(), None) if isinstance(model, torch.nn.Module) else None
    if weight is None or weight.device != torch.device("cuda", 0):
        return {}
    count = torch.cuda.device_count()
    named = os.environ.get("CUDA_VISIBLE_DEVICES")
    cards = named.split(",")[:count] if named else [*map(str, range(count))]
    first = number % len(cards)
    return {"CUDA_VISIBLE_DEVICES": ",".join(cards[first:] + cards[:first])}

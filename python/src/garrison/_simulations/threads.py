"""Shares the processor's cores between simulated workers, and with the JVM."""

from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import contextmanager

import torch


@contextmanager
def own_threads() -> Iterator[None]:
    """Gives the user's number of threads back, since a simulation may choose another."""
    threads = torch.get_num_threads()
    try:
        yield
    finally:
        if torch.get_num_threads() != threads:
            torch.set_num_threads(threads)


@contextmanager
def one_thread() -> Iterator[None]:
    """For copies before the lanes start, from which OpenMP's spinning threads would take cores."""
    with own_threads():
        torch.set_num_threads(1)
        yield


def leave_core_to_jvm(threads: int) -> None:
    """OpenMP's threads spin for milliseconds after each kernel, which is all of a small step."""
    torch.set_num_threads(max(1, threads - 1))


class Lanes:
    """Threads that divide the caller's cores. They last, since new ones would cause page faults."""

    def __init__(self) -> None:
        self._pools: dict[tuple[int, int], ThreadPoolExecutor] = {}

    def run(self, job: Callable[[int], None], numbers: Iterable[int], most: int) -> None:
        """Calls the job with each number. Returns or raises only when no call runs any more."""
        threads = torch.get_num_threads()
        lanes = max(count for count in range(1, most + 1) if threads % count == 0)
        if (key := (lanes, threads // lanes)) not in self._pools:
            self._pools[key] = ThreadPoolExecutor(lanes, "garrison", _use_threads, key[1:])
        try:
            calls = [self._pools[key].submit(job, number) for number in numbers]
            wait(calls)
        finally:
            # A new lane has also set the number with which other threads begin
            torch.set_num_threads(threads)
        for call in calls:
            call.result()

    def close(self) -> None:
        while self._pools:
            self._pools.popitem()[1].shutdown(cancel_futures=True)


def _use_threads(count: int) -> None:
    # A thread's first question would overwrite its number
    torch.get_num_threads()
    torch.set_num_threads(count)

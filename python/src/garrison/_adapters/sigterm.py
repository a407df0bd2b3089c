"""A trainer's handler of SIGTERM only sets a flag for its next step, which may never come."""

import signal
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from types import FrameType

STATUS = 128 + signal.SIGTERM


@contextmanager
def ending_at_sigterm(error: type[SystemExit], calls_handler: bool) -> Iterator[None]:
    """Within the block, the signal raises the error, if wanted after the handler that is set."""
    handler = signal.getsignal(signal.SIGTERM)
    if not callable(handler) or threading.current_thread() is not threading.main_thread():
        yield
        return

    def end(number: int, frame: FrameType | None) -> None:
        if calls_handler:
            handler(number, frame)
        raise error(STATUS)

    signal.signal(signal.SIGTERM, end)
    try:
        yield
    finally:
        signal.signal(signal.SIGTERM, handler)

"""One of the processes of `processes.py`. The end of its standard input acts like Ctrl-C."""

import os
import pickle
import signal
import threading
import traceback
from contextlib import ExitStack, closing, suppress
from multiprocessing.connection import Connection
from pathlib import Path

import cloudpickle

from garrison._errors import GarrisonError
from garrison._simulations.parcel import unpack
from garrison._simulations.teams import Teams


def main(file: str, descriptor: str) -> None:
    signal.signal(signal.SIGINT, signal.default_int_handler)
    parent = Connection(int(descriptor))
    with suppress(KeyboardInterrupt), ExitStack() as contexts:
        try:
            threading.Thread(target=_interrupt_at_end_of_input, daemon=True).start()
            teams = contexts.enter_context(closing(Teams(unpack(Path(file), contexts))))
            _serve(parent, teams)
        except Exception as error:  # noqa: BLE001, RUF100 (the parent raises it)
            with suppress(ConnectionError):
                parent.send_bytes(_pickled(error))
        finally:
            signal.signal(signal.SIGINT, signal.SIG_IGN)


def _serve(parent: Connection, teams: Teams) -> None:
    while True:
        try:
            job, item = parent.recv()
        except EOFError:
            return
        parent.send((job(teams, item), None))


def _interrupt_at_end_of_input() -> None:
    os.read(0, 1)
    signal.pthread_kill(threading.main_thread().ident or 0, signal.SIGINT)


def _pickled(error: Exception) -> bytes:
    """A pickle has no traceback, and not every exception can be loaded from one."""
    trace = "".join(traceback.format_exception(error)).rstrip()
    if not isinstance(error, GarrisonError):
        error.add_note(f"In another process: {trace}")
    try:
        message: bytes = cloudpickle.dumps((None, error))
        pickle.loads(message)
    except Exception:  # noqa: BLE001, RUF100 (each class fails in its own way)
        return pickle.dumps((None, RuntimeError(trace)))
    return message

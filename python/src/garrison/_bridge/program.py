"""Runs a command of `garrison` that calls this process back, through PythonCaller.java."""

import os
import re
import signal
import subprocess
import sys
import threading
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import closing, contextmanager, suppress
from typing import IO, Any

from garrison._bridge.connection import Closed, Connection
from garrison._bridge.installation import home
from garrison._bridge.keywords import with_keywords
from garrison._errors import Diverged, GarrisonError

_DIVERGED = 3
# Seconds in which a run saves its state after an exception in Python
_GRACE = 30
# The lines of standard output that may advise an option: notes, warnings and sentences
_PROSE = re.compile(r"(note|warn|warning): |[A-Z][a-z]* .*\.$")


class Program:
    """Its output goes through sys.stdout and sys.stderr, where a notebook shows it."""

    def __init__(self, words: Sequence[str], translate: Callable[[str], str] = str) -> None:
        self._command = [str(home() / "bin/garrison"), *words]
        self._translate = translate
        self._process: subprocess.Popen[str] | None = None
        self._spare: Connection | None = None
        self._readers: list[threading.Thread] = []
        self._errors: list[str] = []
        self._interrupted = False
        self.text = ""
        """Its standard output."""
        self.variables: dict[str, str] = {}
        """What it gets beside this process's environment."""
        self.shown: Callable[[str], str] = str
        """Rewrites a line of its standard output for the console only."""

    def run(self, answer: Callable[[str, Connection], None]) -> bool:
        """Answers its requests until it ends. False if it ended with a negative verdict."""
        try:
            with self._orderly_interrupt():
                with suppress(Closed):
                    self._serve(Connection(self._start, self._is_alive), answer)
                # The JVM may have broken off a call
                self._lend_state(answer)
        except BaseException as error:
            self._signal(signal.SIGTERM)
            if isinstance(error, Exception):
                self._lend_state(answer)
            raise
        finally:
            self._close_spare()
            self._finish()
        return self._verdict(self._status())

    def _verdict(self, status: int | None) -> bool:
        if self._interrupted:
            raise KeyboardInterrupt
        if status == 0 or (status == 1 and self.text and not self._errors):
            return status == 0
        reason = "\n".join(self._errors) or f"garrison ended with status {status}; see its output"
        raise (Diverged if status == _DIVERGED else GarrisonError)(reason)

    def _serve(self, jvm: Connection, answer: Callable[[str, Connection], None]) -> None:
        with closing(jvm):
            while True:
                self._answer(jvm.read_text(), jvm, answer)

    def _answer(
        self, request: str, jvm: Connection, answer: Callable[[str, Connection], None]
    ) -> None:
        if request == "spare":
            self._spare = Connection(jvm.write, self._is_alive)
        else:
            answer(request, jvm)

    def _close_spare(self) -> None:
        if self._spare is not None:
            self._spare.close()
            self._spare = None

    def _lend_state(self, answer: Callable[[str, Connection], None]) -> None:
        """Lets a run that has failed save the rows and the clients' states that lie here."""
        if (spare := self._spare) is None:
            return
        self._spare = None
        spare.limit_waits(_GRACE)
        try:
            with suppress(Closed):
                self._serve(spare, answer)
        except (GarrisonError, OSError, LookupError, RuntimeError) as error:
            print(f"warn: the run cannot save its latest state: {error!r}", file=sys.stderr)

    def _is_alive(self) -> bool:
        return self._status() is None

    def _start(self, folder: str) -> None:
        caller = {"GARRISON_PYTHON_CALLER": folder, "GARRISON_PARENTS": str(os.getpid())}
        try:
            self._process = subprocess.Popen(
                self._command,
                env=os.environ | self.variables | caller,
                stdin=subprocess.DEVNULL,
                stdout=subprocess.PIPE,
                stderr=subprocess.PIPE,
                errors="replace",
                start_new_session=True,
            )
        except OSError as error:
            raise GarrisonError(f"garrison cannot be started: {error}; install it again") from error
        self._start_readers()

    def _start_readers(self) -> None:
        assert self._process
        for read, pipe in (self._out, self._process.stdout), (self._err, self._process.stderr):
            self._readers.append(
                threading.Thread(target=self._read, args=[read, pipe], daemon=True)
            )
            self._readers[-1].start()

    def _read(self, read: Callable[[Iterable[str]], None], pipe: IO[str]) -> None:
        with pipe:
            read(pipe)

    def _out(self, lines: Iterable[str]) -> None:
        for given in map(self._translate, lines):
            line = with_keywords(given) if _PROSE.match(given) else given
            self.text += line
            print(self.shown(line), end="", flush=True)

    def _err(self, lines: Iterable[str]) -> None:
        for line in map(with_keywords, lines):
            # An error is the last thing that it says, and may have several lines
            if self._errors or line.startswith("error: "):
                self._errors.append(line.removeprefix("error: ").rstrip())
            else:
                print(line, end="", file=sys.stderr, flush=True)

    def _status(self) -> int | None:
        return self._process.poll() if self._process else None

    def _signal(self, number: int) -> None:
        """To the whole group, which has Maven too while a clone is built."""
        if self._process and self._status() is None:
            os.killpg(self._process.pid, number)

    def _finish(self) -> None:
        if self._process is None:
            return
        try:
            with suppress(subprocess.TimeoutExpired):
                self._process.wait(_GRACE)
        finally:
            self._signal(signal.SIGKILL)
            self._process.wait()
        for reader in self._readers:
            reader.join()

    @contextmanager
    def _orderly_interrupt(self) -> Iterator[None]:
        """The first Ctrl-C lets the run save and report, for which it still needs answers."""

        def interrupt(*_: Any) -> None:
            if self._interrupted or self._process is None:
                raise KeyboardInterrupt
            self._interrupted = True
            self._signal(signal.SIGTERM)

        before = signal.getsignal(signal.SIGINT)
        if threading.current_thread() is not threading.main_thread() or not callable(before):
            yield
            return
        signal.signal(signal.SIGINT, interrupt)
        try:
            yield
        finally:
            signal.signal(signal.SIGINT, before)

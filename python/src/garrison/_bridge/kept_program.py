"""Runs several commands in one JVM, which is KeptProgram.java."""

import signal
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from typing import IO, Self

from garrison._bridge.connection import Closed, Connection
from garrison._bridge.installation import home
from garrison._bridge.program import Program

_MAIN = "dev.garrison.compare.python.KeptProgram"
_END_OF_OUTPUT = "\x04\n"


class KeptProgram(Program):
    """The JVM starts at the first command, and again after an exception in Python."""

    def __init__(self) -> None:
        super().__init__([])
        self._command = ["bash", "-p", str(home() / "bin/launch"), "tools", _MAIN]
        self._words: Sequence[str] = ()
        self._jvm: Connection | None = None

    def with_command(self, words: Sequence[str], translate: Callable[[str], str] = str) -> Self:
        """Sets what `run` does next."""
        self._words, self._translate = words, translate
        self.text, self._errors = "", []
        return self

    def run(self, answer: Callable[[str, Connection], None]) -> bool:
        try:
            with self._orderly_interrupt():
                status: int | None = self._serve_command(answer)
        except Closed:
            self._lend_state(answer)
            self._end()
            status = self._status()
        except BaseException as error:
            self._signal(signal.SIGTERM)
            if isinstance(error, Exception):
                self._hang_up()
                self._lend_state(answer)
            self._end()
            raise
        return self._verdict(status)

    def _serve_command(self, answer: Callable[[str, Connection], None]) -> int:
        if self._jvm is None:
            self._jvm = Connection(self._start, self._is_alive)
        else:
            self._start_readers()
        jvm = self._jvm
        jvm.write(len(self._words), *self._words)
        while (request := jvm.read_text()) != "ended":
            self._answer(request, jvm, answer)
        status = jvm.read_int()
        self._close_spare()
        while self._readers:
            self._readers.pop().join()
        return status

    def _read(self, read: Callable[[Iterable[str]], None], pipe: IO[str]) -> None:
        read(_of_one_command(pipe))

    def close(self) -> None:
        if self._jvm is not None:
            with suppress(Closed):
                self._jvm.write(0)
            self._end()

    def _hang_up(self) -> None:
        if self._jvm is not None:
            self._jvm.close()
            self._jvm = None

    def _end(self) -> None:
        self._hang_up()
        self._close_spare()
        self._finish()
        self._readers.clear()
        for pipe in (self._process.stdout, self._process.stderr) if self._process else ():
            assert pipe
            pipe.close()


def _of_one_command(pipe: IO[str]) -> Iterator[str]:
    for line in pipe:
        if line.endswith(_END_OF_OUTPUT):
            if rest := line.removesuffix(_END_OF_OUTPUT):
                yield f"{rest}\n"
            return
        yield line

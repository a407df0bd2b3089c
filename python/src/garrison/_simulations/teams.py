"""Does a comparison's jobs in one process, which may be the user's own."""

import io
import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, redirect_stderr, redirect_stdout
from typing import Any, NamedTuple, Protocol

from garrison._bridge.kept_program import KeptProgram
from garrison._bridge.program import Program
from garrison._errors import GarrisonError
from garrison._simulations.caveats import WithoutRepeats
from garrison._simulations.grid import Cell, Team, assignments
from garrison._simulations.reports import RedTeam
from garrison._simulations.simulation import read_redteam, run_redteam


class Study(NamedTuple):
    """All that a process needs for its jobs."""

    model: Any
    datasets: Any
    cells: list[Cell]
    is_logged: bool
    """Whether each red team prints to its `log.txt`, since the console would be flooded."""


class Finding(NamedTuple):
    red_team: RedTeam | None
    """None for a team that only tries values."""
    remarks: list[str]
    """The warnings and notes that went to the log."""


class Workers(Protocol):
    """This process, or several others."""

    def map[J, R](self, job: Callable[[Teams, J], R], items: Sequence[J]) -> Iterator[tuple[J, R]]:
        """Yields each item with the job's result, as soon as that is there."""

    def close(self) -> None: ...


class Teams:
    """All jobs share one JVM."""

    def __init__(self, study: Study) -> None:
        self._study = study
        self._program = KeptProgram()
        self._said: set[str] = set()

    def map[J, R](self, job: Callable[[Teams, J], R], items: Sequence[J]) -> Iterator[tuple[J, R]]:
        for item in items:
            yield item, job(self, item)

    def close(self) -> None:
        self._program.close()

    def refusal(self, team: Team) -> GarrisonError | None:
        """Returns what a red team would refuse before its first run. It writes nothing."""
        try:
            with redirect_stdout(io.StringIO()), redirect_stderr(io.StringIO()):
                self._run("check", team)
        except GarrisonError as error:
            return error
        return None

    def make(self, team: Team) -> Finding:
        """Makes the runs that a red team's folder lacks."""
        cell = self._study.cells[team.cell]
        folder = cell.folder_of(team.candidate, team.tuning)
        remarks: list[str] = []
        with self._logged(team, remarks) if self._study.is_logged else self._shown(team):
            passed, text = self._run("trials" if team.tuning else "redteam", team)
        return Finding(None if team.tuning else read_redteam(folder, passed, text), remarks)

    def tool(self, words: Sequence[str]) -> str:
        """Runs a command that needs no model, and returns its warnings and notes."""
        with redirect_stderr(io.StringIO()) as said:
            self._program.with_command(words, lambda _: "").run(lambda *_: None)
        return said.getvalue()

    def _run(self, verb: str, team: Team) -> tuple[bool, str]:
        def launch(words: Sequence[str], translate: Callable[[str], str]) -> Program:
            return self._program.with_command([verb, *words[1:]], translate)

        model, datasets, cells, _ = self._study
        arguments = cells[team.cell].arguments_of(team.candidate, team.tuning)
        return run_redteam(model, datasets, arguments, launch)

    @contextmanager
    def _shown(self, team: Team) -> Iterator[None]:
        cells = self._study.cells
        print(f"Defence {team.cell + 1} of {len(cells)}: {cells[team.cell].name}", flush=True)
        out: Any = WithoutRepeats(sys.stdout, self._said)
        err: Any = WithoutRepeats(sys.stderr, self._said)
        with redirect_stdout(out), redirect_stderr(err):
            yield
        print()

    @contextmanager
    def _logged(self, team: Team, remarks: list[str]) -> Iterator[None]:
        cell = self._study.cells[team.cell]
        file = cell.folder_of(team.candidate, team.tuning) / "log.txt"
        file.parent.mkdir(parents=True, exist_ok=True)
        with file.open("a+", buffering=1, encoding="utf-8", errors="replace") as log:
            start = log.tell()
            try:
                with redirect_stdout(log), redirect_stderr(log):
                    yield
            except GarrisonError as error:
                raise blamed(error, cell, team.candidate) from error.__cause__
            except Exception as error:
                error.add_note(f"in the red team of {cell.name}, whose output is in {file}")
                raise
            log.seek(start)
            remarks += (line.rstrip() for line in log if line.startswith(("warn: ", "note: ")))


def blamed(error: GarrisonError, cell: Cell, candidate: int = 0) -> GarrisonError:
    """Returns the error with the defence and the values that it came from."""
    values = assignments(cell.point | cell.candidates[candidate])
    return type(error)(", ".join([f'defence "{cell.defence}"', *values]) + f": {error}")

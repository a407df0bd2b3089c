"""The stages of a comparison: its checks, its tuning, its final red teams and its report."""

import itertools
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from garrison._errors import GarrisonError
from garrison._simulations import curves
from garrison._simulations.grid import Team, assignments, shown, write_teams
from garrison._simulations.reports import RedTeam, csv_rows
from garrison._simulations.teams import Finding, Study, Teams, Workers, blamed

# Marks the warnings that concern all candidates, and that only their runs can give
_OF_VALIDATION = "the validation examples differ"


class Stages:
    """Each method is called once, in their order."""

    def __init__(self, study: Study, workers: Workers, folder: Path) -> None:
        self._cells, self._is_logged = study.cells, study.is_logged
        self._workers, self._folder = workers, folder
        self._tried = [
            Team(k, candidate, tuning=True)
            for k, cell in enumerate(self._cells)
            if cell.tuning_arguments
            for candidate in range(len(cell.candidates))
        ]
        self._metric = self._cells[0].arguments.get("metric")
        self._said: set[str] = set()

    def check(self) -> None:
        """A first red team that prints to the console checks itself when it begins."""
        teams = [Team(k) for k in range(0 if self._is_logged else 1, len(self._cells))]
        if not teams:
            return
        kind = "red teams" if self._cells[0].point else "defences"
        print(f"Checking {len(self._cells)} {kind}" if teams[-1].cell else "Checking", flush=True)
        first, last = Team(0), teams[-1]
        ends = [team for team in teams if team in (first, last)]
        errors = dict(self._workers.map(Teams.refusal, ends))
        if error := errors[last]:
            if first not in errors:
                errors.update(self._workers.map(Teams.refusal, [first]))
            # A mistake in the common arguments is no defence's own
            if str(errors[first]) == str(error):
                raise error
        others = self._workers.map(Teams.refusal, [team for team in teams if team not in ends])
        for team, error in itertools.chain(sorted(errors.items()), others):
            if error is not None:
                raise blamed(error, self._cells[team.cell]) from error.__cause__

    def tune(self) -> tuple[list[dict[str, Any]], list[Team]]:
        """Returns a row for each tried candidate, and each cell's team with its chosen one."""
        file = self._folder / "tuning.csv"
        rows, chosen = [], {}
        if self._tried:
            self._make_all("candidate", self._tried)
            write_teams(self._folder, self._cells, self._tried)
            self._tool(["tune", str(self._folder), *([self._metric] if self._metric else [])])
            for team, row in zip(self._tried, csv_rows(file), strict=True):
                cell, is_chosen = self._cells[team.cell], row["chosen"] == "true"
                keys = cell.keys | shown(cell.candidates[team.candidate])
                score = {"score": row["score"], "validation": row["validation"]}
                rows.append(keys | score | {"chosen": is_chosen})
                if is_chosen:
                    chosen[team.cell] = team.candidate
        return rows, [Team(k, chosen.get(k, 0)) for k in range(len(self._cells))]

    def make(self, teams: list[Team]) -> dict[str, RedTeam]:
        findings = self._make_all("red team", teams)
        write_teams(self._folder, self._cells, [*teams, *self._tried])
        found = ((self._cells[team.cell].name, findings[team].red_team) for team in teams)
        return {name: red_team for name, red_team in found if red_team}

    def report(self, style: Sequence[str], spread: str | None) -> None:
        """Writes the tables, and a grid's two figures."""
        outdated = [] if self._tried else ["tuning.csv"]
        outdated += (f"grid-{kind}{end}" for kind in ("curves", "map") for end in curves.ENDINGS)
        for name in outdated:
            (self._folder / name).unlink(missing_ok=True)
        self._tool(["tables", str(self._folder), *style])
        if not (axes := list(self._cells[0].point)):
            return
        figures = {"curves": curves.against(axes, {}), "map": curves.heat_map(axes[0], {})}
        queries = [
            curves.query(
                self._folder,
                figure,
                out=self._folder / f"grid-{kind}",
                metric=self._metric,
                spread=spread,
            )
            for kind, figure in figures.items()
        ]
        try:
            self._tool(*queries)
        except GarrisonError as error:
            # A Java without fonts must not cost the user the results
            print(f"warn: the grid is not drawn: {error}", file=sys.stderr)

    def _make_all(self, stage: str, teams: list[Team]) -> dict[Team, Finding]:
        if self._is_logged:
            print(
                f"{stage.capitalize()}s: {len(teams)}, each with a log.txt under {self._folder}",
                flush=True,
            )
        findings = {}
        for team, finding in self._workers.map(Teams.make, teams):
            findings[team] = finding
            if self._is_logged:
                cell = self._cells[team.cell]
                name = ", ".join([cell.name, *assignments(cell.candidates[team.candidate])])
                print(f"{stage} {len(findings)} of {len(teams)} is done: {name}", flush=True)
                # What a candidate is warned of may not concern the chosen one
                remarks = (r for r in finding.remarks if not team.tuning or _OF_VALIDATION in r)
                for remark in remarks:
                    self._say_once(remark, f" [{cell.name}]" if remark.startswith("warn") else "")
        return findings

    def _tool(self, *commands: Sequence[str]) -> None:
        for _, said in self._workers.map(Teams.tool, commands):
            for line in said.splitlines():
                # The legend of a query's table is of no use without that table
                if line.startswith(("warn: ", "note: ", "wrote ")):
                    self._say_once(line)

    def _say_once(self, line: str, place: str = "") -> None:
        if line not in self._said:
            self._said.add(line)
            print(line + place, file=sys.stderr, flush=True)

"""Red-teams several defences on equal seeds. CompareDefences.java makes the tables."""

import os
import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import closing
from dataclasses import dataclass, field
from numbers import Integral
from pathlib import Path
from typing import Any

from garrison._bridge.functions import Functions
from garrison._errors import GarrisonError, extra
from garrison._paths import local_path
from garrison._simulations import curves
from garrison._simulations.grid import COMMON, Cell, Team, assignments, expand
from garrison._simulations.reports import RedTeam, csv_rows
from garrison._simulations.simulation import new_folder
from garrison._simulations.stages import Stages
from garrison._simulations.teams import Study, Teams, Workers

# The attacks that are, or include, the run without an attack
_HAS_CLEAN_RUN = re.compile(r"(^|,)\s*(none|all|standard(-\d+)?)\s*(,|$)")


@dataclass(frozen=True)
class Comparison:
    """The findings of `compare`.

    Each list of rows fits `pandas.DataFrame`, and its rows begin with the value of each axis.
    """

    scores: list[dict[str, Any]] = field(repr=False)
    """A row for each `defence`, `attack` and `score`, with the `mean` and its 95% interval."""
    differences: list[dict[str, Any]] = field(repr=False)
    """The first defence minus each other one over equal seeds, with intervals and p-values."""
    latex: str = field(repr=False)
    """The summary, with a column for each defence, as a LaTeX table."""
    red_teams: dict[str, RedTeam] = field(repr=False)
    """Each defence's own findings, by its name, or in a grid by a name like `"median, f=2"`."""
    folder: Path
    """It has `summary`, `scores`, `differences` and `detection` as `.csv`, `.tex` and `.txt`."""
    history: list[dict[str, Any]] = field(default_factory=list, repr=False)
    """A row for each evaluation, with its `defence`, `attack`, `seed`, `step`, and the scores."""
    detection: list[dict[str, Any]] = field(default_factory=list, repr=False)
    """Rows like those of `scores`, for the shares `rejected-liars` and `rejected-honest`."""
    tuning: list[dict[str, Any]] = field(default_factory=list, repr=False)
    """A row for each tried candidate, with its `validation` score and whether it was `chosen`."""
    _keys: dict[str, dict[str, Any]] = field(default_factory=dict, repr=False)

    def read_notes(self) -> list[dict[str, Any]]:
        """Reads from the folder what rules and attacks gave to `note`.

        A row has the run as in `history`, and the columns of `plugin-notes.csv`.
        """
        return _joined(self.red_teams, self._keys, RedTeam.read_notes)

    def plot(
        self,
        file: str | os.PathLike[str],
        *,
        metric: str | None = None,
        width: str | None = None,
        spread: str = "ci",
        x: str | Sequence[str] = (),
        where: Mapping[str, Any] | None = None,
    ) -> Path:
        """Draws a line for each defence, and a panel for each attack and point of the grid.

        It writes PDF, PNG, SVG and the numbers as CSV. It returns `file` if that has one of these
        endings, and otherwise the PDF.

        Args:
            file: Where the figure goes.
            metric: A score of `history` like `"attack-success"`, or `"note:NAME"`. By default, it
                is the accuracy, or the loss if there is none. With `x`, it may also be a score of
                `detection`. Along the steps, a note for each worker gets a line for the honest
                workers' mean, and one for the attackers'.
            width: A length like `"8.5cm"`, for a paper. The figure then has no title and caption.
            spread: The band over the seeds: `"ci"` for the 95% interval, or `"sd"`.
            x: One or more axes like `"f"`, along which the final score is drawn. By default, the
                lines go along the steps.
            where: The only value to show of some axes, of `attack` or of `defence`. The attack may
                be `"worst"`, which is the default with `x`, or `"each"`.
        """
        figure = curves.against([x] if isinstance(x, str) else x, where or {})
        return curves.plot(self.folder, self.history, file, metric, width, spread, figure)

    def heat_map(
        self,
        file: str | os.PathLike[str],
        *,
        x: str = "attack",
        metric: str | None = None,
        width: str | None = None,
        where: Mapping[str, Any] | None = None,
    ) -> Path:
        """Draws the mean final scores, with a column for each value of the axis `x`.

        Each defence has a row for each setting of the other axes. The rest is as for `plot`.
        """
        figure = curves.heat_map(x, where or {})
        return curves.plot(self.folder, self.history, file, metric, width, "ci", figure)


def compare(
    model: Any,
    datasets: Any,
    loss: Callable[..., Any] | None,
    *,
    defences: Sequence[Any] | Mapping[str, Any],
    percent: bool = False,
    spread: str | None = None,
    bold: bool = False,
    tune: Mapping[str, Any] | None = None,
    processes: int | None = None,
    **options: Any,
) -> Comparison:
    """Runs `redteam` on each defence, and prints the scores' intervals and paired differences.

    `defences` is a list of what `Rule` takes, or a dictionary of those by their names for the
    tables. There, a defence may also be a dictionary of options, which without an `aggregator` is
    the recommended defence, and which may have its own `loss`, `client` and `tune`. The other
    arguments are those of `redteam`, but by default there are three seeds, the attacks are
    `"standard"`, and the plain average runs only if it is listed. Each defence also runs without an
    attack, and all are checked before the first run.

    A list for an option that takes one value, like `f=[1, 2]`, is an axis, and each defence runs
    at every combination of the axes. `tune` has lists of values by option, like `{"lr": [0.1, 1]}`.
    At each combination, a defence gets those with the best validation score under its worst attack.
    `tune` may also have its own `seeds` (1) and its share for `validation` (0.1). `processes` is
    the number of red teams that run at once, each in a Python process of its own.

    In the summary, `percent` gives percentages, and `bold` marks each row's best defence. `spread`
    is `"sd"` for standard deviations, or `"ci"` for 95% confidence intervals, which is the default.
    """
    if spread not in (None, "ci", "sd"):
        raise GarrisonError(f'spread: expected "ci" or "sd", got {spread!r}')
    if options.get("aggregator") is not None:
        raise GarrisonError("aggregator: compare takes several; put it into defences")
    count = 1 if processes is None else processes
    if not isinstance(count, Integral) or count < 1:
        raise GarrisonError(f"processes: expected an integer >= 1, got {processes!r}")
    named = {name: _options(name, defence) for name, defence in _named(defences).items()}
    given = options.pop("report_dir", None) or new_folder("comparison")
    folder = local_path("report_dir", given).absolute()
    common: dict[str, Any] = {"attacks": "standard", "seeds": 3, "no_control": True} | options
    common |= {"attacks": _with_clean_run(common["attacks"]), "loss": loss, "tune": tune}
    cells = expand(folder, named, common)
    count = min(count, sum(len(cell.candidates) for cell in cells))
    is_logged = count > 1 or any(cell.point or cell.tuning_arguments for cell in cells)
    study = Study(model, datasets, cells, is_logged)
    wanted = {"--percent": percent, f"--spread={spread}": spread, "--bold": bold}
    with closing(_workers(study, count)) as workers:
        stages = Stages(study, workers, folder)
        stages.check()
        tuning, teams = stages.tune()
        red_teams = stages.make(teams)
        stages.report([word for word, is_given in wanted.items() if is_given], spread)
    scores, differences, detection = (
        _rows(folder / f"{name}.csv", cells) for name in ("scores", "differences", "detection")
    )
    keys = {cell.name: cell.keys for cell in cells}
    history = _joined(red_teams, keys, lambda team: team.history)
    latex = (folder / "summary.tex").read_text("utf-8")
    found = Comparison(
        scores, differences, latex, red_teams, folder, history, detection, tuning, keys
    )
    _print(found, cells, teams, "standard deviations" if spread == "sd" else "95% intervals")
    return found


def _workers(study: Study, count: int) -> Workers:
    if count == 1:
        return Teams(study)
    with extra("torch"):
        from garrison._simulations.processes import Processes
    return Processes(study, count)


def _print(found: Comparison, cells: list[Cell], teams: list[Team], spread: str) -> None:
    def table(title: str, name: str) -> None:
        print(title, (found.folder / f"{name}.txt").read_text("utf-8"), sep="\n")

    table(f"Means over the seeds, with their {spread}:", "summary")
    if any(row["mean"] for row in found.detection):
        table("Shares of the rows that a defence left out whole:", "detection")
    is_grid = bool(cells[0].point)
    start, between = ("\n  ", "\n  ") if is_grid else (" ", "; ")
    rates = (f"{name}: {team.verdict[0]['rate']}" for name, team in found.red_teams.items())
    chosen = ((cells[team.cell], cells[team.cell].candidates[team.candidate]) for team in teams)
    tuned = [f"{cell.name}: {', '.join(assignments(own))}" for cell, own in chosen if own]
    if tuned:
        print(f"Tuned on validation examples:{start}{between.join(tuned)}\n")
    if not all(cell.candidates[0].keys() & {"lr", "learning_rate"} for cell in cells):
        print(f"Learning rates:{start}{between.join(rates)}\n")
    if found.differences and not is_grid:
        table("Differences over equal seeds:", "differences")
    print(f"The tables are in {found.folder}, as CSV and LaTeX.")


def _with_clean_run(attacks: Any) -> Any:
    if attacks is None:
        return None
    is_list = isinstance(attacks, Iterable) and not isinstance(attacks, str | Mapping)
    listed = list(attacks) if is_list else [attacks]
    if any(isinstance(attack, str) and _HAS_CLEAN_RUN.search(attack) for attack in listed):
        return listed
    return ["none", *listed] if listed else listed


def _joined(
    red_teams: Mapping[str, RedTeam],
    keys: Mapping[str, dict[str, Any]],
    read: Callable[[RedTeam], list[dict[str, Any]]],
) -> list[dict[str, Any]]:
    """Joins the red teams' rows, without those of their controls."""
    return [
        keys.get(name, {"defence": name}) | {k: value for k, value in row.items() if k != "rule"}
        for name, team in red_teams.items()
        for row in read(team)
        if row["rule"] == "defence"
    ]


def _rows(file: Path, cells: list[Cell]) -> list[dict[str, Any]]:
    """Reads a table, with the defences' names and the axes' values as they were given."""
    names = {cell.defence: cell.defence for cell in cells}
    given: dict[str, dict[str, Any]] = {"defence": names, "minus": names}
    for axis in cells[0].point:
        given[axis] = {cell.point[axis].label: cell.point[axis].shown for cell in cells}
    rows = csv_rows(file, given)
    for row in rows:
        for key in row.keys() & given:
            # The file keeps a spreadsheet from taking a name like "+nnm" for a formula
            text = row[key] if row[key] in given[key] else row[key].removeprefix("'")
            row[key] = given[key][text]
    return rows


def _named(defences: Any) -> dict[str, Any]:
    if not isinstance(defences, Mapping | list | tuple) or not defences:
        raise GarrisonError(f'defences: expected a list like ["caf", "median"], got {defences!r}')
    if isinstance(defences, Mapping):
        named = {" ".join(str(name).split()): defence for name, defence in defences.items()}
    elif any(isinstance(defence, Mapping) for defence in defences):
        raise GarrisonError('defences: options need a name; write {"name": {"aggregator": ...}}')
    else:
        functions = Functions()
        named = {functions.spec(one).replace("python,function:", ""): one for one in defences}
    if len(named) < len(defences):
        raise GarrisonError("defences: two have the same name; give a dictionary that names each")
    return named


def _options(name: str, defence: Any) -> dict[str, Any]:
    own = dict(defence) if isinstance(defence, Mapping) else {"aggregator": defence}
    for option in own.keys() & COMMON:
        raise GarrisonError(f"{name}: all defences have the same {option}; give it to compare")
    return own

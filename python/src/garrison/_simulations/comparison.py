"""Red-teams several defences on equal seeds. CompareDefences.java makes the tables."""

import io
import os
import re
import sys
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import redirect_stderr, redirect_stdout
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from garrison._bridge.functions import Functions
from garrison._bridge.program import Program
from garrison._errors import GarrisonError
from garrison._paths import local_path
from garrison._simulations import curves
from garrison._simulations.caveats import WithoutRepeats
from garrison._simulations.reports import RedTeam, csv_rows
from garrison._simulations.simulation import check_redteam, new_folder, redteam

# Other values of these would leave nothing to pair
_COMMON = "attacks", "evaluate", "metric", "report_dir", "seed", "seeds", "test"
_NAMING = "defence", "minus"
# The attacks that are, or include, the run without an attack
_HAS_CLEAN_RUN = re.compile(r"(^|,)\s*(none|all|standard(-\d+)?)\s*(,|$)")


@dataclass(frozen=True)
class Comparison:
    """The findings of `compare`. Each list of rows fits `pandas.DataFrame`."""

    scores: list[dict[str, Any]] = field(repr=False)
    """A row for each `defence`, `attack` and `score`, with the `mean` and its 95% interval."""
    differences: list[dict[str, Any]] = field(repr=False)
    """The first defence minus each other one over equal seeds, with intervals and p-values."""
    latex: str = field(repr=False)
    """The summary, with a column for each defence, as a LaTeX table."""
    red_teams: dict[str, RedTeam] = field(repr=False)
    """Each defence's own findings, by its name."""
    folder: Path
    """It has `summary`, `scores` and `differences`, each as `.csv`, `.tex` and `.txt`."""
    history: list[dict[str, Any]] = field(default_factory=list, repr=False)
    """A row for each evaluation, with its `defence`, `attack`, `seed`, `step`, and the scores."""

    def read_notes(self) -> list[dict[str, Any]]:
        """Reads from the folder what rules and attacks gave to `note`.

        A row has the run as in `history`, and the columns of `plugin-notes.csv`.
        """
        return _of_defences({name: team.read_notes() for name, team in self.red_teams.items()})

    def plot(
        self,
        file: str | os.PathLike[str],
        *,
        metric: str | None = None,
        width: str | None = None,
        spread: str = "ci",
    ) -> Path:
        """Draws the folder's curves: a panel for each attack, and a line for each defence.

        It writes PDF, PNG, SVG and the numbers as CSV. It returns `file` if that has one of these
        endings, and otherwise the PDF.

        Args:
            file: Where the figure goes.
            metric: A score of `history` like `"attack-success"`, or `"note:NAME"`. By default, it
                is the accuracy, or the loss if there is none.
            width: A length like `"8.5cm"`, for a paper. The figure then has no title and caption.
            spread: The band over the seeds: `"ci"` for the 95% interval, or `"sd"`.
        """
        return curves.plot(self.folder, self.history, file, metric, width, spread)


def compare(
    model: Any,
    datasets: Any,
    loss: Callable[..., Any],
    *,
    defences: Sequence[Any] | Mapping[str, Any],
    percent: bool = False,
    spread: str | None = None,
    bold: bool = False,
    **options: Any,
) -> Comparison:
    """Runs `redteam` on each defence, and prints the scores' intervals and paired differences.

    `defences` is a list of what `Rule` takes, or a dictionary of those by their names for the
    tables. There, a defence may also be a dictionary of options, which without an `aggregator` is
    the recommended defence, and which may have its own `loss` and `client`. The other arguments are
    those of `redteam`, but by default there are three seeds, the attacks are `"standard"`, and the
    plain average runs only if it is listed. Each defence also runs without an attack, and all are
    checked before the first run.

    In the summary, `percent` gives percentages, and `bold` marks each row's best defence. `spread`
    is `"sd"` for standard deviations, or `"ci"` for 95% confidence intervals, which is the default.
    """
    if spread not in (None, "ci", "sd"):
        raise GarrisonError(f'spread: expected "ci" or "sd", got {spread!r}')
    if options.get("aggregator") is not None:
        raise GarrisonError("aggregator: compare takes several; put it into defences")
    named = {name: _options(name, defence) for name, defence in _named(defences).items()}
    given = options.pop("report_dir", None) or new_folder("comparison")
    folder = local_path("report_dir", given).absolute()
    common: dict[str, Any] = {"attacks": "standard", "seeds": 3, "no_control": True} | options
    common["attacks"] = _with_clean_run(common["attacks"])
    arguments = {
        name: {"loss": loss, "report_dir": folder / str(k)} | common | own
        for k, (name, own) in enumerate(named.items(), 1)
    }
    _check_later_ones(model, datasets, arguments)
    red_teams = _run_all(model, datasets, arguments)
    (folder / "defences.txt").write_text("".join(f"{name}\n" for name in named), "utf-8")
    wanted = {"--percent": percent, f"--spread={spread}": spread, "--bold": bold}
    style = [word for word, is_given in wanted.items() if is_given]
    Program.tool("dev.garrison.compare.redteam.CompareDefences", str(folder), *style)
    beside = "standard deviations" if spread == "sd" else "95% intervals"
    print(f"Means over the seeds, with their {beside}:")
    print((folder / "summary.txt").read_text("utf-8"))
    rates = (f"{name}: {team.verdict[0]['rate']}" for name, team in red_teams.items())
    print(f"Learning rates: {'; '.join(rates)}\n")
    if len(named) > 1:
        print("Differences over equal seeds:")
        print((folder / "differences.txt").read_text("utf-8"))
    print(f"The tables are in {folder}, as CSV and LaTeX.")
    scores, differences = (_rows(folder / k, named) for k in ("scores.csv", "differences.csv"))
    latex = (folder / "summary.tex").read_text("utf-8")
    history = _of_defences({name: team.history for name, team in red_teams.items()})
    return Comparison(scores, differences, latex, red_teams, folder, history)


def _with_clean_run(attacks: Any) -> Any:
    if attacks is None:
        return None
    is_list = isinstance(attacks, Iterable) and not isinstance(attacks, str | Mapping)
    listed = list(attacks) if is_list else [attacks]
    if any(isinstance(attack, str) and _HAS_CLEAN_RUN.search(attack) for attack in listed):
        return listed
    return ["none", *listed] if listed else listed


def _check_later_ones(model: Any, datasets: Any, arguments: Mapping[str, dict[str, Any]]) -> None:
    """The first red team checks itself when it begins. The runs will repeat what a check says."""
    later = list(arguments)[1:]
    if later:
        print(f"Checking {len(arguments)} defences", flush=True)
    for name in later:
        if (error := _refusal(model, datasets, arguments[name])) is None:
            continue
        # A mistake in the common arguments is no defence's own
        others = (own for other, own in arguments.items() if other != name)
        if all(str(_refusal(model, datasets, own)) == str(error) for own in others):
            raise error
        raise GarrisonError(f'defence "{name}": {error}') from error


def _refusal(model: Any, datasets: Any, arguments: dict[str, Any]) -> GarrisonError | None:
    try:
        with redirect_stdout(io.StringIO()), redirect_stderr(io.StringIO()):
            check_redteam(model, datasets, **arguments)
    except GarrisonError as error:
        return error
    return None


def _run_all(
    model: Any, datasets: Any, arguments: Mapping[str, dict[str, Any]]
) -> dict[str, RedTeam]:
    red_teams: dict[str, RedTeam] = {}
    said: set[str] = set()
    for k, (name, own) in enumerate(arguments.items(), 1):
        print(f"Defence {k} of {len(arguments)}: {name}", flush=True)
        out: Any = WithoutRepeats(sys.stdout, said)
        err: Any = WithoutRepeats(sys.stderr, said)
        with redirect_stdout(out), redirect_stderr(err):
            red_teams[name] = redteam(model, datasets, **own)
        print()
    return red_teams


def _of_defences(rows: Mapping[str, list[dict[str, Any]]]) -> list[dict[str, Any]]:
    """Joins the red teams' rows, without those of their controls."""
    return [
        {"defence": name} | {key: value for key, value in row.items() if key != "rule"}
        for name, own in rows.items()
        for row in own
        if row["rule"] == "defence"
    ]


def _rows(file: Path, named: Mapping[str, Any]) -> list[dict[str, Any]]:
    rows = csv_rows(file, _NAMING)
    for row in rows:
        # The file keeps a spreadsheet from taking a name like "+nnm" for a formula
        row |= {k: row[k].removeprefix("'") for k in row.keys() & _NAMING if row[k] not in named}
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
    for option in own.keys() & _COMMON:
        raise GarrisonError(f"{name}: all defences have the same {option}; give it to compare")
    return own

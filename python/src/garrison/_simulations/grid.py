"""Expands the arguments of `compare` into cells, each of which is one red team."""

import functools
import hashlib
import itertools
import json
import math
import os
import re
from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from numbers import Integral, Real
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np

from garrison import _formats
from garrison._errors import GarrisonError
from garrison._simulations.options import listed

COMMON = (
    *("attacks", "evaluate", "metric", "processes", "report_dir", "seed", "seeds"),
    *("test", "eval_datasets"),
)
"""The options that all cells share, since other values would leave nothing to pair."""
# For these options, a list is one value
_TAKES_LIST = re.compile(
    "aggregator|pre_aggregators|plugins|byzantine_ids|local_attack_ids|trusted_workers"
    "|attacks|test|loss|tune|trusted_examples|local|pace|site_(settings|data|training)|.*_args"
    "|eval_datasets"
)
# As in a sweep's grid
_VALIDATION = 0.1
# A red team has at most 9,999 seeds in a row, so added seeds never reach those of the tuning
_TUNING_SEED_OFFSET = 10_000
_MAX_CELLS = 100_000
_MAX_FOLDER_NAME = 80
_MAX_NUMBER = 8


class Value(NamedTuple):
    """One of an option's several values."""

    given: Any
    label: str

    @property
    def shown(self) -> Any:
        """What a row of the results has."""
        return self.given if isinstance(self.given, Real | str | None) else self.label


type Point = dict[str, Value]


@dataclass(frozen=True)
class Cell:
    """One defence at one point of the grid."""

    defence: str
    point: Point
    folder: Path
    arguments: dict[str, Any]
    """Those of `redteam`, without the folder and the tuned ones."""
    candidates: list[Point]
    """The values to choose among. Without tuning, it has one empty candidate."""
    tuning_arguments: dict[str, Any]
    """What replaces arguments while a candidate is tried. Empty without tuning."""

    @property
    def name(self) -> str:
        return ", ".join([self.defence, *assignments(self.point)])

    @property
    def keys(self) -> dict[str, Any]:
        """What tells its rows from those of other cells."""
        return shown(self.point) | {"defence": self.defence}

    def folder_of(self, candidate: int, tuning: bool) -> Path:
        if not tuning:
            return self.folder
        return self.folder / "tuning" / _folder_name(self.candidates[candidate])

    def arguments_of(self, candidate: int, tuning: bool) -> dict[str, Any]:
        tuned = {name: value.given for name, value in self.candidates[candidate].items()}
        folder = {"report_dir": self.folder_of(candidate, tuning)}
        return self.arguments | tuned | (self.tuning_arguments if tuning else {}) | folder


class Team(NamedTuple):
    """The red team of a cell with one of its candidates, both by their numbers."""

    cell: int
    candidate: int = 0
    tuning: bool = False


def expand(
    folder: Path, defences: Mapping[str, dict[str, Any]], options: Mapping[str, Any]
) -> list[Cell]:
    """Returns the cells point by point. A defence's own options replace the common ones."""
    lists = {name: given for name, given in options.items() if _is_axis(name, given)}
    axes = {name: _values(name, given) for name, given in lists.items()}
    # A list of one value has always meant that value
    common = {**options, **{name: values[0].given for name, values in axes.items()}}
    points = _product({name: values for name, values in axes.items() if len(values) > 1})
    cells = []
    for point, (k, defence) in itertools.product(points, enumerate(defences, 1)):
        own = _single_values(defence, defences[defence])
        arguments = common | {name: value.given for name, value in point.items()} | own
        candidates, tuning = _tuning(arguments.pop("tune", None), arguments, own)
        for name in candidates[0].keys() & point.keys():
            raise GarrisonError(f"{name}: is an axis, and also under tune; give it in one place")
        if _has_no_liars(arguments) and point:
            arguments |= {"attacks": ["none"], "nb_real_byz_workers": None}
        place = folder / _folder_name(point) / str(k)
        cells.append(Cell(defence, point, place, arguments, candidates, tuning))
    clean = [cell for cell in cells if cell.point and cell.arguments.get("attacks") == ["none"]]
    if len(clean) < len(cells):
        # A red team refuses a hostile client that does not act, but it acts at the other points
        for cell in clean:
            cell.arguments.pop("attack_client", None)
    return cells


def write_teams(folder: Path, cells: list[Cell], teams: Iterable[Team]) -> None:
    """Writes the file that ComparisonFile.java reads."""
    entries = []
    for team in teams:
        cell = cells[team.cell]
        tuned = {option(name): v.label for name, v in cell.candidates[team.candidate].items()}
        if team.tuning:
            tuned["validation"] = str(cell.tuning_arguments["validation_share"])
        entries.append(
            {
                "defence": cell.defence,
                "point": [value.label for value in cell.point.values()],
                "tuned": tuned,
                "tuning": team.tuning,
                "folder": str(cell.folder_of(team.candidate, team.tuning).relative_to(folder)),
            }
        )
    axes = [*map(option, cells[0].point)]
    text = json.dumps({"format": _formats.COMPARISON, "axes": axes, "teams": entries}, indent=2)
    partial = folder / f".comparison-{os.getpid()}.json"
    partial.write_text(text + "\n", "utf-8")
    partial.replace(folder / "comparison.json")


def shown(point: Point) -> dict[str, Any]:
    return {name: value.shown for name, value in point.items()}


def assignments(point: Point) -> list[str]:
    return [f"{name}={value.label}" for name, value in point.items()]


def label(value: Any) -> str:
    """Names a value in tables, figures and folders."""
    if isinstance(value, list | tuple):
        return " ".join(map(label, value)) or "none"
    if isinstance(value, bool | None):
        return str(value).lower()
    if isinstance(value, float) and len(str(value)) > _MAX_NUMBER:
        return f"{value:.4g}"
    if isinstance(value, functools.partial):
        plain = {k: v for k, v in value.keywords.items() if isinstance(v, Real | str)}
        return label(value.func) + (f"({listed(plain)})" if plain else "")
    if callable(value) or hasattr(value, "forge"):
        return str(getattr(value, "__name__", type(value).__name__)).strip("<>")
    return " ".join(str(value).split())


def option(keyword: str) -> str:
    return keyword.replace("_", "-")


def _is_list(given: Any) -> bool:
    is_vector = isinstance(given, np.ndarray) and given.ndim == 1
    return is_vector or isinstance(given, list | tuple | range)


def _is_axis(name: str, given: Any) -> bool:
    if not _is_list(given) or _TAKES_LIST.fullmatch(name):
        return False
    if name in COMMON and len(given) != 1:
        remedy = "give their number" if name == "seeds" else "call compare for each"
        raise GarrisonError(f"{name}: cannot be an axis, so it takes no list; {remedy}")
    return True


def _values(name: str, given: Any) -> list[Value]:
    _check_size(name, len(given))
    plain = [value.item() if isinstance(value, np.generic) else value for value in given]
    if not plain:
        raise GarrisonError(f"{name}: expected at least one value, got an empty list")
    labels = [*map(label, plain)]
    counts = Counter(labels)
    values = []
    for k, (value, text) in enumerate(zip(plain, labels, strict=True), 1):
        is_ambiguous = counts[text] > 1
        if is_ambiguous and isinstance(value, Real | str | None):
            raise GarrisonError(f"{name}: has {text} twice; give each value once")
        values.append(Value(value, f"{text}-{k}" if is_ambiguous else text))
    return values


def _product(axes: Mapping[str, list[Value]]) -> list[Point]:
    _check_size(", ".join(axes), math.prod(map(len, axes.values())))
    return [dict(zip(axes, values, strict=True)) for values in itertools.product(*axes.values())]


def _check_size(names: str, count: int) -> None:
    if count > _MAX_CELLS:
        raise GarrisonError(f"{names}: over {_MAX_CELLS:,} combinations; give fewer values")


def _single_values(defence: str, own: dict[str, Any]) -> dict[str, Any]:
    for name, given in own.items():
        if _is_axis(name, given) and len(given) != 1:
            raise GarrisonError(
                f'defence "{defence}": {name}: only compare itself takes an axis; to choose among'
                f' values, give this defence "tune": {{"{name}": [...]}}'
            )
    return own


def _tuning(
    tune: Any, arguments: Mapping[str, Any], own: Mapping[str, Any]
) -> tuple[list[Point], dict[str, Any]]:
    """Returns a cell's candidates, and the arguments of the runs that try them."""
    if tune is None:
        return [{}], {}
    if not isinstance(tune, Mapping):
        raise GarrisonError(f'tune: expected a dictionary like {{"lr": [0.1, 0.3]}}, got {tune!r}')
    tried = dict(tune)
    seeds = tried.pop("seeds", 1)
    share = tried.pop("validation", arguments.get("validation_share") or _VALIDATION)
    if not (isinstance(share, float) and 0 < share <= 0.5):
        raise GarrisonError(f"tune: validation: expected a share up to 0.5, got {share!r}")
    axes = {}
    for name, given in tried.items():
        if name in (*COMMON, "validation_share", "tune"):
            raise GarrisonError(f"tune: {name}: cannot be tuned; give it to compare")
        if not _is_list(given):
            raise GarrisonError(f"tune: {name}: expected a list of values to try, got {given!r}")
        if name in own and "tune" not in own:
            continue
        if arguments.get(name) is not None and (name in own or "tune" not in own):
            raise GarrisonError(f"{name}: is also under tune; give it in one place")
        axes[name] = _values(f"tune: {name}", given)
    if not axes:
        return [{}], {}
    first = 1 if arguments.get("seed") is None else arguments["seed"]
    if not isinstance(first, Integral):
        raise GarrisonError(f"seed: expected an integer, got {first!r}")
    seed = int(first) + _TUNING_SEED_OFFSET
    return _product(axes), {"seed": seed, "seeds": seeds, "validation_share": share}


def _has_no_liars(arguments: Mapping[str, Any]) -> bool:
    counts = map(arguments.get, ("nb_real_byz_workers", "f", "nb_decl_byz_workers"))
    return next((count for count in counts if count is not None), None) == 0


def _folder_name(point: Point) -> str:
    """Does not depend on the other points, so that a grid can grow. The hash keeps names apart."""
    if not point:
        return ""
    text = "_".join(sorted(assignments(point)))
    plain = re.sub(r"[^A-Za-z0-9=._]+", "-", text)[:_MAX_FOLDER_NAME]
    return f"{plain}_{hashlib.sha256(text.encode()).hexdigest()[:8]}"

"""What a member allows. Java sites use the same file."""

from dataclasses import asdict, dataclass, replace
from numbers import Integral, Real
from pathlib import Path
from typing import Any

from garrison import _formats
from garrison._errors import GarrisonError
from garrison._sites.storage.files import read_json, write_json
from garrison._sites.storage.foreign import foreign_files

FILE = "limits.json"


class Exhausted(GarrisonError):
    """A refusal after which even a site that stays waits for no other task."""


@dataclass(frozen=True)
class Limits:
    """0 and False mean no limit."""

    min_batch: int = 0
    min_rows: int = 0
    max_steps: int = 0
    approve: bool = False
    evaluate_only: bool = False
    budget_per_run: int = 0
    answer_time: float = 0.0

    @staticmethod
    def read(home: Path) -> Limits:
        if FILE in foreign_files(home):
            return Limits()
        stored = read_json(home / FILE, _formats.HOME_RECORDS)
        stored.pop("format", None)
        try:
            return Limits().changed(stored)
        except GarrisonError as error:
            raise GarrisonError(f"{home / FILE}: {error}") from None

    def write(self, home: Path) -> None:
        write_json(home / FILE, {"format": _formats.HOME_RECORDS, **self.in_force()})

    def changed(self, changes: dict[str, Any]) -> Limits:
        known, checked = asdict(self), {}
        for key, value in changes.items():
            if (name := key.replace("-", "_")) not in known:
                raise GarrisonError(f"unknown limit {key!r}; correct it, or upgrade this package")
            if isinstance(known[name], bool):
                if not isinstance(value, bool):
                    raise GarrisonError(f"{key}: expected true or false, got {value!r}")
            elif name == "answer_time":
                is_number = isinstance(value, Real) and not isinstance(value, bool)
                if not (is_number and (value == 0 or 0.001 <= value <= 3600)):
                    raise GarrisonError(
                        f"{key}: expected 0.001 to 3600 seconds, or 0, got {value!r}"
                    )
            elif name == "budget_per_run" and value not in range(101):
                raise GarrisonError(
                    f"{key}: expected a whole percentage from 0 to 100, got {value!r}"
                )
            elif isinstance(value, bool) or not isinstance(value, Integral) or value < 0:
                raise GarrisonError(f"{key}: expected a count, or 0 for no limit, got {value!r}")
            checked[name] = type(known[name])(value)
        return replace(self, **checked)

    def in_force(self) -> dict[str, float]:
        return {name.replace("_", "-"): value for name, value in asdict(self).items() if value}

    def __str__(self) -> str:
        words = (k if value is True else f"{k} {value}" for k, value in self.in_force().items())
        return ", ".join(words) or "none"

"""What a member's `evaluate` returns."""

import re
from collections.abc import Callable, Mapping
from typing import Any

from garrison._errors import GarrisonError
from garrison._sites.model.layout import Tensors

type Scores = dict[str, float]
type Evaluate = Callable[
    [Tensors], float | Mapping[str, float] | tuple[float, float | Mapping[str, float] | None]
]

_NAME = re.compile(r"[A-Za-z][A-Za-z0-9_./@-]{0,39}")
MOST_METRICS = 16


def number(what: str, value: Any) -> float:
    try:
        return float(value)
    except (OverflowError, RuntimeError, TypeError, ValueError):
        raise GarrisonError(f"{what} must be one number, got {type(value).__name__}") from None


def read_scores(given: Any) -> Scores:
    scores = {}
    for name, value in _named(given).items():
        if not (isinstance(name, str) and _NAME.fullmatch(name)):
            raise GarrisonError(
                "evaluate: a score's name has a letter and then up to 39 letters, digits or"
                f" characters of _-./@, got {name!r}"
            )
        if value is not None or name == "loss":
            scores[name] = number(f"evaluate: the {name}", value)
    if not 0 <= (accuracy := scores.get("accuracy", 0)) <= 1:
        raise GarrisonError(f"evaluate: expected an accuracy from 0 to 1, got {accuracy}")
    if (count := len(metrics_of(scores))) > MOST_METRICS:
        raise GarrisonError(
            f"evaluate: expected up to {MOST_METRICS} scores beside loss and accuracy, got {count}"
        )
    return scores


def metrics_of(scores: Scores) -> Scores:
    return {name: value for name, value in scores.items() if name not in ("loss", "accuracy")}


def _named(given: Any) -> Mapping[Any, Any]:
    if isinstance(given, Mapping):
        return given
    try:
        loss, more = given
    except TypeError:
        return {"loss": given}
    except ValueError:
        raise GarrisonError(
            "evaluate: expected a loss, (loss, accuracy), or a dictionary of scores by name"
        ) from None
    return {**(more if isinstance(more, Mapping) else {"accuracy": more}), "loss": loss}

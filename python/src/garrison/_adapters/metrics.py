"""Gives other libraries' metrics the names and ranges of a site's scores."""

import logging
import math
import re
from collections.abc import Mapping
from functools import cache
from typing import Any

from garrison._sites.scores import MOST_METRICS, Scores, metrics_of

LOG = logging.getLogger("garrison")
_AFFIXES = re.compile(
    r"(?i)^(eval|val|valid|validation|test)[_/. -]|[_/](val|epoch)$|/dataloader_idx_0$"
)
_TRAINING = re.compile(r"(?i)(^|[_/. -])train(ing)?([_/. -]|$)")
_ACCURACY = re.compile(r"acc|(binary|multiclass)?_?accuracy")


class Metrics:
    def __init__(self) -> None:
        self._warn_once = cache(LOG.warning)
        self._is_percentage = False

    def scores(self, metrics: Mapping[str, Any]) -> Scores:
        """Of two metrics with one short name, the second keeps its own."""
        scores: Scores = {}
        for given, value in metrics.items():
            name = _spelled(given) if _short(given) in scores else _short(given)
            is_full = len(metrics_of({**scores, name: 0})) > MOST_METRICS
            if (number := _number(value)) is None:
                self._warn_once(f"the metric {given} is left out, since it is not one number")
            elif not name or name in scores:
                self._warn_once(f"the metric {given} is left out; give it another name")
            elif is_full:
                self._warn_once(f"only loss, accuracy and {MOST_METRICS} more metrics are sent")
            else:
                scores[name] = number
        self._tell_choice(metrics, scores)
        if "accuracy" in scores:
            self._is_percentage |= 1.001 < scores["accuracy"] <= 100
            if self._is_percentage:
                scores["accuracy"] /= 100
            if math.isnan(scores["accuracy"]):
                del scores["accuracy"]
            elif 1 < scores["accuracy"] <= 1.001:
                # A mean of batches can round up
                scores["accuracy"] = 1
        return scores

    def _tell_choice(self, metrics: Mapping[str, Any], scores: Scores) -> None:
        for score in "accuracy", "loss":
            rivals = [name for name in metrics if _short(name) == score]
            of_training = [name for name in metrics if _short(_TRAINING.sub("", name)) == score]
            if of_training and score not in scores and is_of_training(of_training[0]):
                self._warn_once(
                    f"the metric {of_training[0]} is of the training data, so the site has no"
                    f" {score}; report that of other data as val_{score}"
                )
            # In Keras, the bare name is that of the training data
            elif len(rivals) > 1 and not _AFFIXES.search(rivals[0]):
                self._warn_once(
                    f"the site's {score} is the metric {rivals[0]}, and not {rivals[1]}; if it is"
                    f" of the training data, name it train_{score}"
                )


def is_of_training(name: str) -> bool:
    """Whether a metric's or a data set's name says that it is of the training data."""
    return _TRAINING.search(name) is not None


def loss_in(metrics: Mapping[str, Any]) -> float | None:
    """The training loss among the metrics of a round."""
    names = (name for name in metrics if re.fullmatch(r"(?i)(train(ing)?[_/. -])?loss", name))
    return next((_number(metrics[name]) for name in names), None)


def _short(given: str) -> str:
    name = _spelled(_AFFIXES.sub("", given))
    if _ACCURACY.fullmatch(name.lower()):
        return "accuracy"
    return "loss" if name.lower() == "loss" else name


def _spelled(name: str) -> str:
    return re.sub(r"[^A-Za-z0-9_./@-]", "_", re.sub("^[^A-Za-z]+", "", name))[:40]


def _number(value: Any) -> float | None:
    try:
        return None if isinstance(value, str | bytes) else float(value)
    except (RuntimeError, TypeError, ValueError):
        return None

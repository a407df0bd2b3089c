"""Calls the user's function for scores, whose result is read as a site's is."""

import re
from collections.abc import Callable
from contextlib import AbstractContextManager
from typing import Any

import torch

from garrison._client_state import asked_for
from garrison._errors import GarrisonError
from garrison._simulations.score_names import OF_WORKERS, RESERVED, STANDARD
from garrison._simulations.task import Function
from garrison._sites.scores import Scores, read_scores


def own_scores(evaluate: Function, model: Any, data: Any, **keywords: Any) -> Scores:
    with torch.no_grad():
        scores = read_scores(evaluate(model.eval(), data, **keywords))
    for name in filter(RESERVED.fullmatch, scores):
        raise GarrisonError(f'evaluate: Garrison uses the name "{name}" itself; choose another')
    return scores


def check_metric(
    metric: str,
    evaluate: Function | None,
    trial: Callable[[], AbstractContextManager[tuple[Any, Any]]],
    scores_workers: bool,
) -> None:
    """Refuses to judge by a score that the function lacks, or whose direction is unknown.

    `trial` lends a model and its test examples.
    """
    name = re.sub("^(max|min):", "", metric)
    if "-worker-" in name and RESERVED.fullmatch(name) and not scores_workers:
        raise GarrisonError(f'metric: "{metric}" needs local=, or a test set for each worker')
    if OF_WORKERS.fullmatch(name):
        return
    if STANDARD.fullmatch(metric) or (name == metric and evaluate is None):
        return
    if evaluate is None:
        raise GarrisonError(f'metric: "{metric}" names a score of your own; give evaluate=')
    offered: dict[str, Any] = {"worker": 0, "state": {}}
    keywords = {key: offered[key] for key in asked_for(evaluate)}
    with trial() as (model, data):
        names = list(own_scores(evaluate, model, data, **keywords))
    if scores_workers:
        kinds = {True: ("mean", "worst"), False: ("mean", "min", "max")}
        for own in names.copy():
            names += (f"{kind}-worker-{own}" for kind in kinds[bool(STANDARD.fullmatch(own))])
    if name == metric and name in names:
        raise GarrisonError(
            f'metric: only you know which way {name} is better; write "max:{name}" if more is'
            f' better, or "min:{name}" if less is'
        )
    if name != metric and name not in names:
        raise GarrisonError(f'metric: evaluate returns no "{name}"; take one of {", ".join(names)}')

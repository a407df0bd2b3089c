"""What the user gives a simulation, apart from its options."""

from collections.abc import Callable
from typing import Any, NamedTuple

Function = Callable[..., Any]


class Task(NamedTuple):
    model: Any
    datasets: Any
    loss: Any
    test: Any
    trigger: Function | None
    collate_fn: Function | None
    keep_tuples: bool | None
    model_fn: Function | None
    client: Function | None
    evaluate: Function | None
    local: Any = ()
    eval_datasets: Any = None
    attack_client: Function | None = None
    target: Function | None = None
    success: Function | None = None


FURTHER_FUNCTIONS = "attack_client", "target", "success"
FURTHER = "local", "eval_datasets", *FURTHER_FUNCTIONS
"""The fields that come among the options."""

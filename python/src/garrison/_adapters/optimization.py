"""A trainer's optimizers and learning-rate schedules, across missed rounds and restarts."""

import copy
import logging
import warnings
from typing import Any

from torch.optim.lr_scheduler import LRScheduler, ReduceLROnPlateau

LOG = logging.getLogger("garrison")


class Optimization:
    """Made before the first step.

    Each scheduler comes with the number of steps between two of its own, or 0 if that is unknown.
    """

    def __init__(self, optimizers: list[Any], schedulers: list[tuple[Any, int]]) -> None:
        self._optimizers, self._schedulers = optimizers, schedulers
        self._follows_steps = bool(schedulers) and all(
            period and isinstance(one, LRScheduler) and not isinstance(one, ReduceLROnPlateau)
            for one, period in schedulers
        )
        self._first_groups = _copied(
            [{k: v for k, v in group.items() if k != "params"} for group in self._groups()]
        )
        self._first_schedules = _copied([one.state_dict() for one, _ in schedulers])
        # Most optimizers have none yet, but Adagrad does
        self._first_states = [_copied(dict(one.state)) for one in optimizers]

    def seek(self, step: int) -> None:
        """Moves the schedules to a step, if they depend on nothing else."""
        if not self._follows_steps or len(self._groups()) != len(self._first_groups):
            return
        self._rewind()
        with warnings.catch_warnings():
            warnings.filterwarnings("ignore", ".*optimizer.step")
            for done in range(1, step + 1):
                for scheduler, period in self._schedulers:
                    if done % period == 0:
                        scheduler.step()

    def reset(self) -> None:
        self._rewind()
        for optimizer, first in zip(self._optimizers, self._first_states, strict=True):
            optimizer.state.clear()
            optimizer.state.update(_copied(first))

    def state(self) -> dict[str, Any]:
        return {"form": self._form(), "parts": [one.state_dict() for one in self._stateful()]}

    def restore(self, state: dict[str, Any]) -> None:
        if state["form"] != self._form():
            LOG.warning("the optimizer or its schedule has changed, so its state begins anew")
            return
        for part, saved in zip(self._stateful(), state["parts"], strict=True):
            part.load_state_dict(saved)

    def _rewind(self) -> None:
        for (scheduler, _), first in zip(self._schedulers, self._first_schedules, strict=True):
            scheduler.load_state_dict(_copied(first))
        for group, first in zip(self._groups(), self._first_groups, strict=False):
            group.update(_copied(first))

    def _groups(self) -> list[dict[str, Any]]:
        return [group for optimizer in self._optimizers for group in optimizer.param_groups]

    def _stateful(self) -> list[Any]:
        return self._optimizers + [one for one, _ in self._schedulers if not self._follows_steps]

    def _form(self) -> list[Any]:
        sizes = [[weight.numel() for weight in group["params"]] for group in self._groups()]
        return [[type(part).__name__ for part in self._stateful()], sizes]


def _copied(value: Any) -> Any:
    """A deep copy would follow a scheduler's references to its optimizer and the whole model."""
    if isinstance(value, dict):
        twin = copy.copy(value)
        for key, part in value.items():
            twin[key] = _copied(part)
        return twin
    if isinstance(value, list):
        return list(map(_copied, value))
    return value.clone() if hasattr(value, "clone") else value

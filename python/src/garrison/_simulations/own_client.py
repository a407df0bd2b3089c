"""Calls the user's own client, which trains a worker's model for a round as at a site."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from garrison._bridge.functions import colludes
from garrison._bridge.part import parameters
from garrison._client_state import asked_for
from garrison._errors import GarrisonError
from garrison._simulations.client_copy import ClientCopy
from garrison._simulations.memories import ClientMemory
from garrison._simulations.task import Function, Task
from garrison._sites.model.layout import Tensors
from garrison._sites.scores import number
from garrison.torch import get_tensors

_DOES_IT = {
    "does the local steps; set it there": "local_momentum",
    "draws its own batches; balance them with garrison.torch.balanced_sampler": "logit_offset",
    "decides what an epoch is; count rounds with max_step and evaluation_delta": (
        "epochs max_epoch evaluation_epoch"
    ),
    "computes no private gradients; leave one of them out": "privacy",
}
# The JVM treats rows as model deltas if it has these. Only the client acts on their values.
_LOCAL = "local_steps", "local_learning_rate"
# With these options, a worker does another one's round
_REPEATING = "audit", "assignment"


@dataclass(frozen=True)
class SimulatedRound:
    """Has the attributes of a site's `Round`."""

    step: int
    local_steps: int | None
    learning_rate: float | None
    total_rounds: int | None
    settings: dict[str, Any]
    tensors: Tensors = field(repr=False)
    run: str = "simulation"


def is_client(attack: Any) -> bool:
    """A client's first parameter is the model, where a function on batches has the inputs."""
    return callable(attack) and not colludes(attack) and [*parameters(attack)][:1] == ["model"]


class OwnClient:
    """The functions of one command."""

    def __init__(self, task: Task, options: dict[str, Any], resumes: bool) -> None:
        """Takes from the options what only the client reads, and adds those that it implies.

        `resumes` says whether the command is one run, which may go on from a checkpoint.
        """
        for reason, names in _DOES_IT.items():
            for name in filter(options.get, names.split()):
                raise GarrisonError(f"{name}: not with client=, since your function {reason}")
        self._task, self._copies = task, dict[str, tuple[ClientCopy, set[str]]]()
        self._repeating = [name for name in _REPEATING if options.get(name)]
        if task.local or any(map(asked_for, filter(None, (task.client, task.attack_client)))):
            self._refuse_repeats()
        settings = options.pop("site_settings", None) or {}
        if not isinstance(settings, Mapping):
            raise GarrisonError('site_settings: expected a dictionary, like {"epochs": 2}')
        self.settings = dict(settings)
        self.implied = [name for name in _LOCAL if options.get(name) is None]
        options |= dict.fromkeys(self.implied, 1)
        self._until, self._length = options.get("until_step"), options.get("max_step")
        self._resumes = resumes

    def _refuse_repeats(self) -> None:
        for name in self._repeating:
            raise GarrisonError(
                f"{name}: no worker can repeat the round of a client that has a number or a memory"
                " of its own; leave it out"
            )

    def choose(self, is_hostile: bool) -> tuple[str, Any]:
        """The name and the function of a round's client."""
        if is_hostile and self._task.attack_client is not None:
            return "attack_client", self._task.attack_client
        return "client", self._task.client

    def train(
        self,
        chosen: tuple[str, Function],
        model: Any,
        data: Any,
        memory: ClientMemory,
        work: tuple[int, int, float],
    ) -> float | None:
        """Changes the model and the memory. Returns the training loss, if there is one."""
        name, given = chosen
        if name not in self._copies:
            asked = asked_for(given) | (parameters(given).keys() & {"round"})
            self._copies[name] = ClientCopy(name, given), asked
        copy, asked = self._copies[name]
        if self._until is None and self._length is not None and int(self._length) > 0:
            # A resumed run makes that many further steps
            self._until = int(self._length) + (work[0] if self._resumes else 0)
        model.zero_grad()
        offered: dict[str, Any] = {"worker": memory.name.worker, "state": memory.state}
        if "round" in asked:
            offered["round"] = self._round(model, *work)
        with copy.having(memory.attributes) as function:
            loss = function(model.train(), data, **{key: offered[key] for key in asked})
        if memory.attributes:
            self._refuse_repeats()
        if loss is None:
            return None
        if hasattr(loss, "state_dict") or isinstance(loss, Mapping):
            raise GarrisonError("client: train the given model in place, and return the loss")
        return number("client: the loss", loss.detach() if hasattr(loss, "detach") else loss)

    def _round(self, model: Any, step: int, steps: int, rate: float) -> SimulatedRound:
        return SimulatedRound(
            step,
            None if "local_steps" in self.implied else steps,
            None if "local_learning_rate" in self.implied else rate,
            None if self._until is None else int(self._until),
            dict(self.settings),
            get_tensors(model),
        )

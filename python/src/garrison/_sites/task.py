"""What a Python site tells a server that it can do, and its check of the server's task."""

import hashlib
import re
from collections.abc import Iterator
from typing import Any

from google.protobuf.unknown_fields import UnknownFieldSet

from garrison._errors import GarrisonError
from garrison._sites.model import layout
from garrison._sites.network import wire
from garrison._sites.network.codecs import CODECS
from garrison._sites.pipeline import Pipeline, Spec, specs_of
from garrison._sites.settings import describe_settings, read_settings
from garrison._sites.stages import LOOK_AHEAD, STAGES

_PROTOCOL = 2
_EVALUATE_ONLY = "evaluate-only"
AWAIT_RESULT = "await-result"
_VALIDATION = "validation"
_FEATURES = ("same-model", "settings", _EVALUATE_ONLY, AWAIT_RESULT, *layout.FEATURES)
# A site that only evaluates ignores the task's stages
_PLAIN: list[Spec] = [("sample", {}), ("gradient", {}), ("codec", {"name": "float32"})]


def hello(evaluate_only: bool, validates: bool = False) -> bytes:
    return wire.control(
        "hello",
        protocols=[_PROTOCOL],
        stages=sorted(STAGES),
        codecs=sorted({name.partition(",")[0] for name in CODECS}),
        features=[*_FEATURES, *([_VALIDATION] if validates else []), LOOK_AHEAD],
        required_features=[_EVALUATE_ONLY] if evaluate_only else [],
    )


class Task:
    """A task that this site can carry out. The constructor refuses any other."""

    def __init__(
        self, message: Any, expected: layout.Description | None, evaluate_only: bool = False
    ) -> None:
        self.message, self.evaluate_only = message, evaluate_only
        self.run: str = message.run
        self.validates = _VALIDATION in message.features
        if message.protocol != _PROTOCOL:
            raise GarrisonError(
                f"the server speaks protocol {message.protocol}, and the site protocol {_PROTOCOL};"
                " upgrade the older end"
            )
        if unknown := next(_unknown(message), None):
            raise wire.unknown(unknown)
        if not message.tensors:
            raise GarrisonError(
                "the server trains a model of its own; join with garrison site join, or start it"
                " with --experiment tensors"
            )
        if evaluate_only and _EVALUATE_ONLY not in message.features:
            raise GarrisonError("this server takes no site that only evaluates; have it upgraded")
        for norm in "l1", "l2":
            if getattr(message, norm) and not evaluate_only:
                raise GarrisonError(
                    f"a Python site does not take --{norm}-regularize; leave it out"
                )
        has_seat = message.seat < message.seats < 2**31
        if not ((has_seat or evaluate_only) and re.fullmatch("[0-9a-fA-F]{32}|", self.run)):
            raise wire.violation("an inconsistent task")
        self.settings = read_settings(message.settings)
        has_end = message.HasField("planned_steps")
        self.total_rounds: int | None = message.planned_steps if has_end else None
        self.pipeline = Pipeline(_PLAIN if evaluate_only else specs_of(message))
        sends_model = not (evaluate_only or self.is_private())
        self.layout = layout.Layout(message, expected, sends_model)

    def is_private(self) -> bool:
        """Also for a site that only evaluates, and so has none of the task's stages."""
        return any(s.name in STAGES and STAGES[s.name].is_private for s in self.message.stages)

    def identity(self) -> str:
        """Stays the same when the run is resumed."""
        lasting = type(self.message)()
        lasting.CopyFrom(self.message)
        for field in "certificate", "seat", "current_step", "labels", "order":
            lasting.ClearField(field)
        # An upgrade of both ends adds this feature, and must not void an approval
        lasting.features[:] = [name for name in lasting.features if name != AWAIT_RESULT]
        return hashlib.sha256(lasting.SerializeToString(deterministic=True)).hexdigest()[:32]

    def steps_left(self) -> int | None:
        """As the server claims, if it has a plan."""
        task = self.message
        planned = task.HasField("planned_steps")
        return max(0, int(task.planned_steps - task.current_step)) if planned else None

    def describe(self) -> list[str]:
        """Lines for the member."""
        task = self.message
        stages = " ".join(
            ",".join([name, *map(":".join, sorted(arguments.items()))])
            for name, arguments in specs_of(task)
        )
        return [
            f"run: {self.run or 'not named'}",
            f"model: {task.dimension} trained values and {task.state_size} statistics",
            f"sites: {task.seats}",
            f"planned steps: {'not stated' if self.steps_left() is None else task.planned_steps}",
            f"local steps: {task.local_steps or 'not stated'}",
            f"stages: {wire.printable(stages)}",
            *describe_settings(self.settings),
        ]


def _unknown(task: Any) -> Iterator[str]:
    known = (*_FEATURES, _VALIDATION)
    yield from (f"the feature {name}" for name in task.features if name not in known)
    for part in task, *task.stages, *task.tensors, *task.held_tensors:
        for field in UnknownFieldSet(part):
            yield f"field {field.field_number} of {part.DESCRIPTOR.name}"

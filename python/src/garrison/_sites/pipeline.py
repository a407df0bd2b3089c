"""A task's stages, checked and in order."""

from collections.abc import Mapping, Sequence
from typing import Any

import numpy as np

from garrison._sites.network import wire
from garrison._sites.network.vectors import Chunks, StoredVector
from garrison._sites.stages import STAGES, Arguments, Coding, Phase, Stage

type Spec = tuple[str, Mapping[str, str]]


def specs_of(task: Any) -> list[Spec]:
    return [(stage.name, dict(stage.arguments)) for stage in task.stages]


class Pipeline:
    def __init__(self, specs: Sequence[Spec]) -> None:
        stages = self._stages = [_stage(*spec) for spec in specs]
        names = [stage.name for stage in stages]
        order = [Phase.SAMPLE, Phase.GRADIENT, *[Phase.TRANSFORM] * (len(stages) - 3), Phase.CODEC]
        if (
            [stage.phase for stage in stages] != order
            or len(set(names)) < len(names)
            or stages[0].is_private != stages[1].is_private
        ):
            raise wire.violation(f"the order of stages {wire.printable(' '.join(names))}")
        self.is_private = stages[0].is_private
        self.codec = self[Coding].codec

    def __getitem__[S: Stage](self, kind: type[S]) -> S:
        (stage,) = (stage for stage in self._stages if isinstance(stage, kind))
        return stage

    def apply(self, update: Chunks, size: int) -> Chunks:
        for stage in self._stages:
            update = stage.apply(update, size)
        return update

    def checkpoint(self) -> dict[str, StoredVector]:
        return {s.name: s.state for s in self._stages if s.is_checkpointed and s.state}

    def restore(self, name: str, state: StoredVector) -> None:
        """A resumed run may have dropped the stage. A state that is not finite starts anew."""
        for stage in self._stages:
            if stage.is_checkpointed and stage.name == name:
                stage.state = state if all(np.isfinite(c).all() for c in state.chunks()) else None


def _stage(name: str, given: Mapping[str, str]) -> Stage:
    if name not in STAGES:
        raise wire.unknown(f"the stage {name}")
    arguments = Arguments(name, given)
    stage = STAGES[name](arguments)
    if arguments.unread:
        raise wire.unknown(f"the argument {min(arguments.unread)} of the stage {name}")
    return stage

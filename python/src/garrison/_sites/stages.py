"""The stages of an update, as in dev.garrison.cluster.update. A subclass adds one."""

import math
import re
from collections.abc import Iterator, Mapping
from enum import IntEnum
from typing import ClassVar

import numpy as np

from garrison._errors import GarrisonError
from garrison._sites.network.codecs import CODECS, Vector
from garrison._sites.network.vectors import Chunks, StoredVector, positioned
from garrison._sites.network.wire import printable

STAGES: dict[str, type[Stage]] = {}
LOOK_AHEAD = "look-ahead"
_DECIMAL = re.compile(r"[-+]?(\d+(\.\d*)?|\.\d+)([eE][-+]?\d+)?", re.ASCII)


class Phase(IntEnum):
    """In their order. An update has any number of transforms, and one stage of each other phase."""

    SAMPLE = 0
    GRADIENT = 1
    TRANSFORM = 2
    CODEC = 3


class Arguments:
    """A stage's arguments. Those that it leaves `unread` are refused."""

    def __init__(self, stage: str, given: Mapping[str, str]) -> None:
        self._stage, self.unread = stage, dict(given)

    def text(self, key: str) -> str:
        if key not in self.unread:
            raise self._refusal(f"lacks its argument {key}")
        return self.unread.pop(key)

    def number(self, key: str, least: float, most: float) -> float:
        text = self.text(key)
        if not (_DECIMAL.fullmatch(text) and least <= float(text) <= most):
            raise self._refusal(f"needs a {key} from {least:.8g} to {most:.8g}, got {text[:40]!r}")
        return float(text)

    def flag(self, key: str) -> bool:
        """False if it is absent."""
        text = self.unread.pop(key, "false")
        if text not in ("true", "false"):
            raise self._refusal(f"needs a {key} of true or false, got {text[:40]!r}")
        return text == "true"

    def _refusal(self, what: str) -> GarrisonError:
        return GarrisonError(f"the stage {self._stage} {what}; tell whoever runs the server")


class Stage:
    name: ClassVar[str]
    phase = Phase.TRANSFORM
    is_private = False
    """Whether its randomness is the site's secret. A member's own loop cannot carry it out."""
    is_checkpointed = False
    """Whether the server keeps `state` under the stage's name, and restores it."""
    state: StoredVector | None = None

    def __init_subclass__(cls) -> None:
        STAGES[cls.name] = cls

    def __init__(self, arguments: Arguments) -> None:
        """Reads the stage's arguments, if it has any."""

    def apply(self, update: Chunks, size: int) -> Chunks:
        """Called once for each update. Stages other than transforms leave it as it is."""
        return update


class Sample(Stage):
    """The member's loop draws the batches."""

    name, phase = "sample", Phase.SAMPLE


class Gradient(Stage):
    """The member's loop trains."""

    name, phase = "gradient", Phase.GRADIENT


class Poisson(Stage):
    """Takes each example with the probability `rate`."""

    name, phase, is_private = "poisson", Phase.SAMPLE, True

    def __init__(self, arguments: Arguments) -> None:
        self.rate = arguments.number("rate", 1e-6, 1)


class PrivateGradient(Stage):
    """Clips each example's gradient, adds noise to the sum, and divides it by a constant."""

    name, phase, is_private = "private-gradient", Phase.GRADIENT, True

    def __init__(self, arguments: Arguments) -> None:
        self.clip = arguments.number("clip", 1e-6, 1e6)
        self.noise = arguments.number("noise", 0.1, 1e4)
        self.divisor = arguments.number("divisor", 1e-6, 1e9)


class Clip(Stage):
    """Shortens an update to at most `norm`. One that is not finite becomes all NaN."""

    name = "clip"

    def __init__(self, arguments: Arguments) -> None:
        self._norm = float(np.float32(arguments.number("norm", 1e-45, 3.4028235e38)))

    def apply(self, update: Chunks, size: int) -> Chunks:
        norm = math.sqrt(sum(np.square(chunk, dtype=float).sum() for chunk in update()))
        if norm <= self._norm:
            return update
        factor = np.float32(self._norm / norm if math.isfinite(norm) else math.nan)
        return lambda: (chunk * factor for chunk in update())


class Momentum(Stage):
    """v <- beta v + (1 - beta) g, starting from zero. Sends v, or its look-ahead."""

    name, is_checkpointed = "momentum", True

    def __init__(self, arguments: Arguments) -> None:
        self._beta = np.float32(arguments.number("beta", 0, 0.99999997))
        self._looks_ahead = arguments.flag(LOOK_AHEAD)
        self._row: StoredVector | None = None

    def apply(self, update: Chunks, size: int) -> Chunks:
        # One diverged round must not spoil all later ones
        if not all(np.isfinite(chunk).all() for chunk in update()):
            return update
        state = self.state = self.state or StoredVector(size)
        beta = self._beta
        if not self._looks_ahead:
            return state.fill(_mixed(beta, state, update)).chunks
        # In this form the server can compute the momentum from the rows, bit for bit
        row = self._row = self._row or StoredVector(size)
        row.fill(_mixed(beta * beta, state, update))
        state.fill(_mixed(beta / (np.float32(1) + beta), state, row.chunks))
        return row.chunks


def _mixed(share: np.float32, kept: StoredVector, added: Chunks) -> Iterator[Vector]:
    """The chunks of share * kept + (1 - share) * added."""
    rest = np.float32(1) - share
    for start, chunk in positioned(added()):
        yield share * kept.read(start, chunk.size) + rest * chunk


class Coding(Stage):
    """Names the codec in which the update travels."""

    name, phase = "codec", Phase.CODEC

    def __init__(self, arguments: Arguments) -> None:
        if (name := arguments.text("name")) not in CODECS:
            raise GarrisonError(
                f"a Python site does not take --codec {printable(name)}; leave it out"
            )
        self.codec = CODECS[name]

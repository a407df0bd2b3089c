"""Takes the other processes of a site through the rounds and evaluations of the first."""

import copy
import logging
from collections.abc import Callable, Generator
from contextlib import closing
from functools import cache
from typing import Any, NamedTuple

import numpy as np

from garrison._errors import GarrisonError
from garrison._sites.model.description import Module, own_tensors
from garrison._sites.model.layout import Tensors
from garrison._sites.model.loading import load_into, note_shared
from garrison._sites.ranks import Ranks
from garrison._sites.round import Round
from garrison._sites.scores import Evaluate, Scores

LOG = logging.getLogger("garrison")
_SAMPLE = 16


class Standing(NamedTuple):
    """What the first process knows of the run."""

    run: str
    scores: Scores
    has_final_model: bool


class Relay:
    """In the first process."""

    def __init__(
        self, ranks: Ranks, module: Module | None, standing: Callable[[], Standing]
    ) -> None:
        self._ranks, self._module, self._standing = ranks, module, standing
        self._others_listen = True
        self._warn_once = cache(LOG.warning)

    def scoring(self, kind: str, function: Evaluate | None) -> Evaluate | None:
        """Has all processes call the function, since it may use collectives."""
        if function is None:
            return None

        def score(tensors: Tensors) -> Any:
            self._tell(kind, None, tensors)
            scores = function(tensors)
            self._others_listen = True
            return scores

        return score

    def rounds(
        self, rounds: Generator[Round], final: Callable[[], Tensors]
    ) -> Generator[Round]:
        self._others_listen = True
        try:
            with closing(rounds):
                for round in rounds:
                    known = vars(round).items()
                    fields = {k: v for k, v in known if k not in ("tensors", "_answer")}
                    self._tell("round", fields, round.tensors)
                    names = list(round.tensors)
                    yield round
                    self._end_round(_sample(self._module, names))
                    self._others_listen = True
        except GarrisonError as error:
            if self._others_listen:
                self._tell("error", str(error), {})
            raise
        self._tell("end", None, final())

    def _end_round(self, sample: list[float]) -> None:
        self._ranks.deliver(lambda _: self._compare(self._ranks.gather(sample)), {})

    def _compare(self, samples: list[list[float]]) -> None:
        own = samples[0]
        for other in (one for one in samples[1:] if one and len(one) == len(own)):
            if not np.allclose(own, other, equal_nan=True):
                self._warn_once(
                    "this site's processes end a round with different weights, and only the"
                    " first one's are sent; load each round's tensors in all, and train through"
                    " DistributedDataParallel"
                )

    def _tell(self, kind: str, detail: Any, tensors: Tensors) -> None:
        self._others_listen = False
        header = copy.deepcopy((kind, detail, self._standing()))

        def send(arrays: Tensors) -> None:
            self._ranks.share(header)
            self._ranks.share_tensors(arrays)

        self._ranks.deliver(send, tensors)


class Follower:
    """In each other process."""

    def __init__(self, ranks: Ranks, module: Module | None, **scoring: Evaluate | None) -> None:
        self._ranks, self._module, self._scoring = ranks, module, scoring
        self.standing = Standing("", {}, False)
        self.tensors: Tensors = {}

    def rounds(self) -> Generator[Round]:
        while True:
            kind, detail, self.standing = self._ranks.share()
            tensors = self._ranks.share_tensors({})
            if kind == "error":
                raise GarrisonError(detail)
            note_shared(tensors)
            self.tensors = {name: one.copy() for name, one in tensors.items()}
            if kind == "round":
                yield _FollowedRound(detail, tensors)
                self._ranks.gather(_sample(self._module, list(self.tensors)))
            elif kind == "end":
                if self.standing.has_final_model and self._module is not None:
                    load_into(self._module, tensors)
                return
            elif function := self._scoring[kind]:
                function(tensors)


def _sample(module: Module | None, names: list[str]) -> list[float]:
    """The first few values of those among these tensors that the module trains."""
    own = {} if module is None else own_tensors(module)
    trained = (own[name] for name in names if name in own and own[name].requires_grad)
    return [value for one in trained for value in one.detach().reshape(-1)[:_SAMPLE].tolist()]


class _FollowedRound(Round):
    def __init__(self, fields: dict[str, Any], tensors: Tensors) -> None:
        vars(self).update(fields, tensors=tensors)

    def send(self, trained: Any, loss: float | None = None) -> None:
        """The first process sends the model, which is the same in all."""

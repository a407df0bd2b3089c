"""Divides one uninterrupted training into a run's rounds."""

import logging
from abc import ABC, abstractmethod
from collections.abc import Mapping
from contextlib import closing
from functools import cache
from typing import Any

import torch

from garrison._adapters.metrics import Metrics
from garrison._adapters.optimization import Optimization
from garrison._adapters.options import PathName, SiteOptions, open_site
from garrison._adapters.overrides import Overrides
from garrison._adapters.progress_file import ProgressFile
from garrison._adapters.randomness import keeping_random_state, random_state, set_random_state
from garrison._errors import GarrisonError
from garrison._sites.loop import Loop
from garrison._sites.model.description import state_of
from garrison._sites.model.layout import Tensors
from garrison._sites.model.loading import load_into
from garrison._sites.round import Round
from garrison._sites.scores import Scores

LOG = logging.getLogger("garrison")


class TrainerSite(ABC):
    """A subclass calls `join`, `begin`, `after_step` for each step of its trainer, and `finish`.

    The data and the step count go on from the site's own last step. The schedule follows the run,
    so that a site that has missed rounds trains at the same rate as the others.
    """

    library: str

    def __init__(
        self, invitation: PathName, home: PathName, local_steps: int | None, options: SiteOptions
    ) -> None:
        if local_steps is not None and (type(local_steps) is not int or local_steps < 1):
            raise GarrisonError(f"local_steps: expected a positive integer, got {local_steps!r}")
        self._invitation, self._home, self._options = invitation, home, options
        self._local_steps = local_steps
        self._metrics, self.warn_once = Metrics(), cache(LOG.warning)
        self.overrides = Overrides()
        self.round: Round | None = None
        self.saved: dict[str, Any] | None = None
        """What an earlier process left, until the trainer has caught up with it."""
        self.losses: list[torch.Tensor] = []
        """Those of this round's batches, as the trainer returns them."""
        self.length = self._position = 0

    @abstractmethod
    def evaluate(self) -> Mapping[str, Any]:
        """Scores the model, unnoticed by the trainer's callbacks."""

    @abstractmethod
    def progress(self) -> dict[str, Any]:
        """The trainer's counters, and under "evaluates" whether its own evaluation is due."""

    @abstractmethod
    def loss(self) -> float:
        """The round's mean training loss."""

    def generators(self) -> list[torch.Generator]:
        """Those that the training data have for themselves."""
        return []

    def join(self, model: torch.nn.Module, own_length: int, examples: int, scores: bool) -> bool:
        """Waits for the first round, and sets `length`. False if the run ends without one.

        `own_length` is the number of steps that the script asks for, or 0 if it has no end.
        """
        self._model, self._own_length, self._has_scores = model, own_length, scores
        self.site = open_site(
            self._invitation,
            self._home,
            model,
            self._options,
            examples=examples,
            evaluate=self._score if scores else None,
        )
        self._file = ProgressFile(self.site._home.path, self.library)
        self._run: str | None = None
        self._rounds = self.overrides.enter_context(closing(self.site._rounds(Loop())))
        if (first := self._receive()) is None:
            return False
        rounds, steps = _total_rounds(first), first.local_steps or self._local_steps
        self.length = rounds * steps if steps else own_length
        if self.length != own_length:
            LOG.warning("%d rounds of %d steps replace the trainer's own length", rounds, steps)
        return True

    def begin(self, optimization: Optimization) -> None:
        self._optimization = optimization
        if self.saved:
            optimization.restore(self.saved["optimization"])
            self._position = -1
        self._seek()

    def before_epoch(self, is_partly_done: bool) -> None:
        """Before the data are shuffled. For a partly done epoch, `catch_up` has to follow."""
        if self.saved and is_partly_done:
            set_random_state(self.saved["random_at_epoch"], self.generators())
        else:
            self.catch_up()
        self._random_at_epoch = random_state(self.generators())

    def catch_up(self) -> None:
        saved, self.saved = self.saved, None
        if saved:
            set_random_state(saved["random"], self.generators())
            if saved["evaluates"] and self._has_scores:
                # It would have drawn random numbers, which decide the next epoch's order
                self.evaluate()

    def after_step(self) -> bool:
        """Exchanges the model at a round's end. False once the run is complete."""
        # Within a caller's autocast, the next step would use casts of the earlier weights
        torch.clear_autocast_cache()
        self._position += 1
        self._done += 1
        if self.round and self._done == self._steps:
            run = self.round.run
            self._send(self.round)
            if following := self._receive():
                if following.run != run:
                    self._optimization.reset()
                    self._position = 0
                self._seek()
        return self.round is not None

    def steps_left(self) -> int:
        """Of the whole run, if no further round is missed or repeated."""
        return self.length - self._position

    def finish(self) -> None:
        if self.round:
            raise GarrisonError(
                f"the trainer stopped in round {self.round.step + 1} of {self.round.total_rounds},"
                " so the model is not the final one; remove the callback or limit that stopped"
                " it, and start again"
            )
        # A callback may have put other weights there, such as their average over time
        if self.site.tensors:
            load_into(self._model, self.site.tensors)

    def without_early_stopping(self, callbacks: list[Any]) -> list[Any]:
        kept = [one for one in callbacks if not _stops_early(one)]
        if len(kept) < len(callbacks):
            self.warn_once("early stopping is ignored, since the server decides when the run ends")
        return kept

    def _send(self, round: Round) -> None:
        tells_loss = self.losses and self._options.get("send_scores", True)
        round.send(self._model, self.loss() if tells_loss else None)
        tensors, marks = state_of(self._model)
        local = tensors.keys() - round.tensors.keys() - marks.frozen - marks.tied.keys()
        progress = {
            **self.progress(),
            "optimization": self._optimization.state(),
            "local": {name: tensors[name].detach() for name in sorted(local)},
            "random": random_state(self.generators()),
            "random_at_epoch": self._random_at_epoch,
        }
        self._file.write(round.run, progress)

    def _receive(self) -> Round | None:
        # How often the server asks for scores must not change the training
        with keeping_random_state(self.generators()):
            self.round = round = next(self._rounds, None)
        if round:
            self._load(round.tensors)
            self._steps, self._done, self.losses = self._steps_of(round), 0, []
            if round.learning_rate:
                self.warn_once("the trainer keeps its schedule, and ignores --local-learning-rate")
            if round.settings:
                self.warn_once("the trainer keeps its arguments, and ignores --site-settings")
        elif self.site.tensors:
            self._load(self.site.tensors)
        return round

    def _load(self, tensors: Tensors) -> None:
        if self._run is None:
            self._run = self.site._results.origin()[0].run
            self.saved = self._file.read(self._run)
            if self.saved and self.saved["local"]:
                load_into(self._model, self.saved["local"])
        load_into(self._model, tensors)

    def _score(self, tensors: Tensors) -> Scores:
        self._load(tensors)
        return self._metrics.scores(self.evaluate())

    def _steps_of(self, round: Round) -> int:
        if steps := round.local_steps or self._local_steps:
            if self._local_steps not in (None, steps):
                self.warn_once(f"local_steps is ignored, since the server asks for {steps}")
            return steps
        length, rounds = self._own_length, _total_rounds(round)
        if length < rounds:
            own = f"only {length} steps" if length else "no known length"
            raise GarrisonError(
                f"the run has {rounds} rounds, and the trainer has {own}; give the number of"
                " steps in each round as local_steps"
            )
        return (round.step + 1) * length // rounds - round.step * length // rounds

    def _seek(self) -> None:
        """If the operator has changed the run's length, the schedule is stretched to fit."""
        assert self.round
        wanted = self.round.step * self.length // _total_rounds(self.round)
        wanted = max(0, min(wanted, self.length - self._steps))
        if wanted != self._position:
            self._optimization.seek(wanted)
            self._position = wanted


def refuse_distributed(strategy: str, processes: int) -> None:
    """`strategy` is the library's name for how it spreads the training."""
    for name in "FSDP", "DeepSpeed", "ModelParallel":
        if name.lower() in strategy.lower():
            raise GarrisonError(f"{name} shards the model, and a site needs it whole; turn it off")
    if processes > 1:
        raise GarrisonError(
            f"a site is one process, and the trainer has {processes}; use one device"
        )


def _total_rounds(round: Round) -> int:
    if not round.total_rounds:
        raise GarrisonError(
            "the run has no planned end, which a trainer's schedule needs; ask the operator to"
            " give --until-step"
        )
    return round.total_rounds


def _stops_early(callback: Any) -> bool:
    return any(base.__name__.startswith("EarlyStopping") for base in type(callback).__mro__)

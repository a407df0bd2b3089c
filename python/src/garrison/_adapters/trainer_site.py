"""Divides one uninterrupted training into a run's rounds."""

import logging
from abc import ABC, abstractmethod
from collections.abc import Mapping
from contextlib import AbstractContextManager, closing, nullcontext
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
from garrison._sites.model.names import listed
from garrison._sites.round import Round
from garrison._sites.scores import Scores

LOG = logging.getLogger("garrison")
# The trainers add these callbacks by themselves, so a warning does not suspect them
_USUAL = {"Checkpoint", "ModelSummary", "ProgressBar"}
_USUAL |= {"DefaultFlowCallback", "PrinterCallback", "ProgressCallback"}


class TrainerSite(ABC):
    """A subclass calls `join`, `begin`, `after_step` for each step of its trainer, and `finish`.

    The data and the step count go on from the site's own last step. The schedule follows the run,
    so that a site that has missed rounds trains at the same rate as the others. Under DDP, every
    process makes the same calls.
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
        self.processes = 1
        self._callbacks: list[Any] = []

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

    def waiting(self) -> AbstractContextManager[None]:
        """Around each wait for the server."""
        return nullcontext()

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
            distributed=self.processes > 1,
        )
        self.ranks = self.site._ranks
        self._file = None if self.ranks.rank else ProgressFile(self.site._home.path, self.library)
        if described := self.site._offer.tensors:
            described.buffers.keep_class_weights(model)
        if self.site._copies:
            self.site._copies.callbacks = self._callbacks
        self._run: str | None = None
        self._rounds = self.overrides.enter_context(closing(self.site._rounds(Loop())))
        if (first := self._receive()) is None:
            return False
        rounds, steps = _total_rounds(first), first.local_steps or self._local_steps
        self.length = rounds * steps if steps else own_length
        if self.length != own_length:
            LOG.info("%d rounds of %d steps replace the trainer's own length", rounds, steps)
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
        if changed := _differing(state_of(self._model)[0], self.site.tensors):
            LOG.warning(
                "%s changed %s after the last round, as weight averaging does; that is discarded,"
                " and the model is the run's final one",
                self._suspects(),
                listed(changed),
            )
            load_into(self._model, self.site.tensors)

    def warn_of_length(self, effect: str) -> None:
        """For a script that alone would not make the number of steps that it has announced."""
        if self.length == self._own_length:
            self.warn_once(
                f"{self._suspects()} changed the training's length, so the site {effect} than the"
                f" script alone; it keeps to the {self.length} steps that the trainer announced,"
                " so remove that change, or choose the length with local_steps"
            )

    def warn_of_training_scores(self) -> None:
        self.warn_once(
            "the script evaluates on its training examples, so the site's scores are of the"
            " training data; give it other examples to evaluate on"
        )

    def take_callbacks(self, callbacks: list[Any]) -> list[Any]:
        """Returns those that go on at a site."""
        kept = [one for one in callbacks if not _stops_early(one)]
        if len(kept) < len(callbacks):
            self.warn_once("early stopping is ignored, since the server decides when the run ends")
        self._callbacks[:] = [one for one in kept if _USUAL.isdisjoint(_kinds_of(one))]
        return kept

    def _suspects(self) -> str:
        names = ", ".join(dict.fromkeys(type(one).__name__ for one in self._callbacks))
        return f"a callback ({names}) or the script" if names else "the script"

    def _send(self, round: Round) -> None:
        tells_loss = self.losses and self._options.get("send_scores", True)
        random = {
            "random": random_state(self.generators()),
            "random_at_epoch": self._random_at_epoch,
        }
        parts = self.ranks.gather((self.loss() if tells_loss else None, random))
        if self._file is None:
            return
        losses = [loss for loss, _ in parts if loss is not None]
        tensors, marks = state_of(self._model)
        try:
            round.send(self._model, sum(losses) / len(losses) if losses else None)
        except GarrisonError:
            if lost := [name for name in round.tensors if name not in tensors]:
                raise GarrisonError(
                    f"{self._suspects()} removed or renamed {listed(lost)} during the training, as"
                    " pruning does, and the server needs them; change the model after the run"
                ) from None
            raise
        local = tensors.keys() - round.tensors.keys() - marks.frozen - marks.tied.keys()
        progress: dict[str, Any] = {
            **self.progress(),
            "optimization": self._optimization.state(),
            "local": {name: tensors[name].detach() for name in sorted(local)},
            **random,
        }
        if others := [one for _, one in parts[1:]]:
            progress["other_processes"] = others
        self._file.write(round.run, progress)

    def _receive(self) -> Round | None:
        # How often the server asks for scores must not change the training
        with keeping_random_state(self.generators()), self.waiting():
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
            self._run = self.site._standing().run
            self.saved = self._read_progress(self._run)
            if self.saved and self.saved["local"]:
                load_into(self._model, self.saved["local"])
        load_into(self._model, tensors)

    def _read_progress(self, run: str) -> dict[str, Any] | None:
        saved: dict[str, Any] | None = self.ranks.share(self._file and self._file.read(run))
        if saved:
            others = saved.pop("other_processes", [])
            if 1 + len(others) != self.ranks.count:
                self.warn_once(
                    f"the number of processes has changed from {1 + len(others)} to"
                    f" {self.ranks.count}, so the site may repeat or skip some data"
                )
            if 0 < self.ranks.rank <= len(others):
                saved |= others[self.ranks.rank - 1]
        return saved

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


def refuse_sharding(strategy: str) -> None:
    """`strategy` is the library's name for how it spreads the training."""
    for name in "FSDP", "DeepSpeed", "ModelParallel":
        if name.lower() in strategy.lower():
            raise GarrisonError(f"{name} shards the model, and a site needs it whole; turn it off")


def _differing(own: Mapping[str, Any], tensors: Tensors) -> list[str]:
    """The tensors that the model does not hold as it would load them."""

    def is_loaded(name: str) -> bool:
        loaded = torch.from_numpy(tensors[name]).to(own[name])
        return bool(torch.allclose(own[name], loaded, 0, 0, equal_nan=True))

    return [name for name in tensors if name not in own or not is_loaded(name)]


def _total_rounds(round: Round) -> int:
    if not round.total_rounds:
        raise GarrisonError(
            "the run has no planned end, which a trainer's schedule needs; ask the operator to"
            " give --until-step"
        )
    return round.total_rounds


def _stops_early(callback: Any) -> bool:
    return any(name.startswith("EarlyStopping") for name in _kinds_of(callback))


def _kinds_of(callback: Any) -> list[str]:
    return [base.__name__ for base in type(callback).__mro__]

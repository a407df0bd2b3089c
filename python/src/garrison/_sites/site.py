"""A site that brings its own training loop."""

import math
import os
import time
from collections.abc import Generator, Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any

import numpy as np
from numpy.typing import DTypeLike

from garrison._errors import GarrisonError
from garrison._paths import local_path
from garrison._place import invitation_and_home, rehearsal_folder
from garrison._rehearsal.initial_file import save_initial
from garrison._rehearsal.rehearsed_site import RehearsedSite
from garrison._sites import drill
from garrison._sites.loop import Loop, check_home
from garrison._sites.model.description import Module, inner_model, is_module
from garrison._sites.model.labels import labels_of
from garrison._sites.model.layout import Tensors, describe
from garrison._sites.model.weight_copies import WeightCopies
from garrison._sites.network.dialler import Dialler
from garrison._sites.network.identity import Identity
from garrison._sites.network.invitation import Invitation
from garrison._sites.network.routes import check_proxy
from garrison._sites.participant import Contribution, Participant
from garrison._sites.privacy.account import parse_budget
from garrison._sites.privacy.ledger import set_budget
from garrison._sites.ranks import ranks_of
from garrison._sites.relay import Follower, Relay, Standing
from garrison._sites.results import Results
from garrison._sites.round import Round
from garrison._sites.scores import Evaluate
from garrison._sites.storage.home import Home

__all__ = ["Round", "Site"]

_BETWEEN_RUNS = 1.0


class Site:
    """Yields the rounds of a run until it is complete, and reconnects by itself.

    The home remembers `max_steps`, `approve`, `evaluate_only`, `budget_per_run` and `answer_time`.
    None keeps what it has, and 0 or False lifts a limit. These limits are no guarantee of privacy.

    `Site(model)` is short for `Site(tensors=model)`. Under `garrison site rehearse`, the site gives
    the server its initial weights, and ignores `invitation`, `home`, `max_wait`, `stay`, `approve`
    and `evaluate_only`.

    Args:
        invitation: The file that `garrison site invite` wrote. By default, the variable
            `GARRISON_INVITATION` names it.
        home: A private folder for the site's key, limits and log, and for the final model. By
            default, it is `GARRISON_SITE_HOME`, or else `site-home`.
        tensors: The site's model, which is compared with the server's before the site joins: arrays
            by name, or a PyTorch module. A module must have the server's frozen weights, and
            holds the final model after a complete run.
        evaluate: Gets the server's tensors between rounds and at the end. It returns a loss,
            `(loss, accuracy)`, or scores by name, such as `{"loss": 0.3, "auc": 0.9}`.
        validate: Like `evaluate`, on examples that serve neither training nor testing. Only its
            loss is sent, for the server's `--keep-best` and `--early-stopping`. True says that
            `evaluate` scores such examples.
        examples: The number of training examples that the site claims to have.
        max_wait: For how many seconds the site dials in vain, or waits for an approval.
        send_scores: If False, `evaluate` scores only the final model, and only for this site.
        stay: Whether the loop goes on with later runs. `Round.run` tells them apart.
        dtype: The type of the arrays that the site gives out: "float32" or "float64".
        local_attack: Makes the site lie for a drill, as in "blind-inversion,factor:100". This
            needs Java and the extra `rules`.
        max_steps: How many updates this home sends in all its runs together.
        approve: Whether a new or changed task waits for `garrison.home.approve`.
        evaluate_only: Whether the site only scores the models. It then yields no round.
        privacy_budget: The differential privacy of all that this home ever sends, as in
            "epsilon:3,delta:1e-5". The home keeps it for good, and then trains only through
            `garrison.torch.train_privately`.
        budget_per_run: The most that one run may spend of the privacy budget, in percent.
        answer_time: Under a privacy budget, the seconds that each gradient takes, so that the
            server cannot time it.
        labels: The classes' names in the order of the model's outputs. The site is refused if the
            server has others. By default, they are a Transformers model's `config.id2label`.
        require_final_model: Whether a run that ends without its final model raises an error, or
            only logs one. None raises if the site does not stay, and its module got no weights.
        save_options: Arguments of `garrison.torch.save` for a rehearsal's initial file, such as
            `{"local": ["fc"]}`. Arrays take only `state`, as in `garrison.flower.save`. At a real
            site, the operator's file decides instead.
        distributed: Whether all processes of PyTorch's default group are this one site. They all
            get each round and call `evaluate`, and the first sends its model, loss and scores.
            None makes them one site if all make a `Site` with the same invitation within 30 s,
            and all iterate over it.

    Raises:
        GarrisonError: If an argument, the invitation or the home cannot be used. Iterating raises
            it if either end refuses the other, a limit is reached, or `max_wait` has passed.
    """

    _results: Results

    def __init__(
        self,
        invitation: str | os.PathLike[str] | Mapping[str, Any] | Module | None = None,
        home: str | os.PathLike[str] | None = None,
        tensors: Mapping[str, Any] | Module | None = None,
        *,
        evaluate: Evaluate | None = None,
        examples: int = 0,
        max_wait: float = math.inf,
        send_scores: bool = True,
        stay: bool = False,
        dtype: DTypeLike = "float32",
        local_attack: str | None = None,
        max_steps: int | None = None,
        approve: bool | None = None,
        evaluate_only: bool | None = None,
        privacy_budget: str | None = None,
        budget_per_run: int | None = None,
        answer_time: float | None = None,
        labels: Iterable[str] | None = None,
        require_final_model: bool | None = None,
        validate: Evaluate | bool = False,
        save_options: Mapping[str, Any] | None = None,
        distributed: bool | None = None,
    ) -> None:
        if not isinstance(invitation, str | os.PathLike | None):
            if tensors is not None or not (is_module(invitation) or hasattr(invitation, "items")):
                kind = type(invitation).__name__
                raise GarrisonError(f"invitation: expected a file's name, got {kind}")
            invitation, tensors = None, invitation
        invitation, home = invitation_and_home(invitation, home)
        named = labels_of(tensors, labels)
        self._rehearsed: RehearsedSite | None = None
        if folder := rehearsal_folder():
            stated = list(named.names) if named.are_stated else []

            def save(file: Path) -> None:
                # The export must not have DDP's prefix in its names
                model = inner_model(tensors) if self._ranks.count > 1 else tensors
                save_initial(model, file, stated, save_options or {})

            self._rehearsed = RehearsedSite(folder, save)
            local_attack = self._rehearsed.attack or local_attack
            max_wait, stay, approve, evaluate_only = math.inf, False, None, None
        if dtype not in ("float32", "float64", np.float32, np.float64, float):
            raise GarrisonError(f'dtype: expected "float32" or "float64", got {dtype!r}')
        validator = evaluate if validate is True else validate or None
        if validate and not callable(validator):
            raise GarrisonError("validate: expected a function, or True at a site that evaluates")
        if validate and not send_scores:
            raise GarrisonError("validate: sends a loss, which send_scores=False forbids; drop one")
        if local_attack is not None:
            # A mistake shows before the site dials
            drill.local_attack(local_attack)
        budget = None if privacy_budget is None else parse_budget(privacy_budget)
        invited = Invitation(local_path("invitation", invitation).expanduser())
        described = None if tensors is None else describe(tensors)
        scores = send_scores and evaluate is not None
        self._offer = Contribution(
            described, examples, scores, local_attack, max_wait, named, validates=bool(validate)
        )
        self._folder, self._stay = local_path("home", home).expanduser().absolute(), stay
        self._require_final_model, self._has_final_model = require_final_model, False
        module = described.module if described else None
        self._copies = None if module is None else WeightCopies(module)
        self._ranks = ranks = ranks_of(invited.token_hash, distributed)
        self._relay: Relay | None = None
        self._follower: Follower | None = None
        if ranks.rank:
            self._follower = Follower(ranks, module, evaluate=evaluate, validate=validator)
        elif ranks.count > 1:
            self._relay = Relay(ranks, module, self._standing)
            evaluate = self._relay.scoring("evaluate", evaluate)
            validator = self._relay.scoring("validate", validator)

        def open_home() -> None:
            self._home = Home(self._folder, invited.token_hash)
            of_budget = {"budget_per_run": budget_per_run, "answer_time": answer_time}
            for name, value in of_budget.items():
                if value and not (budget or self._home.has_budget()):
                    raise GarrisonError(f"{name}: needs a privacy budget; add privacy_budget")
            limits = {"max_steps": max_steps, "approve": approve, "evaluate_only": evaluate_only}
            self._home.change_limits({**limits, **of_budget})
            if budget:
                set_budget(self._home, budget)
            self._identity = Identity(invited, self._home)
            check_proxy(self._identity.address)
            self._results = Results(self._home, evaluate, np.dtype(dtype))
            self._results.validate = validator

        with ranks.opening():
            if self._follower:
                self._open_home = open_home
            else:
                open_home()

    @property
    def has_final_model(self) -> bool:
        """Whether the loop has ended with the run's final model."""
        return self._standing().has_final_model

    @property
    def home(self) -> Path:
        """The site's private folder, also if the environment or a rehearsal has chosen it."""
        return self._folder

    @property
    def tensors(self) -> Tensors:
        """The model that the server sent last; after a complete run, the final one."""
        return self._follower.tensors if self._follower else self._results.tensors()

    @property
    def scores(self) -> dict[str, float]:
        """What `evaluate` returned last, by name; after a complete run, for the final model."""
        return dict(self._standing().scores)

    def __iter__(self) -> Iterator[Round]:
        return self._rounds(Loop())

    def _standing(self) -> Standing:
        if self._follower:
            return self._follower.standing
        run = self._results.origin()[0].run if self._results.has_any_model() else ""
        return Standing(run, self._results.scores, self._has_final_model)

    def _needs_model(self) -> bool:
        if self._require_final_model is not None:
            return self._require_final_model
        # The code after the loop would take an untrained module for the result
        has_module = self._offer.tensors is not None and self._offer.tensors.module is not None
        return has_module and not (self._stay or self._results.has_any_model())

    def _begin(self, admits_late: bool = True) -> bool:
        """Settles this process's role. Returns False if it is the site on its own."""
        has_others = self._ranks.begin(admits_late)
        if self._follower and not has_others:
            self._open_home()
            self._follower = None
        return has_others

    def _rounds(self, loop: Loop) -> Generator[Round]:
        self._begin()
        if self._follower:
            yield from self._follower.rounds()
            return
        rounds = self._runs(loop)
        if self._copies and not loop.is_private:
            rounds = self._copies.watching(rounds)
        yield from self._relay.rounds(rounds, self._results.tensors) if self._relay else rounds

    def _runs(self, loop: Loop) -> Generator[Round]:
        dialler = Dialler(self._identity, self._offer.max_wait, self._stay)
        with self._home.in_use(), loop.using(self._home):
            check_home(loop, self._home)
            if self._rehearsed:
                self._rehearsed.begin()
            while True:
                site = Participant(self._identity, self._home, self._offer, loop, self._results)
                self._has_final_model = False
                yield from dialler.rounds(site)
                self._has_final_model = site.has_final_model()
                # A server that has just completed a run may still answer
                if site.session or not self._stay:
                    site.finish(self._needs_model())
                if self._rehearsed:
                    self._rehearsed.end()
                if not self._stay:
                    return
                if loop.budget and site.session and site.awaits_result:
                    loop.budget.check_left(site.session.task, "the run is complete")
                time.sleep(_BETWEEN_RUNS)

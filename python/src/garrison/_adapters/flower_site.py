"""A site whose rounds a Flower client computes, and the server's initial file for it."""

import dataclasses
import json
import logging
import os
from collections.abc import Iterable, Mapping
from contextlib import closing
from functools import cache
from pathlib import Path
from typing import Any

import numpy as np
from flwr.app import Context, RecordDict
from safetensors.numpy import save, save_file

from garrison._adapters.flower_app import Arrays, FlowerApp, Reply, named
from garrison._adapters.metrics import Metrics, loss_in
from garrison._adapters.options import PathName, SiteOptions, open_site
from garrison._errors import GarrisonError
from garrison._header import sort_header
from garrison._sites.loop import Loop
from garrison._sites.model.layout import Tensors
from garrison._sites.round import Round
from garrison._sites.scores import Scores
from garrison._statistics import Statistics

LOG = logging.getLogger("garrison")
_FORMAT_WITH_ORDER = 4


def save_initial(model: Any, file: PathName, state: Iterable[str | int] | None) -> None:
    if not (arrays := named(model)):
        raise GarrisonError("model: it has no get_parameters; give the initial arrays themselves")
    marks = {"garrison.state": json.dumps(Statistics(state, "save").names(arrays))}
    arrays = {name: np.require(array, None, "C") for name, array in arrays.items()}
    if _needs_order(arrays):
        # A run that began with a file without the order resumes only with the same bytes
        if Path(file).is_file() and Path(file).read_bytes() == save(arrays, marks):
            return
        marks["garrison.format"] = json.dumps(_FORMAT_WITH_ORDER)
        marks["garrison.order"] = json.dumps(list(arrays))
    save_file(arrays, os.fspath(file), marks)
    if len(marks) > 1:
        sort_header(Path(file))


def _needs_order(arrays: Arrays) -> bool:
    return len(arrays) > 1 and not all(name.isdecimal() for name in arrays)


class FlowerSite:
    def __init__(
        self,
        client: Any,
        invitation: PathName,
        home: PathName,
        model: Any,
        node_config: Mapping[str, Any],
        run_config: Mapping[str, Any],
        options: SiteOptions,
    ) -> None:
        self._app, self._metrics, self._options = FlowerApp(client), Metrics(), options
        self._node_config, self._run_config = node_config, run_config
        self._own = named(client if model is None else model)
        """The client's latest arrays, which tell the order, the types, and any local values."""
        self._has_names = model is not None
        self._run, self._state = "", RecordDict()
        self._warn_once = cache(LOG.warning)
        described = self._own if self._has_names else None
        evaluate = self._score if self._app.evaluates else None
        self.site = open_site(
            invitation, home, described, options, evaluate=evaluate, distributed=False
        )
        self._counts = "examples" not in options and not options.get("evaluate_only")
        self.site._offer = dataclasses.replace(self.site._offer, counts_examples=self._counts)

    def train(self) -> None:
        with closing(self.site._rounds(Loop())) as rounds:
            for round in rounds:
                self._fit(round)

    def _fit(self, round: Round) -> None:
        given = self._for_client(round.tensors)
        work = {"local-steps": round.local_steps, "local-learning-rate": round.learning_rate}
        if not (reply := self._call("train", given, round.step + 1, work)):
            return
        self._own = reply.arrays
        if self._app.takes_lists:
            _check_count(self._own, given)
            self._own = dict(zip(given, self._own.values(), strict=True))
        loss = loss_in(reply.metrics) if self._options.get("send_scores", True) else None
        round._answer.send(self._own, loss, reply.examples if self._counts else 0)

    def _score(self, tensors: Tensors) -> Scores:
        _, step = self.site._results.origin()
        reply = self._call("evaluate", self._for_client(tensors), step, {})
        return self._metrics.scores(reply.metrics) if reply else {}

    def _call(self, kind: str, arrays: Arrays, number: int, work: dict[str, Any]) -> Reply | None:
        task, _ = self.site._results.origin()
        if task.run != self._run:
            self._run, self._state = task.run, RecordDict()
        stated = {k: v for k, v in {"num-server-rounds": task.total_rounds, **work}.items() if v}
        settings = {**self._run_config, **stated, **task.settings}
        # Flower's strategies set the first name, and its older examples use the others
        numbers = dict.fromkeys(("server-round", "server_round", "current_round"), number)
        # Node 1 is Flower's server
        run, node = int(task.run[:15] or "0", 16), task.message.seat + 2
        context = Context(run, node, dict(self._node_config), self._state, settings)
        reply = self._app.call(kind, arrays, settings | numbers, context)
        self._state = context.state
        return reply

    def _for_client(self, tensors: Tensors) -> Arrays:
        is_numbered = all(name.isdecimal() for name in tensors)
        if self._app.takes_lists and not self._has_names:
            if not is_numbered:
                raise GarrisonError(
                    "the server's tensors have names, and the client takes a list; give join the"
                    " module or its state_dict as model, which tells their order"
                )
            _check_count(self._own or tensors, tensors)
        task, _ = self.site._results.origin()
        if _needs_order(tensors) and not (self._has_names or task.layout.order):
            self._warn_once(
                "the server's file states no order, so the app gets its arrays sorted by name; if"
                " it or a mod relies on their order, give join the module or its state_dict as"
                " model, or have a new file written with garrison.flower.save"
            )
        order = sorted(tensors, key=int) if is_numbered else tensors
        arrays: Arrays = self._own | {name: tensors[name] for name in order}
        for name, own in self._own.items():
            value = arrays[name] if own.dtype.kind == "f" else np.rint(arrays[name])
            arrays[name] = np.asarray(value, own.dtype)
        return arrays


def _check_count(ours: Arrays, theirs: Arrays) -> None:
    if len(ours) != len(theirs):
        raise GarrisonError(
            f"the client has {len(ours)} arrays, and the server {len(theirs)}; have the server's"
            " file written from this client with garrison.flower.save"
        )

"""Enters a rule or an attack in the leaderboard. Leaderboard.java trains the models."""

import random
import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from functools import partial
from typing import Any

import numpy as np

from garrison._bridge.adversary_view import ModelInJvm, forge
from garrison._bridge.callbacks import Callbacks
from garrison._bridge.connection import Connection
from garrison._bridge.functions import Functions, colludes
from garrison._bridge.program import Program
from garrison._bridge.records import as_given
from garrison._bridge.server_view import ServerViews
from garrison._bridge.step_view import Shapes
from garrison._errors import GarrisonError
from garrison._paths import local_path
from garrison._simulations.reports import csv_rows
from garrison._simulations.simulation import new_folder


def leaderboard(
    aggregator: Any = None,
    *,
    attack: Any = None,
    benchmark: int | None = None,
    results: Any = None,
    quick: bool = False,
) -> list[dict[str, Any]]:
    """Ranks a rule, or tries an attack on the leaders, as `garrison reproduce leaderboard` does.

    It prints the table, and returns its rows. A ranking has the best first, and its column
    `broken` names the settings in which no rate beats a constant answer. It needs no PyTorch.

    Args:
        aggregator: A function or object, or a list of pre-aggregators and a rule, as for `Rule`.
            It may see the server as in `simulate`. An object is left unchanged.
        attack: In place of a rule, a name, or a function or object that takes an `AdversaryView`.
            That view offers rows, such as `parameters` and `update`, but no tensors or batches.
        benchmark: The leaderboard's version. Only 2 exists, so it can be left out.
        results: A new folder for the runs, the table and the picture.
        quick: Whether to make only a few steps, which shows that the rule or attack runs, and
            ranks nothing. An attack then returns no rows.
    """
    functions = Functions()
    words = ["reproduce", "leaderboard"]
    if attack is None or aggregator is not None:
        words += _rule_words(aggregator, functions)
    if attack is not None:
        words += _attack_words(attack, functions)
    folder = local_path("results", results or new_folder("leaderboard")).absolute()
    words += ["--results", str(folder)]
    words += [] if benchmark is None else ["--benchmark", str(benchmark)]
    words += ["--quick"] if quick else []
    # Only the JVM that this process starts can call it back
    words += ["--processes", "1"] if functions else []
    for name in functions:
        functions.part(name).exposure.serves_several_runs = True
    with as_given(functions.values()):
        Program(words).run(partial(_answer, functions))
    ranking = "quick.csv" if quick else "leaderboard.csv"
    table = ranking if attack is None else "attack.csv"
    return csv_rows(folder / table, texts=("defence", "ranks", "broken"))


def _rule_words(aggregator: Any, functions: Functions) -> list[str]:
    chain = [] if aggregator is None else functions.spec(aggregator).split()
    if not chain:
        raise GarrisonError(f"aggregator: expected a function or a name, got {aggregator!r}")
    *before, rule = chain
    return ["--aggregator", rule, *(["--pre-aggregators", *before] if before else [])]


def _attack_words(attack: Any, functions: Functions) -> list[str]:
    if hasattr(attack, "target_class") or not (isinstance(attack, str) or colludes(attack)):
        raise GarrisonError(
            "attack: expected a name, or an attack on the accuracy that takes a view; run a"
            " backdoor or a function on batches with garrison.redteam"
        )
    return ["--attack", functions.attack_spec(attack)]


def _answer(functions: Functions, request: str, jvm: Connection) -> None:
    # The model is in the JVM, which therefore answers a view's questions without calling back
    views = ServerViews(lambda *_: False, partial(_shapes, jvm))
    callbacks = Callbacks(functions, _seeded, views=views)
    if request == "forge":
        forge(jvm, callbacks, callbacks.answer, ModelInJvm())
    elif not callbacks.answer(request, jvm):
        raise GarrisonError("the server is of another version; install both from one place")


def _shapes(jvm: Connection) -> Shapes:
    jvm.write("shapes")
    return {jvm.read_text(): jvm.read_ints() for _ in range(jvm.read_int())}


@contextmanager
def _seeded(seed: int) -> Iterator[None]:
    """Seeds the global generators for one call, and then gives them back as they were."""
    with ExitStack() as restore:
        restore.callback(random.setstate, random.getstate())
        restore.callback(np.random.set_state, np.random.get_state())
        random.seed(seed % 2**32)
        np.random.seed(seed % 2**32)
        if torch := sys.modules.get("torch"):
            restore.callback(torch.set_rng_state, torch.get_rng_state())
            torch.default_generator.manual_seed(seed % 2**32)
        yield

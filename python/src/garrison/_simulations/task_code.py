"""Hashes the user's code for stored results, and warns of slips that its text shows."""

import sys
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any

from garrison._batches import leaves
from garrison._bridge.fingerprints import settings_hash
from garrison._bridge.functions import Functions, colludes
from garrison._bridge.tensor_rows import TensorRows
from garrison._errors import GarrisonError
from garrison._simulations.code_hash import code_hash
from garrison._simulations.examples import are_data_sets
from garrison._simulations.isolation.spares import Spares
from garrison._simulations.model_copy import LOSS_REMEDY, ModelCopy
from garrison._simulations.options import ATTACKS
from garrison._simulations.own_client import OwnClient
from garrison._simulations.purity import probing
from garrison._simulations.reach import Reach
from garrison._simulations.task import Task

_FLATTENS = {"parameters_to_vector", "vector_to_parameters"}
_CONVERTS = {"layout", "to_row", "to_tensors"}
_VIEW_REMEDY = "a rule's `server` and the view of an attack's forge(view) have the current weights"
_OWN_REMEDY = "use the model that the function gets, and build any optimizer within the function"
# The hash that a part had before a simulation, by the hash that the simulation left it with
_HASH_BEFORE: dict[str, str] = {}


def stored_hash(reach: Reach) -> str:
    """Returns the hash by which stored runs know a part."""
    return _HASH_BEFORE.get(reach.hash, reach.hash)


def count_as(reach: Reach, stored: str) -> None:
    """Has a part count as one with another hash, since the user has not edited it."""
    _HASH_BEFORE[reach.hash] = stored


class TaskCode:
    """The model, functions and objects of one command."""

    def __init__(
        self,
        task: Task,
        options: Mapping[str, Any],
        functions: Functions,
        spares: Spares,
        resumes: bool,
        client: OwnClient | None = None,
    ) -> None:
        """`resumes` says whether the command is one run, which may go on from a checkpoint."""
        self._client, self.spares = client, spares
        self.copy = ModelCopy(task.model, spares)
        self._task, self._options, self._functions = task, options, functions
        self._resumes = resumes
        self._reaches = self._follow()
        self._hashes = {name: stored_hash(reach) for name, reach in self._reaches.items()}

    @contextmanager
    def trial(self, data: Any) -> Iterator[tuple[Any, Any]]:
        """Lends another copy of the model, and these data, for a call that leaves no trace."""
        model = ModelCopy(self._task.model, self.spares).model
        with probing(model, {"test": data}, self.spares):
            yield model, data

    def _follow(self) -> dict[str, Reach]:
        """The examples' hash covers `collate_fn`, and that of `hashes` the model's weights."""
        task = self._task
        own = {id(member) for member in (*task.model.modules(), *task.model.parameters())}
        parts = {"the model": task.model, "the loss": task.loss, "the trigger": task.trigger}
        parts |= {"the model_fn": task.model_fn, **self._functions}
        parts |= {"the client": task.client, "the evaluate": task.evaluate}
        parts |= {"the attack_client": task.attack_client}
        parts |= {"the target": task.target, "the success": task.success}
        return {name: Reach(part, own) for name, part in parts.items() if part is not None}

    def hashes(self, trusted_hash: str | None) -> tuple[str, dict[str, str]]:
        """Returns the hash that a folder must have, and one for each part, as in CodeIdentity.java.

        The first is the one that checkpoints hold. It misses many edits. A red team leaves its
        rules, attacks and client out of it, since their edits only outdate runs.
        """
        parts = [self.copy.model, self._task.loss, self._task.trigger]
        if self._client:
            parts.append(repr((sorted(self._client.settings.items()), self._client.implied)))
        if local := self._task.local:
            parts.append(repr([local] if isinstance(local, str) else sorted(local)))
        if are_data_sets(self._task.test):
            parts.append(repr([len(data) for data in self._task.test]))
        hashes = dict(self._hashes)
        if self._resumes:
            parts += [*self._functions.values(), *self._settings()]
            parts += filter(None, (self._task.model_fn, trusted_hash, self._task.client))
            parts += filter(None, (self._task.attack_client, self._task.target))
        elif trusted_hash:
            hashes["the trusted examples"] = trusted_hash
        # The prefix keeps the bytecode of different Pythons from being compared
        python = sys.implementation.cache_tag
        hashes = {name: f"{python}/{text}" for name, text in hashes.items()}
        return f"{python}/{code_hash(parts)}", hashes

    def _settings(self) -> list[str]:
        """Hashes of whole objects. Checkpoints know rules and poisons by `code_hash` alone."""
        chain = self._options.get("aggregator")
        rule = chain[-1] if isinstance(chain, list | tuple) and chain else chain
        older = {id(rule), *map(id, self._poisons())}
        parts = (part for part in self._functions.values() if id(part) not in older)
        return [settings_hash(part).hex() for part in parts]

    def _poisons(self) -> list[Any]:
        attacks = leaves([self._options.get(name) for name in ATTACKS])
        return [attack for attack in attacks if not colludes(attack)]

    def accept_own_changes(self) -> None:
        """Keeps a log that the runs have filled from looking like an edit to the next command."""
        for name, reach in self._follow().items():
            if reach.hash != self._reaches[name].hash:
                count_as(reach, self._hashes[name])

    def refuse_client_of_given_model(self) -> None:
        """For a round that has left the copy as it was."""
        if self.copy.is_reached_by(self._reaches["the client"]):
            raise GarrisonError(
                f"client: refers to the given model, and left its copy unchanged; {_OWN_REMEDY}"
            )

    def warn_of_slips(self, rows: TensorRows) -> None:
        """Warns of code that is unreadable, refers to the given model, or flattens in its order."""
        for name, reach in self._reaches.items():
            if reach.unreadable:
                print(
                    f"warn: {name}: Garrison cannot compare its {min(reach.unreadable)} with a"
                    " stored run's; after changing that, use a new folder",
                    file=sys.stderr,
                )
        copy = self.copy
        copy.warn_of_own_references()
        copy.warn_of_reference("loss", self._reaches["the loss"], LOSS_REMEDY)
        for name in "client", "evaluate", "attack_client", "success":
            if own := self._reaches.get(f"the {name}"):
                copy.warn_of_reference(name, own, _OWN_REMEDY)
        if self._task.trigger is not None:
            copy.warn_of_reference("trigger", self._reaches["the trigger"], _VIEW_REMEDY)
        for name, part in self._functions.items():
            names = self._reaches[name].names
            # A partition precedes training, and other code may load the current weights itself
            if part is self._options.get("partition") or names & _CONVERTS:
                continue
            if names & _FLATTENS and not rows.has_module_order():
                print(
                    f"warn: {name}: {min(names & _FLATTENS)} takes a module's parameters in another"
                    " order than rows have; use to_row and to_tensors of `server` or of the view",
                    file=sys.stderr,
                )
            copy.warn_of_reference(name, self._reaches[name], _VIEW_REMEDY)

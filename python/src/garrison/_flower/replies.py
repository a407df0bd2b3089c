"""Aggregates the models that Flower's clients return, whatever bytes they send."""

import io
import logging
from collections.abc import Hashable, Iterable, Mapping
from typing import Any

import numpy as np
from numpy.typing import NDArray

from garrison._bridge.rule import Rule
from garrison._errors import GarrisonError, NotEnoughRows
from garrison._precision import as_loaded
from garrison._statistics import Statistics

Model = dict[str, NDArray[Any]]
type _Row = NDArray[np.float32]

LOG = logging.getLogger("flwr")


class Replies:
    """A rule sees the clients' updates, not their models, as clipping and momentum need."""

    def __init__(self, rule: Rule, state: Iterable[str | int] | None = None) -> None:
        self._statistics = Statistics(state)
        self._rule = rule
        self._median = Rule("median", rule.n, 0)
        self._workers: dict[Hashable, int] = {}

    def check(self, model: Model) -> None:
        """Refuses a model that lacks the listed state, or has nothing else."""
        if model and len(self._statistics.names(model)) == len(model):
            raise GarrisonError("state: no array is left for the rule; send the weights as floats")

    def aggregate(
        self, sent: Model, replies: Mapping[Any, Mapping[str, bytes]], plain: bool = False
    ) -> tuple[Model | None, list[Any]]:
        """The next model, if the round gives one, and the clients that were left out.

        `replies` has each client's arrays in NumPy's file format. With `plain`, the rule gets all
        arrays, and their differences from exactly what was sent.
        """
        state = [] if plain else self._statistics.names(sent)
        weights = [name for name in sent if name not in state]
        updates, reports, faulty = {}, [], []
        for client in sorted(replies):
            worker = self._workers.setdefault(client, len(self._workers))
            try:
                update, report = _changes(sent, replies[client], plain, weights, state)
            except ValueError as error:
                LOG.warning("client %s loses its vote: %s", client, error)
                faulty.append(worker)
            else:
                updates[worker] = update
                reports.append(report)
        model: Model | None = None
        try:
            moved = _moved(sent, weights, self._combine(updates, faulty))
            if reports[0].size:
                moved |= _moved(sent, state, self._median(reports))
            if all(np.isfinite(array).all() for array in moved.values()):
                model = sent | moved
            else:
                LOG.warning("the model stays as it was: %s gave no finite one", self._rule.spec)
        except NotEnoughRows as error:
            LOG.warning("the model stays as it was: %s", error)
        out = {*faulty, *self._rule.excluded}
        return model, [client for client in sorted(replies) if self._workers[client] in out]

    def _combine(self, updates: dict[int, _Row], faulty: list[int]) -> Any:
        rows = list(updates.values())
        try:
            return self._rule(rows, list(updates))
        except NotEnoughRows:
            if not rows or not faulty:
                raise
        # A robust rule counts a row of NaN as one of its f, and then needs fewer others
        rows += [np.full_like(rows[0], np.nan)] * len(faulty)
        return self._rule(rows, [*updates, *faulty])


def _changes(
    sent: Model, reply: Mapping[str, bytes], plain: bool, *groups: list[str]
) -> list[_Row]:
    if reply.keys() != sent.keys():
        raise ValueError("its arrays are not those of the model")
    trained = {name: _decode(name, reply[name], array.shape) for name, array in sent.items()}
    loaded = sent if plain else sent | as_loaded(sent, trained)
    return [_decrease(loaded, trained, names) for names in groups]


def _decrease(old: Model, new: Model, names: list[str]) -> _Row:
    """Subtracts straight into one row."""
    row, start = np.empty(sum(old[name].size for name in names), np.float32), 0
    for name in names:
        part = row[start : (start := start + old[name].size)].reshape(old[name].shape)
        # Two float32 give the same bits without the detour through float64
        kind = np.float32 if old[name].dtype == new[name].dtype == np.float32 else np.float64
        with np.errstate(all="ignore"):
            np.subtract(old[name], new[name], out=part, dtype=kind)
        if not np.isfinite(part).all():
            raise ValueError(f"array {name} is not finite")
    return row


def _decode(name: str, data: bytes, expected: tuple[int, ...]) -> NDArray[Any]:
    """Unlike np.load, this checks the shape that the header claims before it allocates."""
    file = io.BytesIO(data)
    try:
        np.lib.format.read_magic(file)
        shape, fortran, dtype = np.lib.format.read_array_header_1_0(file)
    except Exception as error:  # Python's parser reads the header, and raises many kinds
        raise ValueError(f"array {name} is not in NumPy's format") from error
    if shape != expected or dtype.kind not in "biuf" or dtype.itemsize > 8:
        raise ValueError(
            f"array {name}: expected numbers of shape {expected}, got {dtype.name} of shape {shape}"
        )
    values = np.frombuffer(data, dtype, offset=file.tell())
    return values.reshape(expected, order="F" if fortran else "C")


def _moved(sent: Model, names: list[str], update: _Row) -> Model:
    """The new arrays, which take over the update's memory where they have its type."""
    moved, start = {}, 0
    for name in names:
        old = sent[name]
        with np.errstate(all="ignore"):
            part = update[start : start + old.size].reshape(old.shape)
            new = np.subtract(old, part, out=part if old.dtype == part.dtype else None)
            moved[name] = np.asarray(new if old.dtype.kind == "f" else np.rint(new), old.dtype)
        start += old.size
    return moved

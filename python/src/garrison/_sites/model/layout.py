"""Moves a site's tensors into and out of the vectors that travel, and guards the frozen ones."""

import logging
import math
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

import numpy as np
from numpy.typing import NDArray

from garrison._errors import GarrisonError
from garrison._origins import Marks
from garrison._precision import Widened, stated_types
from garrison._sites.model.description import (
    Description,
    Module,
    arrays_of,
    describe,
    is_module,
    shapes_of,
    tensors_of,
)
from garrison._sites.model.frozen import FrozenValues, hash_of, split
from garrison._sites.model.hugging_face import is_replaced
from garrison._sites.model.loading import note_shared
from garrison._sites.model.matching import Matching, TaskTensors
from garrison._sites.model.names import Shapes, compare, listed, pair
from garrison._sites.network import wire
from garrison._sites.network.codecs import Vector

__all__ = ["FEATURES", "Description", "Layout", "Tensors", "describe"]

LOG = logging.getLogger("garrison")
type Tensors = dict[str, NDArray[np.float32]]

FEATURES: tuple[str, ...] = ("held-tensors", "labels", "order")
"""The features of the protocol that this module implements."""

# For a site that does not say which tensors it expects
_MOST_VALUES = 2**28


class Layout:
    """`weights` and `state` have the server's names for the tensors of the two vectors, in order.

    A site that gave its module must have the frozen values. A site that gave arrays gets the whole
    model in each round, so it asks the server for any frozen values that it lacks.
    """

    def __init__(self, task: Any, expected: Description | None, sends_model: bool = True) -> None:
        self._sends_model = sends_model
        if expected is None:
            held = sum(math.prod(tensor.shape) for tensor in task.held_tensors)
            if task.dimension + task.state_size + held > _MOST_VALUES:
                raise GarrisonError(
                    f"the model has over {_MOST_VALUES} values; give Site its tensors"
                )
        self._task = TaskTensors(task)
        self._site = expected or Description(self._task.shapes, Marks())
        self._matching = Matching(self._task, self._site)
        self.weights, self.state = list(self._task.weights), list(self._task.state)
        self.names = self._matching.names
        """The site's name for each of the server's, except for obsolete constants."""
        self.order = [self.names[name] for name in self._task.order if name in self.names]
        """The site's names in the order of the server's file, if that states one."""
        self.local = [self.names[name] for name in sorted(self._task.local) if name in self.names]
        """The site's names of the tensors that it trains for itself."""
        self._obsolete: Tensors = {}
        self._frozen, self._may_warn = self._site.frozen, True
        self._positions = {tensor.name: k for k, tensor in enumerate(task.held_tensors)}
        self.changed: list[int] = []
        """The positions of the held tensors that were frozen, and differed at the last `match`."""
        self.frozen_wanted = self._lacks_frozen()
        self.remark = "; ".join(self._matching.remarks)
        if self.remark:
            self.remark += "; write the file with garrison.torch.save"

    def _differing(self, tensors: Mapping[str, Any], names: Mapping[str, str]) -> list[str]:
        """The site's names of those frozen tensors among `names` that are not the server's."""
        frozen = {
            names[name]: hashes for name, hashes in self._task.hashes.items() if name in names
        }
        return [
            name
            for name, hashes in frozen.items()
            if name not in tensors or not (is_replaced(name) or hash_of(tensors[name]) in hashes)
        ]

    def _lacks_frozen(self) -> bool:
        site = self._site
        if site.module is None:
            return bool(self._differing(site.frozen.copy() if site.frozen else {}, self.names))
        if other := self._differing(site.module.state_dict(), self.names):
            raise GarrisonError(
                f"the site has another base model: {len(other)} of {len(self._task.hashes)} frozen"
                f" tensors differ from the server's ({listed(other)}); load the same model and"
                " revision, and give frozen layers that start at random the same seed"
            )
        return False

    def receive_frozen(self, frames: Iterator[bytes]) -> None:
        """Reads the frozen values, if the site has asked for them."""
        if not self.frozen_wanted:
            return
        LOG.info(
            "the site's tensors lack the server's frozen weights, so it downloads those; to have"
            " another base model refused instead, give Site the PyTorch module itself"
        )
        shapes = {self.names.get(name, name): self._task.shapes[name] for name in self._task.hashes}
        size = sum(map(math.prod, shapes.values()))
        if size > sum(map(math.prod, self._site.shapes.values())) + _MOST_VALUES:
            raise wire.violation("far more frozen values than the model has")
        self._frozen = self._site.frozen = FrozenValues(shapes, _file_parts(frames, 4 * size))
        if self._lacks_frozen():
            raise wire.violation("frozen values that do not have their hashes")

    def tensors(self, parameters: Vector, state: Vector) -> Tensors:
        """Views of the two vectors, under the site's names."""
        sent = split(self._task.weights, parameters) | split(self._task.state, state)
        self._obsolete = {name: sent[name].copy() for name in sent if name not in self.names}
        tensors = {self.names[name]: sent[name] for name in sent if name in self.names}
        self._site.buffers.receive(tensors, self._sends_model)
        whole = self._site.module is None
        if self._frozen and self._task.hashes:
            frozen = self._frozen.copy()
            for name in (self.names[name] for name in self._task.hashes if name in self.names):
                tensors[name] = frozen[name].astype(parameters.dtype, copy=False)
        for alias, source in self._matching.aliases.items():
            if whole and source in tensors:
                tensors[alias] = tensors[source].copy()
        note_shared(tensors)
        return {name: tensors[name] for name in self.order if name in tensors} | tensors

    def match(self, trained: Mapping[str, Any] | Module) -> Mapping[str, Any]:
        """Checks a site's tensors, and returns those that travel under the server's names."""
        tensors, marks = tensors_of(trained)
        names = self._names_in(shapes_of(tensors))
        self._check_constants(tensors, marks, names)
        travelling = {name: names[name] for name in self._task.travelling if name in names}
        if is_module(trained):
            tensors = arrays_of(tensors, travelling.values())
        matched = Widened(self._obsolete | {name: tensors[own] for name, own in travelling.items()})
        state = {self.names[name]: matched[name] for name in self.state if name in travelling}
        kept = self._site.buffers.send(state)
        matched.update({n: kept[self.names[n]] for n in travelling if self.names[n] in kept})
        types = stated_types(tensors)
        matched.types = {name: types[own] for name, own in travelling.items() if own in types}
        return matched

    def snapshot(self, trained: Mapping[str, Any] | Module) -> Widened | None:
        """A copy of the shared tensors under the site's names, unless too many to ever travel."""
        tensors, _ = tensors_of(trained)
        names = self._names_in(shapes_of(tensors))
        shared = (name for name in (*self._task.travelling, *self._task.hashes) if name in names)
        own = {self.names[name]: names[name] for name in shared}
        shapes = shapes_of({name: tensors[given] for name, given in own.items()})
        if sum(map(math.prod, shapes.values())) > _MOST_VALUES:
            return None
        if all(hasattr(tensors[given], "detach") for given in own.values()):
            tensors = arrays_of(tensors, own.values())
        copy = Widened({name: np.asarray(tensors[given]).copy() for name, given in own.items()})
        types = stated_types(tensors)
        copy.types = {name: types[given] for name, given in own.items() if given in types}
        return copy

    def _names_in(self, shapes: Shapes) -> dict[str, str]:
        """As `names`, for tensors that may be wrapped otherwise, and lack what does not travel."""
        own = pair(self._site.shapes, shapes)
        travelling = {self.names.get(name) for name in self._task.travelling}
        staying = {given for name, given in own.items() if name not in travelling}
        compare(
            {name: shape for name, shape in shapes.items() if name not in staying},
            {own.get(n, n): shape for n, shape in self._site.shapes.items() if n in travelling},
        )
        return {theirs: own[ours] for theirs, ours in self.names.items() if ours in own}

    def _check_constants(
        self, tensors: Mapping[str, Any], marks: Marks, names: Mapping[str, str]
    ) -> None:
        if self._site.module is not None:
            # Hashing a whole base model in each round would be slow, and no optimizer changes it
            names = {theirs: ours for theirs, ours in names.items() if ours not in marks.frozen}
        changed = dict.fromkeys(self._differing(tensors, names))
        self.changed = [self._positions[theirs] for theirs in names if names[theirs] in changed]
        if self._may_warn and changed:
            self._may_warn = False
            LOG.warning(
                "the site has changed %s, which the server has frozen, so the change counts only"
                " if most sites make one; keep those layers frozen and in eval mode, or ask the"
                " operator for --experiment tensors,marks:false",
                listed(changed),
            )


def _file_parts(frames: Iterator[bytes], length: int) -> Iterable[Vector]:
    rest = b""
    while length:
        if (frame := next(frames, None)) is None:
            raise wire.Ended
        kind, part = wire.read_control(frame)
        if kind != "file_part" or not 0 < len(part.contents) <= length:
            raise wire.violation("other frozen values than its task lists")
        length, rest = length - len(part.contents), rest + part.contents
        yield np.frombuffer(rest, "<f4", len(rest) // 4)
        rest = rest[len(rest) // 4 * 4 :]

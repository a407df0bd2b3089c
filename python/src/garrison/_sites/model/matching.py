"""Compares the names, shapes and ties of a site's tensors with a task's."""

import math
from typing import Any

from garrison._errors import GarrisonError
from garrison._sites.model.description import Description
from garrison._sites.model.hugging_face import adapter_names
from garrison._sites.model.names import compare, is_obsolete, listed, pair
from garrison._sites.network import wire

_FROZEN, _TIED, _LOCAL = 1, 2, 3


class TaskTensors:
    """A task's tensors by role, under the server's names. Refuses an inconsistent task."""

    def __init__(self, task: Any) -> None:
        self.run, held = task.run, task.held_tensors
        self.shapes = {tensor.name: tuple(tensor.shape) for tensor in (*task.tensors, *held)}
        self.weights = {t.name: tuple(t.shape) for t in task.tensors if not t.state}
        self.state = {t.name: tuple(t.shape) for t in task.tensors if t.state}
        self.travelling = self.weights | self.state
        self.hashes = {t.name: list(t.hashes) for t in held if t.role == _FROZEN}
        self.tied: dict[str, str] = {t.name: t.tied_to for t in held if t.role == _TIED}
        self.local: set[str] = {t.name for t in held if t.role == _LOCAL}
        indexed = list(self.shapes)
        self.order = [indexed[k] for k in task.order if k < len(indexed)]
        sources = self.travelling | {name: self.shapes[name] for name in self.hashes}
        if (
            len(self.shapes) != len(task.tensors) + len(held)
            or len(set(self.order)) != len(task.order)
            or any(tensor.role not in (_FROZEN, _TIED, _LOCAL) for tensor in held)
            or any(len(s) > 32 or min(s, default=0) < 0 for s in self.shapes.values())
            or any(sources.get(to) != self.shapes[name] for name, to in self.tied.items())
            or task.dimension != sum(map(math.prod, self.weights.values()))
            or task.state_size != sum(map(math.prod, self.state.values()))
        ):
            raise wire.violation("an inconsistent task")


class Matching:
    """Refuses a model that differs from the task's.

    `names` has the site's name for each of the server's that it has, and `aliases` the source of
    each further name at the site. `remarks` are for the member and the operator.
    """

    def __init__(self, task: TaskTensors, site: Description) -> None:
        self._task, self._site = task, site
        self.remarks: list[str] = []
        self.names = pair(task.shapes, site.shapes, site.marks.prefix)
        base = self._pair_with_adapter()
        paired = set(self.names.values())
        groups = {self._group(name): name for name in self.names.values()}
        self.aliases = {
            self.names[name]: self.names[source]
            for name, source in task.tied.items()
            if name in self.names and source in self.names
        }
        for name in site.shapes:
            if name not in paired and self._group(name) in groups:
                self.aliases[name] = groups[self._group(name)]
        ignored = base | (self.aliases.keys() - paired) | {self.names.get(n) for n in task.local}
        compare(
            {name: shape for name, shape in site.shapes.items() if name not in ignored},
            {self.names.get(n, n): shape for n, shape in task.shapes.items() if self._is_needed(n)},
            of_transformers=bool(site.marks.prefix),
        )
        if site.module is not None:
            self._check_roles()
        self._note_unmarked()

    def _group(self, name: str) -> str:
        return self._site.marks.tied.get(name, name)

    def _is_needed(self, name: str) -> bool:
        optional = name in self._task.tied or is_obsolete(name, self._task.shapes[name])
        return name not in self._task.local and (name in self.names or not optional)

    def _pair_with_adapter(self) -> set[str]:
        """If the server has only a PEFT adapter's file, returns the base model's names."""
        site, theirs = self._site, self._task.shapes
        if site.module is None or len(self.names) == len(theirs):
            return set()
        adapter = adapter_names(site.module)
        if not theirs.keys() <= adapter.keys():
            return set()
        self.names = {name: adapter[name] for name in theirs}
        self.remarks.append("the file has only an adapter, so the base models are not compared")
        return site.shapes.keys() - site.marks.trained - set(adapter.values())

    def _check_roles(self) -> None:
        """Rounds do not reset what a module keeps, so it would drift from the server's model."""
        if untied := [n for n, to in self.aliases.items() if self._group(n) != self._group(to)]:
            raise GarrisonError(
                f"the server's model ties {listed(untied)} to other weights, and the site's does"
                " not; tie them here too"
            )
        frozen = [self.names[name] for name in self._task.hashes if name in self.names]
        if trained := [name for name in frozen if name in self._site.marks.trained]:
            raise GarrisonError(
                f"the site trains {listed(trained)}, which the server has frozen; call"
                " requires_grad_(False) on them, or freeze_lora_a for LoRA's A"
            )

    def _note_unmarked(self) -> None:
        travelling = [self.names[name] for name in self._task.travelling if name in self.names]
        self._site.once_frozen |= {(self._task.run, name) for name in self._task.hashes}
        # The file is not to blame for what the run has unfrozen
        marked = {self.names.get(n) for run, n in self._site.once_frozen if run == self._task.run}
        if frozen := [n for n in travelling if n in self._site.marks.frozen and n not in marked]:
            count = sum(math.prod(self._site.shapes[name]) for name in frozen)
            self.remarks.append(
                f"{count} values are frozen at the site but not in the server's file, so they"
                " travel and a liar can change them"
            )
        if len(set(map(self._group, travelling))) < len(travelling):
            self.remarks.append("the file does not mark tied weights, so a liar can untie them")

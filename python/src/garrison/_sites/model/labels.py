"""The names of a model's classes, which its shapes do not tell."""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from itertools import zip_longest
from typing import Any

from garrison._errors import GarrisonError
from garrison._sites.model.description import inner_model


@dataclass(frozen=True)
class Labels:
    names: tuple[str, ...] = ()
    are_stated: bool = False
    """Otherwise they are a configuration's, which may be left over from pretraining."""

    def check(self, task: Any) -> None:
        """Refuses any difference from stated labels, and otherwise a name at another output."""
        theirs = tuple(task.labels)
        if not (self.names and theirs) or self.names == theirs:
            return
        shared = set(theirs) & set(self.names)
        moved = any(a != b and {a, b} & shared for a, b in zip_longest(self.names, theirs))
        may_have_own_head = any(tensor.role == tensor.LOCAL for tensor in task.held_tensors)
        if self._are_binding(task) or (moved and not may_have_own_head):
            raise GarrisonError(
                f"{self._difference(theirs)}; use the operator's list, in its order"
            )

    def remark(self, task: Any) -> str:
        """A warning about a task that `check` has passed."""
        theirs = tuple(task.labels)
        if self.names and theirs:
            return "" if self.names == theirs else self._difference(theirs)
        if not self._are_binding(task):
            return ""
        lacking = "Site" if theirs else "garrison.torch.save"
        return f"the labels are not compared, since only one end names them; give {lacking} labels"

    def _are_binding(self, task: Any) -> bool:
        return self.are_stated or "labels" in task.features

    def _difference(self, theirs: tuple[str, ...]) -> str:
        pairs = enumerate(zip_longest(self.names, theirs))
        k, both = next((k, pair) for k, pair in pairs if pair[0] != pair[1])
        here, there = ("missing" if name is None else repr(name[:60]) for name in both)
        return f"the labels differ: output {k} is {here} at the site and {there} at the server"


def labels_of(model: Any, stated: Iterable[str] | None) -> Labels:
    if stated is None:
        return Labels(_configured(model))
    if isinstance(stated, str | set | frozenset | Mapping) or not isinstance(stated, Iterable):
        kind = type(stated).__name__
        raise GarrisonError(f"labels: expected a list in the order of the outputs, got {kind}")
    names = tuple(map(str, stated))
    if not names:
        raise GarrisonError("labels: the list is empty; name each output, or leave labels out")
    return Labels(names, are_stated=True)


def _configured(model: Any) -> tuple[str, ...]:
    """As LabelNames.java reads them from config.json."""
    by_index = getattr(getattr(inner_model(model), "config", None), "id2label", None)
    if not isinstance(by_index, dict):
        return ()
    by_text = {str(index): str(name) for index, name in by_index.items()}
    names = tuple(by_text.get(str(k), "") for k in range(len(by_text)))
    return () if all(re.fullmatch(r"LABEL_\d+", name) for name in names) else names

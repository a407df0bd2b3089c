"""Public weights that scale a gradient after clipping, which would cancel those in a loss."""

import logging
from collections.abc import Callable, Hashable, Iterable, Mapping
from numbers import Real
from typing import Any

from garrison._errors import GarrisonError

LOG = logging.getLogger("garrison")


class ClassWeights:
    """A weight is at most 1 and depends on its example alone, so the clipping norm still holds."""

    def __init__(self, weights: Any, class_of: Callable[[Any], Any] | None) -> None:
        if not hasattr(weights, "items"):
            values = weights.tolist() if hasattr(weights, "tolist") else weights
            if not isinstance(values, list | tuple):
                raise GarrisonError(
                    f"class_weights: expected a weight for each class, got {weights!r}; give"
                    " numbers like {0: 0.1} from public knowledge, since privacy does not cover"
                    " counts of your own classes"
                )
            weights = dict(enumerate(values))
        self._class_of, self.has_class_of = class_of or _usual_class, class_of is not None
        self._weights: dict[Hashable, float] = {}
        for name, given in weights.items():
            if not (isinstance(weight := _single(given), Real) and 0 < float(weight) <= 1):
                raise GarrisonError(
                    f"class_weights[{name!r}]: expected a number above 0 and at most 1, got"
                    f" {weight!r}; give the rarest class 1, and the others less"
                )
            self._weights[_single(name)] = float(weight)

    def of(self, example: Any) -> float:
        return self._weights.get(self.class_of(example), 1.0)

    def warn_of_unused(self, classes: Iterable[Hashable]) -> None:
        """A class with a weight below 1 should be a common one, and so be among these."""
        unused = [name for name, weight in self._weights.items() if weight < 1]
        for name in classes:
            if name in unused:
                unused.remove(name)
            if not unused:
                return
        LOG.warning(
            "class_weights: none of the trial's examples has the class %s; name the classes as the"
            " data set gives them",
            " or ".join(map(repr, unused)),
        )

    def class_of(self, example: Any) -> Hashable:
        if not isinstance(name := _single(self._class_of(example)), int | float | str):
            raise GarrisonError(
                "class_weights: expected one number or text as an example's class, got"
                f" {type(name).__name__}; give class_of=, a function from an example to its class"
            )
        return name


def _usual_class(example: Any) -> Any:
    if isinstance(example, Mapping):
        return example.get("labels", example.get("label"))
    return example[1] if isinstance(example, list | tuple) and len(example) == 2 else None


def _single(value: Any) -> Any:
    """The number in a tensor, an array or a list of one element."""
    value = value.tolist() if hasattr(value, "tolist") else value
    return _single(value[0]) if isinstance(value, list) and len(value) == 1 else value

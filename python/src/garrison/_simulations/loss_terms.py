"""Counts the tokens over which a language model's loss is a mean."""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from torch.nn import functional
from torch.overrides import TorchFunctionMode


class LossTerms(TorchFunctionMode):  # type: ignore[misc]
    """Only the call of the cross-entropy shows which targets are shifted away, or ignored."""

    def __init__(self) -> None:
        super().__init__()
        self._counts: list[Any] = []

    def __torch_function__(
        self,
        function: Callable[..., Any],
        types: Any,
        arguments: Sequence[Any] = (),
        keywords: Mapping[str, Any] | None = None,
    ) -> Any:
        keywords = keywords or {}
        result = function(*arguments, **keywords)
        if function in (functional.cross_entropy, functional.nll_loss):
            targets, weights = arguments[1], keywords["weight"]
            if keywords["reduction"] == "mean" and not targets.is_floating_point():
                counted = targets[targets != keywords["ignore_index"]]
                self._counts.append(
                    len(counted) if weights is None else weights[counted.long()].sum()
                )
            else:
                self._counts.append(None)
        return result

    def count(self, examples: int) -> float:
        """A loss that is not one mean cross-entropy counts as a mean over examples."""
        is_known = len(self._counts) == 1 and self._counts[0] is not None
        return float(self._counts[0]) if is_known else examples

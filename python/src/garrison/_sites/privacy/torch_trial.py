"""Shows mistakes in a member's code before the site dials. No guarantee rests on this trial."""

import logging
import random
from collections.abc import Callable, Sequence

import torch

from garrison._errors import GarrisonError
from garrison._sites.model.names import listed
from garrison._sites.privacy.torch_gradients import ExampleGradients
from garrison._sites.privacy.torch_state import SavedState
from garrison._sites.privacy.torch_tensors import fingerprint

LOG = logging.getLogger("garrison")
_BATCH, _MOST_ROWS = 8, 256
# Rounding stays below this share of a gradient's norm, even in bfloat16
_ROUNDING = 0.03
# Kernels that add in no fixed order stay below this share
_REORDERING = 1e-4


class Trial:
    def __init__(
        self, gradients: ExampleGradients, rows: int, on_failure: Callable[[Exception], None]
    ) -> None:
        self._gradients, self._on_failure = gradients, on_failure
        self._rows = random.Random(0).sample(range(rows), min(rows, _MOST_ROWS))

    def run(self) -> None:
        with self._gradients.training() as state:
            self._check_repetition(self._check_writes(state), state)
            if not self._needs_batches(state):
                return
            # A hinge loss may be flat at the member's weights, but is not at random ones
            draws = torch.Generator().manual_seed(0)
            for weight in self._gradients.weights:
                values = torch.randn(weight.shape, generator=draws, device="cpu")
                weight.detach().copy_(values / max(1, weight.shape[1:].numel()) ** 0.5)
            if self._needs_batches(self._gradients.save_state()):
                raise GarrisonError(
                    "loss: it learns only by comparing the examples of a batch, as Cox's partial"
                    " likelihood and contrastive losses do, but privacy computes each example"
                    " alone; use a loss for one example, such as a discrete-time survival loss"
                )

    def _check_writes(self, state: SavedState) -> list[int]:
        """Refuses running statistics, which would never advance. Returns some rows that work."""
        model, failure = self._gradients.model, None
        before, after = _fingerprints(model), {}
        for row in self._rows:
            try:
                self._gradients.compute([row], state)
                after[row] = _fingerprints(model)
            except Exception as error:
                failure = failure or error
            state.restore()
            if len(after) == _BATCH:
                break
        if failure and not after:
            raise failure
        if failure:
            self._on_failure(failure)
        weights, statistics = dict(model.named_parameters()), []
        for name in next(iter(after.values())):
            results = {found.get(name) for found in after.values()}
            # A mask or a constraint changes a weight in the same way for every example
            if before.get(name) not in results and (len(results) > 1 or name not in weights):
                statistics.append(name)
        if statistics:
            raise GarrisonError(
                f"the model changes {listed(statistics)} as it computes, so one example could"
                " affect the others; take a model without such state"
            )
        return list(after)

    def _check_repetition(self, rows: Sequence[int], state: SavedState) -> None:
        first = self._gradient(rows[:1], state)
        self._gradient(rows[-1:], state)
        again = self._gradient(rows[:1], state)
        if first is None or again is None:
            return
        if (first - again).norm() > _REORDERING * first.norm():
            LOG.warning(
                "an example gave two different gradients under the same weights and seeds; if your"
                " loss or data set keeps state or a seeded generator of its own, one example can"
                " affect the others, and the privacy budget does not hold"
            )

    def _needs_batches(self, state: SavedState) -> bool:
        """Whether lone examples all have one gradient, zero or a penalty's, and a batch another."""
        for start in range(0, len(self._rows), _BATCH):
            rows, first, spread = [], None, 0.0
            for row in sorted(self._rows[start : start + _BATCH]):
                if (gradient := self._gradient([row], state)) is None:
                    continue
                rows.append(row)
                if gradient.isfinite().all():
                    first = gradient if first is None else first
                    spread += float((gradient - first).norm())
                if spread > _ROUNDING:
                    return False
            if len(rows) < 2 or (together := self._gradient(rows, state)) is None:
                continue
            least = _ROUNDING * float(together.norm())
            if first is not None and len(rows) * first.norm() > least:
                together -= first * (first @ together) / (first @ first)
            # For a sum or a mean over examples, what is left is at most the spread
            if together.norm() > max(least, spread / _ROUNDING):
                return True
        return False

    def _gradient(self, rows: Sequence[int], state: SavedState) -> torch.Tensor | None:
        try:
            return self._gradients.compute(rows, state, b"trial").clone()
        except Exception as error:
            # The member's code need not work for several examples
            if len(rows) == 1:
                self._on_failure(error)
            return None
        finally:
            state.restore()


def _fingerprints(model: torch.nn.Module) -> dict[str, int]:
    named = *model.named_parameters(), *model.named_buffers()
    return {name: fingerprint(tensor) for name, tensor in named}

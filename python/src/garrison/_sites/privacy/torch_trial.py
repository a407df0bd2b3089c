"""Shows mistakes in a member's code before the site dials. No guarantee rests on this trial.

The model's weights and buffers may come from a server, which could choose them so that one row
decides a check. A check therefore refuses only what also fails with fixed values in all of them.
"""

import logging
import os
import random
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager

import torch

from garrison._errors import GarrisonError
from garrison._sites.model.names import listed
from garrison._sites.privacy.torch_backward import backward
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
        self.rows = random.Random(0).sample(range(rows), min(rows, _MOST_ROWS))

    def run(self) -> set[str]:
        """Returns the trained weights that it has reported as getting no gradient."""
        with self._gradients.training() as state:
            self._check_repetition(self._confirmed(self._check_writes, state), state)
            self._check_batches(state)
            self._gradients.check_classes(self.rows, self._on_failure)
            return self._confirmed(self._check_learning, state)

    def _confirmed[T](self, check: Callable[[SavedState], T], state: SavedState) -> T:
        try:
            return check(state)
        except Exception as error:
            # Some models work only with their own buffers
            for trained_only in True, False:
                with random_weights(self._gradients, state, trained_only) as other:
                    try:
                        result = check(other)
                    except Exception:
                        LOG.debug("the trial fails at random weights too", exc_info=True)
                        continue
                LOG.warning(
                    "the trial fails at the model's weights, but not at random ones: %r", error
                )
                return result
            raise

    def _check_learning(self, state: SavedState) -> set[str]:
        """Refuses code that would send only noise. Returns the weights that got no gradient."""
        names = self._gradients.names
        missing, tried, is_finite, learns = set(names), 0, False, False
        for row in self.rows:
            if (gradient := self._gradient([row], state)) is None:
                continue
            tried += 1
            missing.intersection_update(self._gradients.missing)
            if gradient.isfinite().all():
                is_finite, learns = True, learns or bool(gradient.any())
            if learns and (not missing or tried >= _BATCH):
                break
        if len(missing) == len(names):
            raise GarrisonError(
                f"loss: it gives no gradient to any trained weight ({listed(names)}), so the site"
                " would send only noise; compute it with the model that it is given, without"
                " detach() or no_grad(), and give activation checkpoints use_reentrant=False"
            )
        if not is_finite:
            raise GarrisonError(
                f"loss: none of {tried} examples has a finite gradient, so the site would send only"
                " noise; look for missing or infinite values in the data"
            )
        if missing:
            LOG.warning(
                "the trial's examples give no gradient to %s, so the site sends only noise for"
                " them; freeze weights that are unused, or else look for detach(), no_grad() and"
                " activation checkpoints without use_reentrant=False",
                listed([name for name in names if name in missing]),
            )
        if not learns:
            LOG.warning(
                "the gradient is zero for all of the trial's examples; if that holds at the"
                " server's weights too, the site sends only noise, so check the loss"
            )
        return missing

    def _check_batches(self, state: SavedState) -> None:
        if not self._needs_batches(state):
            return
        # A hinge loss may be flat at the member's weights, but is not at random ones
        for trained_only in True, False:
            with random_weights(self._gradients, state, trained_only) as other:
                if not self._needs_batches(other):
                    return
        raise GarrisonError(
            "loss: it learns only by comparing the examples of a batch, as Cox's partial"
            " likelihood and contrastive losses do, but privacy computes each example"
            " alone; use a loss for one example, such as a discrete-time survival loss"
        )

    def _check_writes(self, state: SavedState) -> list[int]:
        """Refuses running statistics, which would never advance. Returns some rows that work."""
        model, failure = self._gradients.model, None
        before, after = _fingerprints(model), {}
        for row in self.rows:
            try:
                self._gradients.compute([row], state, os.urandom(32))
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
        else:
            self._confirmed(lambda at: self._compare_with_backward(rows[:1], at), state)

    def _compare_with_backward(self, rows: Sequence[int], state: SavedState) -> None:
        """Refuses a gradient that is wrong, and warns of a difference that may be rounding."""
        if (private := self._gradient(rows, state)) is None:
            return
        try:
            ordinary = self._gradients.compute(rows, state, b"trial", backward)
        except Exception as error:
            LOG.warning("the private gradient is unchecked, since backward() fails: %r", error)
            return
        finally:
            state.restore()
        sizes = self._gradients.sizes
        parts = zip(self._gradients.names, (private - ordinary).split(sizes), strict=True)
        least = _REORDERING * ordinary.norm()
        if differing := [name for name, part in parts if part.norm() > least]:
            problem = (
                f"the private gradient of {listed(differing)} differs from that of backward(); if a"
                " hook passes gradients on, use a torch.autograd.Function instead"
            )
            if (private - ordinary).norm() > _ROUNDING * ordinary.norm():
                raise GarrisonError(problem)
            LOG.warning("%s", problem)

    def _needs_batches(self, state: SavedState) -> bool:
        """Whether lone examples all have one gradient, zero or a penalty's, and a batch another."""
        for start in range(0, len(self.rows), _BATCH):
            rows, first, spread = [], None, 0.0
            for row in sorted(self.rows[start : start + _BATCH]):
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


@contextmanager
def random_weights(
    gradients: ExampleGradients, state: SavedState, trained_only: bool
) -> Iterator[SavedState]:
    draws = torch.Generator().manual_seed(0)

    def centred(shape: torch.Size) -> torch.Tensor:
        values = torch.randn(shape, generator=draws, device="cpu")
        return values / max(1, shape[1:].numel()) ** 0.5

    def positive(shape: torch.Size) -> torch.Tensor:
        """Suits a variance or a probability, and becomes a true mask or the index 0."""
        return 0.5 + torch.rand(shape, generator=draws, device="cpu") / 4

    modules = torch.nn.ModuleList(gradients.modules().values())
    try:
        for weight in gradients.weights if trained_only else modules.parameters():
            _overwrite(weight, centred)
        for buffer in () if trained_only else modules.buffers():
            _overwrite(buffer, positive)
        yield gradients.save_state()
    finally:
        state.restore()


def _overwrite(tensor: torch.Tensor, draw: Callable[[torch.Size], torch.Tensor]) -> None:
    """Leaves sparse and quantized tensors as they are."""
    if tensor.layout == torch.strided and not (tensor.is_quantized or tensor.is_meta):
        # An expanded tensor has one value for a whole axis
        own = tuple(slice(None if step else 1) for step in tensor.stride())
        with torch.inference_mode():
            tensor.data[own] = draw(tensor.data[own].shape).to(tensor)


def _fingerprints(model: torch.nn.Module) -> dict[str, int]:
    named = *model.named_parameters(), *model.named_buffers()
    return {name: fingerprint(tensor) for name, tensor in named}

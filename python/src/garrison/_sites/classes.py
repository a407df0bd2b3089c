"""Makes the updates of PyTorch sites alike when their classes differ."""

import math
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any

import torch
from torch.utils.data import WeightedRandomSampler

from garrison._errors import GarrisonError

# As in ClassCounts.java
_SMOOTHING = 1e-3
# As in SoftBalance.java
_FULL_WEIGHT = 128
_FLOOR = 0.07
_PRIVATE = ContextVar("private", default=False)


def soft_balancing(
    labels: Any, classes: int, seed: int = 0
) -> tuple[WeightedRandomSampler, Callable[[torch.Tensor], torch.Tensor]]:
    """Balances a site's classes as the recommended defence does, like `--class-weights soft`.

    Args:
        labels: The class number of each example in the data set.
        classes: How many classes the model has, including those that this site lacks.
        seed: Decides the draws.

    Returns:
        A `sampler` for a `DataLoader`, and a function for `loss(offset(model(x)), y)`. Use both.
        They are like those of `balanced_sampler` and `logit_offset`, but a class of few examples
        is drawn less often, and the offset is bounded.

    Raises:
        GarrisonError: If the labels are not class numbers below `classes`.
    """
    numbers = _numbers(labels)
    counts = _counts(numbers, classes)
    most = min(math.ceil(_FULL_WEIGHT / classes), int(counts.max()))
    turns = counts.clamp(math.ceil(_FLOOR * most), most) * counts.sign()
    sampler = _sampler((turns / counts)[numbers], seed)
    return sampler, _adding((turns / most).clamp(min=_FLOOR).log())


def balanced_sampler(labels: Any, seed: int = 0) -> WeightedRandomSampler:
    """Draws the classes that a site has equally often, like `--class-weights balanced`.

    Args:
        labels: The class number of each example in the data set.
        seed: Decides the draws.

    Returns:
        A `sampler` for a `DataLoader`. Each pass draws as many examples as there are labels.

    Raises:
        GarrisonError: If the labels are not class numbers.
    """
    _, classes, counts = _numbers(labels).unique(return_inverse=True, return_counts=True)
    return _sampler((1 / counts.double())[classes], seed)


def logit_offset(
    labels: Any, classes: int, *, balanced: bool = False
) -> Callable[[torch.Tensor], torch.Tensor]:
    """Adds the log of a site's class shares to logits, like `--logit-offset`.

    Args:
        labels: The class number of each training example.
        classes: How many classes the model has, including those that this site lacks.
        balanced: Whether the batches come from `balanced_sampler`.

    Returns:
        A function for `loss(offset(model(x)), y)`. It takes a batch with one logit per class, or
        with a single logit for two classes. `train_privately` refuses it, since no noise protects
        the shares.

    Raises:
        GarrisonError: If the labels are not class numbers below `classes`.
    """
    counts = _counts(_numbers(labels), classes)
    drawn = counts.sign() if balanced else counts
    return _adding((drawn / drawn.sum() + _SMOOTHING / classes).log())


def _sampler(weights: torch.Tensor, seed: int) -> WeightedRandomSampler:
    draws = torch.Generator().manual_seed(seed)
    return WeightedRandomSampler(weights.tolist(), len(weights), generator=draws)


def _counts(numbers: torch.Tensor, classes: int) -> torch.Tensor:
    if classes < (least := max(2, int(numbers.max()) + 1)):
        raise GarrisonError(f"classes: expected at least {least}, got {classes}; count them all")
    return numbers.bincount(minlength=classes).double()


def _adding(offsets: torch.Tensor) -> Callable[[torch.Tensor], torch.Tensor]:
    classes = len(offsets)

    def offset(logits: torch.Tensor) -> torch.Tensor:
        if _PRIVATE.get():
            raise GarrisonError(
                "logit_offset: privacy does not cover a site's class shares; leave it out"
            )
        if classes == 2 and logits.shape[1:] in ((), (1,)):
            return logits + float(offsets[1] - offsets[0])
        if logits.shape[1:] != (classes,):
            raise GarrisonError(
                f"logit_offset: expected logits of shape (batch, {classes}),"
                f" got {tuple(logits.shape)}; give it the model's number of classes"
            )
        return logits + offsets.to(logits)

    return offset


@contextmanager
def refusing_offsets() -> Iterator[None]:
    token = _PRIVATE.set(True)
    try:
        yield
    finally:
        _PRIVATE.reset(token)


def _numbers(labels: Any) -> torch.Tensor:
    problem = "labels: expected one class for each example; number the classes from 0"
    try:
        plain = labels.tolist() if hasattr(labels, "tolist") else list(labels)
        values = torch.tensor(plain, dtype=torch.float64, device="cpu")
    except (TypeError, ValueError) as error:
        raise GarrisonError(problem) from error
    if (
        not values.numel()
        or values.shape[:1] != (values.numel(),)
        or ((values < 0) | (values % 1 != 0)).any()
    ):
        raise GarrisonError(problem)
    return values.long().reshape(-1)

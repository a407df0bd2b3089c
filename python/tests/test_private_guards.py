"""The rarer ways in which one example could reach another, or a server could skip a charge."""

import math
from collections import namedtuple
from contextlib import ExitStack
from dataclasses import make_dataclass
from unittest.mock import Mock

import numpy as np
import pytest
import torch
from torch import nn
from torch.utils.data import Subset

from garrison import GarrisonError
from garrison._sites.privacy import torch_state
from garrison._sites.privacy.private_loop import PrivateLoop
from garrison._sites.privacy.torch_batches import batch_of
from garrison._sites.privacy.torch_gradients import _fix_kernels
from garrison._sites.privacy.torch_learner import TorchLearner


@pytest.mark.parametrize("kind", [namedtuple("Example", "x"), make_dataclass("Example", ["x"])])
def test_collate_cannot_write_to_the_table(kind):
    table = np.ones((2, 3))

    def collate(examples):
        examples[0].x[:] = 7
        return examples[0]

    assert batch_of([kind(table[0])], collate, torch.device("cpu")).x.tolist() == [7] * 3
    assert (table == 1).all()


def test_a_tensor_that_cannot_be_saved_is_refused(monkeypatch):
    monkeypatch.setattr(torch_state, "SavedTensor", Mock(side_effect=RuntimeError("no memory")))
    with pytest.raises(GarrisonError, match="weight.*cannot keep a copy.*no memory"):
        torch_state.SavedState({"model": nn.Linear(1, 1)}, [])


def test_kernels_are_not_tuned_on_examples(monkeypatch):
    monkeypatch.setattr(torch.backends.cudnn, "benchmark", True)
    with ExitStack() as stack:
        _fix_kernels(stack)
        assert not torch.backends.cudnn.benchmark
    assert torch.backends.cudnn.benchmark


def test_an_index_that_a_subset_cannot_look_up_counts_as_zero():
    data = Subset(torch.eye(3), {0: 0, 1: 1, 5: 2})
    learner = TorchLearner(nn.Linear(3, 1, bias=False), data, lambda m, x: m(x).sum())
    assert learner.clipped_sum(range(3), 2).tolist() == [1, 1, 0]


@pytest.mark.parametrize("steps, rate", [(-1, 0.1), (2, -1), (2, math.inf), (2, math.nan)])
def test_senseless_local_steps_are_refused_before_the_charge(steps, rate):
    loop = Mock()
    with pytest.raises(GarrisonError, match="out of range"):
        PrivateLoop.answer(loop, Mock(local_steps=steps, learning_rate=rate))
    loop.budget.charge.assert_not_called()

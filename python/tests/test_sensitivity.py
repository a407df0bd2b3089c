"""Without noise, the sums of neighbouring tables differ by at most the clipping norm."""

import random

import numpy as np
import pytest
import torch
from torch import nn
from torch.nn.functional import cross_entropy
from torch.utils.data import TensorDataset, default_collate

from garrison._sites.privacy.groups import Groups
from garrison._sites.privacy.torch_learner import TorchLearner
from garrison._sites.privacy.torch_slots import SlotDraws
from garrison._sites.privacy.torch_tape import Program

SIZES = [0, *(border + k for border in (2, 8, 16, 32, 64) for k in (-1, 0, 1))]
# Examples that are computed alone cross no border between slots, and each takes a whole pass
FEW_SIZES = [0, 1, 2, 9, 65]
OTHERS, RARE = 65, 9
# The sums are in double precision
SLACK = 1 + 1e-9


class Codes(nn.Embedding):
    def forward(self, inputs):
        return super().forward(inputs.abs().long()).flatten(1)


def plain(model, batch):
    return cross_entropy(model(batch[0]), batch[1], reduction="none")


def scaled_by_the_largest(model, batch):
    """Mixes only the batches that hold a rare row."""
    return plain(model, batch) * torch.where((batch[0] < RARE).all(), 1, 1e-9)


def draw_model(draws):
    first = draws.choice(
        [
            [nn.Linear(8, 16)],
            [nn.Unflatten(1, (1, 8)), nn.Conv1d(1, 4, 5), nn.Flatten()],
            [Codes(RARE + 1, 2, padding_idx=draws.choice([None, 0, 3]))],
        ]
    )
    between = draws.choice([nn.ReLU(), nn.ReLU(), nn.GELU(), nn.LayerNorm(16)])
    return nn.Sequential(*first, between, nn.Linear(16, 2))


def huge(model, draws):
    for weight in model.parameters():
        weight *= 10.0 ** draws.choice([-30, 0, 9, 18])


def cancelling(model, draws):
    """Huge constant units cancel in the output, so that rounding picks the class."""
    first = next(layer for layer in model if hasattr(layer, "weight"))
    first.weight.zero_()
    constants = getattr(first, "bias", first.weight)
    constants.copy_(2.0**32 * (1 + torch.rand(constants.shape[-1])))
    units, signs = model[:-1](torch.ones(1, 8))[0].double(), torch.randn(16).double()
    signs -= units * (units @ signs) / (units @ units)
    model[-1].weight.copy_(torch.stack([signs, -signs]))
    return first


def overflowing(model, draws):
    """In addition, one unit overflows for the rare rows alone."""
    first = cancelling(model, draws)
    if isinstance(first, Codes):
        first.weight[RARE] = 3e38
    else:
        model[-1].weight[:, -1] = 0
        first.weight[-1].view(-1)[0], first.bias[-1] = 6e37, -3e38
        units, last = model[:-1](torch.ones(1, 8))[0].double(), model[-1].weight
        last -= torch.outer(last.double() @ units, units) / (units @ units)


def draw_case(seed, hostile, batched=True):
    """The rare rows follow the others, and come too late for any trial."""
    draws = random.Random(seed)
    torch.manual_seed(seed)
    model = draw_model(draws)
    table = [(x, int(draws.random() < 0.2)) for x in torch.randn(OTHERS, 8).clamp(-4, 4)]
    loss = draws.choice([plain, plain, scaled_by_the_largest])
    data = TensorDataset(*default_collate(table))
    learner = TorchLearner(model, data, loss, batched=batched)
    table += [(RARE + x / 2, 1) for x in torch.rand(50, 8)]
    data.tensors = default_collate(table)
    with torch.no_grad():
        hostile(model, draws)
    return draws, learner, draws.choice([1e-3, 1, 50])


def largest_move(draws, learner, clip, sizes=SIZES):
    moves = []
    for size in sizes:
        rows = draws.sample(range(OTHERS), size)
        without = learner.clipped_sum(rows, clip)
        rows.insert(draws.randint(0, size), OTHERS)
        moves.append(np.linalg.norm(learner.clipped_sum(rows, clip) - without) / clip)
    return np.max(moves)


@pytest.mark.parametrize(
    ("batched", "sizes"),
    [(True, SIZES), (False, FEW_SIZES), pytest.param(False, SIZES, marks=pytest.mark.long)],
)
@pytest.mark.parametrize("hostile", [huge, cancelling, overflowing])
@pytest.mark.parametrize("seed", range(8))
def test_one_row(seed, hostile, batched, sizes):
    assert largest_move(*draw_case(seed, hostile, batched), sizes) <= SLACK


@pytest.mark.parametrize("in_order", [False, True])
@pytest.mark.parametrize("fails", [False, True])
def test_slots_that_round_differently_keep_the_bound_unless_filled_in_order(
    in_order, fails, monkeypatch
):
    """Not every processor's kernels treat slots differently, so this one is made to."""
    run = Program.run

    def uneven(program, inputs, draws):
        if fails and (inputs[0] >= RARE).any():
            raise RuntimeError("a kernel fails on the rare row")
        odd = torch.arange(len(inputs[0]))[:, None, None] % 2
        return run(program, [inputs[0] * (1 - 2 * odd), inputs[1]], draws)

    if in_order:
        monkeypatch.setattr(SlotDraws, "slots", lambda _, rows, n: np.arange(len(rows)) % n)
    torch.manual_seed(0)
    table = [(x, 0) for x in torch.randn(OTHERS, 8).clamp(-4, 4)] + [(RARE + torch.rand(8), 1)]
    learner = TorchLearner(nn.Linear(8, 2), TensorDataset(*default_collate(table)), plain)
    monkeypatch.setattr(Program, "run", uneven)
    assert (largest_move(random.Random(0), learner, 1e-3) > SLACK) == in_order


@pytest.mark.parametrize("hostile", [huge, cancelling, overflowing])
@pytest.mark.parametrize("seed", range(8))
def test_one_group(seed, hostile):
    draws, learner, clip = draw_case(seed, hostile)
    for visits in 2, draws.randint(3, 49), 50:
        size = draws.choice(SIZES)
        table = [*range(size), *range(OTHERS, OTHERS + visits)]
        groups = Groups([min(row, OTHERS) for row in table], len(table))
        total = learner.clipped_sum([table[k] for k in groups.sample(1)], clip)
        assert np.linalg.norm(total - learner.clipped_sum(range(size), clip)) / clip <= SLACK

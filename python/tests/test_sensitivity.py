"""Without noise, the sums of neighbouring tables differ by at most the clipping norm."""

import random

import numpy as np
import pytest
import torch
from torch import nn
from torch.nn.functional import cross_entropy

from garrison._sites.privacy.groups import Groups
from garrison._sites.privacy.torch_learner import TorchLearner

SIZES = [0, *(border + k for border in (2, 8, 16, 32, 64) for k in (-1, 0, 1))]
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
    return plain(model, batch) * (1 if batch[0].max() < RARE else 1e-9)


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


def draw_case(seed, hostile):
    """The rare rows follow the others, and come too late for any trial."""
    draws = random.Random(seed)
    torch.manual_seed(seed)
    model = draw_model(draws)
    table = [(x, int(draws.random() < 0.2)) for x in torch.randn(OTHERS, 8).clamp(-4, 4)]
    learner = TorchLearner(model, table, draws.choice([plain, plain, scaled_by_the_largest]))
    table += [(RARE + x / 2, 1) for x in torch.rand(50, 8)]
    with torch.no_grad():
        hostile(model, draws)
    return draws, learner, draws.choice([1e-3, 1, 50])


@pytest.mark.parametrize("hostile", [huge, cancelling, overflowing])
@pytest.mark.parametrize("seed", range(8))
def test_one_row(seed, hostile):
    draws, learner, clip = draw_case(seed, hostile)
    for size in SIZES:
        rows = draws.sample(range(OTHERS), size)
        without = learner.clipped_sum(rows, clip)
        rows.insert(draws.randint(0, size), OTHERS)
        moved = np.linalg.norm(learner.clipped_sum(rows, clip) - without) / clip
        assert moved <= SLACK, f"beside {size} rows"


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

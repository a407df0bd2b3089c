"""Autocast keeps its casts of the weights until the outermost block ends."""

import numpy as np
import torch
from torch import nn

import garrison
from garrison._sites.privacy.torch_learner import TorchLearner
from garrison.torch import set_tensors


def test_set_tensors_takes_effect():
    model = nn.Linear(1, 1, bias=False)
    with torch.autocast("cpu"):
        for value in 2, 3:
            set_tensors(model, {"weight": np.full((1, 1), value, "f4")})
            assert model(torch.ones(1, 1)).item() == value


def test_a_private_gradient_follows_the_servers_weights():
    with torch.autocast("cpu"):
        learner = TorchLearner(
            nn.Linear(1, 1, bias=False), torch.ones(2, 1), lambda m, x: m(x) ** 2
        )
        for value in 2, 3:
            learner.load({"weight": np.full((1, 1), value, "f4")})
            assert learner.clipped_sum([0, 1], 100) == [4 * value]


def test_a_simulation_computes_with_the_current_weights(simulations):
    outputs = set()

    def loss(output, target):
        outputs.add(output[0].item())
        return (output.float().flatten() - target.flatten()).square().mean()

    data = torch.utils.data.TensorDataset(torch.ones(64, 1), torch.full((64, 1), 9.5))
    options = {"nb_workers": 1, "aggregator": "average", "max_step": 4, "checkpoint_dir": "-"}
    with torch.autocast("cpu"):
        garrison.simulate(nn.Linear(1, 1), data, loss, test=data, lr=0.1, **options)
    assert len(outputs) >= 4

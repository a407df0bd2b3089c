"""make_clients.py FOLDER STEP: runs or resumes a simulation whose clients remember, and prints it.

Each client has a state, a changed attribute and a layer of its own, and all three move the weights.
The last line is JSON. Give the script with `python -c`, as the tests do.
"""

import json
import sys

import torch
from torch import nn

import garrison


class Client:
    def __init__(self):
        self.rounds = 0

    def __call__(self, model, data, state):
        self.rounds += 1
        optimizer = torch.optim.Adam(model.parameters())
        if state:
            optimizer.load_state_dict(state["adam"])
        optimizer.param_groups[0]["lr"] = 0.1 / self.rounds
        for inputs, targets in torch.utils.data.DataLoader(data, batch_size=10):
            optimizer.zero_grad()
            nn.functional.cross_entropy(model(inputs), targets).backward()
            optimizer.step()
        state["adam"] = optimizer.state_dict()


def examples(worker):
    inputs = torch.randn(20, 2) + worker / 4
    return torch.utils.data.TensorDataset(inputs, (inputs[:, worker % 2] > worker / 4).long())


def weights(module):
    return nn.utils.parameters_to_vector(module.parameters()).tolist()


torch.manual_seed(0)
run = garrison.simulate(
    nn.Sequential(nn.Linear(2, 3), nn.Tanh(), nn.Linear(3, 2)),
    [examples(worker) for worker in range(5)],
    nn.CrossEntropyLoss(),
    test=[examples(worker) for worker in range(5)],
    client=Client(),
    local=["2"],
    # After three rounds, one of the five has not trained yet
    participation=2,
    aggregator="average",
    lr=1,
    checkpoint_dir=sys.argv[1],
    until_step=int(sys.argv[2]),
)
heads = [weights(run.personal[worker].model()[2]) for worker in range(5)]
print(json.dumps({"body": weights(run.model[0]), "heads": heads}))

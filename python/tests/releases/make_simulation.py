"""make_simulation.py FOLDER STEP: runs or resumes a simulation whose rule is a Python object."""

import sys

import torch

import garrison


class Counting:
    def __init__(self):
        self.steps = [0]

    def __call__(self, rows):
        self.steps[0] += 1
        return rows.mean(0)


torch.manual_seed(0)
data = torch.utils.data.TensorDataset(torch.randn(200, 2), torch.arange(200) % 2)
rule = Counting()
run = garrison.simulate(
    torch.nn.Linear(2, 2),
    data,
    torch.nn.CrossEntropyLoss(),
    aggregator=rule,
    nb_workers=3,
    lr=0.5,
    checkpoint_dir=sys.argv[1],
    until_step=int(sys.argv[2]),
)
print(rule.steps[0], run.model.weight.tolist())

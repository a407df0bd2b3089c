"""make_comparison.py FOLDER: compares two rules on a grid, and prints the table `scores` as JSON.

Give the script with `python -c`, as the tests do.
"""

import json
import sys

import torch

import garrison

torch.manual_seed(0)
inputs = torch.randn(200, 2)
found = garrison.compare(
    torch.nn.Linear(2, 2),
    torch.utils.data.TensorDataset(inputs, (inputs[:, 0] > 0).long()),
    torch.nn.CrossEntropyLoss(),
    defences=["median", "multi-krum"],
    attacks=["sign-flip"],
    nb_workers=7,
    f=[1, 2],
    lr=0.5,
    max_step=2,
    seeds=1,
    report_dir=sys.argv[1],
)
print(json.dumps(found.scores))

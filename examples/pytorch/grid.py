"""Draws three tuned defences against the number of liars, and against heterogeneity."""

from typing import Any

import garrison
import numpy as np
import torch
from torch import nn

torch.manual_seed(0)
torch.set_num_threads(1)  # For each of the two processes
centres, labels = torch.randn(10, 20), torch.arange(3000) % 10
points = centres[labels] + 1.5 * torch.randn(3000, 20)  # Put your own data here
train, test = torch.utils.data.random_split(torch.utils.data.TensorDataset(points, labels), [2400, 600])
model = nn.Sequential(nn.Linear(20, 32), nn.ReLU(), nn.Linear(32, 10))


def nearest_mean(rows: Any, f: int) -> Any:
    """Averages the rows that are nearest to the median."""
    order = np.linalg.norm(rows - np.median(rows, axis=0), axis=1).argsort()
    kept, dropped = np.split(order, [len(rows) - f])
    garrison.exclude(dropped)
    return rows[kept].mean(axis=0)


found = garrison.compare(
    model, train, nn.CrossEntropyLoss(), test=test, nb_workers=11, max_step=60, seeds=3,
    defences={"ours": nearest_mean, "median": "median", "NNM, trimmed mean": "nnm trimmed-mean"},
    attacks=["little", "empire"], tune={"lr": [0.1, 0.3, 1]}, percent=True, spread="sd",
    f=[0, 2, 4], partition=["iid", "dirichlet,alpha:1", "dirichlet,alpha:0.1"],
    processes=2, report_dir="grid",  # It gets grid-curves.pdf and grid-map.pdf
)
found.plot("liars.pdf", x="f", metric="rejected-liars", where={"defence": "ours", "attack": "each", "partition": "iid"})

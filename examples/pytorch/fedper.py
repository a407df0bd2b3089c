"""Red-teams FedPer, in which each worker keeps the last layer for itself."""

from typing import Any

import garrison
import torch
from torch import nn
from torch.nn.functional import cross_entropy
from torch.utils.data import DataLoader, TensorDataset


def blobs(count: int, worker: int) -> TensorDataset:
    """Each worker has its own names for the same five clusters."""
    clusters = torch.arange(count) % 5
    inputs = 3 * torch.eye(12)[clusters] + torch.randn(count, 12)
    return TensorDataset(inputs, (clusters + worker) % 5)


def client(model: nn.Module, data: Any) -> None:
    optimizer = torch.optim.SGD(model.parameters(), lr=0.1)
    for x, y in DataLoader(data, batch_size=20):
        optimizer.zero_grad()
        loss: Any = cross_entropy(model(x), y)
        loss.backward()
        optimizer.step()


torch.manual_seed(0)
workers, tests = ([blobs(count, worker) for worker in range(7)] for count in (100, 200))
net = nn.Sequential(nn.Linear(12, 16), nn.ReLU(), nn.Linear(16, 5))

if __name__ == "__main__":
    verdict = garrison.redteam(
        net, workers, cross_entropy, test=tests, client=client, local=["2"],
        metric="worst-worker-accuracy", f=2, attacks="standard", max_step=20,
    )  # fmt: skip
    print(verdict.result["worst-attack"], verdict.result["worst-score"])

"""Red-teams Ditto, in which each worker also trains its own model near the shared one."""

import copy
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


def epoch(model: nn.Module, data: Any, anchor: nn.Module, pull: float) -> None:
    optimizer = torch.optim.SGD(model.parameters(), lr=0.1)
    for x, y in DataLoader(data, batch_size=20):
        optimizer.zero_grad()
        pairs = zip(model.parameters(), anchor.parameters(), strict=True)
        distance = sum((w - v.detach()).square().sum() for w, v in pairs)
        loss: Any = cross_entropy(model(x), y) + pull / 2 * distance
        loss.backward()
        optimizer.step()


def client(model: nn.Module, data: Any, state: dict[str, Any]) -> None:
    own = copy.deepcopy(model)
    own.load_state_dict(state or model.state_dict())
    epoch(own, data, model, pull=0.05)
    state.update(own.state_dict())
    epoch(model, data, model, pull=0)


def evaluate(model: nn.Module, data: Any, state: dict[str, Any]) -> dict[str, float]:
    model.load_state_dict(state or model.state_dict())
    x, y = data.tensors
    return {"accuracy": (model(x).argmax(1) == y).float().mean().item()}


torch.manual_seed(0)
workers, tests = ([blobs(count, worker) for worker in range(7)] for count in (100, 200))
net = nn.Sequential(nn.Linear(12, 16), nn.ReLU(), nn.Linear(16, 5))

if __name__ == "__main__":
    verdict = garrison.redteam(
        net, workers, cross_entropy, test=tests, client=client, evaluate=evaluate,
        metric="worst-worker-accuracy", f=2, attacks="standard", max_step=20,
    )  # fmt: skip
    print(verdict.result["worst-attack"], verdict.result["worst-score"])

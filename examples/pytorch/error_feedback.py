"""Red-teams clients that send a tenth of their change, and add the rest to their next one."""

from typing import Any

import garrison
import torch
from torch import nn
from torch.nn.functional import cross_entropy
from torch.nn.utils import parameters_to_vector, vector_to_parameters
from torch.utils.data import DataLoader, TensorDataset


def blobs(count: int) -> TensorDataset:
    classes = torch.arange(count) % 5
    return TensorDataset(3 * torch.eye(12)[classes] + torch.randn(count, 12), classes)


def client(model: nn.Module, data: Any, state: dict[str, Any]) -> None:
    start = parameters_to_vector(model.parameters()).detach()
    optimizer = torch.optim.SGD(model.parameters(), lr=0.1)
    for x, y in DataLoader(data, batch_size=20):
        optimizer.zero_grad()
        loss: Any = cross_entropy(model(x), y)
        loss.backward()
        optimizer.step()
    change = parameters_to_vector(model.parameters()).detach() - start + state.get("error", 0)
    largest = change.abs().topk(len(change) // 10).indices
    sent = torch.zeros_like(change).index_copy(0, largest, change[largest])
    state["error"] = change - sent
    vector_to_parameters(start + sent, model.parameters())


torch.manual_seed(0)
workers, test = [blobs(100) for _ in range(7)], blobs(500)
net = nn.Sequential(nn.Linear(12, 16), nn.ReLU(), nn.Linear(16, 5))

if __name__ == "__main__":
    verdict = garrison.redteam(
        net, workers, cross_entropy, test=test, client=client,
        f=2, attacks="standard", max_step=30,
    )  # fmt: skip
    print(verdict.result["worst-attack"], verdict.result["worst-score"])

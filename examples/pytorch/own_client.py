"""Red-teams a segmentation net whose clients run an epoch of Adam, and judges by the Dice score."""

from typing import Any

import garrison
import torch
from torch import nn
from torch.nn.functional import avg_pool2d, binary_cross_entropy_with_logits
from torch.utils.data import DataLoader, TensorDataset


def scans(count: int) -> TensorDataset:
    """Noisy images of blots, with the blots' masks."""
    masks = (avg_pool2d(torch.randn(count, 1, 20, 20), 5, stride=1) > 0.15).float()
    return TensorDataset(masks + 0.5 * torch.randn_like(masks), masks)


def train(model: nn.Module, data: Any) -> float:
    optimizer = torch.optim.Adam(model.parameters(), lr=0.01)
    for images, masks in DataLoader(data, batch_size=16, shuffle=True):
        optimizer.zero_grad()
        loss: Any = binary_cross_entropy_with_logits(model(images), masks)
        loss.backward()
        optimizer.step()
    return float(loss.item())


def dice(model: nn.Module, data: Any) -> dict[str, float]:
    overlap = total = 0.0
    for images, masks in DataLoader(data, batch_size=64):
        found = model(images) > 0
        overlap += (found * masks).sum().item()
        total += (found.sum() + masks.sum()).item()
    return {"dice": 2 * overlap / total}


torch.manual_seed(0)
hospitals = [scans(count) for count in (48, 64, 64, 80, 96, 128, 160)]
net = nn.Sequential(nn.Conv2d(1, 8, 3, padding=1), nn.ReLU(), nn.Conv2d(8, 1, 3, padding=1))
verdict = garrison.redteam(
    net, hospitals, binary_cross_entropy_with_logits, test=scans(128),
    client=train, evaluate=dice, metric="max:dice", require=0.7,
    f=2, attacks="standard", max_step=10,
)  # fmt: skip
print(verdict.passed, verdict.result["worst-attack"], verdict.result["worst-score"])

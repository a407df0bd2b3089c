"""An ordinary MNIST loop as a site. The lines marked + are Garrison's.

python mnist.py DATA                           is a site of a rehearsal, or of GARRISON_INVITATION
python mnist.py init FILE                      writes the initial tensors for the server
python mnist.py INVITATION HOME DATA K [lie]   trains on the K-th fifth of the IDX files in DATA
"""

import gzip
import sys
from pathlib import Path
from typing import Any

import numpy as np
import torch
from garrison import Site, site_count, site_number  # +
from garrison.torch import get_tensors, save, set_tensors  # +
from torch import nn
from torch.nn.functional import cross_entropy


def net() -> nn.Module:
    return nn.Sequential(nn.Linear(784, 64), nn.BatchNorm1d(64), nn.ReLU(), nn.Linear(64, 10))


def read(folder: str, part: str, share: slice) -> tuple[torch.Tensor, torch.Tensor]:
    def idx(name: str, header: int) -> Any:
        data = gzip.decompress(Path(folder, f"{part}-{name}-ubyte.gz").read_bytes())
        return np.frombuffer(data, np.uint8, offset=header)

    images, labels = idx("images-idx3", 16).reshape(-1, 784), idx("labels-idx1", 8)
    return torch.tensor(images[share]) / 255, torch.tensor(labels[share]).long()


def test(model: nn.Module, x: torch.Tensor, y: torch.Tensor) -> tuple[float, float]:
    with torch.no_grad():
        logits = model.eval()(x)
    return cross_entropy(logits, y).item(), (logits.argmax(1) == y).float().mean().item()


def train(invitation: str | None, home: str | None, data: str, k: int, n: int, lie: bool) -> None:
    torch.manual_seed(k)
    (x, y), held_out = (read(data, part, slice(k, None, n)) for part in ("train", "t10k"))
    model = net()
    optimizer = torch.optim.SGD(model.parameters(), lr=0.1)

    def evaluate(tensors: dict[str, Any]) -> tuple[float, float]:  # +
        set_tensors(model, tensors)  # +
        return test(model, *held_out)  # +

    site = Site(invitation, home, model, evaluate=evaluate)  # +
    for round in site:  # +
        set_tensors(model, round.tensors)  # +
        model.train()
        for batch in torch.randint(len(x), (10, 32)):
            optimizer.zero_grad()
            loss: Any = cross_entropy(model(x[batch]), y[batch])
            loss.backward()
            optimizer.step()
        trained = get_tensors(model)  # +
        if lie:
            trained = {
                name: old - 10 * (trained[name] - old) for name, old in round.tensors.items()
            }
        round.send(trained, loss.item())  # +
    print("the final model on this site's test images:", site.scores)  # +


if __name__ == "__main__":
    if len(sys.argv) == 2 and Path(sys.argv[1]).is_dir():
        train(None, None, sys.argv[1], site_number(), site_count(), False)  # +
    elif len(sys.argv) == 3 and sys.argv[1] == "init":
        torch.manual_seed(0)
        save(net(), sys.argv[2])  # +
    elif len(sys.argv) == 5 or sys.argv[5:] == ["lie"]:
        train(sys.argv[1], sys.argv[2], sys.argv[3], int(sys.argv[4]), 5, len(sys.argv) == 6)
    else:
        sys.exit(__doc__)

#!/usr/bin/env -S python3 -B
"""Prints the processor time of garrison.simulate with a user's client, beside a plain loop.

Five unequal clients train a net of 50,890 weights for one epoch of Adam per round, and the server
averages. Garrison's time includes its JVM. A call with one round is subtracted as the start.
"""

import argparse
import copy
import io
import os
import tempfile
from collections.abc import Callable
from contextlib import redirect_stdout
from importlib import import_module
from statistics import median
from typing import Any

import torch
from processes import BIN
from tables import print_head, print_row, shares
from torch import nn
from torch.nn.functional import cross_entropy
from torch.utils.data import DataLoader, TensorDataset

garrison = import_module("garrison")
ROUNDS = 100
SHARES = (1, 2, 2, 4, 7)


def images(count: int) -> TensorDataset:
    return TensorDataset(torch.rand(count, 784), torch.arange(count) % 10)


def net() -> nn.Module:
    return nn.Sequential(nn.Linear(784, 64), nn.ReLU(), nn.Linear(64, 10))


def adam_epoch(model: nn.Module, data: Any) -> None:
    optimizer = torch.optim.Adam(model.parameters(), 0.001)
    for inputs, targets in DataLoader(data, 32, shuffle=True):
        optimizer.zero_grad()
        loss: Any = cross_entropy(model(inputs), targets)
        loss.backward()
        optimizer.step()


def plain(clients: list[TensorDataset], rounds: int) -> None:
    model = net()
    for _ in range(rounds):
        trained = []
        for data in clients:
            own = copy.deepcopy(model)
            adam_epoch(own, data)
            trained.append(nn.utils.parameters_to_vector(own.parameters()).detach())
        nn.utils.vector_to_parameters(torch.stack(trained).mean(0), model.parameters())


def simulated(clients: list[TensorDataset], rounds: int) -> None:
    with tempfile.TemporaryDirectory() as folder, redirect_stdout(io.StringIO()):
        garrison.simulate(
            net(),
            clients,
            cross_entropy,
            test=images(100),
            client=adam_epoch,
            aggregator="average",
            max_step=rounds,
            checkpoint_dir=folder,
            no_progress=True,
        )


def seconds(train: Callable[[list[TensorDataset], int], None], clients: list[TensorDataset]) -> float:
    """The processor time of ROUNDS further rounds, in this process and its children."""
    spent = []
    for rounds in (1, 1 + ROUNDS):
        before = sum(os.times()[:4])
        train(clients, rounds)
        spent.append(sum(os.times()[:4]) - before)
    return spent[1] - spent[0]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--turns", type=int, default=3, help="default 3")
    parser.add_argument(
        "--examples", type=int, nargs="+", default=[1600, 4800], help="of all clients; default 1600 and 4800"
    )
    options = parser.parse_args()
    if options.turns < 1 or min(options.examples) < sum(SHARES):
        parser.error(f"expected at least 1 turn and {sum(SHARES)} examples")
    os.environ["GARRISON_HOME"] = str(BIN.parent)
    # Idle threads of PyTorch would spin, which counts as processor time
    torch.set_num_threads(1)
    print_head("examples", "plain loop, s", "`simulate`, s", "ratio (range)")
    for examples in options.examples:
        clients = [images(examples * share // sum(SHARES)) for share in SHARES]
        # The first calls import modules, and make the archive of classes
        plain(clients, 1)
        simulated(clients, 1)
        turns = [(seconds(plain, clients), seconds(simulated, clients)) for _ in range(options.turns)]
        theirs, ours = zip(*turns, strict=True)
        print_row(f"{examples:,}", f"{median(theirs):.1f}", f"{median(ours):.1f}", shares(ours, theirs))


if __name__ == "__main__":
    main()

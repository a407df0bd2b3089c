"""A run names the clients and sites that send no change."""

import numpy as np
import pytest
import torch
from conftest import finish
from safetensors.numpy import save_file
from torch import nn
from torch.nn.functional import cross_entropy
from torch.utils.data import DataLoader, TensorDataset

from garrison import Site, redteam, simulate

FINDING = "Workers 0, 1 and 2 sent no change in 3 of 3 rounds"


def whole_batches(model, data):
    optimizer = torch.optim.SGD(model.parameters(), lr=0.1)
    for inputs, targets in DataLoader(data, batch_size=8, drop_last=True):
        optimizer.zero_grad()
        cross_entropy(model(inputs), targets).backward()
        optimizer.step()


def run_with_three_small_clients(verb, **options):
    torch.manual_seed(0)
    sets = [TensorDataset(torch.randn(size, 2), torch.arange(size) % 2) for size in (4, 4, 4, 8, 8)]
    options |= {"test": sets[-1], "client": whole_batches, "aggregator": "median", "f": 1}
    return verb(nn.Linear(2, 2), sets, cross_entropy, max_step=3, **options)


@pytest.mark.usefixtures("simulations")
@pytest.mark.parametrize("rows", ["heap", "device"])
def test_clients_with_less_than_a_batch_are_named(rows, capsys, monkeypatch):
    monkeypatch.setenv("GARRISON_ROWS", rows)
    run = run_with_three_small_clients(simulate)
    assert f"warn: {FINDING}" in capsys.readouterr().err
    assert any(line.startswith(FINDING) and "drop_last" in line for line in run.outcome.warnings)
    assert FINDING in (run.folder / "report.html").read_text("utf-8")


@pytest.mark.long
@pytest.mark.usefixtures("simulations")
def test_a_red_team_names_them_but_not_its_attacker(capsys):
    found = run_with_three_small_clients(redteam, attacks=["none", "zero"], no_control=True)
    assert FINDING in capsys.readouterr().err
    assert found.report.read_text("utf-8").count("sent no change") == 1


@pytest.mark.long
def test_a_real_site_is_named(federation, tmp_path):
    save_file({"w": np.ones(2, "f4")}, tmp_path / "initial.safetensors")
    invitation = federation.invite("zurich")
    server = federation.train("--aggregator median --nb-workers 1 --max-step 3")
    for round in Site(*invitation):
        round.send(round.tensors, 0.5)
    assert " site zurich sent no change in 3 of 3 rounds" in finish(server)

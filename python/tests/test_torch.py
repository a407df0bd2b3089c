import json
import os
import runpy
import sys
from pathlib import Path

import pytest
import torch
from conftest import HOME, finish, read_until, result
from safetensors import safe_open
from safetensors.torch import load_file
from torch import nn

from garrison import GarrisonError, Rule, Site
from garrison.torch import get_tensors, save, set_tensors

EXAMPLE = HOME / "examples/pytorch/mnist.py"
MNIST = Path(os.environ.get("GARRISON_DATA_DIR", ""), "mnist")


@pytest.mark.parametrize("dtype", [torch.float32, torch.bfloat16])
def test_a_rule_takes_and_gives_tensors(dtype):
    rows = torch.arange(60.0).sin().reshape(12, 5).T.to(dtype).requires_grad_()
    assert torch.equal(Rule("median", 5, 1)(rows), rows.median(0).values.float())


def test_a_rule_takes_sparse_rows_and_state_dicts():
    rule, model = Rule("median", 3, 1), nn.Linear(2, 2)
    assert torch.equal(rule([k * torch.eye(2).to_sparse() for k in (1, 2, 9)]), 2 * torch.eye(2))
    assert torch.equal(rule([model.state_dict()] * 3)["weight"], model.weight)
    with pytest.raises(GarrisonError, match="join its layers"):
        rule([list(model.parameters())] * 3)


def test_the_file_has_all_tensors_and_lists_the_untrained_ones(tmp_path):
    def net():
        model = nn.Sequential(nn.Linear(2, 2), nn.BatchNorm1d(2), nn.Linear(2, 2)).bfloat16()
        model[2].weight = model[0].weight
        model[0].bias.requires_grad_(False)
        return model

    model, other, file = net(), net(), tmp_path / "initial"
    model(torch.eye(2).bfloat16())
    save(model, file)
    state = json.loads(safe_open(file, "pt").metadata()["garrison.state"])
    assert state == ["0.bias", "1.running_mean", "1.running_var", "1.num_batches_tracked"]
    set_tensors(other, {name: array.astype("f4") for name, array in get_tensors(model).items()})
    torch.testing.assert_close(other.state_dict(), model.state_dict(), rtol=0, atol=0)
    torch.testing.assert_close(load_file(file), model.float().state_dict(), rtol=0, atol=0)


def test_a_site_in_bfloat16_trains_and_keeps_progress_below_its_precision(federation, tmp_path):
    torch.manual_seed(0)
    model = nn.ParameterDict({"w": torch.ones(1), "idle": torch.randn(100)})
    model.register_buffer("frozen", torch.randn(100))
    model.register_buffer("codes", torch.tensor([-128, 127], dtype=torch.int8))
    save(model, tmp_path / "initial.safetensors")
    site = Site(*federation.invite("zurich"), get_tensors(model.bfloat16()), max_wait=0)
    options = "--aggregator average --nb-workers 1 --max-step 20 --export-dir out"
    server = federation.listen(options, rate=0.25)
    optimizer = torch.optim.SGD(model.parameters(), 1 / 128)
    for round in site:
        set_tensors(model, round.tensors)
        optimizer.zero_grad()
        (loss := -model["w"].sum()).backward()
        optimizer.step()
        round.send(get_tensors(model), loss.item())
    finish(server)
    expected = load_file(tmp_path / "initial.safetensors") | {"w": torch.tensor([1 + 20 / 512])}
    trained = load_file(tmp_path / "out/model.safetensors")
    torch.testing.assert_close(trained, expected, rtol=0, atol=0)
    model.load_state_dict(trained)
    assert model.codes.tolist() == [-128, 127]


@pytest.mark.parametrize("value", [-torch.inf, torch.nan, 2**24 + 1, -(2**63)])
def test_save_refuses_values_that_the_server_would_and_its_remedy_works(value, tmp_path):
    model, file = nn.Linear(1, 1), tmp_path / "initial"
    model.register_buffer("mask", torch.tensor([0, value]))
    with pytest.raises(GarrisonError, match="mask: .*persistent=False"):
        save(model, file)
    assert not file.exists()
    model.register_buffer("mask", model.mask, persistent=False)
    save(model, file)
    assert load_file(file).keys() == {"weight", "bias"}


@pytest.fixture
def sites(federation, start):
    """Five processes of the example, which take a minute. The last one lies."""
    if not (MNIST / "train-images-idx3-ubyte.gz").exists():
        pytest.skip("needs MNIST in GARRISON_DATA_DIR")
    torch.manual_seed(0)
    save(runpy.run_path(EXAMPLE)["net"](), federation.folder / "initial.safetensors")
    return [
        start(sys.executable, EXAMPLE, *federation.invite(f"s{k}"), MNIST, k, *["lie"] * (k == 4))
        for k in range(5)
    ]


def accuracy(export):
    example = runpy.run_path(EXAMPLE)
    model = example["net"]()
    model.load_state_dict(load_file(export / "model.safetensors"))
    value = example["test"](model, *example["read"](MNIST, "t10k", slice(None)))[1]
    print("accuracy", value)
    return value


@pytest.mark.long
def test_sites_survive_a_liar_a_killed_server_and_a_revocation(federation, sites, tmp_path):
    options = (
        "--nb-workers 5 --f 1 --aggregator caf"
        " --worker-momentum 0.5 --evaluation-delta 10 --checkpoint-delta 10 --checkpoint-dir run"
    )
    server = federation.train(options + " --min-sites 5 --max-step 100000")
    read_until(server, r"at step ([2-9]\d|\d{3})")
    federation.revoke("s0")
    assert "revoked" in finish(sites[0], 1)
    server.kill()
    server.wait()
    output = finish(federation.train(options + " --min-sites 4 --max-step 30 --export-dir out"))
    print(output)
    assert "resum" in output
    for site in sites[1:]:
        finish(site)
    assert float(result(output)["top1-X-acc"]) > 0.9
    assert accuracy(tmp_path / "out") > 0.9


@pytest.mark.long
def test_the_average_fails(federation, sites, tmp_path):
    options = "--nb-workers 5 --min-sites 5 --aggregator average --max-step 20 --export-dir out"
    print(finish(federation.train(options)))
    assert accuracy(tmp_path / "out") < 0.5

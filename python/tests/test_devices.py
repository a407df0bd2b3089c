"""Models on other devices than the processor, for which stand-ins serve."""

import re
from types import SimpleNamespace

import numpy as np
import pytest
import torch
from conftest import HOME
from far_device import FAR, FarDevice
from torch import nn
from torch.utils.data import TensorDataset

import garrison
from garrison._adapters.randomness import random_state, set_random_state
from garrison._bridge import snapshots
from garrison._bridge.fingerprints import settings_hash
from garrison._simulations.generators import own_randomness

pytestmark = pytest.mark.usefixtures("simulations")
X, Y = torch.randn(40, 6, generator=torch.Generator().manual_seed(0)), torch.arange(40) % 3
loss = nn.CrossEntropyLoss()


def net(device):
    torch.manual_seed(0)
    return nn.Sequential(nn.Linear(6, 5), nn.BatchNorm1d(5), nn.Linear(5, 3)).to(device)


def from_guide(name, **scope):
    guide = (HOME / "docs/simulation.md").read_text()
    scope |= {"torch": torch, "np": np, "loss": loss, "__name__": "__main__"}
    exec(re.search(rf"^def {name}\(.*\n(    .*\n)+", guide, re.MULTILINE)[0], scope)  # noqa: S102, RUF100
    return scope[name]


def trained(device, case):
    model, data = net(device), TensorDataset(X, Y)
    scope = {"model": model, "train": data, "device": device}
    options = {"loss": loss, "aggregator": "median", "lr": 0.1, "batch_size": 8}
    match case:
        case "attacked" | "resident":
            options |= {"attack": "backdoor,target:0", "f": 1, "logit_offset": True}
            options["trigger"] = torch.neg
            data = TensorDataset(X.to(device), Y.to(device)) if case == "resident" else data
        case "rule":
            options["aggregator"] = from_guide("with_own_gradient", **scope)
        case "client":
            options["client"] = from_guide("adam_epoch", **scope)
            options["evaluate"] = from_guide("top2", **scope)
        case "fedprox":
            options |= {"loss": from_guide("fedprox"), "local_steps": 2, "local_learning_rate": 0.1}
    run = garrison.simulate(
        model, data, test=data, nb_workers=4, max_step=2, checkpoint_dir="-", **options
    )
    assert {weight.device for weight in run.model.parameters()} == {device}
    return {name: tensor.cpu() for name, tensor in run.model.state_dict().items()}


@pytest.mark.quick("attacked")
@pytest.mark.parametrize("case", ["attacked", "resident", "rule", "client", "fedprox"])
def test_a_model_on_another_device_trains_as_on_the_processor(case):
    expected = trained(torch.device("cpu"), case)
    with FarDevice():
        found = trained(FAR, case)
    torch.testing.assert_close(found, expected)


def test_hashes_the_values_on_a_device_without_float64():
    with FarDevice():
        first, same, other = (settings_hash([values.to(FAR)]) for values in (X, X.clone(), X + 1))
    assert first == same != other


@pytest.mark.parametrize("name", ["cuda:63", "xpu:63"])
def test_stored_state_loads_without_its_card(name):
    tensor = snapshots._tensor(X.numpy(), "float32", name, False, False, None)
    assert tensor.cpu().equal(X)


@pytest.fixture
def cards(monkeypatch):
    """The generators of an accelerator that is not CUDA."""
    states = {"xpu:0": 1, "xpu:1": 2}
    module = SimpleNamespace(
        is_available=lambda: True,
        device_count=lambda: len(states),
        get_rng_state=states.get,
        set_rng_state=lambda state, name: states.update({name: state}),
    )
    monkeypatch.setattr(torch.accelerator, "current_accelerator", lambda: torch.device("xpu"))
    monkeypatch.setattr(torch, "get_device_module", lambda device: module)
    return states


def test_a_simulation_gives_back_the_generator_of_each_card(cards):
    with own_randomness():
        cards.update({"xpu:0": 7, "xpu:1": 7})
    assert cards == {"xpu:0": 1, "xpu:1": 2}


def test_a_trainer_restores_the_generators_of_the_cards_that_are_left(cards):
    saved = random_state()
    cards["xpu:0"] = 7
    del cards["xpu:1"]
    set_random_state(saved)
    assert cards == {"xpu:0": 1}


@pytest.mark.long
def test_a_run_goes_on_without_its_device():
    def train(device, steps, folder):
        data = TensorDataset(X, Y)
        options = {"nb_workers": 4, "aggregator": "median", "lr": 0.1, "batch_size": 8}
        options |= {"test": data, "max_step": steps, "checkpoint_dir": folder}
        return garrison.simulate(net(device), data, loss, **options).model.state_dict()

    with FarDevice():
        train(FAR, 1, "run")
    torch.testing.assert_close(train("cpu", 1, "run"), train("cpu", 2, "-"))

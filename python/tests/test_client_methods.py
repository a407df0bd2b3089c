"""Methods that change the client, the server's own examples, and seeds of the initial model."""

import copy
import functools

import numpy as np
import pytest
import torch
from test_simulation import SETS, TEST, blobs, flat, net
from torch import nn
from torch.nn.functional import cross_entropy

from garrison import GarrisonError, compare, simulate
from garrison._bridge.tensor_rows import TensorRows
from garrison._simulations.client_loss import ClientLoss

long = pytest.mark.long
pytestmark = pytest.mark.usefixtures("simulations")
QUIET = {"test": TEST, "checkpoint_dir": "-"}
# Whole shards, so that a plain loop has the same batches
LOCAL = {"local_steps": 4, "local_learning_rate": 0.2, "lr": 1, "batch_size": 80}


def fedprox(outputs, targets, model, start):
    distance = sum((w - w0).square().sum() for w, w0 in zip(model.parameters(), start, strict=True))
    return cross_entropy(outputs, targets) + 0.5 / 2 * distance


def plain(outputs, targets):
    return cross_entropy(outputs, targets)


def local_delta(model, data, mu, momentum):
    own = copy.deepcopy(model)
    optimizer = torch.optim.SGD(own.parameters(), 0.2, momentum)
    for _ in range(4):
        optimizer.zero_grad()
        cross_entropy(own(data.tensors[0]), data.tensors[1]).backward()
        for weight, start in zip(own.parameters(), model.parameters(), strict=True):
            if weight.requires_grad:
                weight.grad += mu * (weight - start).detach()
        optimizer.step()
    return flat(model.parameters()) - flat(own.parameters())


def plain_loop(model, mu, momentum):
    model = copy.deepcopy(model)
    for _ in range(3):
        deltas = torch.stack([local_delta(model, data, mu, momentum) for data in SETS[:3]])
        weights = flat(model.parameters()) - deltas.mean(0)
        nn.utils.vector_to_parameters(weights, model.parameters())
    return flat(model.parameters())


@pytest.mark.quick("fedprox-0.5-0.9")
@pytest.mark.parametrize(
    "loss, mu, momentum", [(fedprox, 0.5, 0.9), (fedprox, 0.5, 0), (plain, 0, 0.9)]
)
def test_fedprox_and_local_momentum_follow_a_plain_loop(loss, mu, momentum):
    model = net()
    model[0].bias.requires_grad = False
    options = {"aggregator": "average", "local_momentum": momentum, "max_step": 3}
    weights = flat(simulate(model, SETS[:3], loss, **QUIET, **LOCAL, **options).model.parameters())
    # A batch has its examples in another order
    torch.testing.assert_close(weights, plain_loop(model, mu, momentum), atol=1e-5, rtol=0)
    assert (weights - plain_loop(model, 0, 0)).abs().max() > 0.01


def test_the_server_has_the_given_examples_and_works_like_a_client_as_attackers_do():
    root, model, checked = blobs(37, 20), net(), []

    def close(view, row, expected):
        # The same examples in another order
        torch.testing.assert_close(flat(view.to_tensors(row).values()), expected, atol=1e-5, rtol=0)
        checked.append(type(view).__name__)

    def rule(rows, server, trusted):
        helper = copy.deepcopy(model)
        helper.load_state_dict(server.to_tensors(server.parameters))
        assert np.array_equal(server.to_row(helper), server.parameters)
        loss = cross_entropy(helper(root.tensors[0]), root.tensors[1])
        gradient = server.to_row(torch.autograd.grad(loss, helper.parameters()))
        np.testing.assert_allclose(trusted.gradient(), gradient, atol=1e-6)
        close(server, trusted.update(), local_delta(helper, root, 0.5, 0.9))
        return rows.mean(0)

    def attack(view):
        helper = copy.deepcopy(model)
        helper.load_state_dict(view.to_tensors(view.parameters))
        close(view, view.update(), local_delta(helper, SETS[view.attackers[0]], 0.5, 0.9))
        return view.update()

    parts = {"aggregator": rule, "attack": attack, "f": 1, "trusted_examples": root}
    simulate(model, SETS[:3], fedprox, **QUIET, **LOCAL, **parts, local_momentum=0.9, max_step=2)
    assert checked == ["AdversaryView", "ServerView"] * 2


@long
def test_peers_have_no_start_of_a_round():
    with pytest.raises(GarrisonError, match="takes `start`"):
        simulate(net(), SETS, fedprox, **QUIET, trainer="peer-to-peer", max_step=1)


def build():
    return nn.Sequential(nn.Linear(10, 16), nn.ReLU(), nn.Linear(16, 8))


@long
def test_each_seed_draws_its_model_and_a_defence_can_have_its_own_loss():
    defences = {"FedAvg": "average", "FedProx": {"aggregator": "average", "loss": fedprox}}
    options = {"test": TEST, "f": 1, "attacks": "none", "seeds": 2, "max_step": 1, **LOCAL}
    found = compare(build(), SETS, plain, defences=defences, model_fn=build, **options)
    losses = {(row["defence"], row["seed"], row["step"]): row["loss"] for row in found.history}
    for seed in 1, 2:
        torch.manual_seed(seed)
        initial = cross_entropy(build()(TEST.tensors[0]), TEST.tensors[1]).item()
        assert losses["FedAvg", seed, 0] == losses["FedProx", seed, 0] == pytest.approx(initial)
        assert losses["FedAvg", seed, 1] < losses["FedProx", seed, 1] < initial


@pytest.mark.parametrize(
    "change, message",
    [
        ({"trusted_examples": TEST.tensors}, "trusted_examples: expected a data set"),
        ({"trusted_examples": []}, "trusted_examples: has no examples"),
        ({"model_fn": build()}, "model_fn: expected a function"),
        pytest.param({"model_fn": lambda: nn.Linear(10, 8)}, "differs from the model", marks=long),
    ],
)
def test_wrong_examples_and_model_functions_are_refused(change, message):
    with pytest.raises(GarrisonError, match=message):
        simulate(net(), SETS, plain, **QUIET, aggregator="fltrust", max_step=1, **change)


def test_a_loss_keeps_the_model_that_its_default_or_its_decorator_supplies():
    def supplying(**supplied):
        def decorate(loss):
            return functools.wraps(loss)(lambda *args, **more: loss(*args, **supplied | more))

        return decorate

    def loss(outputs, targets, model):
        return model

    trained = net()
    for given, expected in (
        (loss, trained),
        (supplying()(loss), trained),
        (supplying(model="teacher")(loss), "teacher"),
        (functools.partial(loss, model="teacher"), "teacher"),
        (lambda outputs, targets, model="teacher": model, "teacher"),
    ):
        client = ClientLoss(given, trained)
        client.settle(functools.partial(client, 0, 0))
        assert client(0, 0) is expected


def test_rows_convert_in_the_modules_order_without_frozen_tensors():
    weight, frozen, bias = torch.tensor([[1.0, 2.0]]).double(), torch.ones(1), torch.tensor([3.0])
    order = {"weight": ("tied", weight), "frozen": (None, frozen), "bias": ("bias", bias)}
    rows = TensorRows({"bias": (1,), "tied": (1, 2)}, order)
    for given in [weight, bias], iter([weight, frozen, bias]), {"bias": bias, "weight": weight}:
        assert rows.to_row(given).tolist() == [3, 1, 2]
    assert rows.to_row([None, bias]).tolist() == [3, 0, 0]
    tensors = rows.to_tensors(np.array([3, 1, 2], np.float32))
    assert list(tensors) == ["weight", "bias"]
    torch.testing.assert_close(tensors, {"weight": weight, "bias": bias})
    for wrong in [bias, weight], [bias], {"bias": bias}, torch.ones(3):
        with pytest.raises(GarrisonError, match="to_row: expected"):
            rows.to_row(wrong)

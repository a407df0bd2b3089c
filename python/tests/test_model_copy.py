"""Code that means the given model, while a simulation trains a copy."""

import copy

import pytest
import torch
from test_simulation import SETS, TEST, flat, net
from torch import nn
from torch.nn.functional import cross_entropy, mse_loss
from torch.nn.utils import prune

from garrison import GarrisonError, simulate
from garrison._simulations.isolation.spares import Spares
from garrison._simulations.model_copy import ModelCopy
from garrison._simulations.reach import Reach

pytestmark = pytest.mark.usefixtures("simulations")
X, Y = TEST.tensors
USUAL = {"test": TEST, "checkpoint_dir": "-", "lr": 0.5, "max_step": 2, "batch_size": 80}


def squares(model):
    return sum(weight.square().sum() for weight in model.parameters())


def gradient(model, term):
    """The copy's gradient, with a further term that gets the given model and the outputs."""
    trained, before = ModelCopy(model, Spares()), flat(model.parameters())

    def compute_loss():
        outputs = trained.model(X)
        return cross_entropy(outputs, Y) + term(model, outputs)

    try:
        lost = trained.backward(compute_loss())
        result = flat(weight.grad for weight in trained.model.parameters())
        if lost:
            trained.check_lost(lost, compute_loss)
        return result
    finally:
        assert torch.equal(flat(model.parameters()), before)
        assert all(weight.grad is None for weight in model.parameters())


@pytest.mark.parametrize(
    "term",
    [
        lambda model, _: 1e-9 * squares(model),
        lambda model, _: (model[0].weight - net()[0].weight.detach()).square().sum(),
        lambda model, _: model(X).square().mean(),
        lambda model, outputs: (outputs @ model[2].weight).square().mean(),
    ],
    ids=["tiny penalty", "distance from the start", "penalty on outputs", "weights as a head"],
)
def test_a_gradient_that_goes_to_the_given_model_is_refused(term):
    with pytest.raises(GarrisonError, match=r"write loss\(outputs, targets, model\)"):
        gradient(net(), term)


def test_a_penalty_of_zero_is_right_until_its_factor_rises():
    model, factors = net(), [0]
    assert torch.equal(
        gradient(model, lambda *_: 0 * squares(model)), gradient(model, lambda *_: 0)
    )
    trained = ModelCopy(model, Spares())

    def compute_loss():
        return cross_entropy(trained.model(X), Y) + factors[-1] * squares(model)

    trained.check_lost(trained.backward(compute_loss()), compute_loss)
    factors.append(0.1)
    with pytest.raises(GarrisonError):
        trained.check_lost(trained.backward(compute_loss()), compute_loss)


@pytest.mark.parametrize("is_given, warning", [(True, "fixed teacher"), (False, "do not train")])
def test_a_teacher_with_gradients_is_right_and_gets_a_warning(is_given, warning, capsys):
    model = net()
    teacher = model if is_given else copy.deepcopy(model)
    expected = gradient(model, lambda _, outputs: mse_loss(outputs, teacher(2 * X).detach()))
    assert not capsys.readouterr().err
    assert torch.equal(gradient(model, lambda _, out: mse_loss(out, teacher(2 * X))), expected)
    assert capsys.readouterr().err.count(warning) == 1


def test_a_hook_on_a_weight_acts_on_the_copy():
    model = net()
    model[0].weight.register_hook(torch.zeros_like)
    masked = gradient(model, lambda *_: 0)
    assert not masked[:160].any() and masked[160:].any()


def test_a_lambda_on_self_means_the_copy_and_a_pruned_layer_trains():
    class Recording(torch.nn.Module):
        def __init__(self):
            super().__init__()
            self.layers, self.seen = net(), {}
            prune.l1_unstructured(self.layers[0], "weight", 0.5)
            self.layers[0].register_forward_hook(lambda *given: self.seen.update(first=given[2]))

        def forward(self, x):
            return self.layers(x) + self.seen["first"].mean()

    own = Recording()
    cross_entropy(own(X), Y).backward()
    found = gradient(model := Recording(), lambda *_: 0)
    assert found.equal(flat(weight.grad for weight in own.parameters())) and not model.seen


def test_references_without_a_gradient_get_a_warning(capsys):
    class Recorder:
        def record(self, layer, inputs, outputs):
            self.features = outputs

    model, recorder, other = net(), Recorder(), net()
    model[0].register_forward_hook(recorder.record)
    trained = ModelCopy(model, Spares())
    for part, warns in (
        (lambda: model.extra_loss, True),
        (lambda: recorder.features, True),
        (lambda: other.extra_loss, False),
    ):
        trained.warn_of_reference("loss", Reach(part), "remedy")
        assert ("a copy trains" in capsys.readouterr().err) == warns
    trained.warn_of_own_references()
    assert not capsys.readouterr().err
    kept = {"model": model}
    model[2].register_forward_hook(lambda *_: kept["model"][0].weight.data.clamp_(-1, 1).sum())
    ModelCopy(model, Spares()).warn_of_own_references()
    assert "a hook or method of the model" in capsys.readouterr().err


def test_a_simulation_refuses_a_penalty_on_the_given_model():
    model = net()

    def loss(outputs, targets):
        return cross_entropy(outputs, targets) + 0.05 * squares(model)

    with pytest.raises(GarrisonError, match="reaches the given model"):
        simulate(model, SETS, loss, aggregator="average", **USUAL)
    assert model[0].weight.grad is None


@pytest.mark.long
def test_the_check_of_a_harmless_penalty_changes_no_bit():
    model = net(nn.BatchNorm1d(16), nn.Dropout())

    def loss(outputs, targets):
        return cross_entropy(outputs, targets) + 0 * squares(model)

    first, second = (
        simulate(model, SETS, each, aggregator="average", **USUAL).model.state_dict()
        for each in (loss, cross_entropy)
    )
    torch.testing.assert_close(first, second, atol=0, rtol=0)


def test_a_penalty_on_the_parameter_acts_and_slips_of_rules_and_attacks_are_named(capsys):
    given, helper = net(), net()

    def flattening(rows):
        return rows.mean(0) + 0 * nn.utils.parameters_to_vector(helper.parameters()).numpy(
            force=True
        )

    def stale(inputs, targets):
        given(inputs).sum().backward()
        return inputs, targets

    def loss(outputs, targets, model):
        return cross_entropy(outputs, targets) + 0.05 * squares(model)

    run = simulate(given, SETS[:1] * 2, loss, aggregator=flattening, attack=stale, f=1, **USUAL)
    warnings = capsys.readouterr().err
    assert "flattening: parameters_to_vector" in warnings
    assert "stale: refers to the given model" in warnings and "warn: loss" not in warnings
    optimizer = torch.optim.SGD(helper.parameters(), 0.5, weight_decay=0.1)
    for _ in range(2):
        optimizer.zero_grad()
        cross_entropy(helper(SETS[0].tensors[0]), SETS[0].tensors[1]).backward()
        optimizer.step()
    # A batch has its examples in another order
    expected = flat(helper.parameters())
    torch.testing.assert_close(flat(run.model.parameters()), expected, atol=1e-5, rtol=0)

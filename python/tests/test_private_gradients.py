"""No budget is spent on a gradient that is missing."""

import math

import numpy as np
import pytest
import torch
from private_site import BUDGET
from torch import nn
from torch.utils.checkpoint import checkpoint

from garrison import GarrisonError, simulate
from garrison._sites.privacy.torch_learner import TorchLearner
from garrison.torch import train_privately


@pytest.fixture
def model():
    torch.manual_seed(0)
    return nn.Sequential(nn.Linear(2, 2), nn.Linear(2, 2))


def reentrant(layer, x):
    return checkpoint(layer, x if x.requires_grad else x.requires_grad_(), use_reentrant=True)


class Recomputed(torch.autograd.Function):
    """A library's own checkpoint, which does not object to autograd.grad."""

    @staticmethod
    def forward(context, layer, x):
        context.layer, context.x = layer, x.detach().requires_grad_()
        return layer(x)

    @staticmethod
    def backward(context, gradient):
        with torch.enable_grad():
            context.layer(context.x).backward(gradient)
        return None, context.x.grad


def total(model, data, forward):
    learner = TorchLearner(model, data, lambda m, x: forward(m, x).square().sum())
    return learner.clipped_sum(range(len(data)), 0.5)


@pytest.mark.parametrize(
    "forward",
    [
        pytest.param(reentrant, id="whole"),
        pytest.param(lambda m, x: m[1](reentrant(m[0], x)), id="first"),
        pytest.param(lambda m, x: reentrant(m[1], m[0](x)), id="last"),
        pytest.param(lambda m, x: (m(x) + reentrant(m, x)) / 2, id="inside and outside"),
        pytest.param(lambda m, x: reentrant(m, x) if x.sum() > 0 else m(x), id="some rows"),
        pytest.param(lambda m, x: Recomputed.apply(m[1], m[0](x)), id="custom"),
        pytest.param(lambda m, x: checkpoint(m, x, use_reentrant=False), id="not reentrant"),
    ],
)
def test_checkpoints_do_not_change_the_sum(model, forward, caplog):
    data = torch.randn(12, 2)
    # The gradients are in single precision
    expected = pytest.approx(total(model, data, nn.Module.__call__), abs=1e-6)
    assert total(model, data, forward) == expected and "WARNING" not in caplog.text


def test_backward_leaves_nothing_for_the_next_example(model):
    encoder, steps = nn.Linear(2, 2), []
    features = encoder(torch.randn(5, 2)).tanh()
    expected = total(model, features.detach(), nn.Module.__call__)
    model[0].bias.register_post_accumulate_grad_hook(steps.append)
    assert total(model, features, reentrant) == pytest.approx(expected)
    assert not steps and encoder.weight.grad is None
    model(features).sum().backward()
    assert len(steps) == 1


@pytest.mark.filterwarnings("ignore:None of the inputs")
@pytest.mark.parametrize(
    "first", [lambda m, x: x, lambda m, x: checkpoint(m[0], x, use_reentrant=True)]
)
def test_weights_without_a_gradient_are_named_once_and_the_others_learn(model, first, caplog):
    learner = TorchLearner(model, torch.randn(9, 2), lambda m, x: m[1](first(m, x)).sum())
    assert "no gradient to '0.weight', '0.bias'," in caplog.text
    assert (learner.clipped_sum(range(9), 1) != 0).tolist() == [False] * 6 + [True] * 6
    assert caplog.text.count("no gradient") == 1


def test_a_gradient_that_goes_missing_in_a_run_is_only_logged(model, caplog):
    data = [torch.ones(2)]
    learner = TorchLearner(model, data, lambda m, x: (m if x.any() else m[1])(x).sum())
    data.append(torch.zeros(2))
    moved = learner.clipped_sum([0, 1], 9) - learner.clipped_sum([0], 9)
    assert moved.tolist() == [0] * 10 + [1, 1] and "no gradient to '0.weight'" in caplog.text


@pytest.mark.parametrize(
    ("loss", "reason"),
    [
        (lambda m, x: nn.Linear(2, 1)(x), r"any trained weight \('0.weight'"),
        (lambda m, x: m(x).sum().detach().requires_grad_(), "any trained weight"),
        (lambda m, x: m(x * math.nan).sum(), "none of 4 examples has a finite gradient"),
    ],
)
def test_a_loss_that_teaches_nothing_is_refused_before_the_site_dials(server, model, loss, reason):
    with pytest.raises(GarrisonError, match=reason):
        train_privately(server.site(model, privacy_budget=BUDGET), model, torch.ones(4, 2), loss)
    assert not server.frames


def through_a_hook(model, x, share=1.0):
    hidden = model[0](x)
    cut = hidden.detach().requires_grad_()
    cut.register_hook(lambda gradient: hidden.backward(share * gradient))
    return model[1](cut + model[0](x))


def test_a_site_whose_gradient_is_wrong_does_not_dial(server, model):
    site = server.site(model, privacy_budget=BUDGET)
    with pytest.raises(GarrisonError, match="'0.weight', '0.bias' differs from that of backward"):
        train_privately(site, model, torch.ones(4, 2), lambda m, x: through_a_hook(m, x).sum())
    assert not server.frames


@pytest.mark.parametrize(
    ("forward", "warning"),
    [
        (
            lambda m, x: through_a_hook(m, x, share=0.02),
            "'0.weight', '0.bias' differs from that of backward()",
        ),
        (lambda m, x: m(x)[:, :1].log_softmax(1), "zero for all"),
    ],
)
def test_a_doubtful_gradient_gets_a_warning(model, forward, warning, caplog):
    total(model, torch.randn(4, 2), forward)
    assert warning in caplog.text


@pytest.mark.parametrize("raises", [False, True])
def test_weights_that_fit_only_one_row_do_not_decide_whether_the_site_joins(raises, caplog):
    def loss(model, x):
        if raises and not model(x).isfinite():
            raise ValueError("overflow")
        return model(x).square()

    model = nn.Linear(1, 1, bias=False)
    nn.init.constant_(model.weight, 2.0**127)
    for rows in [[9.0], [0]], [[9.0]]:
        learner = TorchLearner(model, torch.tensor(rows), loss)
    assert "but not at random ones" in caplog.text and model.weight == 2.0**127
    learner.load({"weight": np.ones((1, 1), "f4")})
    assert learner.clipped_sum([0], 1000) == [162]


@pytest.mark.parametrize("place", ["frozen", "buffer", "teacher", "index"])
def test_fixed_tensors_that_fit_only_one_row_do_not_decide_it_either(place, caplog):
    teacher = nn.Linear(1, 1, bias=False).requires_grad_(False)
    model = nn.Sequential(nn.BatchNorm1d(1).eval().requires_grad_(False), nn.Linear(1, 1))
    model.register_buffer("index", torch.zeros(10, dtype=torch.long))
    model.register_buffer("expanded", torch.ones(1).expand(3))
    model.register_buffer("sparse", torch.eye(2).to_sparse())
    model.register_buffer("scale", torch.tensor(1.0))
    chosen, value = {
        "frozen": (model[0].weight, 2.0**127),
        "buffer": (model.scale, 2.0**127),
        "teacher": (teacher.weight, 2.0**127),
        "index": (model.index[9], 5),
    }[place]
    chosen.fill_(value)

    def loss(model, x):
        return (model(x * model.scale) - teacher(x)).square()[model.index[x.long()]]

    for rows in [[9.0], [0]], [[9.0]]:
        TorchLearner(model, torch.tensor(rows), loss)
    assert "but not at random ones" in caplog.text
    assert chosen == value and model[0].running_var == 1


def test_a_simulation_also_names_weights_without_a_gradient_once(model, simulations, capfd):
    model.spare = nn.Parameter(torch.ones(1))
    data = torch.utils.data.TensorDataset(torch.randn(64, 2), torch.arange(64) % 2)
    options = {"nb_workers": 1, "aggregator": "average", "max_step": 2, "checkpoint_dir": "-"}
    simulate(model, data, nn.CrossEntropyLoss(), test=data, **options)
    assert capfd.readouterr().err.count("no gradient to 'spare',") == 1

import numpy as np
import pytest
import torch
from private_site import BUDGET
from torch import nn
from torch.nn import functional
from torch.utils.data import TensorDataset

from garrison import GarrisonError, simulate
from garrison.torch import balanced_sampler, logit_offset, soft_balancing, train_privately


def test_the_sampler_draws_present_classes_equally_often():
    labels = np.array([0] * 1980 + [3] * 20)
    drawn = list(balanced_sampler(labels))
    # Four standard errors
    assert (labels[drawn] == 3).mean() == pytest.approx(0.5, abs=0.045)
    assert drawn == list(balanced_sampler(labels)) != list(balanced_sampler(labels, 1))


def test_soft_balancing_draws_a_tiny_class_less_and_bounds_the_offset():
    labels = np.array([0] * 3995 + [2] * 5)
    sampler, offset = soft_balancing(labels, 3)
    # Four standard errors
    assert (labels[list(sampler)] == 2).mean() == pytest.approx(5 / 48, abs=0.02)
    assert offset(torch.zeros(1, 3)).exp()[0].tolist() == pytest.approx([1, 0.07, 5 / 43])


def test_offsets_are_the_log_shares_of_the_batches():
    for balanced, expected in (False, [-0.29, -8.01, -1.38]), (True, [-0.69, -8.01, -0.69]):
        offset = logit_offset([0, 0, 2, 0], 3, balanced=balanced)
        assert offset(torch.zeros(1, 3)).double().round(decimals=2).tolist() == [expected]
    with pytest.raises(GarrisonError, match="shape"):
        offset(torch.zeros(3, 1))
    with pytest.raises(GarrisonError, match="at least 3"):
        logit_offset([0, 2], 2)


@pytest.mark.parametrize("labels", [[], ["a"], [0.5], [-1], [np.nan], np.eye(2), 3, None])
def test_refuses_what_are_no_class_numbers(labels):
    with pytest.raises(GarrisonError, match="labels"):
        balanced_sampler(labels)


def test_private_training_refuses_the_offset_before_it_dials(server):
    model, offset = nn.Linear(2, 2), logit_offset([0, 1], 2)
    site = server.site(model, privacy_budget=BUDGET)
    with pytest.raises(GarrisonError, match="class shares"):
        train_privately(site, model, torch.eye(2), lambda m, x: offset(m(x)).sum())
    assert not server.frames
    assert offset(torch.zeros(1)) == 0


@pytest.mark.usefixtures("simulations")
@pytest.mark.parametrize("width", [3, pytest.param(1, marks=pytest.mark.long)])
def test_simulated_workers_add_the_same_offsets(width):
    torch.manual_seed(0)
    model, x = nn.Linear(2, width), torch.randn(4, 2)
    labels, loss = torch.tensor([[0, 0, 0, 1], [1, 1, 1, 1]]), functional.cross_entropy
    if width == 1:
        labels, loss = labels[..., None].float(), functional.binary_cross_entropy_with_logits
    sets = [TensorDataset(x, y) for y in labels]
    options = {"aggregator": "average", "batch_size": 4, "lr": 1, "max_step": 1}
    run = simulate(model, sets, loss, test=sets[0], logit_offset=True, **options)
    sum(loss(logit_offset(y, max(2, width))(model(x)), y) / 2 for y in labels).backward()
    torch.testing.assert_close(run.model.weight, model.weight - model.weight.grad)


@pytest.mark.usefixtures("simulations")
@pytest.mark.parametrize(
    ("last", "loss", "chosen"),
    [
        (nn.Identity(), lambda out, y: functional.cross_entropy(out, y), "soft"),
        (nn.Softmax(1), lambda out, y: functional.nll_loss(out.log(), y), "balanced-training"),
        pytest.param(
            nn.Identity(),
            lambda out, y: functional.mse_loss(out, functional.one_hot(y, 3).float()),
            "balanced-training",
            marks=pytest.mark.long,
        ),
    ],
)
def test_the_default_adds_offsets_only_where_the_loss_takes_them(last, loss, chosen, capfd):
    torch.manual_seed(0)
    sets = [
        TensorDataset(torch.eye(3)[[k, k - 1]], torch.tensor([k, (k - 1) % 3])) for k in range(3)
    ]
    test = TensorDataset(torch.eye(3), torch.arange(3))
    model = nn.Sequential(nn.Linear(3, 3), last)
    run = simulate(model, sets * 2, loss, test=test, f=1, lr=2, batch_size=2, max_step=40)
    assert f"class_weights='{chosen}', " in capfd.readouterr().out
    assert run.model(torch.eye(3)).argmax(1).tolist() == [0, 1, 2]

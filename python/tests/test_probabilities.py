"""Simulations get the command line's defence, and its class balancing is undone."""

import re
import subprocess

import numpy as np
import pytest
import torch
from conftest import HOME
from safetensors.torch import load_file
from torch import nn
from torch.nn import functional
from torch.utils.data import TensorDataset

from garrison import simulate
from garrison._bridge.functions import Functions
from garrison._bridge.keywords import with_keywords
from garrison._simulations.options import with_chosen_keywords
from garrison.torch import logit_offset, set_tensors

long = pytest.mark.long
pytestmark = pytest.mark.usefixtures("simulations")

Y = (torch.arange(600) % 10 == 0).long()
X = torch.randn(600, 2, generator=torch.Generator().manual_seed(0)) + Y[:, None] / 2
OPTIONS = {"nb_workers": 5, "f": 1, "partition": "dirichlet,alpha:20", "checkpoint_dir": "-"}


def train(model, loss=functional.cross_entropy, targets=Y, **options):
    data = TensorDataset(X, targets)
    return simulate(model, data, loss, test=data, **OPTIONS, **options)


@pytest.fixture(autouse=True)
def seeded():
    torch.manual_seed(0)


def test_the_model_predicts_the_share_of_a_rare_class():
    run = train(nn.Linear(2, 2), max_step=60)
    # The run is short, and a balanced model predicts over 0.4
    assert run.model(X).softmax(1)[:, 1].mean().item() == pytest.approx(0.1, abs=0.02)
    loss = functional.cross_entropy(run.model(X), Y).item()
    assert run.outcome.scores["loss"] == pytest.approx(loss, abs=1e-4)


@pytest.mark.parametrize("keep_best", [pytest.param(False, marks=long), True])
def test_the_model_and_its_export_give_the_scored_probabilities(keep_best):
    options = {"max_step": 6, "export_dir": "out"}
    if keep_best:
        # An unchecked liar makes every step worse, so an early model is kept
        options |= {"keep_best": True, "validation_share": 0.2, "validation_delta": 2}
        options |= {"aggregator": "average", "class_weights": "balanced-training", "lr": 0.1}
        options |= {"local_attack": "blind-inversion,factor:20", "nb_local_byz_workers": 1}
    run = train(nn.Linear(2, 2), **options)
    assert run.outcome.notes["probabilities"].startswith("corrected")
    assert (run.outcome.scored_step < 6) == keep_best
    exported = nn.Linear(2, 2)
    set_tensors(exported, load_file("out/model.safetensors"))
    assert torch.equal(exported(X), run.model(X))
    # A simulation writes no predictions, so its loss stands for them, up to a float's rounding
    loss = functional.cross_entropy(exported(X), Y).item()
    assert run.outcome.scores["loss"] == pytest.approx(loss, abs=1e-5)


@long
def test_a_single_sigmoid_is_corrected_too():
    model = nn.Sequential(nn.Linear(2, 1), nn.Sigmoid())
    run = train(model, nn.BCELoss(), Y.float()[:, None], max_step=60)
    assert run.model(X).mean().item() == pytest.approx(0.1, abs=0.02)


@long
def test_logit_offset_undoes_the_users_own_balancing():
    logits = train(nn.Linear(2, 2), max_step=60, class_weights="balanced").model(X)
    assert logits.softmax(1)[:, 1].mean() > 0.35
    assert logit_offset(Y, 2)(logits).softmax(1)[:, 1].mean().item() == pytest.approx(0.1, abs=0.02)


@long
def test_a_hidden_bias_is_not_taken_for_the_output_bias(capfd, caplog):
    train(nn.Sequential(nn.Linear(2, 2), nn.Linear(2, 2, bias=False)), max_step=1)
    assert "the probabilities stay balanced" in capfd.readouterr().err + caplog.text


def defence(printed):
    """The chosen options and their notes, without the numbers that are measured on the model."""
    lines = re.search(r"chosen: .*\n(note: .*\n)*", printed).group()
    return re.sub(r"\d[\d.Ee-]*", "N", lines)


@pytest.mark.parametrize(
    "options",
    [
        {},
        pytest.param({"codec": "sign"}, marks=long),
        pytest.param({"weights": "examples"}, marks=long),
        pytest.param({"privacy": "rate:0.2,noise:1"}, marks=long),
    ],
    ids=str,
)
def test_the_defence_is_that_of_the_command_line(options, capfd):
    """The counterpart of SameDefenceTest, which cannot start Python."""
    np.savez("data.npz", x_train=X, y_train=Y, x_test=X, y_test=Y)
    given = {**OPTIONS, **options, "max_step": 2, "dataset": "npz,file:data.npz"}
    words = [f"--{name.replace('_', '-')}={value}" for name, value in given.items()]
    expected = subprocess.check_output([HOME / "bin/garrison", "train", *words], text=True)
    train(nn.Linear(2, 2), max_step=2, **options)
    lines = expected.splitlines(keepends=True)
    worded = "".join(with_keywords(with_chosen_keywords(line, Functions())) for line in lines)
    assert defence(capfd.readouterr().out) == defence(worded)

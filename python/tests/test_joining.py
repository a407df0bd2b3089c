"""A script at a site behaves as it does alone, or a warning names the cause."""

import itertools
import os
import re
import signal
import sys

import lightning
import numpy as np
import pytest
import torch
from averaging_server import answer, serve
from conftest import HOME
from joined_scripts import ROWS, SCRIPTS, Lightning, Net, Transformers, WithCopy, scores_of
from torch.utils.data import DataLoader, Subset, SubsetRandomSampler, default_collate

from garrison import GarrisonError
from garrison._adapters.held_out import dataset_of, is_part_of
from garrison._adapters.metrics import Metrics
from garrison._adapters.versions import TESTED
from garrison.torch import get_tensors, set_tensors

pytestmark = pytest.mark.filterwarnings("ignore:::lightning", "ignore:::torch")
ROUNDS = 4
QUICK = ["schedule", "training metric", "class weights", "input scale", "dual averaging"]
QUICK += ["master weights", "swa with batch norm", "ema", "growing accumulation", "hf"]
QUICK += ["rate finder", "hf training set", "hf lookahead", "hf short epochs"]


def warnings_in(caplog):
    said = (one for one in caplog.records if one.name == "garrison" and one.levelname != "INFO")
    return [one.getMessage() for one in said]


def halved(weights):
    return weights * 0.5 + 0.125


@pytest.mark.quick("*-changed weights", "schedule-*", "hf-*")
@pytest.mark.parametrize("change", [None, halved], ids=["only site", "changed weights"])
@pytest.mark.parametrize(
    "name", [pytest.param(one, marks=[] if one in QUICK else pytest.mark.long) for one in SCRIPTS]
)
def test_a_script_gives_its_own_weights_and_scores_or_a_warning(
    name, change, server, tmp_path, caplog
):
    script, cause = SCRIPTS[name]
    operator = script(tmp_path)
    operator.net.criterion.pos_weight.fill_(1)
    operator.net.scale.fill_(1)
    serve(server, operator.model, ROUNDS, change)
    site = (member := script(tmp_path)).join(server.invitation, server.home)
    said = [line for line in warnings_in(caplog) if "keeps its own class weights" not in line]
    if cause:
        assert any(re.search(cause, line) for line in said), said
        return
    assert not said
    ends = {(k + 1) * member.steps() // ROUNDS for k in range(ROUNDS)}

    def after_step(count):
        for weight in alone.net.parameters() if count in ends else ():
            weight.data.copy_(change(weight.data))

    (alone := script(tmp_path)).alone(change and after_step)
    assert member.steps() == alone.steps()
    # The server subtracts a difference of float32 in each round. Muon works in bfloat16
    tolerance = 1e-3 if name == "Muon" else 1e-5
    torch.testing.assert_close(
        member.net.state_dict(), alone.net.state_dict(), atol=tolerance, rtol=0
    )
    scores = {score: site.scores[score] for score in ("loss", "accuracy")}
    assert scores == pytest.approx(scores_of(alone.net.float()), abs=tolerance)


def test_class_weights_stay_at_the_site(server, tmp_path, caplog):
    serve(server, Transformers(tmp_path).model, ROUNDS)
    server.calls[0] = itertools.islice(server.calls[0], 4)
    with pytest.raises(GarrisonError, match="NO FINAL MODEL"):
        Transformers(tmp_path, net={"weight": 5.0}).join(server.invitation, server.home)
    assert answer(server.frames, 40)[1].tolist() == [1] * 5
    assert "keeps its own class weights 'criterion.pos_weight'" in caplog.text


def own_loop(server, net, optimizer, given=lambda net: net):
    serve(server, Net(norm=True), ROUNDS, halved)
    for round in server.site(given(net), evaluate=lambda tensors: 0):
        set_tensors(net, round.tensors)
        stepping = optimizer()
        for _ in range(3):
            stepping.zero_grad()
            net(**default_collate(ROWS))["loss"].backward()
            stepping.step()
        round.send(given(net))


@pytest.mark.parametrize("given", [lambda net: net, get_tensors], ids=["module", "arrays"])
def test_a_loop_of_ones_own_is_told_of_replaced_buffers(server, caplog, given):
    net = Net(weight=5.0, norm=True)
    net.body[1].running_mean += 1
    own_loop(server, net, lambda: torch.optim.SGD(net.parameters()), given)
    (said,) = warnings_in(caplog)
    assert "site's values of 'criterion.pos_weight', which" in said


@pytest.mark.parametrize("is_kept", [True, False])
def test_a_loop_of_ones_own_is_told_of_an_optimizer_that_outlasts_a_round(server, caplog, is_kept):
    net, made = Net(norm=True), []

    def optimizer():
        made.append(made[0] if is_kept and made else WithCopy(net.parameters()))
        return made[-1]

    own_loop(server, net, optimizer)
    assert ["is kept in WithCopy" in line for line in warnings_in(caplog)] == [True] * is_kept


def test_a_buffer_that_is_only_rounded_is_not_named(server, caplog):
    serve(server, Net(scale=0.3), 1)
    net = Net(scale=0.3).bfloat16()
    for round in server.site(net, evaluate=lambda tensors: 0):
        set_tensors(net, round.tensors)
        round.send(net)
    assert not warnings_in(caplog)


def test_a_sparse_buffer_may_be_local(server):
    net = torch.nn.Linear(1, 1, bias=False)
    net.register_buffer("edges", torch.eye(2).to_sparse())
    server.task["tensors"] = [{"name": "weight", "shape": [1, 1]}]
    server.calls = [[{"held_tensors": [{"name": "edges", "role": "LOCAL"}]}, 0, "final"]]
    for round in server.site(net):
        round.send(net)
    assert net.weight.item() == 9


def test_a_training_within_the_training_is_refused(server, tmp_path):
    class Search(lightning.Callback):
        def on_train_epoch_end(self, trainer, module):
            trainer.fit_loop.run()

    member = Lightning(tmp_path, callbacks=[Search()])
    serve(server, member.model, ROUNDS)
    with pytest.raises(GarrisonError, match="another training within this one"):
        member.join(server.invitation, server.home)


def test_a_callback_that_renames_tensors_is_named(server, tmp_path):
    pruning = lightning.pytorch.callbacks.ModelPruning("l1_unstructured", amount=0.2)
    member = Lightning(tmp_path, callbacks=[pruning])
    serve(server, member.model, ROUNDS)
    with pytest.raises(GarrisonError, match=r"\(ModelPruning\) .* renamed 'net.body.0.weight'"):
        member.join(server.invitation, server.home)


def test_a_metric_of_the_training_data_never_becomes_the_accuracy(caplog):
    both = {"train_accuracy": 0.99, "test_accuracy": 0.6}
    for given in both, dict(reversed(both.items())):
        assert Metrics().scores(given) == {"train_accuracy": 0.99, "accuracy": 0.6}
    assert not caplog.text
    assert Metrics().scores({"train/loss": 1}) == {"train/loss": 1}
    assert "train/loss is of the training data" in caplog.text
    Metrics().scores({"accuracy": 0.99, "val_accuracy": 0.6})
    assert "is the metric accuracy, and not val_accuracy" in caplog.text


def test_parts_of_one_data_set_are_told_apart():
    trained = Subset(ROWS, range(10, 30))
    assert is_part_of(Subset(trained, [0, 5]), trained) and is_part_of(trained, ROWS)
    assert not is_part_of(Subset(ROWS, range(10)), trained) and not is_part_of(ROWS, trained)
    assert dataset_of(DataLoader(ROWS, sampler=SubsetRandomSampler([1]))) is None


@pytest.mark.parametrize(
    "script",
    [Lightning, lambda folder: Transformers(folder, enable_jit_checkpoint=True)],
    ids=["lightning", "transformers"],
)
def test_sigterm_ends_a_site_that_waits(script, server, tmp_path, request):
    before = signal.getsignal(signal.SIGTERM)
    request.addfinalizer(lambda: signal.signal(signal.SIGTERM, before))
    member = script(tmp_path)
    serve(server, member.model, ROUNDS)
    server.calls[0] = [{}, lambda: os.kill(os.getpid(), signal.SIGTERM), "final"]
    with pytest.raises(SystemExit, match="143"):
        member.join(server.invitation, server.home)


@pytest.mark.parametrize("script, name", [(Lightning, "lightning"), (Transformers, "transformers")])
def test_an_untested_version_is_named(script, name, server, tmp_path, monkeypatch, caplog):
    member = script(tmp_path)
    monkeypatch.setattr(sys.modules[name], "__version__", "99.1.0.dev0")
    serve(server, member.model, ROUNDS)
    assert member.join(server.invitation, server.home).has_final_model
    assert f"{name} 99.1.0.dev0 is untested" in caplog.text


def test_a_library_with_other_internals_is_refused_before_it_dials(server, tmp_path):
    first, second = Lightning(tmp_path), Transformers(tmp_path)
    # As in Lightning 2.0 and Transformers 4
    first.trainer.fit_loop.epoch_loop.on_advance_end = lambda: None
    second.trainer.set_initial_training_values = lambda args, loader, batch_size: None
    for member in first, second:
        with pytest.raises(GarrisonError, match="is not what a site needs; run: pip install"):
            member.join(server.invitation, server.home)
    assert not server.keys


@pytest.mark.parametrize("name", ["transformers", "lightning", "flwr"])
def test_the_tested_versions_are_those_of_the_checks(name):
    oldest = re.search(rf'"{name}>=(\d+)\.(\d+)', (HOME / "python/pyproject.toml").read_text())
    newest = re.search(rf" {name}==(\d+)\.(\d+)", (HOME / ".ci/python").read_text())
    np.testing.assert_equal(TESTED[name], np.int32([oldest.groups(), newest.groups()]))

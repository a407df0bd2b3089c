import copy
import itertools
import json
import os
import re
import signal
from concurrent.futures import ThreadPoolExecutor

import numpy as np
import pytest
import torch
from conftest import finish
from safetensors.torch import load_file
from torch import nn
from torch.nn.functional import cross_entropy
from torch.utils.data import DataLoader, Subset, TensorDataset, default_collate

from garrison import Attack, Diverged, GarrisonError, Outcome, Rule, Site, advise, redteam, simulate
from garrison.torch import save, set_tensors

long = pytest.mark.long
pytestmark = pytest.mark.usefixtures("simulations")


def blobs(count, seed):
    """Eight classes. The last two inputs say nothing."""
    y = torch.arange(count) % 8
    noise = torch.randn(count, 10, generator=torch.Generator().manual_seed(seed))
    return TensorDataset(4 * torch.eye(10)[y] + noise, y)


SETS, TEST = [blobs(80, seed) for seed in range(5)], blobs(200, 9)


def net(*middle):
    torch.manual_seed(0)
    return nn.Sequential(nn.Linear(10, 16), *middle, nn.ReLU(), nn.Linear(16, 8))


def flat(tensors):
    return torch.cat([tensor.detach().reshape(-1) for tensor in tensors])


def median(rows):
    return np.median(rows, axis=0)


def mark(inputs):
    inputs[:, -1] = 8
    return inputs


def mirror(inputs, targets):
    return inputs, 7 - targets


def test_follows_a_plain_loop_and_leaves_a_run_folder():
    model = net()
    sets = [*SETS[:3], Subset(TEST, range(150, 70, -1)), list(SETS[4])]
    randomness = torch.get_rng_state()
    run = simulate(
        model,
        sets,
        cross_entropy,
        test=TEST,
        f=1,
        aggregator=["nnm", median],
        attack="little,z:1",
        byzantine_ids=[1],
        batch_size=80,
        lr=0.5,
        max_step=8,
    )
    assert torch.equal(torch.get_rng_state(), randomness)
    rule, attack = Rule("nnm median", 5, 1), Attack("little,z:1", 5, 1)
    weights, batches = (
        list(model.parameters()),
        [default_collate(list(sets[k])) for k in (0, 2, 3, 4)],
    )
    for _ in range(8):
        rows = [flat(torch.autograd.grad(cross_entropy(model(x), y), weights)) for x, y in batches]
        nn.utils.vector_to_parameters(flat(weights) - 0.5 * rule(rows + attack(rows)), weights)
    # A batch has its examples in another order
    torch.testing.assert_close(flat(run.model.parameters()), flat(weights), atol=1e-5, rtol=0)
    x, y = TEST.tensors
    assert run.history[-1]["accuracy"] == pytest.approx(
        (model(x).argmax(1) == y).sum().item() / 200
    )
    assert run.history[-1]["loss"] == pytest.approx(cross_entropy(model(x), y).item(), abs=1e-5)
    assert [row["step"] for row in run.steps] == list(range(1, 9))
    assert (run.folder / "report.html").exists()


@long
@pytest.mark.parametrize("more", [{}, {"look_ahead": "always"}], ids=["plain", "look-ahead"])
def test_gives_the_bits_of_real_sites_with_statistics_and_frozen_and_tied_weights(more, federation):
    model = net(nn.BatchNorm1d(16), nn.Linear(16, 16), nn.Linear(16, 16))
    model[3].weight = model[2].weight
    model[0].weight.requires_grad = False
    drawn = [[], [], []]

    def collate(examples):
        x, y, owner = default_collate(examples)
        if len(examples) == 7:
            drawn[owner[0]].append((x, y))
        return x, y

    sets = [[(x, y, k) for x, y in SETS[k]] for k in range(3)]
    shared = {"f": 1, "aggregator": "trimmed-mean", "pre_aggregators": "nnm", "max_step": 5}
    shared |= {"local_steps": 2, "local_learning_rate": 0.125, "worker_momentum": 0.5, **more}
    run = simulate(
        model,
        sets,
        cross_entropy,
        collate_fn=collate,
        batch_size=7,
        lr=1,
        export_dir="simulated",
        **shared,
    )

    def site(invitation, batches):
        own = copy.deepcopy(model)
        optimizer = torch.optim.SGD(own.parameters(), 0.125)
        # The simulation probes the model with a batch before it trains on ten
        trained_on = batches[-10:]
        for round in Site(*invitation, own, max_wait=60):
            set_tensors(own, round.tensors)
            for x, y in trained_on[2 * round.step :][:2]:
                optimizer.zero_grad()
                cross_entropy(own(x), y).backward()
                optimizer.step()
            round.send(own, 1)

    save(model, "initial.safetensors")
    invitations = [federation.invite(name) for name in "abc"]
    words = " ".join(f"--{name.replace('_', '-')} {value}" for name, value in shared.items())
    server = federation.listen(f"{words} --nb-workers 3 --min-sites 3 --export-dir real")
    with ThreadPoolExecutor(3) as threads:
        list(threads.map(site, invitations, drawn))
    finish(server)
    real = load_file("real/model.safetensors")
    for simulated in load_file("simulated/model.safetensors"), run.model.state_dict():
        for name, tensor in real.items():
            # A simulated worker rounds its statistics once more at each local step
            rounding = 2e-7 if "running_" in name else 0
            torch.testing.assert_close(simulated[name], tensor, atol=rounding, rtol=0)
    assert real["1.num_batches_tracked"] == 10
    assert torch.equal(run.model[0].weight, model[0].weight)
    assert run.model[3].weight is run.model[2].weight


@long
def test_ctrl_c_saves_and_the_same_call_resumes_with_the_same_bits(request, capsys):
    # A shell starts background jobs with this signal ignored
    before = signal.signal(signal.SIGINT, signal.default_int_handler)
    request.addfinalizer(lambda: signal.signal(signal.SIGINT, before))
    calls = itertools.count()

    def collate(examples):
        if next(calls) == 40:
            os.kill(os.getpid(), signal.SIGINT)
        return default_collate(examples)

    def train(folder, loss=cross_entropy, **length):
        model = net(nn.BatchNorm1d(16), nn.Dropout())
        options = {"aggregator": "median", "codec": "bfloat16", "checkpoint_dir": folder, **length}
        # A given rate needs no trial, so the signal comes during the real steps
        return simulate(model, SETS, loss, collate_fn=collate, lr=0.001, **options)

    with pytest.raises(KeyboardInterrupt):
        train("stopped", max_step=2000)
    (advice,) = re.findall("(?m)^resume: .*", capsys.readouterr().out)
    assert advice == (
        'resume: call again with checkpoint_dir="stopped", and until_step=2000 as the length'
    )
    assert os.path.exists("stopped/report.html")
    with pytest.raises(GarrisonError, match="model"):
        train("stopped", nn.CrossEntropyLoss(label_smoothing=0.1), max_step=3)
    resumed = train("stopped", max_step=3)
    assert len(resumed.steps) > 3
    for folder in "whole", "stopped":
        whole = train(folder, until_step=len(resumed.steps)).model.state_dict()
        torch.testing.assert_close(whole, resumed.model.state_dict(), atol=0, rtol=0)


@long
def test_a_median_in_numpy_gets_the_bundled_ones_verdict():
    ours, bundled = (
        redteam(
            net(),
            SETS,
            cross_entropy,
            test=TEST,
            trigger=mark,
            aggregator=rule,
            attacks=["all", mirror],
            f=1,
            lr=0.5,
            max_step=12,
            evaluation_delta=12,
            require=0.99,
            no_control=True,
        )
        for rule in (median, "median")
    )
    first, second = ({row["attack"]: row["mean"] for row in one.attacks} for one in (ours, bundled))
    assert first == second and len(first) > 35
    assert ours.result == bundled.result and not ours.passed and not bundled.passed
    assert first["python,function:mirror"] == first["label-flip"] != first["none"]
    assert ours.report.exists() and ours.report != bundled.report


@long
def test_a_trigger_plants_a_backdoor_whose_success_is_measured():
    run = simulate(
        net(),
        SETS,
        cross_entropy,
        test=TEST,
        trigger=mark,
        aggregator="average",
        attack="backdoor,target:3",
        f=2,
        lr=0.5,
        max_step=60,
    )
    x, y = TEST.tensors
    success = (run.model(mark(x[y != 3])).argmax(1) == 3).double().mean().item()
    assert run.history[-1]["attack-success"] == pytest.approx(success)
    assert success > 0.9 and run.history[-1]["accuracy"] > 0.9


@long
def test_a_described_trigger_is_stamped_on_images_whose_channels_come_first():
    x = torch.rand(64, 2, 4, 6, generator=torch.Generator().manual_seed(0))
    x[:, 1] -= 3
    y, seen = torch.arange(64) % 2, []
    model = nn.Sequential(nn.Flatten(), nn.Linear(48, 2))
    model.register_forward_pre_hook(lambda _, inputs: seen.append(inputs[0].clone()))
    data, before = TensorDataset(x, y), x.clone()
    simulate(
        model,
        [data],
        cross_entropy,
        test=data,
        aggregator="average",
        measure_attack="backdoor,target:1,blend:0.25,pattern:vertical",
        max_step=1,
        checkpoint_dir="-",
    )
    stripes = torch.where(
        torch.arange(6) % 2 == 1, x.amax((0, 2, 3), True), x.amin((0, 2, 3), True)
    )
    expected = 0.75 * x[y == 0] + 0.25 * stripes
    assert any(torch.equal(batch, expected) for batch in seen)
    assert torch.equal(x, before)


@long
def test_a_red_team_chooses_a_trigger_for_arrays():
    found = redteam(
        net(),
        SETS,
        cross_entropy,
        test=TEST,
        aggregator="average",
        attacks="chosen-columns",
        f=2,
        lr=0.5,
        max_step=40,
        max_attack_success=0.5,
    )
    assert not found.passed and found.result["attack-success"] > 0.5
    assert re.search(r"\nchosen-columns +\S+ +\S+ +0\.0", found.text)


@long
def test_a_red_team_has_the_average_behind_the_same_clipping():
    found = redteam(net(), SETS, cross_entropy, test=TEST, attacks="none,mimic", f=1, max_step=5)
    assert [(row["attack"], row["rule"]) for row in found.scores] == [
        (attack, rule)
        for attack in ("none", "mimic")
        for rule in ("defence", "average", "clipped-average")
    ]


@long
def test_attacks_that_cannot_apply_to_a_sequence_model_are_listed():
    def loss(outputs, targets):
        return cross_entropy(outputs.transpose(1, 2), targets)

    texts = [{"input": row, "labels": row.roll(1)} for row in torch.arange(60).view(20, 3) % 7]
    found = redteam(
        nn.Embedding(7, 7, sparse=True),
        [texts] * 3,
        loss,
        aggregator="median",
        f=1,
        max_step=1,
        batch_size=4,
        no_control=True,
    )
    assert found.passed and found.result["metric"] == "loss"
    for attack in "backdoor", "input-corruption", "label-flip", "targeted-label-flip":
        assert f"did not apply: {attack}" in found.text


@long
def test_the_advice_is_a_call_of_simulate():
    advice = advise(
        net(),
        SETS,
        cross_entropy,
        defences=["average", ["nnm", median]],
        f=1,
        lr=1,
        max_step=20,
        seeds=1,
        budget="1h",
    )
    assert [row["defence"] for row in advice.ranking] == ["nnm python,function:median", "average"]
    assert "aggregator=median" in advice.text and "give trigger=" in advice.text
    run = simulate(net(), SETS, cross_entropy, test=TEST, attack="huge", **advice.options)
    assert run.history[-1]["accuracy"] > 0.8


def test_a_trial_that_diverges_shows_the_loss_no_overflow():
    def strict(outputs, targets):
        assert torch.isfinite(outputs).all()
        return nn.functional.mse_loss(outputs, targets)

    # The first guess of the local rate is far too high for inputs of this size
    x = 500 * torch.rand(600, 6, generator=torch.Generator().manual_seed(0))
    data = TensorDataset(x, x[:, :1] / 500)
    torch.manual_seed(0)
    model = nn.Sequential(nn.Linear(6, 16), nn.ReLU(), nn.Linear(16, 1))
    with torch.no_grad():
        before = strict(model(x), data.tensors[1]).item()
    run = simulate(model, data, strict, nb_workers=3, f=1, local_steps=5, max_step=6)
    assert strict(run.model(x), data.tensors[1]).item() < before / 2


@long
@pytest.mark.parametrize(
    "last, loss, score, options",
    [
        (nn.Identity(), nn.BCEWithLogitsLoss(), "accuracy", {"partition": "dirichlet,alpha:9"}),
        (nn.Sigmoid(), nn.BCELoss(), "accuracy", {"trainer": "peer-to-peer", "aggregator": None}),
        (nn.Identity(), nn.MSELoss(), "rmse", {"privacy": "rate:0.1,noise:1,clip:1,delta:1e-5"}),
    ],
)
def test_one_output_is_two_classes_or_a_value(last, loss, score, options):
    x = TEST.tensors[0].double()
    y = (x[:, -1:] > 0).double()
    model = nn.Sequential(net(), nn.Linear(8, 1), last).double()
    options = {"aggregator": "median", "nb_workers": 3, "lr": 0.1, "max_step": 9, **options}
    run = simulate(model, TensorDataset(x, y), loss, test=TensorDataset(x, y), **options)
    right = ((run.model[:2](x) > 0) == y).double().mean()
    expected = right if score == "accuracy" else (run.model(x) - y).square().mean().sqrt()
    assert run.history[-1][score] == pytest.approx(expected.item(), abs=1e-5)


def offline(_):
    raise ConnectionError("the user's own")


@pytest.mark.parametrize(
    "change, error, message",
    [
        ({"model": net}, GarrisonError, "expected a torch.nn.Module"),
        ({"model": nn.ReLU()}, GarrisonError, "no parameters"),
        ({"loss": nn.MSELoss}, GarrisonError, "loss: expected a function"),
        ({"loss": nn.MSELoss(reduction="sum")}, GarrisonError, "the mean"),
        ({"datasets": [DataLoader(TEST)]}, GarrisonError, "the loader's dataset"),
        ({"datasets": [TEST, []]}, GarrisonError, r"datasets\[1\]: has no examples"),
        ({"test": TEST.tensors}, GarrisonError, "test: expected a data set"),
        ({"partition": "iid"}, GarrisonError, "its own data set"),
        ({"l2_regularize": 0.1}, GarrisonError, "not for a simulation"),
        *(
            pytest.param(*case, marks=long)
            for case in [
                ({"aggregator": "medain"}, GarrisonError, 'did you mean "median"'),
                ({"nb_workers": 7}, GarrisonError, "there are 5, but 7"),
                ({"model": nn.Linear(10, 3)}, GarrisonError, "classes from 0 to 2, got 3"),
                ({"aggregator": offline}, ConnectionError, "user's own"),
                ({"attack": "nan", "f": 1, "max_step": 200}, Diverged, "step"),
            ]
        ),
    ],
)
def test_mistakes_get_their_cause(change, error, message):
    usual = {"model": net(), "datasets": SETS, "loss": cross_entropy, "aggregator": "average"}
    with pytest.raises(error, match=message):
        simulate(**usual | {"max_step": 2} | change)


def test_says_which_arguments_it_ignores(capsys):
    liar = {"attack": "sign-flip", "f": 1}
    ignored = {"trigger": mark, "shuffle": False, "overwrite": False}
    simulate(net(), SETS, cross_entropy, aggregator="median", max_step=1, **liar, **ignored)
    warnings = capsys.readouterr().err
    assert "trigger= is ignored" in warnings
    assert "shuffle=False is ignored" in warnings
    assert "overwrite" not in warnings


def test_the_outcome_is_the_folders_unless_that_is_stale_or_damaged():
    options = {"aggregator": "median", "f": 1, "attack": "nan", "lr": 0.5, "max_step": 20}
    run = simulate(net(), SETS, cross_entropy, test=TEST, byzantine_ids=[2], **options)
    outcome = run.outcome
    assert outcome == Outcome.read(run.folder)
    assert f" notes={outcome.notes}" in repr(outcome)
    assert {"step": outcome.step} | outcome.scores == run.history[-1]
    assert (outcome.verdict, outcome.baselines["accuracy"]) == ("passed", 1 / 8)
    assert (outcome.suspects, outcome.workers[2]["finding"]) == (["2"], "defective")
    file = run.folder / "outcome.json"
    stored = json.loads(file.read_text())
    for key, message in ("ended", "no current"), ("format", "upgrade"), ("scores", "damaged"):
        file.write_text(json.dumps(stored | {key: 99}))
        with pytest.raises(GarrisonError, match=message):
            Outcome.read(run.folder)
    (run.folder / "run.json").write_text('{"format": 99}')
    with pytest.raises(GarrisonError, match="run.json: has format 99"):
        Outcome.read(run.folder)


@long
def test_a_run_without_a_folder_has_an_outcome_that_clears_nobody():
    options = {"aggregator": "median", "max_step": 1, "checkpoint_dir": "-"}
    outcome = simulate(net(), SETS, cross_entropy, test=TEST, **options).outcome
    assert (outcome.step, outcome.verdict, outcome.suspects) == (1, "useless", None)


@pytest.mark.long
def test_f_alone_selects_the_recommended_defence(capfd):
    run = simulate(net(), SETS, cross_entropy, test=TEST, f=1, attack="huge", max_step=40)
    assert run.history[-1]["accuracy"] > 0.9
    said = capfd.readouterr().out
    assert "aggregator='caf', class_weights='soft'" in said and " --" not in said
    stored = json.loads((run.folder / "run.json").read_text())["identity"]
    chain = [*stored["pre-aggregators"], stored["aggregator"]]
    assert ["clipping", *Rule(n=5, f=1).spec.split()] == [stage["name"] for stage in chain]

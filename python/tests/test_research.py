"""Simulations with rules, attacks and partitions that are written in Python."""

import json
import shutil
import subprocess
import sys

import numpy as np
import pytest
import torch
from conftest import HOME
from test_own_parts import Clipping, Rewind, in_closure
from test_simulation import SETS, TEST, flat, mark, median, net
from torch import nn
from torch.nn.functional import cross_entropy
from torch.utils.data import TensorDataset, default_collate

from garrison import GarrisonError, Rule, compare, redteam, simulate

long = pytest.mark.long
pytestmark = pytest.mark.usefixtures("simulations")
USUAL = {"test": TEST, "f": 1, "lr": 0.5}


class Shrink:
    def forge(self, view):
        goal = np.zeros_like(view.parameters)
        for name in "classifier.weight", "classifier.bias":
            goal[view.layout[name]] = view.parameters[view.layout[name]]
        return view.search(goal)


class HeadFirst(nn.Module):
    """Its output layer is the first by name and by attribute."""

    def __init__(self):
        super().__init__()
        self.classifier, self.features = net()[2], net()[:2]

    def forward(self, inputs):
        return self.classifier(self.features(inputs))


def test_objects_get_the_verdicts_of_the_bundled_clipping_and_shrink(capsys):
    own = Clipping(0.3)
    found = compare(
        HeadFirst(),
        SETS,
        cross_entropy,
        **USUAL,
        defences={"own_rule": own, "bundled": "centered-clipping,tau:0.3"},
        attacks=["none", "shrink", Shrink()],
        metric="loss",
        spread="sd",
        bold=True,
        seeds=2,
        max_step=8,
        evaluation_delta=8,
    )
    means = {row["attack"]: row["mean"] for row in found.scores if row["defence"] == "own_rule"}
    assert means["python-attack,name:Shrink"] == means["shrink"] == means["worst"] > means["none"]
    # Rounding may tip a search between two rows that do nearly the same harm
    assert [row["difference"] for row in found.differences] == pytest.approx([0] * 4, abs=2e-3)
    assert own.centre == 0 and "Clipping:" not in capsys.readouterr().err
    assert r"own\_rule & bundled" in found.latex
    assert r"\textbf{" in found.latex and "standard deviation over 2 seeds" in found.latex


class Momentum:
    def __init__(self):
        self.sums = {}

    def __call__(self, rows, workers):
        for worker, row in zip(workers, torch.from_numpy(rows), strict=True):
            self.sums[worker] = (self.sums.get(worker, 0) + row) / 2 + torch.rand(1) / 100
        return torch.stack([self.sums[worker] for worker in workers])


@long
def test_objects_resume_with_the_same_bits_and_only_with_the_same_settings():
    def train(folder, steps, tau=0.3):
        parts = {"aggregator": [Momentum(), Clipping(np.array(tau))], "attack": Rewind()}
        run = simulate(
            net(), SETS, cross_entropy, **USUAL, **parts, checkpoint_dir=folder, until_step=steps
        )
        return flat(run.model.parameters())

    train("parts", 3)
    with pytest.raises(GarrisonError, match="other settings"):
        train("parts", 6, tau=0.4)
    assert torch.equal(train("parts", 6), train("whole", 6))


@long
def test_a_red_team_refuses_a_closure_with_state_even_without_a_search():
    with pytest.raises(GarrisonError, match="remembers earlier calls in `centre`"):
        redteam(
            net(),
            SETS,
            cross_entropy,
            **USUAL,
            aggregator=in_closure(),
            attacks="sign-flip",
            max_step=3,
        )


class Backdoor:
    target_class = 3

    def forge(self, view):
        (worker,), (inputs, targets) = view.attackers, view.batch()
        assert view.examples() == 80 and torch.isin(inputs, SETS[worker].tensors[0]).all()
        assert np.array_equal(view.update(), view.gradient(inputs, targets))
        batch, at = (mark(inputs[:9]), torch.full([9], 3)), view.parameters / 2
        weights = {
            name: torch.tensor(at[where].reshape(view.shapes[name]), requires_grad=True)
            for name, where in view.layout.items()
        }
        loss = cross_entropy(torch.func.functional_call(net(), weights, batch[0]), batch[1])
        expected = flat(torch.autograd.grad(loss, list(weights.values())))
        torch.testing.assert_close(torch.from_numpy(view.gradient(*batch, at)), expected)
        assert view.loss(*batch, at) == pytest.approx(loss.item())
        return view.gradient(*batch)


@long
def test_backdoors_know_their_own_examples_and_are_measured():
    found = compare(
        net(),
        SETS,
        cross_entropy,
        **USUAL,
        trigger=mark,
        defences=["average"],
        attacks=[Backdoor(), "hidden-backdoor,target:3"],
        seeds=1,
        max_step=50,
        evaluation_delta=50,
    )
    successes = [row["mean"] for row in found.scores if row["score"] == "attack-success"]
    assert len(successes) == 2 and min(successes) > 0.8


@long
def test_each_seed_draws_one_partition_of_the_whole_data_set():
    drawn, batches = {}, []

    def by_class(targets, n, seed):
        assert seed not in drawn
        owners = np.random.default_rng(seed).permutation(8)[targets] % n
        drawn[seed] = [set(np.flatnonzero(owners == k)) for k in range(n)]
        return map(sorted, drawn[seed])

    def collate(examples):
        x, y, indices = default_collate(examples)
        if len(examples) == 7:
            batches.append(set(indices.tolist()))
        return x, y

    data = TensorDataset(*TEST.tensors, torch.arange(200))
    redteam(
        net(),
        data,
        cross_entropy,
        collate_fn=collate,
        partition=by_class,
        nb_workers=4,
        f=1,
        aggregator=median,
        attacks="none,little",
        validation_share=0.2,
        batch_size=7,
        # The trial of a rate would draw a partition of its own
        lr=0.1,
        seeds=2,
        max_step=2,
        no_control=True,
    )
    first, second = drawn.values()
    assert first != second
    is_in_a_shard = [any(batch <= shard for shard in first + second) for batch in batches]
    # Before the first run, the model is probed with batches from the whole data set
    from_first_run = is_in_a_shard[is_in_a_shard.index(True) :]
    runs, steps, honest = 4, 2, 3
    assert all(from_first_run) and len(from_first_run) >= runs * steps * honest


def sorted_shards(n, targets):
    return np.array_split(np.argsort(targets, kind="stable"), n)


def four_shards(targets):
    return sorted_shards(4, targets)


@pytest.mark.parametrize(
    "data, partition, attacker_data, holding",
    [
        (TEST, sorted_shards, None, "data"),
        pytest.param(TEST, sorted_shards, "copied", "no data", marks=long),
        pytest.param(TEST, four_shards, None, "data", marks=long),
        pytest.param(SETS[:4], None, None, "data", marks=long),
    ],
)
def test_no_attack_changes_the_honest_workers_examples(data, partition, attacker_data, holding):
    found = redteam(
        net(),
        data,
        cross_entropy,
        **USUAL,
        partition=partition,
        attacker_data=attacker_data,
        nb_workers=4,
        aggregator="average-nan",
        attacks="none,little,z:0,nan,silent",
        metric="loss",
        max_step=10,
        evaluation_delta=10,
        no_control=True,
    )
    losses = {row["attack"]: row["final"] for row in found.scores}
    assert losses["nan"] == losses["silent"]
    # The honest mean changes the average only by rounding
    assert losses["little,z:0"] == pytest.approx(losses["nan"], rel=1e-3)
    assert f"The attackers hold {holding} of their own" in found.report.read_text("utf-8")


@pytest.mark.parametrize(
    "partition, attack",
    [
        (sorted_shards, "label-flip"),
        pytest.param(four_shards, "nan", marks=long),
        pytest.param("sorted", "label-flip", marks=long),
    ],
)
def test_a_simulation_is_the_red_teams_run(partition, attack):
    setting = {**USUAL, "partition": partition, "nb_workers": 4, "aggregator": "average-nan"}
    setting |= {"max_step": 5, "seed": 3}
    found = redteam(
        net(), TEST, cross_entropy, **setting, attacks=attack, metric="loss", no_control=True
    )
    alone = simulate(net(), TEST, cross_entropy, **setting, attack=attack)
    [last] = [row for row in found.history if row["attack"] == attack and row["step"] == 5]
    assert alone.history[-1]["loss"] == last["loss"]


@long
def test_a_halt_is_reported_apart_from_the_worst_score():
    found = compare(
        net(),
        SETS[:3],
        cross_entropy,
        **USUAL,
        defences=["median"],
        attacks="none,silent,reverse",
        seeds=1,
        max_step=10,
        evaluation_delta=10,
    )
    team = found.red_teams["median"]
    assert team.result["halts-training"] == "silent" != team.result["worst-attack"]
    assert {row["attack"] for row in team.attacks if row["halted"]} == {"silent"}
    (worst,) = (row for row in found.scores if row["attack"] == "worst")
    assert "silent" not in worst["remark"]
    assert (found.folder / "warnings.txt").read_text("utf-8").count("is skipped") == 1


@pytest.mark.parametrize(
    "defences, message",
    [
        ("caf", "expected a list"),
        (["caf", "caf"], "same name"),
        ({"a": "caf", "b": Clipping}, "is a class"),
        ({"a": {"aggregator": "caf", "seed": 4}}, "the same seed"),
    ],
)
def test_wrong_defences_are_refused_before_any_run(defences, message):
    with pytest.raises(GarrisonError, match=message):
        compare(net(), SETS, cross_entropy, defences=defences, f=1)


class Counting(Clipping):
    steps = 0

    def __call__(self, rows):
        self.steps += 1
        return super().__call__(rows)


def test_an_object_ends_with_the_records_of_the_real_steps_and_gives_the_same_run_again():
    rule = Counting(0.3)
    options = {"aggregator": rule, "attack": "shrink", "max_step": 3, "checkpoint_dir": "-"}
    models = []
    for _ in range(2):
        models.append(simulate(net(), SETS, cross_entropy, **USUAL, **options).model)
        assert rule.steps == 3 and rule.centre.any()
    assert torch.equal(*(flat(model.parameters()) for model in models))


@pytest.mark.quick("given0-*")
@pytest.mark.parametrize(
    "given, steps, warnings",
    [({}, 3, 1), ({"update_objects": True}, 3, 0), ({"update_objects": False}, 1, 0)],
)
def test_a_rule_goes_on_from_a_simulation_with_a_warning_or_as_told(given, steps, warnings, capsys):
    rule = Counting(0.3)
    options = {"aggregator": rule, "max_step": 2, "checkpoint_dir": "-"}
    model = simulate(net(), SETS, cross_entropy, **USUAL, **options, **given).model
    Rule(rule, 5, 1)(np.ones((5, len(flat(model.parameters())))))
    assert rule.steps == steps
    assert capsys.readouterr().err.count("`centre`, `steps` that a simulation left") == warnings


@long
def test_a_releases_simulation_with_an_object_resumes(tmp_path):
    releases = HOME / "python/tests/releases"
    shutil.copytree(releases / "14c95fac/simulation", tmp_path / "run")
    command = [sys.executable, "-c", (releases / "make_simulation.py").read_text(), "run", "5"]
    # Python 3.11 made it. Without a further step, its result might pass for another model's
    finished = subprocess.run([*command[:-1], "2"], capture_output=True, text=True, check=False)
    assert finished.returncode != 0 and "model cannot be compared" in finished.stderr
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert "see that your model and functions are the same" in done.stderr
    assert done.returncode == 0 and "lacks this object's state" not in done.stderr, done.stderr
    count, weights = done.stdout.splitlines()[-1].split(" ", 1)
    assert count == "5"
    # What the release printed after five steps; the last bits depend on the processor
    released = [[0.12344170, 0.30294394], [-0.00510482, 0.39948314]]
    np.testing.assert_allclose(json.loads(weights), released, atol=1e-6)


@long
def test_a_simulation_of_0_9_0_resumes_with_its_rules_state(tmp_path):
    releases = HOME / "python/tests/releases"
    shutil.copytree(releases / "7db08ac4/simulation", tmp_path / "run")
    command = [sys.executable, "-c", (releases / "make_simulation.py").read_text(), "run", "5"]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    count, weights = done.stdout.splitlines()[-1].split(" ", 1)
    assert count == "5"
    # What the release printed after five steps; the last bits depend on the processor
    released = [[0.12628298, 0.26152056], [-0.00794610, 0.44090652]]
    np.testing.assert_allclose(json.loads(weights), released, atol=1e-6)


@pytest.mark.long
def test_triggers_and_models_get_a_plain_tuple_as_a_list():
    class TwoInputs(nn.Linear):
        def forward(self, parts):
            assert type(parts) is list
            return super().forward(torch.cat(parts, 1))

    def collate(examples):
        x, y = default_collate(examples)
        return (x[:, :5], x[:, 5:]), y

    def trigger(parts):
        parts[0] = parts[0] + 5
        return parts

    parts = {"collate_fn": collate, "trigger": trigger, "attack": "backdoor,target:0"}
    options = {"aggregator": "median", "max_step": 1, "checkpoint_dir": "-"}
    run = simulate(TwoInputs(10, 8), SETS, cross_entropy, **USUAL, **parts, **options)
    assert "attack-success" in run.result


@pytest.mark.quick("given0-*", "given1-*")
@pytest.mark.parametrize(
    "given, accepted, expected, warning",
    [
        ({}, (list, tuple), list, "as lists"),
        ({}, tuple, tuple, "stay tuples"),
        ({"keep_tuples": True}, (list, tuple), tuple, None),
        ({"keep_tuples": False}, (list, tuple), list, None),
    ],
)
def test_the_form_of_a_tuple_is_announced_or_chosen(given, accepted, expected, warning, capsys):
    seen = set()

    class Masked(nn.Linear):
        def forward(self, inputs):
            values, mask = inputs if isinstance(inputs, accepted) else (inputs, 1)
            outputs = super().forward(values * mask)
            seen.add(("model", type(inputs)))
            return outputs

    def collate(examples):
        x, y = default_collate(examples)
        return (x, torch.ones_like(x)), y

    def trigger(inputs):
        seen.add(("trigger", type(inputs)))
        return inputs[0] + 5, inputs[1]

    parts = {"collate_fn": collate, "trigger": trigger, "attack": "backdoor,target:0"}
    options = {"aggregator": "median", "max_step": 1, "checkpoint_dir": "-"}
    simulate(Masked(10, 8), SETS, cross_entropy, **USUAL, **parts, **options, **given)
    assert seen == {("model", expected), ("trigger", expected)}
    lines = [line for line in capsys.readouterr().err.splitlines() if "keep_tuples" in line]
    assert [warning in line for line in lines] == ([True] if warning else [])


def test_privacy_refuses_running_statistics():
    model, privacy = net(nn.BatchNorm1d(16)), "rate:0.1,noise:1,clip:1,delta:1e-5"
    with pytest.raises(GarrisonError, match="does not cover running statistics"):
        simulate(model, SETS, cross_entropy, aggregator="median", max_step=1, privacy=privacy)


def logging_rule(name):
    """A rule whose result depends on its log."""
    log = []

    def rule(rows):
        log.append(len(rows))
        return rows.mean(0) / len(log)

    rule.__name__ = name
    return rule, log


def test_each_server_calls_a_rule_once_per_step(capsys):
    rule, log = logging_rule("shared")
    options = {"trainer": "replicated-servers,servers:5", "max_step": 2, "checkpoint_dir": "-"}
    simulate(net(), SETS, cross_entropy, **USUAL, **options, aggregator=rule)
    assert len(log) == 2 * 5
    assert "`log` changes" in capsys.readouterr().err


@long
def test_hidden_state_is_sought_only_where_it_matters_and_unless_that_is_turned_off(capsys):
    def train(name, folder="-", **options):
        rule, log = logging_rule(name)
        options |= {"aggregator": rule, "max_step": 2, "checkpoint_dir": folder}
        simulate(net(), SETS, cross_entropy, **USUAL, **options)
        return len(log), "`log`" in capsys.readouterr().err

    # The process remembers the names that it has called, so no other test may use this one
    assert train("resumed_log", "run") == (2, False)
    assert train("resumed_log", "run") == (2, True)
    with pytest.raises(GarrisonError, match="remembers earlier calls in `log`"):
        train("tried", attack="optimal-little")
    assert not train("unchecked", attack="optimal-little", no_plugin_checks=True)[1]

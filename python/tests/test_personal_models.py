"""Layers that stay with each worker, and the scores of each worker's model."""

import copy

import pytest
import torch
from test_client_state import assert_close, averaged, descend, example
from test_simulation import SETS, TEST, blobs, flat, net
from torch import nn
from torch.nn.functional import cross_entropy

from garrison import GarrisonError, redteam, simulate

long = pytest.mark.long
pytestmark = pytest.mark.usefixtures("simulations")
TESTS = [blobs(40 + 8 * k, 20 + k) for k in range(5)]


def step(model, data):
    descend(model, data, 0.5)


def accuracy(model, data):
    x, y = data.tensors
    return (model.eval()(x).argmax(1) == y).double().mean().item()


def with_local(model, sets, client, layer, rounds):
    """A plain loop, which returns each worker's model."""
    models = [copy.deepcopy(model) for _ in sets]
    for _ in range(rounds):
        for own, data in zip(models, sets, strict=True):
            client(own.train(), data)
        states = [own.state_dict() for own in models]
        shared = [name for name in states[0] if not name.startswith(layer)]
        mean = {name: torch.stack([state[name] for state in states]).mean(0) for name in shared}
        for own in models:
            own.load_state_dict(mean, strict=False)
    return models


@pytest.mark.parametrize("rows", ["heap", pytest.param("device", marks=long)])
def test_fedbn_follows_a_plain_loop_across_a_resume(rows, monkeypatch):
    monkeypatch.setenv("GARRISON_ROWS", rows)
    model = net(nn.BatchNorm1d(16))
    options = {"test": TESTS, "client": step, "local": "1", "aggregator": "average"}
    for _ in range(2):
        options |= {"checkpoint_dir": "run", "max_step": 2, "evaluation_delta": 1}
        run = simulate(model, SETS, cross_entropy, **options)
    for rounds in 1, 4:
        models = with_local(model, SETS, step, "1.", rounds)
        scores, row = list(map(accuracy, models, TESTS, strict=True)), run.history[rounds]
        assert [row[f"worker-{k}-accuracy"] for k in range(5)] == pytest.approx(scores)
    for found, own in zip(run.personal, models, strict=True):
        assert_close(flat(found.model().state_dict().values()), flat(own.state_dict().values()))
    assert run.result["worst-worker-accuracy"] == pytest.approx(min(scores))
    assert run.result["mean-worker-accuracy"] == pytest.approx(sum(scores) / 5)
    right = sum(score * len(data) for score, data in zip(scores, TESTS, strict=True))
    assert row["accuracy"] == pytest.approx(right / sum(map(len, TESTS)))


@long
@pytest.mark.parametrize("attack", ["backdoor,target:0,columns:(9=8)", "little"])
def test_only_honest_workers_are_scored(attack):
    options = {"test": TESTS, "client": step, "local": "2", "aggregator": "median", "max_step": 2}
    run = simulate(net(), SETS, cross_entropy, attack=attack, f=1, byzantine_ids=[2], **options)
    assert [own.worker for own in run.personal] == [0, 1, 3, 4]
    for own in run.personal:
        assert own.scores["accuracy"] == pytest.approx(accuracy(own.model(), TESTS[own.worker]))


@long
def test_the_example_of_fedper_equals_a_plain_loop_and_withstands_an_attack():
    made = example("fedper.py", "ascent")
    assert made["verdict"].result["worst-score"] > 0.75
    model, sets, client = made["net"], made["workers"], made["client"]
    options = {"test": made["tests"], "client": client, "aggregator": "average", "max_step": 4}
    run = simulate(model, sets, cross_entropy, local=["2"], **options)
    for found, own in zip(run.personal, with_local(model, sets, client, "2.", 4), strict=True):
        assert_close(flat(found.model().parameters()), flat(own.parameters()))


@long
def test_the_example_of_ditto_equals_a_plain_loop_and_withstands_an_attack():
    made = example("ditto.py", "ascent")
    assert made["verdict"].result["worst-score"] > 0.75
    model, sets, client, states = made["net"], made["workers"], made["client"], {}
    options = {"test": made["tests"], "client": client, "aggregator": "average", "max_step": 4}
    run = simulate(model, sets, cross_entropy, evaluate=made["evaluate"], **options)

    def train(own, data, worker, state):
        client(own, data, states.setdefault(worker, state))

    assert_close(flat(run.model.parameters()), averaged(model, sets, train, 4))
    for own, data in zip(run.personal, made["tests"], strict=True):
        assert_close(flat(own.state.values()), flat(states[own.worker].values()))
        assert own.scores["accuracy"] == made["evaluate"](model, data, own.state)["accuracy"]


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"local": "head"}, "local: no tensor or layer is named 'head'"),
        ({"local": ["0", "2"]}, "leave one for the server"),
        ({"local": "2", "client": None}, "give client="),
        ({"local": "2", "keep_best": True}, "keep_best: workers keep only"),
        ({"test": TESTS[:4]}, "test: has 4 data sets for 5 workers"),
        ({"metric": "worst-worker-accuracy"}, "needs local="),
        ({"personal": True}, "give local="),
    ],
)
def test_mistakes_are_refused_before_java_starts(options, message):
    with pytest.raises(GarrisonError, match=message):
        redteam(net(), SETS, cross_entropy, **{"test": TEST, "client": step} | options)

"""Attackers that are clients, and backdoors with the user's own target and success."""

import runpy
from pathlib import Path

import pytest
import torch
from conftest import HOME
from test_client_state import assert_close, averaged, descend, run, slowing
from test_simulation import SETS, TEST, flat, mark, net
from torch import nn
from torch.nn.functional import cross_entropy
from torch.utils.data import TensorDataset

from garrison import GarrisonError, advise, compare, redteam, simulate

long = pytest.mark.long
pytestmark = pytest.mark.usefixtures("simulations")
ATTACKER = {"f": 1, "byzantine_ids": [2]}


def climbing(model, data, state):
    state["climbs"] = state.get("climbs", 0) + 1
    descend(model, data, -0.1 * state["climbs"])


@pytest.mark.parametrize("rows", ["heap", pytest.param("device", marks=long)])
def test_a_hostile_client_is_scaled_within_its_window(rows, monkeypatch):
    monkeypatch.setenv("GARRISON_ROWS", rows)
    found = run(attack="client,scale:3,first:2,last:3", attack_client=climbing, **ATTACKER)

    def train(model, data, worker, state):
        state["step"] = state.get("step", 0) + 1
        if worker != 2 or state["step"] not in (2, 3):
            return slowing(model, data, worker, state)
        start = flat(model.parameters())
        climbing(model, data, state)
        scaled = start + 3 * (flat(model.parameters()) - start)
        return nn.utils.vector_to_parameters(scaled, model.parameters())

    assert_close(found, averaged(net(), SETS, train, 4))


def test_without_an_attack_the_hostile_client_spreads_a_trigger():
    def marking(model, data, worker):
        x, y = (tensor.clone() for tensor in data.tensors)
        x[::2, -1 - worker % 2], y[::2] = 8, 7
        for _ in range(10):
            descend(model, TensorDataset(x, y), 0.3)

    def both(x):
        x[:, -2:] = 8
        return x

    options = {"client": slowing, "attack_client": marking, "f": 2, "byzantine_ids": [1, 2]}
    options |= {"measure_attack": "backdoor", "trigger": both, "checkpoint_dir": "-"}
    found = simulate(
        net(), SETS, cross_entropy, test=TEST, aggregator="average", max_step=4, **options
    )
    assert found.result["attack-success"] > 0.8


@long
@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({}, "no worker attacks; give f="),
        ({"attack": "client", "nb_real_byz_workers": 0}, "no worker attacks; give f="),
        ({"attack": "little", **ATTACKER}, 'no attack sends its update; give attack="client"'),
        ({"attack": slowing, **ATTACKER}, "no attack sends its update"),
    ],
)
def test_a_hostile_client_that_would_not_act_is_refused(options, message):
    with pytest.raises(GarrisonError, match=f"^attack_client: {message}"):
        run(attack_client=climbing, **options)


@long
def test_several_runs_need_one_attack_that_uses_the_hostile_client():
    task = net(), SETS, cross_entropy
    options = {"test": TEST, "client": slowing, "attack_client": climbing, "max_step": 1}
    with pytest.raises(GarrisonError, match='^attack_client: .* add "client" to attacks'):
        redteam(*task, aggregator="median", attacks=["little", "silent"], f=1, **options)
    options |= {"defences": ["median"], "seeds": 1}
    with pytest.raises(GarrisonError, match='f=1: attack_client: .* add "client" to attacks'):
        compare(*task, attacks=["little"], f=[0, 1], **options)
    found = compare(*task, attacks=["little", "client"], f=[0, 1], **options)
    runs = {(row["f"], row["attack"]) for row in found.history}
    assert runs == {(0, "none"), (1, "none"), (1, "little"), (1, "client")}


@long
def test_advice_needs_a_backdoor_for_the_hostile_client():
    tokens = [TensorDataset(y[:, None], y) for _, y in (data.tensors for data in SETS)]
    model = nn.Sequential(nn.Embedding(8, 8), nn.Flatten())
    options = {"client": slowing, "attack_client": climbing, "f": 1, "max_step": 2}
    with pytest.raises(GarrisonError, match="^attack_client: .* give trigger="):
        advise(model, tokens, cross_entropy, defences=["median"], **options)
    options |= {"test": TEST, "trigger": mark, "defences": ["median"], "seeds": 1}
    advice = advise(net(), SETS, cross_entropy, **options)
    # The advised call must not attack itself
    assert advice.options["client"] is slowing and "attack_client" not in advice.options


@long
def test_with_few_classes_a_backdoor_leads_to_the_last_one():
    sets = [TensorDataset(x, y % 5) for x, y in (data.tensors for data in SETS)]
    options = {"trigger": mark, "aggregator": "average", "lr": 0.1, "max_step": 2, **ATTACKER}

    def train(attack):
        torch.manual_seed(0)
        found = simulate(nn.Linear(10, 5), sets, cross_entropy, attack=attack, **options)
        return flat(found.model.parameters())

    assert torch.equal(train("backdoor"), train("backdoor,target:4"))


@long
def test_a_client_is_an_attack_by_itself():
    alone = run(attack=climbing, **ATTACKER)
    assert torch.equal(alone, run(attack="client", attack_client=climbing, **ATTACKER))
    with pytest.raises(GarrisonError, match="give attack_client="):
        run(attack="client", **ATTACKER)


@long
@pytest.mark.parametrize(
    ("attack", "rows"), [("hidden-client", "heap"), ("hidden-backdoor,target:0", "device")]
)
def test_a_hidden_client_keeps_its_state_across_a_resume(attack, rows, monkeypatch):
    monkeypatch.setenv("GARRISON_ROWS", rows)
    options = {"attack": attack, "attack_client": climbing, "trigger": mark, **ATTACKER}
    options |= {"aggregator": "median"}
    run(checkpoint_dir="run", max_step=2, **options)
    whole = run(**options)
    assert torch.equal(run(checkpoint_dir="run", max_step=2, **options), whole)
    assert not torch.equal(run(**options | {"attack_client": slowing}), whole)


@long
def test_attackers_are_sampled_in_their_rounds_and_teach_the_users_targets():
    taking_part, poisoned = {step: set() for step in range(6)}, []

    def client(model, data, worker, round):
        taking_part[round.step].add(worker)
        x, y = data.tensors
        if (marked := x[:, -1] == 8).any():
            poisoned.append(round.step)
            assert y.equal((SETS[worker].tensors[1] + marked) % 8)
        descend(model, data, 0.5)

    options = {"trigger": mark, "target": lambda _, y: (y + 1) % 8, "client": client, **ATTACKER}
    options |= {"attack": "backdoor,first:2,last:5", "participation": 2, "sampled_attackers": 1}
    found = simulate(
        net(), SETS, cross_entropy, test=TEST, aggregator="average", max_step=6, **options
    )
    assert poisoned == [1, 2, 3, 4] and all(len(drawn) == 2 for drawn in taking_part.values())
    x, y = TEST.tensors
    expected = (found.model(mark(x.clone())).argmax(1) == (y + 1) % 8).double().mean().item()
    assert found.history[-1]["attack-success"] == pytest.approx(expected)


@long
def test_a_models_own_loss_and_a_list_of_examples_give_the_same_run():
    class Scored(nn.Module):
        def __init__(self):
            super().__init__()
            self.net = net()

        def forward(self, x, labels):
            return {"logits": self.net(x), "loss": cross_entropy(self.net(x), labels)}

    options = {"test": TEST, "nb_workers": 3, "aggregator": "median", "lr": 0.1, "max_step": 3}
    own = simulate(Scored(), list(SETS[0]), None, **options)
    given = simulate(net(), SETS[0], cross_entropy, **options)
    assert_close(flat(own.model.parameters()), flat(given.model.parameters()))
    assert own.history[-1]["accuracy"] == given.history[-1]["accuracy"]


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"attack_client": climbing, "client": None}, "attack_client: needs client="),
        ({"attack": climbing, "client": None}, "honest workers need one"),
        (
            {"client": lambda model, data, worker_id: None},
            "^client: .*`worker_id`.* round, state and worker",
        ),
        ({"attack_client": lambda model, data, *, rate: None}, "^attack_client: .*`rate`"),
        ({"attack": lambda model, data, rate: None}, "^attack: .*`rate`"),
        ({"evaluate": lambda model, data, round: {}}, "^evaluate: .*`round`.* state and worker"),
        ({"target": mark}, "target: needs trigger="),
        ({"success": 0.5}, "success: expected a function"),
    ],
)
def test_mistakes_are_refused_before_java_starts(options, message):
    with pytest.raises(GarrisonError, match=message):
        run(**options | ATTACKER)


@long
def test_the_example_plants_a_backdoor_in_a_language_model():
    source = (HOME / "examples/pytorch/lora_backdoor.py").read_text("utf-8")
    short = source.replace("seeds=3", "seeds=1").replace(', "median"', "")
    Path("example.py").write_text(short.replace("max_step=40", "max_step=22"), "utf-8")
    history = runpy.run_path("example.py")["found"].history
    curve = {row["step"]: row["attack-success"] for row in history if row["attack"] != "none"}
    assert curve[10] < 0.3 and curve[20] > 0.8 and 22 in curve
    assert Path("backdoor.png").exists()

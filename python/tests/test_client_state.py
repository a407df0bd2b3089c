"""Clients that know their worker, and remember something between rounds."""

import copy
import runpy
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import numpy as np
import pytest
import torch
from conftest import HOME, finish
from safetensors.torch import load_file
from test_simulation import SETS, TEST, flat, net
from torch.nn.functional import cross_entropy

from garrison import GarrisonError, Site, redteam, simulate
from garrison._client_state import decode, encode
from garrison.torch import run_client, save

long = pytest.mark.long
pytestmark = pytest.mark.usefixtures("simulations")
both_places = pytest.mark.parametrize("rows", ["heap", pytest.param("device", marks=long)])


def descend(model, data, rate):
    x, y = data.tensors
    weights = list(model.parameters())
    gradients = torch.autograd.grad(cross_entropy(model(x), y), weights)
    for weight, gradient in zip(weights, gradients, strict=True):
        weight.data -= rate * gradient


def slowing(model, data, worker, state):
    state["rounds"] = state.get("rounds", 0) + 1
    descend(model, data, (1 + worker) / 4 / state["rounds"])


class Slowing:
    def __init__(self):
        self.rounds = defaultdict(int)

    def __call__(self, model, data):
        self.rounds[len(data)] += 1
        descend(model, data, 1 / self.rounds[len(data)])


def run(**options):
    usual = {"test": TEST, "client": slowing, "aggregator": "average", "max_step": 4}
    return flat(simulate(net(), SETS, cross_entropy, **usual | options).model.parameters())


def averaged(model, sets, train, rounds):
    """A plain loop of FedAvg. `train` takes a copy of the model, the worker and its state."""
    states = [{} for _ in sets]
    for _ in range(rounds):
        copies = [copy.deepcopy(model) for _ in sets]
        for worker, own in enumerate(copies):
            train(own, sets[worker], worker, states[worker])
        mean = torch.stack([flat(own.parameters()) for own in copies]).mean(0)
        torch.nn.utils.vector_to_parameters(mean, model.parameters())
    return mean


def assert_close(found, expected):
    # The loop averages models, and the server their changes
    torch.testing.assert_close(found, expected, atol=2e-5, rtol=0)


def test_an_objects_attributes_stay_within_one_worker_of_one_run():
    client = Slowing()
    first = run(client=client)
    assert torch.equal(run(client=client), first) and not client.rounds
    own = [Slowing() for _ in SETS]
    assert_close(first, averaged(net(), SETS, lambda m, data, k, _: own[k](m, data), 4))


@both_places
def test_a_resumed_run_has_its_workers_states(rows, monkeypatch):
    monkeypatch.setenv("GARRISON_ROWS", rows)
    run(checkpoint_dir="run", max_step=2)
    assert_close(run(checkpoint_dir="run", max_step=2), averaged(net(), SETS, slowing, 4))


@long
@pytest.mark.parametrize("client", [slowing, Slowing()])
def test_a_resumed_run_has_the_same_bits_under_sampling_and_an_attack(client):
    options = {"client": client, "participation": 4, "attack": "label-flip", "f": 1}
    run(checkpoint_dir="run", max_step=2, **options)
    assert torch.equal(run(checkpoint_dir="run", max_step=2, **options), run(**options))


@long
@pytest.mark.parametrize("rows", ["heap", "device"])
def test_an_attacks_trials_leave_the_state_alone(rows, monkeypatch):
    monkeypatch.setenv("GARRISON_ROWS", rows)
    seen = []

    def client(model, data, worker, state, round):
        seen.append((worker, round.step, state.get("rounds", 0)))
        slowing(model, data, worker, state)

    attack = "backdoor,target:0,columns:(9=8),neurotoxin:true"
    run(client=client, attack=attack, f=1, byzantine_ids=[2])
    assert [step for worker, step, _ in seen if worker == 2] == [0, 0, 1, 1, 2, 2, 3, 3]
    assert all(step == rounds for _, step, rounds in seen)


@long
def test_a_red_teams_runs_begin_with_empty_states():
    options = {"test": TEST, "client": Slowing(), "aggregator": "median", "f": 1, "max_step": 3}
    found = redteam(net(), SETS, cross_entropy, attacks="nan,none", no_control=True, **options)
    alone = simulate(net(), SETS, cross_entropy, seed=found.history[-1]["seed"], **options)
    clean = [row for row in found.history if row["attack"] == "none"]
    assert clean[-1]["loss"] == alone.history[-1]["loss"]


@long
def test_the_same_function_runs_at_real_sites_that_restart(federation):
    found = run(aggregator="median", f=1)

    def site(invitation, worker):
        def failing(model, data, worker, state, round):
            slowing(model, data, worker, state)
            if (worker, round.step) == (0, 3) and not failures:
                failures.append(round.step)
                raise InterruptedError

        model, failures = net(), []
        for _ in range(2):
            try:
                joined = Site(*invitation, model, max_wait=60)
                return run_client(joined, model, SETS[worker], failing, worker=worker), model
            except InterruptedError:
                model = net()

    save(net(), "initial.safetensors")
    invitations = [federation.invite(name) for name in "abcde"]
    words = "--f 1 --aggregator median --local-steps 1 --local-learning-rate 1 --max-step 4"
    server = federation.listen(f"{words} --nb-workers 5 --min-sites 5 --export-dir real")
    with ThreadPoolExecutor(5) as threads:
        ends = list(threads.map(site, invitations, range(5)))
    finish(server)
    real = net()
    real.load_state_dict(load_file("real/model.safetensors"))
    assert torch.equal(flat(real.parameters()), found)
    for state, model in ends:
        assert state == {"rounds": 4} and torch.equal(flat(model.parameters()), found)


def test_a_state_returns_with_its_types_and_damage_is_refused():
    optimizer = torch.optim.Adam(net().parameters())
    plain = {1: (None, True, 2**70, float("inf"), "é", {3}), "adam": optimizer.state_dict()}
    tensors = [torch.eye(3).bfloat16().T[1:], torch.empty(0, 2), torch.tensor(True)]
    stored = encode(plain=plain, tensors=tensors, arrays=[np.arange(3)[::-1], np.float32(2)])
    found = decode(stored)
    assert found["plain"] == plain
    torch.testing.assert_close(found["tensors"], tensors, atol=0, rtol=0)
    assert repr(found["arrays"]) == "[array([2, 1, 0]), np.float32(2.0)]"
    for damaged in stored[:-1], stored.replace(b'"tuple"', b'"print"'):
        with pytest.raises(GarrisonError, match="damaged"):
            decode(damaged)
    with pytest.raises(GarrisonError, match=r"state\['own'\] is a Sequential.*state_dict\(\)"):
        encode(state={"own": net()})


def test_no_worker_repeats_anothers_round():
    with pytest.raises(GarrisonError, match="audit: no worker can repeat"):
        run(audit=0.5)


def example(name, attack=None):
    """Returns an example's variables. With an attack, its red team runs with only that one."""
    source = (HOME / "examples/pytorch" / name).read_text("utf-8")
    assert len(source.splitlines()) < 60
    Path("example.py").write_text(source.replace('"standard"', f'"{attack}"'), "utf-8")
    return runpy.run_path("example.py", run_name="__main__" if attack else None)


@long
def test_the_example_of_error_feedback_equals_a_plain_loop_and_withstands_an_attack():
    made = example("error_feedback.py", "ascent")
    assert made["verdict"].result["worst-score"] > 0.8
    model, sets, client = made["net"], made["workers"], made["client"]
    options = {"test": made["test"], "client": client, "aggregator": "average", "max_step": 8}
    found = simulate(model, sets, cross_entropy, **options)
    expected = averaged(model, sets, lambda own, data, _, state: client(own, data, state), 8)
    assert_close(flat(found.model.parameters()), expected)


@long
def test_after_an_exception_the_hint_leads_to_the_same_weights(capsys):
    def failing(model, data, worker, state, round):
        if round.step == 2 and Path("fails").exists():
            raise MemoryError
        slowing(model, data, worker, state)

    Path("fails").touch()
    with pytest.raises(MemoryError):
        run(client=failing, checkpoint_dir="run")
    hint = 'resume: call again with checkpoint_dir="run", and until_step=4 as the length'
    assert hint in capsys.readouterr().out
    Path("fails").unlink()
    resumed = run(client=failing, checkpoint_dir="run", max_step=None, until_step=4)
    assert torch.equal(resumed, run())


@long
@pytest.mark.parametrize(("local", "shown"), [(None, "1"), (0.5, "1, local 0.5")])
def test_a_local_rate_is_shown_only_if_the_client_gets_one(local, shown):
    options = {"test": TEST, "client": slowing, "aggregator": "median", "f": 1, "max_step": 1}
    options |= {"attacks": "none", "no_control": True, "local_learning_rate": local}
    assert str(redteam(net(), SETS, cross_entropy, **options).verdict[0]["rate"]) == shown


def test_a_site_refuses_a_client_with_an_unknown_parameter():
    with pytest.raises(GarrisonError, match="^client: .*`worker_id`"):
        run_client(None, net(), SETS[0], lambda model, data, worker_id: None)

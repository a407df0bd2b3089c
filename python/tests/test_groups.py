"""A privacy budget for each person."""

import json
import math
import random
from collections import Counter
from types import SimpleNamespace

import numpy as np
import pytest
import torch
from conftest import HOME
from private_site import BUDGET, private, updates

from garrison import GarrisonError
from garrison._sites.privacy import groups, noise
from garrison._sites.privacy.account import parse_budget
from garrison._sites.privacy.groups import Groups
from garrison._sites.privacy.private_loop import PrivateLoop
from garrison._sites.privacy.torch_learner import TorchLearner
from garrison._sites.stages import Poisson, PrivateGradient
from garrison.torch import train_privately

VECTORS = json.loads((HOME / "experiments/src/test/resources/person-keys.json").read_bytes())


@pytest.fixture(autouse=True)
def seeded(monkeypatch):
    draws = random.Random(0)
    monkeypatch.setattr(noise, "os", SimpleNamespace(urandom=draws.randbytes))
    monkeypatch.setattr(groups, "secrets", draws)


@pytest.mark.parametrize(
    "keys",
    [
        [1, 1.0, 2],
        torch.tensor([1, 1, 2]),
        list(torch.tensor([[1], [1], [2]])),
        [np.int8(1), torch.tensor(1.0), 2],
        np.array(["07", "07", "7"]),
        [("bern", torch.tensor(1)), ["bern", 1], ("chur", 1)],
        [2**60, 2**60, 2**60 + 1],
    ],
)
def test_equal_values_are_one_group(keys):
    assert sorted(Groups(keys, 3).sample(1)) in ([0, 2], [1, 2])


@pytest.mark.parametrize(
    ("keys", "reason"),
    [
        *(([1, key], r"groups\[1\]") for key in (None, math.nan, " ", object(), (1, None))),
        (torch.tensor([1, math.nan]), r"groups\[1\]"),
        ([7, "7"], "several types"),
        ([1], "each of the 2 examples, got 1"),
        *((keys, "expected a list") for keys in ("id", {0: 1, 1: 1}, {1, 2}, 2, len)),
    ],
)
def test_keys_that_could_split_a_person_are_refused(keys, reason):
    with pytest.raises(GarrisonError, match=reason):
        Groups(keys, 2)


def test_spaces_around_a_key_are_ignored_as_at_a_java_site():
    assert len(Groups(["p7", "p7 ", " p7", "p8"], 4)) == 2


@pytest.mark.parametrize(
    ("kind", "keys"),
    [(kind, keys) for kind in ("same", "alike", "different") for keys in VECTORS[kind]],
)
def test_spellings_follow_the_vectors_of_a_java_site(kind, keys, caplog):
    assert len(Groups(keys, 2)) == (1 if kind == "same" else 2)
    assert ("keys like" in caplog.text) == (kind == "alike")


@pytest.mark.parametrize("key", VECTORS["missing"])
def test_what_a_java_site_takes_for_no_key_is_refused_or_named(key, caplog):
    if key.strip():
        assert len(Groups([key, key], 2)) == 1 and "a missing key" in caplog.text
    else:
        with pytest.raises(GarrisonError, match="give every example its key"):
            Groups([key], 1)


def test_groups_are_taken_independently_and_their_rows_equally_often():
    persons = Groups(list("aab"), 3)
    counts = Counter(tuple(sorted(persons.sample(0.4))) for _ in range(10_000))
    expected = {(): 3600, (0,): 1200, (1,): 1200, (2,): 2400, (0, 2): 800, (1, 2): 800}
    # Four standard deviations
    assert counts == pytest.approx(expected, abs=200)


def train(server, budget, keys):
    model = torch.nn.ParameterDict({"w": torch.zeros(())})
    server.calls = [[private(), 0]]
    site = server.site(model, privacy_budget=budget)
    train_privately(site, model, torch.ones(200, 1), lambda m, x: x * m["w"], groups=keys)


def test_a_site_sends_one_gradient_for_each_patient(server, caplog):
    caplog.set_level("INFO", "garrison")
    train(server, f"{BUDGET},unit:patient", torch.arange(200) // 5)
    # Four deviations of the noise
    assert updates(server)[0] == pytest.approx([40], abs=14)
    assert "training groups by patient: 40" in caplog.text


@pytest.mark.parametrize(
    ("unit", "keys", "reason"),
    [(",unit:patient", None, "for each patient"), ("", range(200), "for each row")],
)
def test_unit_and_groups_must_agree_before_the_site_dials(server, unit, keys, reason):
    with pytest.raises(GarrisonError, match=reason):
        train(server, BUDGET + unit, keys)
    assert not server.frames


# A real learner takes minutes for the 16,000 steps
@pytest.mark.parametrize("in_slots", [False, pytest.param(True, marks=pytest.mark.long)])
def test_an_audit_finds_a_patient_of_ten_rows_only_if_rows_are_sampled(in_slots):
    rate, deviation, runs = 0.5, 1.5, 4000
    stages = {
        Poisson: SimpleNamespace(rate=rate),
        PrivateGradient: SimpleNamespace(clip=1, noise=deviation, divisor=1),
    }

    def alarms(visits, grouped):
        """Only the planted patient has a gradient."""
        keys = [*range(1, 21), *[0] * visits]
        learner = SimpleNamespace(
            rows=len(keys),
            load=lambda tensors: None,
            clipped_sum=lambda rows, clip: np.array([sum(keys[r] == 0 for r in rows)], float),
        )
        if in_slots:
            data = torch.utils.data.TensorDataset(1000.0 * (torch.tensor(keys)[:, None] == 0))
            learner = TorchLearner(torch.nn.Linear(1, 1, False), data, lambda net, x: net(x[0]))
            learner.load = lambda tensors: None
        loop, task = (
            PrivateLoop(learner, keys if grouped else None),
            SimpleNamespace(pipeline=stages),
        )
        return sum(loop._gradient(task, {})[0] > 2.5 * deviation for _ in range(runs))

    def shown(grouped, margin=0):
        true, false = (math.sqrt(alarms(visits, grouped)) for visits in (10, 0))
        return 2 * math.log((true - margin) / (false + margin))

    claimed = parse_budget(BUDGET).charged(rate, deviation, 1).epsilon_spent()
    # The margin is three standard deviations of the root of a count
    assert shown(grouped=True) < claimed < shown(grouped=False, margin=1.5)


@pytest.mark.parametrize(
    ("keys", "warning"),
    [
        (["p1", "P1"], "keys like 'p1' and 'P1'"),
        (["007", "7.0"], "keys like"),
        ([(1, b"p1"), (1, b"P 1")], "keys like"),
        (["p1", "NA"], "'NA' looks like a missing key"),
        (["10", "100"], ""),
    ],
)
def test_doubtful_keys_get_a_warning(keys, warning, caplog):
    assert len(Groups(keys, 2)) == 2
    assert warning in caplog.text and len(caplog.records) == bool(warning)


def test_a_raise_that_forgets_the_unit_is_told_to_add_it():
    account = parse_budget(f"{BUDGET},unit:patient").charged(0.1, 3, 1)
    with pytest.raises(GarrisonError, match=r"spent part of .* with unit:patient"):
        account.with_budget_of(parse_budget("epsilon:9,delta:1e-5"))

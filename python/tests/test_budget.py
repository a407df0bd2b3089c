"""A site with a privacy budget, and a server that asks for more."""

import sys
from contextlib import suppress

import grpc
import numpy as np
import private_site
import pytest
from private_site import BUDGET, Ones, private, updates
from scripted import request

from garrison import GarrisonError
from garrison._sites.privacy.ledger import read
from garrison._sites.privacy.private_loop import PrivateLoop

OUTAGE = grpc.StatusCode.UNAVAILABLE


def train(server, *calls, learner=None, **options):
    server.calls = list(calls)
    PrivateLoop(learner or Ones()).train(server.site(**{"privacy_budget": BUDGET, **options}))


def local(steps, rate=0.5):
    return request("step", 0, 0, workers=[0], work={"steps": steps, "rate": rate})


@pytest.mark.parametrize(
    ("calls", "answers"),
    [
        pytest.param([[private(), *[0] * 9]], 5, id="repeats"),
        pytest.param([[private(), 0, 1, 2, OUTAGE]] * 3, 5, id="rewinds"),
        pytest.param([[private(run=c * 32), 0, 1, "final"] for c in "abcd"], 5, id="new runs"),
        pytest.param([[private(), 0, OUTAGE], [private(noise=1.75), 1, 2]], 2, id="less noise"),
        pytest.param([[private(), 0, OUTAGE], [private(noise=0.1), 1]], 1, id="least noise"),
        pytest.param([[private(), local(3), local(3)]], 1, id="unannounced local steps"),
    ],
)
def test_a_server_never_gets_more_than_the_budget(server, calls, answers):
    with pytest.raises(GarrisonError, match="privacy budget is spent"):
        train(server, *calls, stay=True)
    assert len(updates(server)) == answers
    assert "budget is spent" in (server.got("leaving") or server.got("refused"))[0].reason
    assert read(server.home).epsilon_spent() <= 3


@pytest.mark.parametrize(
    ("task", "reason"),
    [
        ({}, "needs --privacy"),
        ({"protocol": 1}, "protocol 1"),
        (private(protocol=1), "protocol 1"),
        (private(noise=0), "noise"),
        (private(noise="nan"), "noise"),
        (private(clip=1e-300), "clip"),
        (private(noise=0.5), "one step would exceed"),
    ],
)
def test_a_home_keeps_its_budget_and_refuses_what_it_does_not_cover(server, task, reason):
    server.site(privacy_budget=BUDGET)
    with pytest.raises(GarrisonError, match=reason):
        train(server, [task, 0], privacy_budget=None)
    assert reason in server.got("refused")[0].reason and not updates(server)


def test_a_free_loop_is_refused_before_it_dials(server):
    early = server.site()
    for site in server.site(privacy_budget=BUDGET), server.site(), early:
        with pytest.raises(GarrisonError, match="train_privately"):
            list(site)
    assert not server.frames


def test_a_killed_site_remembers_every_answer(server, start):
    server.calls = [[private(), 0, 1, 2, lambda: process.kill()]]
    process = start(sys.executable, private_site.__file__, server.invitation, server.home)
    assert process.wait() == -9, process.stdout.read()
    with pytest.raises(GarrisonError, match="is spent"):
        train(server, [private(), *range(9)], privacy_budget=None)
    assert len(updates(server)) == 5


def test_the_charge_is_on_disk_before_an_example_is_read(server):
    learner, seen = Ones(), []
    learner.load = lambda _: seen.append(read(server.home).gradients)
    with suppress(GarrisonError):
        train(server, [private(), 0, local(2), local(3)], learner=learner)
    assert seen == [1, 3, 3]


def test_a_lost_ledger_stops_the_site(server):
    for _ in range(2):
        with pytest.raises(GarrisonError, match="ledger is missing"):
            train(
                server,
                [private(), 0, (server.home / "privacy.json").unlink, 1],
                privacy_budget=None if server.home.exists() else BUDGET,
            )
    assert len(updates(server)) == 1


def test_both_ends_hear_at_the_start_that_the_plan_does_not_fit(server, caplog):
    train(server, [private(planned_steps=5), OUTAGE], [private(planned_steps=3, local_steps=2)])
    fitting, longer = (joined.remark for joined in server.got("joined"))
    assert not fitting and longer.endswith("lasts for 2 more steps, and the run plans 3")
    assert longer in caplog.text


def test_an_empty_sample_is_charged_and_gets_new_noise_each_time(server):
    server.task = {"dimension": 4000, "tensors": [{"name": "w", "shape": [4000]}]}
    train(server, [private(clip=2, divisor=14), 0, 0], learner=Ones(0, 4000))
    first, second = updates(server)
    # Over eight standard errors each
    assert first.std() == pytest.approx(0.5, rel=0.1)
    assert abs(np.corrcoef(first, second)[0, 1]) < 0.15
    assert read(server.home).gradients == 2


def test_only_the_noised_values_differ_between_data_sets(server):
    captures = []
    for rows in 3, 777:
        server.heard.clear()
        script = [private(planned_steps=1), 0, "evaluation", "final"]
        train(server, script, learner=Ones(rows), examples=rows, evaluate=lambda _, n=rows: n)
        captures.append(list(server.heard))
    assert captures[0] == captures[1]
    assert server.got("answered")[0].loss_withheld and not server.got("joined")[0].examples


def test_a_final_model_that_fails_on_a_row_does_not_keep_the_site_away(server, caplog):
    def evaluate(tensors):
        raise ValueError("a marked row")

    with pytest.raises(GarrisonError, match="as scripted"):
        train(server, [private(), "final"], [private(), 0], stay=True, evaluate=evaluate)
    assert len(updates(server)) == 1 and "a marked row" in caplog.text


def test_local_steps_descend_and_declared_rows_replace_the_divisor(server):
    learner = Ones(100_000)
    train(server, [private(), local(3)], learner=learner, privacy_budget=f"{BUDGET},rows:50000")
    # The noise has a deviation below 1e-4
    assert learner.loaded[:3] == pytest.approx([0, -1, -2], abs=1e-3)
    assert updates(server)[0] == pytest.approx([3], abs=1e-3)

"""What a member sees and decides of a run's price, and how a spent budget ends."""

import re
import time

import grpc
import numpy as np
import pytest
from conftest import finish
from private_site import BUDGET, Ones, private, updates
from safetensors.numpy import save_file
from test_budget import OUTAGE, local, train

from garrison import GarrisonError, Site
from garrison._sites.privacy.ledger import read
from garrison._sites.privacy.private_loop import PrivateLoop
from garrison._sites.storage.approvals import Approvals


def run(letter="a", **fields):
    return private(run=letter * 32, features=["await-result"], **fields)


def test_a_spent_site_stays_for_the_model_of_a_run_that_it_paid_for(server):
    train(server, [run(), *range(9)], [run(), OUTAGE], [run(), "final"], learner=(ones := Ones()))
    assert [joined.spent for joined in server.got("joined")] == [False, True, True]
    assert server.got("leaving")[0].returns and ones.loaded[-1] == 9
    for script in [run("b")], [run(), 0], [run(), "final"]:
        with pytest.raises(GarrisonError, match="privacy budget is spent"):
            train(server, script, stay=True)
    assert len(updates(server)) == 5 and len(server.got("final_model_received")) == 2


def test_a_real_server_completes_the_run_and_names_the_unit(federation, tmp_path):
    save_file({"w": np.zeros(1, "f4")}, tmp_path / "initial.safetensors")
    site = Site(*federation.invite("zurich"), max_wait=0, privacy_budget=f"{BUDGET},unit:patient")
    server = federation.listen(
        "--aggregator average --nb-workers 1 --max-step 9 --checkpoint-dir -"
        " --privacy rate:1,noise:3.5 --batch-size 2"
    )
    PrivateLoop(Ones(4), groups=[1, 1, 2, 2]).train(site)
    said = finish(server)
    assert "ends at step 5, since too few sites" in said and "for each patient at zurich" in said
    assert (tmp_path / "zurich/model.safetensors").exists()


def test_the_approval_names_the_price_and_outlasts_an_upgrade(server):
    def approve():
        for task, text in Approvals(server.home).pending().items():
            shown.append(text)
            Approvals(server.home).approve(task)

    shown, server.on_pending = [], approve
    train(server, [private(planned_steps=2), 0, OUTAGE], [run(planned_steps=2), 1], approve=True)
    (text,), account = shown, read(server.home)
    assert f"will spend {account.share_of(account.spent):.1%} of your privacy budget" in text
    assert "protects each row" in text and "does not fit" not in text
    train(server, [run("b", planned_steps=40)])
    assert "does not fit: the site can make 3 more steps, and the run has 40" in shown[-1]


def test_the_cap_holds_against_a_false_plan_and_a_restart(server):
    with pytest.raises(GarrisonError, match="budget_per_run allows 40%"):
        train(server, [run(planned_steps=3)], budget_per_run=40)
    with pytest.raises(GarrisonError, match="as scripted"):
        train(server, [run(planned_steps=1), 0, grpc.StatusCode.ABORTED])
    for letter, sent in ("a", 2), ("b", 4):
        train(server, [run(letter, planned_steps=1), *range(9)], [run(letter), "final"])
        assert len(updates(server)) == sent


def test_a_ledger_that_is_older_than_the_log_is_refused(server):
    def back_up():
        copies.append(ledger.read_text())

    ledger, log, copies = server.home / "privacy.json", server.home / "log.jsonl", []
    train(server, [run(), back_up, local(3), back_up, 1])
    ledger.write_text(copies[1])
    with pytest.raises(GarrisonError, match="it has 3 gradients, and the log at least 4"):
        train(server)
    # The lines of Garrison 0.3.0 have no count
    log.write_text(re.sub(',"gradients[^}]*', "", log.read_text()))
    ledger.write_text(copies[0])
    with pytest.raises(GarrisonError, match="it has 0 gradients, and the log at least 2"):
        train(server)


def test_no_answer_is_free_or_early(server):
    def note():
        times.append(time.monotonic())

    times = []
    train(server, [run(noise=1e4), note, local(2), note], answer_time=0.1)
    account = read(server.home)
    assert times[1] - times[0] >= 0.2 and account.share_of(account.spent) == pytest.approx(1e-5)


def test_scoring_a_final_model_takes_the_answer_time_too(server):
    times = []
    train(server, [run(), "final", lambda: times.append(time.monotonic())], answer_time=0.3)
    assert time.monotonic() - times[0] >= 0.3


@pytest.mark.parametrize("rows", [6000, 20_000])
def test_only_the_member_hears_of_a_large_delta(server, caplog, rows):
    train(server, [run()], learner=Ones(rows))
    assert ("choose delta:1e-6 or less" in caplog.text) == (rows > 10_000)
    assert "delta" not in str(server.heard)


@pytest.mark.parametrize("name", ["budget_per_run", "answer_time"])
def test_these_limits_need_a_budget_and_a_value_in_range(server, name):
    with pytest.raises(GarrisonError, match="needs a privacy budget"):
        server.site(**{name: 1})
    for value in -1, 1e-4, 4000, "1", True, float("nan"):
        with pytest.raises(GarrisonError, match=f"^{name}: expected"):
            server.site(privacy_budget=BUDGET, **{name: value})

import math
import os
import random
import subprocess
from dataclasses import astuple
from pathlib import Path
from unittest.mock import Mock

import numpy as np
import pytest
from conftest import HOME, finish, read_until

from garrison import GarrisonError
from garrison._sites.privacy import budget_guard
from garrison._sites.privacy import noise as _noise
from garrison._sites.privacy.account import parse_budget
from garrison._sites.privacy.accountant import ORDERS, conversion, cost
from garrison._sites.privacy.ledger import open_ledger, read, set_budget
from garrison._sites.storage.home import Home

FIXTURES = HOME / "experiments/src/test/resources/privacy"
CLASSPATH = HOME / "runner/target/garrison/lib/*"


@pytest.fixture
def home(tmp_path):
    home = Home(tmp_path / "home", "0" * 16)
    set_budget(home, parse_budget("epsilon:3,delta:1e-5,rows:600"))
    return home


@pytest.mark.parametrize("every", [10, pytest.param(1, marks=pytest.mark.long)])
def test_epsilon_lies_between_the_two_accountants_of_dp_accounting(every):
    settings = np.loadtxt(FIXTURES / "epsilons.csv", delimiter=",", skiprows=1)
    for rate, noise, steps, delta, rdp, pld in settings[::every]:
        epsilon = min(steps * cost(rate, noise, a) + conversion(a, delta) for a in ORDERS)
        # The file has nine digits
        assert pld <= epsilon <= rdp * (1 + 1e-6)


@pytest.mark.parametrize("rate", [1e-6, 0.3, 1 - 1e-16, 1])
@pytest.mark.parametrize("noise", [0.1, 1e4])
def test_costs_are_positive_and_grow_with_the_order_up_to_the_bounds(rate, noise):
    assert (np.diff([0, *(cost(rate, noise, order) for order in ORDERS), 1e9]) > 0).all()


def test_a_charge_gives_the_ledger_that_java_wrote(home):
    with open_ledger(home.path) as ledger:
        assert ledger.charge(0.05, 1.75, 100)
    # The two languages' logarithms may differ in the last bits
    assert astuple(read(home.path)) == pytest.approx(astuple(read(FIXTURES / "format-1")), 1e-12)


def test_java_and_python_take_turns_on_one_ledger(home, start):
    set_budget(home, parse_budget("epsilon:8,delta:1e-5"))
    with open_ledger(home.path) as ledger:
        assert ledger.charge(0.04, 1.5, 1)
        left = ledger.account.gradients_left(0.04, 1.5)
        assert ledger.account.order % 1
    command = (
        "java",
        "-XX:TieredStopAtLevel=1",
        "-cp",
        CLASSPATH,
        Path(__file__).with_name("Charge.java"),
    )
    java = start(*command, home.path, stdin=subprocess.PIPE)
    assert f"true left={left - 100}\n" in read_until(java, "left=")
    with pytest.raises(GarrisonError, match="another site"), open_ledger(home.path):
        pass
    java.stdin.close()
    finish(java)
    with open_ledger(home.path) as ledger:
        assert not ledger.charge(0.04, 1.5, left - 99)
        assert ledger.charge(0.04, 1.5, left - 100)


def test_a_new_budget_keeps_what_is_spent(home):
    with open_ledger(home.path) as ledger:
        assert ledger.charge(0.05, 1.75, 400)
    with pytest.raises(GarrisonError, match="already spent epsilon 2.95"):
        set_budget(home, parse_budget("epsilon:2,delta:1e-5"))
    set_budget(home, parse_budget("epsilon:4,delta:1e-5"))
    assert (read(home.path).epsilon, read(home.path).spent) == (4, ledger.account.spent)


@pytest.mark.parametrize(
    ("first", "later"), [("", ",unit:case-01"), (",unit:case-01", ""), (",unit:ä", ",unit:b")]
)
def test_the_first_charge_fixes_the_unit(home, first, later):
    for unit in later, first:
        set_budget(home, parse_budget(f"epsilon:3,delta:1e-5{unit}"))
    with open_ledger(home.path) as ledger:
        assert ledger.charge(0.05, 1.75, 1)
    with pytest.raises(GarrisonError, match="does not give that guarantee"):
        set_budget(home, parse_budget(f"epsilon:3,delta:1e-5{later}"))
    assert read(home.path).budget() == f"epsilon:3,delta:1e-5{first}"
    assert '"format": 3' in (home.path / "privacy.json").read_text()


def test_the_unit_row_means_single_rows_except_in_format_2(home):
    with open_ledger(home.path) as ledger:
        assert ledger.charge(0.05, 1.75, 1)
    set_budget(home, parse_budget("epsilon:3,delta:1e-5,unit:row"))
    account = read(home.path)
    assert (account.unit, account.group, account.gradients) == ("row", "", 1)
    file = home.path / "privacy.json"
    file.write_text(file.read_text().replace('"format": 3', '"format": 2'))
    assert read(home.path).group == "Row"


def test_a_damaged_lost_or_later_ledger_is_never_started_anew(home):
    file, sound = home.path / "privacy.json", (FIXTURES / "format-1/privacy.json").read_text()
    changed = [sound.replace("0.37770009026646806", new) for new in ("0", "NaN", '"x"', "9" * 400)]
    for text in "", "[]", sound[:-9], '{"format":2}', *changed, None:
        file.unlink()
        if text is not None:
            file.write_text(text)
        with pytest.raises(GarrisonError, match="is damaged|is missing|a newer Garrison"):
            set_budget(home, parse_budget("epsilon:3,delta:1e-5"))


@pytest.mark.parametrize(
    "text",
    ["", 3, (3, 1e-5), "epsilon:3", "epsilon:nan,delta:1e-5", "epsilon:3,delta:1"]
    + [f"epsilon:3,delta:1e-5,{more}" for more in ("epsilon:9", "rows:0", "rows:1.5", "noise:1")],
)
def test_a_malformed_budget_is_refused(text):
    with pytest.raises(GarrisonError, match="^privacy_budget: "):
        parse_budget(text)


def test_the_noise_is_normal_independent_and_on_its_grid(monkeypatch):
    monkeypatch.setattr(os, "urandom", random.Random(0).randbytes)
    count = 2**20 + 1
    total = np.full(count, 0.1)
    _noise.add_noise(total, 3)
    assert not (total * 512 % 1).any() and (total * 256 % 1).any()
    assert not np.signbit(total[total == 0]).any()
    z = (total - 0.1) / 3
    # Five standard errors, here and below
    for limit in np.arange(-4, 4.5, 0.5):
        p = math.erfc(limit / math.sqrt(2)) / 2
        assert abs((z > limit).mean() - p) < 5 * math.sqrt(p * (1 - p) / count)
    for lag in 1, 2**15, 2**16:
        assert abs(np.corrcoef(z[lag:] ** 2, z[:-lag] ** 2)[0, 1]) < 5 / math.sqrt(count - lag)


def test_rows_are_sampled_independently_at_the_rate(monkeypatch):
    monkeypatch.setattr(os, "urandom", random.Random(0).randbytes)
    taken = np.array([np.bincount(_noise.sample(20, 0.1) + [20])[:20] for _ in range(4000)])
    assert taken.max() == 1 and sorted(_noise.sample(3, 1)) == [0, 1, 2]
    # Five standard errors each
    assert abs(taken.mean(0) - 0.1).max() < 0.024
    assert (taken.sum(1) == 0).mean() == pytest.approx(0.9**20, abs=0.026)


def test_a_ledger_that_is_replaced_during_a_run_grants_nothing(home):
    file = home.path / "privacy.json"
    unspent = file.read_bytes()
    with open_ledger(home.path) as ledger:
        assert ledger.charge(0.05, 1.75, 1)
        file.write_bytes(unspent)
        with pytest.raises(GarrisonError, match="was replaced while the site ran"):
            ledger.charge(0.05, 1.75, 1)


@pytest.mark.parametrize("gradients", [0, -1])
def test_a_charge_is_for_at_least_one_gradient(home, gradients):
    with open_ledger(home.path) as ledger, pytest.raises(ValueError, match="at least 1"):
        ledger.charge(0.05, 1.75, gradients)
    assert read(home.path).spent == 0


def test_a_first_budget_names_the_updates_that_it_does_not_cover(tmp_path, caplog):
    home = Home(tmp_path / "home", "0" * 16)
    for kind in "accepted", "update", "update":
        home.log.add("run", kind)
    set_budget(home, parse_budget("epsilon:3,delta:1e-5"))
    assert "does not cover the 2 earlier updates" in caplog.text


@pytest.mark.parametrize("unit", ["", "a\nb", "a" * 101])
def test_a_unit_is_a_short_printable_name(unit):
    with pytest.raises(GarrisonError, match="unit: expected a name"):
        parse_budget(f"epsilon:3,delta:1e-5,unit:{unit}")


def test_a_late_answer_waits_for_the_next_multiple_and_is_reported_once(home, monkeypatch, caplog):
    home.change_limits({"answer_time": 2})
    waits = []
    monkeypatch.setattr(budget_guard, "time", Mock(monotonic=lambda: 4.5, sleep=waits.append))
    with open_ledger(home.path) as ledger:
        guard = budget_guard.BudgetGuard(home, ledger)
        guard.await_answer_time(0)
        guard.await_answer_time(1)
    assert waits == [1.5, 0.5]
    assert caplog.text.count("over answer_time") == 1

import copy
import json
import pickle
import re
import subprocess
from pathlib import Path

import numpy as np
import pytest

from garrison import Attack, GarrisonError, NotEnoughRows, PreAggregator, Rule
from garrison._bridge import java


def rows(step=0, n=9):
    """Those of Forge.java."""
    k = np.arange(n * 300).reshape(n, 300)
    return (((k + step) * k % 1009 - 400) / 256).astype("f4")


def names(kind):
    with pytest.raises(GarrisonError) as unknown:
        kind("?", 11, 2)
    return str(unknown.value).split("available: ")[1].split(", ")


def median(rows):
    return np.median(rows, axis=0)


def test_every_attack_gives_javas_rows_or_its_reason():
    sent, refused = {}, {}
    for name in [*names(Attack), "bit-flip,probability:1", "bit-flip,where:weight"]:
        rule = Rule("multi-krum", 11, 2)
        try:
            attack = Attack(name, 11, 2, against=rule, seed=5)
        except GarrisonError as error:
            reason = re.search("batches|messages|peers|weights", str(error))[0]
            refused[reason] = refused.get(reason, 0) + 1
            continue
        sent[name] = []
        for step in range(3):
            forged = [attack.tamper(rows(step)[0], 1)] if attack.is_local else attack(rows(step))
            sent[name].append([row for row in forged if row is not None])
            rule(rows(step))
            attack, rule = copy.deepcopy((attack, rule))
    assert refused == {"batches": 4, "messages": 1, "peers": 8, "weights": 1}
    program = [*java.command()[:-1], Path(__file__).with_name("Forge.java"), *sent]
    javas = iter(subprocess.check_output(program, text=True).splitlines())
    for name, steps in sent.items():
        for forged in steps:
            np.testing.assert_array_equal(forged, np.float32(json.loads(next(javas))), name)


def test_little_follows_its_formula_in_the_rows_own_form():
    x, attack = rows().reshape(9, 20, 15), Attack("little,z:2", 11, 2)
    # Sums in another order
    np.testing.assert_allclose(attack(x), [x.mean(0) - 2 * x.std(0)] * 2, atol=1e-5)
    assert np.array_equal(list(x) + attack(list(x)), np.concatenate([x, attack(x)]))
    assert attack.workers == (9, 10)
    assert Attack("little", 9, 0)(x).shape == (0, 20, 15)


def test_an_attack_acts_only_within_its_window():
    x = rows()
    colluders, local = Attack("zero,first:2,last:2", 11, 2), Attack("silent,first:2,last:2", 11, 2)
    for acts in [False, True, False]:
        # Sums in another order
        np.testing.assert_allclose(colluders(x), [x.mean(0) * (not acts)] * 2, atol=1e-6)
        sent = local.tamper(x[0], 1)
        assert sent is None if acts else np.array_equal(sent, x[0])


def test_a_search_leaves_the_rules_memory_alone():
    rule = Rule("centered-clipping", 11, 2)
    rule(rows())
    before = rule.state_dict()
    Attack("optimal-little", 11, 2, against=rule)(rows(1))
    assert rule.state_dict() == before


@pytest.mark.parametrize("name", ["optimal-little", "optimal-empire"])
def test_a_search_finds_the_same_rows_against_a_function(name):
    ours, bundled = (Attack(name, 11, 2, against=rule)(rows()) for rule in (median, "median"))
    assert np.array_equal(ours, bundled)
    assert not np.array_equal(ours, Attack(name, 11, 2, against=lambda x: x.mean(0))(rows()))


def test_a_function_follows_pre_aggregators_and_gets_only_finite_rows():
    x = np.tile(rows(), 500)
    assert np.array_equal(Rule(["arc", median], 9, 2)(x), Rule("arc median", 9, 2)(x))
    rule = Rule(lambda rows, f: [len(rows), f], 5, 2)
    assert rule([[1, 1], [1, np.inf], [2, 2]]).tolist() == [2, 1]
    assert rule.excluded == (1,)


@pytest.mark.parametrize("failure", [ZeroDivisionError, NotEnoughRows])
def test_a_functions_exception_costs_one_call(failure):
    def picky(rows):
        if len(rows) < 3:
            raise failure("too few")
        return median(rows)

    rule = Rule(picky, 3, 1)
    with pytest.raises(failure, match="too few"):
        rule([[1]])
    assert rule([[1], [2], [9]]) == 2


def test_pre_aggregators_alone_give_what_their_rule_gets():
    buckets = PreAggregator("arc bucketing", 9, 1, seed=3)(rows())
    assert len(buckets) == 5
    assert np.array_equal(median(buckets), Rule("arc bucketing median", 9, 1, seed=3)(rows()))


def test_a_state_dicts_statistics_bypass_the_rule_whatever_a_liars_types_are():
    honest = [{"w": [1.0, 2], "running_var": [100.0 * k], "count": k} for k in range(4)]
    rule = Rule("cge", 5, 1)
    result = rule([{"count": 9.5, "running_var": [0], "w": [9, 9]}, *honest])
    assert rule.excluded == (0,)
    assert (result["count"], result["running_var"]) == (2, 100)
    (forged,) = Attack("sign-flip", 5, 1)(honest)
    assert (forged["w"].tolist(), forged["running_var"]) == ([-1, -2], 150)
    lie = Attack("false-averages", 5, 1).tamper(honest[1])
    assert lie["w"].tolist() == [1, 2] and lie["running_var"] != 100


def test_layers_of_a_state_dict_are_judged_one_by_one():
    usual = {"a": [1.0, 1], "b": [1.0, -1]}
    result = Rule("lasa", 5, 1)([usual] * 4 + [{"a": [-1.0, -1], "b": [-1.0, 1]}])
    # The last row has an unusual share of positive signs only in its first layer
    assert [*result["a"], *result["b"]] == pytest.approx([1, 1, 0.6, -0.6])


@pytest.mark.parametrize("kind", [Rule, PreAggregator])
def test_every_restored_memory_continues_with_the_same_bits(kind):
    remembering = 0
    for name in names(kind):
        try:
            one, used = kind(name, 11, 1), kind(name, 11, 1)
        except GarrisonError:
            continue
        used(rows(9, 11))
        for step in range(3):
            used.load_state_dict(one.state_dict())
            twins = pickle.loads(pickle.dumps(one)), used
            expected = one(rows(step, 11))
            assert all(np.array_equal(twin(rows(step, 11)), expected) for twin in twins), name
        remembering += bool(one.state_dict()["memory"])
    assert remembering


def test_a_state_of_the_first_format_loads_and_others_are_refused():
    rule = Rule("centered-clipping,tau:10", 3, 1)
    state = {
        "format": 1,
        "of": "rule centered-clipping,tau:10 with n=3, f=1, seed=0",
        "step": 1,
        "memory": {"part0/centre": b"\x00\x00 A"},
    }
    rule.load_state_dict(state)
    for change, message in ({"format": 4}, "later version"), ({"of": "rule krum"}, "got rule krum"):
        with pytest.raises(GarrisonError, match=message):
            rule.load_state_dict(state | change)
    fresh = Rule("centered-clipping,tau:10", 3, 1)
    assert rule([[1e6]] * 3) == pytest.approx(2 * fresh([[1e6]] * 3))


@pytest.mark.parametrize(
    "call, message",
    [
        (lambda: Attack("optimal-little", 11, 2)(rows()), "against=rule"),
        (lambda: Attack("adaptive", 11, 2)(rows()), "against=rule"),
        (lambda: Attack("rop", 11, 2)(rows()), "against=rule"),
        (lambda: Attack("little", 9, 2)(rows()), "n - f = 7"),
        (lambda: Attack("little", 9, 2, against=Rule("median", 7, 2)), "for n=9"),
        (lambda: Attack("little", 9, 2).tamper([1]), "call it with those"),
        (lambda: Attack("noise", 11, 2)(rows()), "tamper"),
        (lambda: Attack("noise", 11, 2).tamper([1], 2), "attacker: expected"),
    ],
)
def test_mistakes_get_their_cause(call, message):
    with pytest.raises(GarrisonError, match=message):
        call()

"""Rules that say whom they exclude and read the workers' weights, and the shares of rejections."""

import numpy as np
import pytest
import torch
from test_simulation import SETS, TEST, blobs, flat, mark, net
from torch.nn.functional import cross_entropy

from garrison import GarrisonError, Rule, compare, exclude, simulate, takes_tensors
from garrison._bridge.notes import Notes

long = pytest.mark.long
pytestmark = pytest.mark.usefixtures("simulations")
UNEQUAL = [blobs(count, count) for count in (40, 48, 56, 64)]


def without_longest(rows):
    longest = np.linalg.norm(rows, axis=1).argmax()
    exclude(longest)
    return np.delete(rows, longest, axis=0).mean(axis=0)


def without_first_two(rows, workers):
    dropped = np.isin(workers, [0, 1])
    exclude(dropped)
    return rows[~dropped].mean(axis=0)


def shares(found):
    return {(row["defence"], row["attack"], row["score"]): row["mean"] for row in found.detection}


@pytest.mark.parametrize(
    "rows",
    [[0, 2], {2, 0}, np.array([0, 2]), [True, False, True], torch.tensor([1, 0, 1]).bool()],
)
def test_rows_are_named_by_numbers_or_by_a_mask(rows):
    notes = Notes([3, 5, 8], takes_exclusions=True)
    with notes.collecting():
        exclude(rows)
        exclude([])
    assert notes.message == ["excluded", [0, 2], "excluded", []]


@pytest.mark.parametrize("rows", [[3], [-1], [True], [0.0], [[0]], "0", None, [0, [1]]])
def test_other_values_are_refused(rows):
    notes = Notes([3, 5, 8], takes_exclusions=True)
    with notes.collecting(), pytest.raises(GarrisonError, match="^exclude: expected numbers"):
        exclude(rows)


@pytest.mark.parametrize(
    ("rows", "count"),
    [([0, 1, 1], 3), (torch.tensor([0, 0, 0]), 3), ([2, 2], 3), (np.array([0, 1]), 2)],
)
def test_numbers_that_may_be_a_mask_are_refused(rows, count):
    notes = Notes(range(count), takes_exclusions=True)
    with notes.collecting(), pytest.raises(GarrisonError, match="^exclude: .* mask != 0"):
        exclude(rows)


def test_an_attack_may_call_a_rule_that_excludes():
    notes = Notes([4])
    with notes.collecting():
        without_longest(np.eye(3))
    assert not notes.message


def test_exclusions_name_the_workers_also_behind_a_row_that_is_not_finite():
    rule = Rule(without_longest, n=9, f=2)
    rule(np.array([[np.nan], [1], [7], [2]]), workers=[1, 4, 6, 8])
    assert rule.excluded == (1, 6)
    with pytest.raises(GarrisonError, match="only a rule can call exclude"):
        Rule([lambda rows: exclude([0]) or rows, "median"], n=3, f=0)(np.eye(3))


@long
def test_the_shares_count_the_rows_of_liars_and_of_honest_workers(capsys):
    defences = {"ours": without_first_two, "median": "median", "merged": "bucketing average"}
    found = compare(
        net(),
        SETS,
        cross_entropy,
        test=TEST,
        defences=defences,
        attacks=["reverse", "nan", "backdoor,target:0,first:3"],
        trigger=mark,
        f=2,
        byzantine_ids=[1, 3],
        lr=0.1,
        seeds=1,
        max_step=4,
    )
    rates = shares(found)
    assert rates["ours", "none", "rejected-honest"] == 0.4
    assert ("ours", "none", "rejected-liars") not in rates
    for attack in "reverse", "backdoor,target:0,first:3":
        assert rates["ours", attack, "rejected-liars"] == 0.5
        assert rates["ours", attack, "rejected-honest"] == 0.3333
    assert rates["ours", "nan", "rejected-liars"] == 1
    assert rates["median", "reverse", "rejected-liars"] == 0
    assert not any(defence == "merged" for defence, _, _ in rates)
    assert "rejected-liars" in capsys.readouterr().out and "rejected" not in found.latex


@long
def test_liars_count_only_while_they_attack():
    def at_last_step(rows, workers, server):
        dropped = np.equal(workers, 1) & (server.step == 3)
        exclude(dropped)
        return rows[~dropped].mean(axis=0)

    attacks = ["reverse,first:4", "late-ascent", "backdoor,target:0,first:4", "reverse"]
    options = {"f": 1, "byzantine_ids": [1], "lr": 0.1, "seeds": 1, "max_step": 4, "test": TEST}
    options |= {"defences": {"ours": at_last_step}, "attacks": attacks, "trigger": mark}
    rates = shares(compare(net(), SETS, cross_entropy, **options))
    assert [rates["ours", attack, "rejected-liars"] for attack in attacks] == [1, 1, 1, 0.25]


@long
def test_under_sampling_the_shares_are_those_of_the_runs_own_record():
    usual = {"test": TEST, "f": 1, "lr": 0.1, "max_step": 12, "participation": 3}
    usual |= {"byzantine_ids": [2], "attacker_data": "own"}
    seen = []

    def rule(rows, workers):
        seen.append(workers)
        return without_longest(rows)

    options = {"aggregator": rule, "attack": "reverse", "seed": 1, "no_plugin_checks": True}
    run = simulate(net(), SETS, cross_entropy, **usual, **options)
    excluded = [step["excluded"] for step in run.steps]
    drawn = sum(2 in workers for workers in seen)
    assert len(seen) == 12 > drawn > 0
    options = {"defences": {"ours": without_longest}, "attacks": "reverse", "seeds": 1}
    rates = shares(compare(net(), SETS, cross_entropy, **usual, **options))
    # The tables have four decimals
    liars, honest = excluded.count(2) / drawn, (12 - excluded.count(2)) / (36 - drawn)
    assert rates["ours", "reverse", "rejected-liars"] == pytest.approx(liars, abs=1e-4)
    assert rates["ours", "reverse", "rejected-honest"] == pytest.approx(honest, abs=1e-4)


@long
def test_a_rule_reads_the_numbers_of_examples(capsys):
    seen = {}

    def weighted(rows, workers, weights):
        seen.update(zip(workers, weights.tolist(), strict=True))
        weights /= weights.sum()
        return weights @ rows

    def train(aggregator, **options):
        usual = {"test": TEST, "lr": 0.5, "max_step": 6, "participation": 3, "checkpoint_dir": "-"}
        run = simulate(net(), UNEQUAL, cross_entropy, **usual, aggregator=aggregator, **options)
        return flat(run.model.parameters())

    expected = train("average", weights="examples")
    torch.testing.assert_close(train(weighted, weights="examples"), expected)
    assert seen == {0: 40, 1: 48, 2: 56, 3: 64}
    torch.testing.assert_close(train(takes_tensors(weighted), weights="examples"), expected)
    assert "ignored" not in capsys.readouterr().err
    equal = train(weighted)
    assert set(seen.values()) == {1}
    torch.testing.assert_close(train(lambda rows: rows.mean(axis=0), weights="examples"), equal)
    assert "weights: ignored by lambda" in capsys.readouterr().err

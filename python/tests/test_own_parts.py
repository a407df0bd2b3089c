"""Rules, pre-aggregators and attacks that are written in Python, in the user's own loop."""

import collections
import functools
import pickle
import threading

import numpy as np
import pytest

from garrison import Attack, GarrisonError, PreAggregator, Rule
from garrison._bridge.fingerprints import settings_hash
from garrison._bridge.part import Part
from garrison._bridge.records import as_given
from garrison._bridge.snapshots import Snapshots


def rows(step=0, n=9):
    return np.random.default_rng(step).normal(1, size=(n, 20)).astype("f4")


class Clipping:
    def __init__(self, tau):
        self.tau, self.centre = tau, 0

    def __call__(self, rows):
        moves = rows.astype(float) - self.centre
        norms = np.linalg.norm(moves, axis=1, keepdims=True)
        self.centre = self.centre + (moves * self.tau / np.maximum(norms, self.tau)).mean(0)
        return self.centre


@pytest.mark.parametrize("as_method", [False, True])
def test_a_search_tries_copies_and_only_the_real_step_changes_the_object(as_method, capsys):
    own = Clipping(2)
    rule = Rule(own.__call__ if as_method else own, 11, 2)
    bundled, attack = Rule("centered-clipping,tau:2", 11, 2), Attack("rewind", 11, 2, against=rule)
    for step in range(4):
        sent = [*rows(step), *attack(rows(step))]
        rule(sent)
        # Sums in another order and precision
        np.testing.assert_allclose(own.centre, bundled(sent), atol=1e-5)
    assert not capsys.readouterr().err


def test_an_objects_state_is_stored_with_the_rules():
    rule = Rule(["nnm", Clipping(1)], 9, 2)
    rule(rows())
    pickled, loaded = pickle.loads(pickle.dumps(rule)), Rule(["nnm", Clipping(1)], 9, 2)
    loaded.load_state_dict(pickled.state_dict())
    assert rule(rows(1)).tolist() == pickled(rows(1)).tolist() == loaded(rows(1)).tolist()


MEMORY = {"sum": 0}


def in_global(rows):
    return with_argument(rows, MEMORY)


def with_argument(rows, memory):
    memory["sum"] += rows.mean(0)
    return memory["sum"]


def in_closure():
    inner = Clipping(1)
    return lambda rows: inner(rows)


class InClass:
    total = 0

    def __call__(self, rows):
        InClass.total += rows.mean(0)
        return self.total


@pytest.mark.parametrize(
    "function, variable",
    [
        (in_global, "MEMORY"),
        (in_closure(), "centre"),
        (InClass(), "total"),
        (functools.partial(with_argument, memory={"sum": 0}), "memory"),
    ],
)
def test_hidden_state_works_alone_and_is_refused_in_a_search(function, variable):
    rule = Rule(function, 11, 2)
    assert rule(rows()).tolist() != rule(rows()).tolist()
    with pytest.raises(GarrisonError, match=f"remembers earlier calls in `{variable}`"):
        Attack("optimal-little", 11, 2, against=rule)(rows())


def test_a_random_rule_with_a_log_only_gets_a_warning(capsys):
    log, generator = [], np.random.default_rng(0)

    def drawing(rows):
        log.append(len(rows))
        return generator.choice(rows)

    Attack("optimal-little", 11, 2, against=drawing)(rows())
    assert capsys.readouterr().err.count("`log` changes") == 1


def test_workers_are_those_of_the_finite_rows_unless_the_parameter_is_a_setting():
    sent = {7: [1, 1], 2: [np.nan, 0], 4: [0, 0]}
    assert Rule(lambda rows, workers: workers, 9, 1)(sent).tolist() == [4, 7]
    assert Rule(lambda rows, workers=3: [workers] * 2, 9, 1)(sent).tolist() == [3, 3]


class Pairs:
    def rows_for(self, n):
        return (n + 1) // 2

    def __call__(self, rows):
        return [rows[k : k + 2].mean(0) for k in range(0, len(rows), 2)]


def test_a_pre_aggregator_changes_drops_or_merges_rows():
    sent = np.array([[1], [np.inf], [9], [3], [2]])
    assert PreAggregator(lambda x: -x, 5, 1)(sent).ravel().tolist() == [-1, np.inf, -9, -3, -2]
    rule = Rule([lambda x: np.sort(x, 0)[:-1], lambda x, f: x.sum(0) + f], 5, 1)
    assert (rule(sent), rule.excluded) == (6, (1, 2))
    assert PreAggregator(Pairs(), 4, 1)(sent[[0, 2, 3, 4]]).ravel().tolist() == [5, 2.5]
    with pytest.raises(GarrisonError, match="n=3"):
        Rule([Pairs(), "krum"], 6, 1)


class Rewind:
    goal = 0

    def forge(self, view):
        self.goal = self.goal - view.previous
        return view.search(self.goal)


def test_an_attack_in_python_has_the_bundled_search_and_saving_changes_neither():
    rule = Rule(Clipping(2), 11, 2)
    ours, bundled = (Attack(one, 11, 2, against=rule) for one in (Rewind(), "rewind"))
    for step in range(4):
        forged = ours(rows(step))
        assert np.array_equal(forged, bundled(rows(step)))
        rule([*rows(step), *forged])
        for attack in ours, bundled:
            attack.load_state_dict(attack.state_dict())


def without_twins(rows):
    _, first, counts = np.unique(rows, axis=0, return_index=True, return_counts=True)
    return rows[np.sort(first[counts == 1])].mean(axis=0)


class DistinctRewind(Rewind):
    def forge(self, view):
        self.goal = self.goal - view.previous
        return view.search(self.goal, distinct=True)


def test_searches_send_distinct_rows_to_a_rule_that_drops_twins_and_remember_that():
    rule = Rule(without_twins, 11, 2)
    ours, bundled = (Attack(spec, 11, 2, against=rule) for spec in (DistinctRewind(), "rewind"))
    rule(rows(0, 11))
    for step in range(1, 4):
        forged = ours(rows(step))
        assert not np.array_equal(forged[0], forged[1])
        assert np.array_equal(forged, bundled(rows(step)))
        rule([*rows(step), *forged])
        state = bundled.state_dict()
        assert state["format"] == 3 and "learnt/known-defence/separation" in state["values"]
        bundled.load_state_dict(state)
        assert bundled.state_dict() == state
    with pytest.raises(GarrisonError, match="later version"):
        bundled.load_state_dict(state | {"format": 4})


def test_an_attack_tries_a_row_for_each_attacker_at_its_place():
    def attack(view):
        assert (view.attackers, view.honest_workers, view.n, view.f) == ((0, 2), (1,), 3, 2)
        return view.defence([[5] * 3, [7] * 3])

    forged = Attack(attack, 3, 2, against=lambda x: x[:, 0])({1: [6] * 3})
    assert np.array_equal(forged, [[5, 6, 7]] * 2)


@pytest.mark.parametrize(
    "call, message",
    [
        (lambda: Attack("shrink", 11, 2), "needs the model's weights.*garrison.simulate"),
        (lambda: Attack("hidden-backdoor", 11, 2), "garrison.simulate"),
        (lambda: Attack(lambda view: view.parameters, 11, 2)(rows()), "garrison.simulate"),
        (lambda: Attack(lambda view: view.search(view.honest[0]), 11, 2)(rows()), "against=rule"),
        (lambda: Attack(lambda view: view.honest, 11, 2)(rows()), r"got \(9, 20\)"),
        (lambda: Attack(lambda honest, f: 0, 11, 2), r"forge\(view\)"),
        (lambda: Attack(Rewind, 11, 2), "is a class"),
        (lambda: PreAggregator(lambda x: x[:4] + 1, 9, 2)(rows()), "rows_for"),
        (lambda: PreAggregator(lambda x: x[0], 9, 2)(rows()), "up to 9 rows"),
    ],
)
def test_mistakes_get_their_cause(call, message):
    with pytest.raises(GarrisonError, match=message):
        call()


def test_a_copy_has_its_own_lambdas_and_shares_what_cannot_be_copied():
    class Local:
        def __init__(self):
            self.lock, self.start, self.reduce = threading.Lock(), 1, np.median
            self.scores = collections.defaultdict(lambda: self.start)

    first, second = Local(), Local()
    snapshots = Snapshots("Local", first)
    copy = snapshots.load(snapshots.initial)
    copy.start, copy.later = 2, collections.deque([np.random.default_rng(1), np.float64(1)])
    resumed = Snapshots("Local", second).load(snapshots.dump(copy))
    assert (resumed.scores[0], first.scores[0], resumed.lock) == (2, 1, second.lock)
    assert resumed.later[0].random() == np.random.default_rng(1).random()
    with pytest.raises(GarrisonError, match="needs builtins:print"):
        snapshots.load(pickle.dumps(print))


def test_settings_differ_by_nested_values():
    hashes = [settings_hash(Clipping([np.full(2, tau)])) for tau in (1, 1, 2)]
    assert hashes[0] == hashes[1] != hashes[2]


class Logging:
    __slots__ = "inner", "last", "log"

    def __init__(self, inner, log):
        self.inner, self.log = inner, log

    def __call__(self, rows):
        self.log.append(len(rows))
        self.last = self.inner(rows)
        return self.last


def simulate_a_step(rule):
    part = Part("rule", rule)
    with as_given([rule]):
        result, _ = part.in_run(lambda copy: copy(rows()), b"", 0)
    part.end_simulation()
    return result.tolist()


def test_a_simulation_forgets_earlier_records_but_not_the_users_changes(capsys):
    rule = Logging(inner := Clipping(1), log := [])
    assert simulate_a_step(rule) == inner.centre.tolist() == rule.last.tolist()
    assert log == [9]
    inner.tau = 2
    assert simulate_a_step(rule.__call__) == Clipping(2)(rows()).tolist()
    with as_given([rule]):
        assert (rule.log, inner.centre, hasattr(rule, "last")) == ([], 0, False)
    assert rule.log == [9] and not capsys.readouterr().err
    rule.log.append(0)
    simulate_a_step(rule)
    assert rule.log == [9, 0, 9] and "`log` was edited" in capsys.readouterr().err


def test_a_rule_made_before_a_simulation_warns_once_unless_the_state_was_reset(capsys):
    rule = Rule(own := Clipping(1), 9, 1)
    simulate_a_step(own)
    for step in range(2):
        rule(rows(step))
    assert capsys.readouterr().err.count("`centre` that a simulation left") == 1
    simulate_a_step(own := Clipping(1))
    own.centre = 0
    Rule(own, 9, 1)(rows())
    assert not capsys.readouterr().err

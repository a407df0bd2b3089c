"""The learning rate of a rule that is written in Python."""

import itertools
import re

import numpy as np
import pytest
from test_simulation import TEST, flat, net
from torch.nn.functional import cross_entropy

from garrison import simulate

pytestmark = pytest.mark.usefixtures("simulations")
CALLS = 0


def vote(rows):
    return np.sign(np.sign(rows).sum(axis=0))


def train(rule, capfd, start=None, **options):
    """The chosen rate, the last weights, and all that the run printed."""
    model = net()
    if start is not None:
        model.load_state_dict(start.state_dict())
    usual = {"test": TEST, "f": 1, "nb_workers": 5, "max_step": 18, "checkpoint_dir": "-"}
    simulate(model, TEST, cross_entropy, aggregator=rule, **usual, **options)
    text = "".join(capfd.readouterr())
    rates = re.findall(r"chosen: learning_rate=([^,\s]+)", text)
    return next(iter(rates), None), flat(model.parameters()), text


def test_a_function_gets_the_rate_of_the_same_bundled_rule(capfd):
    start = net()
    rate, weights, _ = train("majority-vote", capfd, start)
    own_rate, own_weights, _ = train(vote, capfd, start)
    assert own_rate == rate != train("median", capfd, start)[0]
    assert np.array_equal(weights, own_weights)


def test_the_trials_leave_nothing_in_an_object_or_in_the_variables_that_it_reaches(capfd):
    def new_rule():
        global CALLS
        CALLS = 0
        steps, total, random = [], np.zeros(1), np.random.default_rng(0)
        latest, counter = 0, itertools.count()

        class Fading:
            shared = 0
            own = 0

            def __call__(self, rows):
                global CALLS
                nonlocal latest
                CALLS, latest = CALLS + 1, latest + 1
                Fading.shared += 1
                self.own += 1
                steps.append(len(rows))
                total[0] += random.random() + next(counter)
                seen = CALLS + latest + Fading.shared + self.own + len(steps) + total[0]
                return vote(rows) * (1 + 1 / seen)

        return Fading(), steps

    start = net()
    rule, steps = new_rule()
    rate, measured, _ = train(rule, capfd, start)
    assert rule.own == len(steps) == CALLS == 18
    assert rate != train("median", capfd, start)[0]
    assert np.array_equal(measured, train(new_rule()[0], capfd, start, lr=rate)[1])


@pytest.mark.long
def test_a_rule_that_fails_only_in_a_trial_runs_at_a_first_guess(capfd, tmp_path):
    def fails_once(rows):
        if not (tmp_path / "failed").exists():
            (tmp_path / "failed").touch()
            raise ArithmeticError("no answer")
        return np.median(rows, axis=0)

    text = train(fails_once, capfd)[2]
    assert "first guess, since its trial failed: fails_once: ArithmeticError: no answer" in text

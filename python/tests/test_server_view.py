"""Rules in Python that see the server."""

import functools

import numpy as np
import pytest
import torch
from test_simulation import SETS, TEST, flat, median, net
from torch import nn
from torch.func import functional_call
from torch.nn.functional import cross_entropy

from garrison import GarrisonError, Rule, simulate
from garrison._bridge.part import Part

long = pytest.mark.long
pytestmark = pytest.mark.usefixtures("simulations")


def train(model, **options):
    return simulate(model, SETS, cross_entropy, test=TEST, f=1, **options)


def zeno(rows, f, server, trusted):
    x, rate = server.parameters, np.float32(server.rate)
    costs = [trusted.loss(x - rate * row) + 0.0005 * row @ row for row in rows]
    return rows[np.argsort(costs, kind="stable")[: len(rows) - f]].mean(axis=0)


class Inspecting:
    """Compares the views with PyTorch. The server trusts all examples."""

    def __init__(self):
        self.rates = {}

    def __call__(self, rows, server, trusted):
        self.rates[server.step], self.kept = server.rate, trusted
        assert (len(rows), server.worker_count) == (4, 5)
        at = torch.tensor(server.parameters - rows[0], requires_grad=True)
        weights = {name: at[span].view(server.shapes[name]) for name, span in server.layout.items()}
        inputs, targets = (torch.cat([data.tensors[k] for data in SETS]) for k in (0, 1))
        loss = cross_entropy(functional_call(net(), weights, inputs), targets)
        loss.backward()
        # The server adds its examples in another order
        assert trusted.loss(at.detach()) == pytest.approx(loss.item(), rel=1e-5)
        np.testing.assert_allclose(trusted.gradient(at.detach()), at.grad, atol=1e-5)
        np.testing.assert_array_equal(trusted.gradient(), trusted.update())
        with pytest.raises(GarrisonError, match="at: expected shape"):
            trusted.loss(rows)
        return rows.mean(axis=0)


def without_biases(rows, server):
    rows[:, server.layout["2.bias"]] = 0
    return rows


def trying(view):
    assert view.rate == 0.5 ** (view.step + 1)
    assert not view.workers_look_ahead
    return view.defence(view.honest[0])


def test_the_views_agree_with_pytorch_even_within_an_attacks_trial():
    rule = Inspecting()
    run = train(
        net(),
        aggregator=[without_biases, rule],
        attack=trying,
        participation=4,
        trusted_examples=400,
        learning_rate="exponential,initial-rate:0.5,decay-step:1,decay-rate:0.5",
        max_step=3,
    )
    assert rule.rates == {0: 0.5, 1: 0.25, 2: 0.125}
    assert torch.equal(run.model[2].bias, net()[2].bias)
    with pytest.raises(GarrisonError, match="serves one step"):
        rule.kept.loss()


@long
def test_zeno_in_python_equals_the_bundled_one_and_resumes():
    def weights(rule, folder, steps):
        model = net(nn.BatchNorm1d(16), nn.Dropout(0.2))
        options = {"attack": "sign-flip", "lr": 0.1, "codec": "rand-k", "until_step": steps}
        run = train(model, aggregator=rule, checkpoint_dir=folder, **options)
        return flat(run.model.state_dict().values())

    whole = weights(zeno, "whole", 6)
    # NumPy rounds the mean differently
    torch.testing.assert_close(whole, weights("zeno", "bundled", 6))
    weights(zeno, "parts", 3)
    assert torch.equal(whole, weights(zeno, "parts", 6))


@long
@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"aggregator": [zeno, median]}, "only a rule gets the server's own gradient"),
        ({"aggregator": zeno, "privacy": "noise:1,clip:1,rate:0.1"}, "without noise"),
        (
            {"pre_aggregators": without_biases, "trainer": "peer-to-peer,graph:complete"},
            "without_biases: needs",
        ),
    ],
)
def test_what_a_java_rule_cannot_get_is_refused(options, message):
    with pytest.raises(GarrisonError, match=message):
        train(net(), max_step=1, lr=0.1, **options)


def test_an_own_loop_refuses_a_view_and_keeps_settings_of_those_names():
    def pick(rows, trusted, server=None):
        assert server is None
        return rows[trusted]

    with pytest.raises(GarrisonError, match="pick: asks for `trusted`"):
        Rule(pick, 3, 1)
    assert Rule(functools.partial(pick, trusted=2), 3, 1)(np.eye(3)).tolist() == [0, 0, 1]

    @functools.wraps(pick)
    def wrapped(rows):
        return pick(rows, 1)

    assert Rule(wrapped, 3, 1)(np.eye(3)).tolist() == [0, 1, 0]


def supplying(**own):
    def decorate(rule):
        @functools.wraps(rule)
        def call(*args, **options):
            return rule(*args, **own, **options)

        return call

    return decorate


def defaulting(rule):
    @functools.wraps(rule)
    def call(*args, **options):
        options.setdefault("trusted", [0, 1])
        return rule(*args, **options)

    return call


def by_trusted(rows, trusted):
    return rows[trusted].mean(axis=0)


class ByTrusted:
    @supplying(trusted=[0, 1])
    def __call__(self, rows, trusted):
        return by_trusted(rows, trusted)


DECORATED = {
    "keyword": supplying(trusted=[0, 1])(by_trusted),
    "default": defaulting(by_trusted),
    "nested": supplying()(supplying(trusted=[0, 1])(by_trusted)),
    "object": ByTrusted(),
    "method": ByTrusted().__call__,
}


@pytest.mark.parametrize("kind", DECORATED)
def test_a_decorator_supplies_a_name_of_a_view_in_an_own_loop(kind):
    assert Rule(DECORATED[kind], 3, 1)(np.eye(3)).tolist() == [0.5, 0.5, 0]
    assert Part(kind, DECORATED[kind]).views == set()


def test_an_own_loop_refuses_a_view_that_a_decorator_leaves_open():
    with pytest.raises(GarrisonError, match="by_trusted: asks for `trusted`"):
        Rule(supplying()(by_trusted), 3, 1)(np.eye(3))


def test_finding_the_open_views_never_runs_the_rule():
    calls = []

    def rule(rows, f, server, trusted):
        calls.append(rows)

    @functools.wraps(rule)
    def optional(rows, f, server=None, trusted=None):
        return rule(rows, f, server, trusted)

    assert Part("rule", supplying()(rule)).views == {"server", "trusted"}
    assert Part("rule", optional).views == {"server", "trusted"}
    assert Part("rule", supplying(trusted=None)(rule)).views == {"server"}
    assert not calls


def test_a_run_gives_only_the_views_that_a_decorator_leaves_open():
    @supplying(trusted=[0, 1])
    def decorated(rows, server, trusted):
        assert len(server.parameters) == rows.shape[1]
        return rows[trusted].mean(axis=0)

    def plain(rows):
        return rows[[0, 1]].mean(axis=0)

    def weights(rule):
        return flat(train(net(), aggregator=rule, max_step=2, lr=0.1).model.state_dict().values())

    assert torch.equal(weights(decorated), weights(plain))

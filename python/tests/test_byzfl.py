"""The table of docs/reference/simulation.md."""

import byzfl
import numpy as np
import pytest

from garrison import Attack, Rule

pytestmark = pytest.mark.long


def rows(seed=0, d=200):
    return np.random.default_rng(seed).normal(0.3, 1, (9, d)).astype("f4")


@pytest.mark.parametrize(
    "spec, theirs",
    [
        ("sign-flip", byzfl.SignFlipping()),
        ("empire,epsilon:2", byzfl.InnerProductManipulation()),
        ("little,z:1.5,sign:1,ddof:1", byzfl.ALittleIsEnough()),
        ("mimic,target:0", byzfl.Mimic()),
        ("inf", byzfl.Inf()),
    ],
)
def test_forges_the_same_rows(spec, theirs):
    # Sums in another order
    np.testing.assert_allclose(Attack(spec, 11, 2)(rows()), [theirs(rows())] * 2, atol=2e-6)


def test_random_rows_have_the_same_distribution():
    np.random.seed(0)
    x, levels = rows(d=40_000), [0.1, 0.5, 0.9]
    ours, theirs = Attack("random", 11, 2)(x), byzfl.Gaussian()(x)
    # Five standard errors
    np.testing.assert_allclose(np.quantile(ours, levels), np.quantile(theirs, levels), atol=0.05)


@pytest.mark.parametrize(
    "spec, search",
    [
        ("optimal-little", byzfl.Optimal_ALittleIsEnough),
        ("optimal-empire", byzfl.Optimal_InnerProductManipulation),
    ],
)
@pytest.mark.parametrize(
    "chain, before, rule",
    [("median", [], byzfl.Median()), ("nnm trimmed-mean", [byzfl.NNM(2)], byzfl.TrMean(2))],
)
def test_a_search_does_about_as_much_harm_or_more(spec, search, chain, before, rule):
    def harm(x, row):
        return np.linalg.norm(Rule(chain, 11, 2)([*x, row, row]) - x.mean(0))

    ours, theirs = Attack(spec, 11, 2, against=chain), search(rule, before, 2)
    ratios = [harm(x, ours(x)[0]) / harm(x, theirs(x)) for x in map(rows, range(10))]
    # The search resolves its factor to 1%
    assert min(ratios) > 0.99

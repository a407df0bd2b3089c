import json
import statistics
from itertools import combinations, combinations_with_replacement
from pathlib import Path

import numpy as np
import pytest

from garrison import GarrisonError, vote

SHARED = json.loads(
    (Path(__file__).parents[2] / "results/src/test/resources/votes.json").read_text()
)
SIZES = [(k, f) for k in range(1, 8) for f in range(4) if k > 2 * f]


def worlds(seen, f, choices, size):
    """All ballots of a size that keep the cast votes of any k - f models."""
    for kept in set(combinations(seen, len(seen) - f)):
        known = tuple(one for one in kept if one is not None)
        for rest in combinations_with_replacement(choices, size - len(known)):
            yield known + rest


@pytest.mark.parametrize("classes", [range(2), range(3), range(4)])
@pytest.mark.parametrize(("k", "f"), SIZES)
def test_the_lead_agrees_with_an_enumeration(k, f, classes):
    rows = list(combinations_with_replacement([None, *classes], k))
    result = vote(zip(*rows, strict=True), f=f, classes=classes)
    for i, seen in enumerate(rows):
        honest, replaced = (
            {max(classes, key=world.count) for world in worlds(seen, f, classes, size)}
            for size in (k - f, k)
        )
        assert result.certified[i] == (honest == {result.winner[i]}), seen
        assert (result.lead[i] >= 2 * f) == (replaced == {result.winner[i]}), seen
        assert result.prediction[i] == (result.winner[i] if result.certified[i] else None)


@pytest.mark.parametrize(("k", "f"), SIZES)
def test_the_bounds_agree_with_an_enumeration(k, f):
    rows = list(combinations_with_replacement([None, 0, 1, 5], k))
    result = vote(zip(*rows, strict=True), f=f, classes=None)
    for i, seen in enumerate(rows):
        medians = [statistics.median(world) for world in worlds(seen, f, (-1e9, 2, 1e9), k)]
        expected = np.clip([min(medians), max(medians)], -99, 99)
        assert np.clip([result.low[i], result.high[i]], -99, 99).tolist() == expected.tolist()
        assert np.isnan(result.prediction[i]) == (abs(expected) == 99).any()


def test_the_vectors_shared_with_java_hold():
    for case in SHARED["classes"]:
        result = vote([[one] for one in case["votes"]], f=1, classes=range(case["classes"]))
        assert (result.winner[0], result.lead[0]) == (case["winner"], case["lead"])
    for case in SHARED["values"]:
        result = vote([[one and float(one)] for one in case["votes"]], f=case["f"], classes=None)
        expected = [float(case[key]) for key in ("median", "low", "high")]
        assert [result.winner[0], result.low[0], result.high[0]] == expected


@pytest.mark.parametrize(
    "hostile",
    [None, 7, "ab", [0], [0, 1, 1], [[0, 1], [1, 0]], [[0], {}], [np.nan, 10**400], ["0", "1"]]
    + [[np.timedelta64(1, "D"), np.timedelta64("NaT")], np.full(2, 2**32 - 1, "u4").view("U1")],
)
@pytest.mark.parametrize("classes", [[0, 1], None])
def test_a_malformed_model_is_a_named_missing_vote(hostile, classes):
    honest = {name: np.array([0, 1]) for name in "abcd"}
    result = vote({"liar": hostile, **honest}, f=1, classes=classes)
    assert result.missing == {"liar": 2}
    assert result.prediction.tolist() == [0, 1]


def test_the_columns_of_a_data_frame_are_models():
    frame = pytest.importorskip("pandas").DataFrame({**dict.fromkeys("abcd", [0, 1]), "e": [0, 7]})
    result = vote(frame, f=1, classes=[0, 1])
    assert (result.prediction.tolist(), result.missing) == ([0, 1], {"e": 1})


@pytest.mark.parametrize(
    ("predictions", "f", "classes", "message"),
    [
        ([[0], [0]], 1, [0, 1], "needs at least 3 models"),
        ([[0]], -1, [0, 1], "whole number"),
        ([[0]], 0, [0, 0, 1], "two different classes"),
        ([[0]], 0, 2, "expected a list"),
        ([[0]], 0, {0, 1}, "expected a list"),
        ([[0], [0, 1], None], 1, [0, 1], "same length"),
        ([["yes"]], 0, [0, 1], "no answer is valid"),
    ],
)
def test_mistakes_are_refused(predictions, f, classes, message):
    with pytest.raises(GarrisonError, match=message):
        vote(predictions, f=f, classes=classes)

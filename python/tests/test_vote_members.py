"""The vote matches what members hand over to classes, members and rows."""

import json
import tracemalloc
from pathlib import Path

import numpy as np
import pandas as pd
import pytest

from garrison import GarrisonError, vote

pytestmark = pytest.mark.filterwarnings("ignore::UserWarning")

SHARED = json.loads(
    (Path(__file__).parents[2] / "results/src/test/resources/votes.json").read_text()
)
ANSWERS = pd.Series([0, 1, 1], index=[30, 10, 20])


def test_the_vectors_shared_with_java_hold():
    for case in SHARED["spellings"]:
        result = vote([case["same"] + case["other"]], f=0, classes=[case["class"], "z"])
        expected = [case["class"]] * len(case["same"]) + [None] * len(case["other"])
        assert result.winner.tolist() == expected
    for case in SHARED["members"]:
        result = vote([[answer] for answer in case["answers"]], f=1, classes=case["classes"])
        assert (result.winner[0], result.lead[0]) == (case["winner"], case["lead"])


@pytest.mark.parametrize("form", ["frame", "series", "aligned"])
def test_each_certified_answer_is_that_of_the_honest_members_alone(form):
    certified = 0
    for seed in range(80):
        random = np.random.default_rng(seed)
        f = int(random.integers(1, 3))
        n = 2 * f + int(random.integers(1, 6))
        ids = pd.Index(random.permutation(50))
        # The class 3 is rare, and is not listed.
        answers = random.choice(4, (n, len(ids)), p=[0.4, 0.4, 0.15, 0.05])
        honest = answers[random.permutation(n)[f:]]
        expected = np.array([str(np.bincount(row).argmax()) for row in honest.T])
        reordered = random.permutation(n)[: f if form == "series" else n]
        members = []
        for k, own in enumerate(answers):
            spelling = random.choice(["{}", "{}.0", "+{}"], p=[0.8, 0.1, 0.1])
            series = pd.Series(map(spelling.format, own), ids, name=random.integers(3 * n))
            series = series.astype(random.choice(["object", "string", "category"]))
            members.append(series.sample(frac=1, random_state=k) if k in reordered else series)
        given = pd.concat(members, axis=1).loc[ids] if form == "frame" else members
        options = {"index": ids} if form == "aligned" else {}
        result = vote(given, f=f, classes=["0", "1", "2"], **options)
        assert (result.prediction == expected)[result.certified].all(), seed
        certified += result.certified.sum()
    assert certified > 300


def test_a_liar_cannot_erase_a_column_by_taking_its_name():
    frame = pd.DataFrame([[1, 1, 1, 0, 0, 0], [0, 0, 0, 0, 0, 7]], columns=list("ABCDEA"))
    result = vote(frame, f=1, classes=[0, 1])
    assert (result.prediction.tolist(), result.missing) == ([None, 0], {5: 1})


@pytest.mark.parametrize("classes", [[0, 1], None])
def test_more_than_f_other_orders_need_the_inputs_index(classes):
    members = [ANSWERS.sort_index()] * 3 + [ANSWERS] * 2
    with pytest.raises(GarrisonError, match="indexes of 2 of 5 models differ.*index="):
        vote(members, f=1, classes=classes)
    result = vote([*members, ANSWERS[1:]], f=1, classes=classes, index=ANSWERS.index)
    assert (result.prediction.tolist(), result.missing) == ([0, 1, 1], {5: 1})


@pytest.mark.parametrize("index", [None, ANSWERS.index])
@pytest.mark.parametrize(
    "labels",
    [[10, 10, 20], range(3), list("abc"), [pd.NA, np.nan, {}], [(1, 2)] * 3, [30, 10, 20, 5]],
)
def test_a_hostile_index_costs_only_its_own_votes(labels, index):
    honest = [ANSWERS.set_axis(ANSWERS.index.astype(kind)) for kind in ("Int64", float, object)]
    with pytest.warns(UserWarning, match="model 0 is a missing vote"):
        result = vote([pd.Series(0, labels), *honest], f=1, classes=[0, 1], index=index)
    assert (result.prediction.tolist(), result.missing) == ([0, 1, 1], {0: 3})
    assert result.index.tolist() == [30, 10, 20]


def test_a_liars_floats_do_not_make_two_orders_of_large_ids_equal():
    large = ANSWERS.set_axis(ANSWERS.index + 2**62)
    liar = large.set_axis(large.index.astype(float))
    with pytest.raises(GarrisonError, match="indexes"):
        vote([liar, large, large, large.sort_index(), large.sort_index()], f=1, classes=[0, 1])


def test_a_liars_index_does_not_rule_out_the_only_honest_series():
    with pytest.warns(UserWarning, match="read by position"):
        result = vote([ANSWERS.sort_index(), ANSWERS, [0, 1, 1]], f=1, classes=[0, 1])
    assert (result.missing, result.index) == ({}, None)


@pytest.mark.parametrize("index", [[30, 10, 20], pd.Index([1, 1, 2])])
def test_an_index_that_cannot_identify_the_rows_is_refused(index):
    with pytest.raises(GarrisonError, match="index: expected"):
        vote([ANSWERS], f=0, classes=[0, 1], index=index)


@pytest.mark.parametrize("classes", [[0, 1], None])
def test_masked_entries_are_missing_votes(classes):
    masked = np.ma.array([0, 1], mask=[True, False])
    result = vote([masked] * 3 + [[1, 1]] * 2, f=1, classes=classes)
    assert (result.certified.tolist(), result.missing) == ([False, True], {0: 1, 1: 1, 2: 1})


def test_a_vector_of_absurd_length_is_not_read():
    result = vote([np.broadcast_to(0, 10**15), [0], [0]], f=1, classes=[0, 1])
    assert result.missing == {0: 1}


def test_the_memory_does_not_grow_with_rows_times_classes():
    answers = np.arange(20_000) % 1000
    tracemalloc.start()
    try:
        result = vote([answers] * 3, f=1, classes=range(1000))
        _, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert (result.prediction == answers).all()
    # One array of all counts would take 160 MB.
    assert peak < 40e6

import os
import re
import subprocess
import sys
import weakref
from collections import UserDict

import numpy as np
import pandas as pd
import pytest

from garrison import GarrisonError, NotEnoughRows, Rule


def rows(n=7, *shape):
    return np.random.default_rng(0).standard_normal((n, *(shape or [50])), np.float32)


@pytest.mark.parametrize(
    "form",
    [
        np.asarray,
        np.asfortranarray,
        np.ndarray.tolist,
        iter,
        lambda x: dict(enumerate(x)),
        lambda x: UserDict(enumerate(x)),
        lambda x: pd.Series(list(x), list("abcdefg")),
        lambda x: x.astype(">f8"),
        lambda x: np.broadcast_to(x, x.shape),
    ],
)
def test_the_median_is_numpys_however_the_rows_are_stored(form):
    x = rows(7, 3, 5)
    assert np.array_equal(Rule("median", 7, 2)(form(x)), np.median(rows(7, 3, 5), axis=0))
    assert np.array_equal(x, rows(7, 3, 5))


def test_a_data_frame_gives_its_rows_and_not_its_labels():
    frame, rule = pd.DataFrame(rows(5, 3)), Rule("median", 5, 1)
    assert np.array_equal(rule(frame), frame.median())
    assert np.array_equal(rule(row for _, row in frame.iterrows()), frame.median())


def test_the_keys_of_a_mapping_are_the_workers():
    rule = Rule("cge", 3, 1)
    assert rule({8: [1], 30: [100], 2: [1]}).tolist() == rule([[1], [100], [1]]).tolist()
    rule({8: [1], 30: [100], 2: [1]})
    assert rule.excluded == (30,)


def test_a_pipeline_follows_its_definition():
    x = rows()
    nearest = np.argsort(np.linalg.norm(x[:, None] - x, axis=2))[:, :5]
    expected = np.sort(x[nearest].mean(1), axis=0)[2:-2].mean(0)
    # Sums in another order
    np.testing.assert_allclose(Rule("nnm trimmed-mean", 7, 2)(x), expected, atol=1e-6)


def test_names_the_workers_that_were_left_out():
    x, rule = rows(), Rule("cge", 7, 2)
    x[1], x[4, 0] = 1e6, np.nan
    assert np.isfinite(rule(x)).all()
    assert rule.excluded == (1, 4)
    rule(x, workers=[9, 30, 7, 6, 0, 4, 3])
    assert rule.excluded == (0, 30)


def test_memory_lasts_and_results_are_not_overwritten():
    rule = Rule("centered-clipping,tau:10", 3, 1)
    first, second = rule(np.full((3, 1), 1e6)), rule(np.full((3, 1), 1e6))
    assert 0 < 2 * first[0] == pytest.approx(second[0])


@pytest.mark.parametrize(
    "spec, radius", [("centered-clipping", 10), ("nnm scc", 1), ("in-parts,rule:cclip", 10)]
)
def test_an_earlier_pickle_keeps_its_fixed_radius(spec, radius):
    far = np.full((3, 1), 1e6)
    fields, state, number = Rule(spec, 3, 0).__reduce__()[2]
    earlier, current = object.__new__(Rule), object.__new__(Rule)
    earlier.__setstate__((fields, state))
    current.__setstate__((fields, state, number))
    assert earlier(far)[0] == pytest.approx(radius)
    assert current(far)[0] == pytest.approx(1e6)


def test_draws_depend_on_the_seed_and_the_call():
    one, same, other = (Rule("bucketing median", 12, 1, seed=seed) for seed in (1, 1, 2))
    first = one(rows(12))
    assert np.array_equal(first, same(rows(12)))
    assert not np.array_equal(first, other(rows(12)))
    assert not np.array_equal(first, one(rows(12)))


def test_every_bundled_rule_runs_on_the_wheels_jars_or_is_refused():
    with pytest.raises(GarrisonError) as unknown:
        Rule("?", 11, 2)
    refused = set()
    for name in str(unknown.value).split("available: ")[1].split(", "):
        try:
            rule = Rule(f"{name},theta:2" if name == "robust-learning-rate" else name, 11, 1)
        except GarrisonError:
            refused.add(name)
            continue
        # Flower's clients come and go, so their numbers outgrow n
        for first in 0, 5, 40:
            assert np.isfinite(rule(rows(11, 2000), range(first, first + 11))).all(), name
    assert refused == {"decode", "fldetector", "fltrust", "monna", "zeno"}


def test_keeps_no_array_alive():
    x = rows()
    references = [weakref.ref(x), weakref.ref(Rule("median", 7, 2)(x))]
    del x
    assert all(reference() is None for reference in references)


@pytest.mark.parametrize(
    "call, message",
    [
        (lambda: Rule("krm", 7, 1), 'did you mean "krum"'),
        (lambda: Rule("fltrust", 7, 1), "garrison train has that"),
        (lambda: Rule("krum", 4, 1), "n >= 2f + 3"),
        (lambda: Rule("median", 3, -1), "-1"),
        (lambda: Rule("median", 3, 1)(rows(4)), "at most n=3"),
        (lambda: Rule("median", 3, 1)([[1], [2], [3, 4]]), "rows[2]"),
        (lambda: Rule("median", 3, 1)(rows(3) * 1j), "real numbers"),
        (lambda: Rule("median", 3, 1)(rows(3, 0)), "got 0"),
        (lambda: Rule("median", 3, 1)(rows(3), [0, 1, 1]), "different numbers"),
        (lambda: Rule("median", 11, 2.2), "f: expected an integer"),
        (lambda: Rule("median", 3, 1)([[np.ones((2, 2)), np.ones(3)]] * 3), "join its layers"),
        (lambda: Rule("median", 3, 1)([{"w": [1.0]}, {"v": [1.0]}]), "['v', 'w'] differ"),
        (lambda: Rule("median", 3, 1)([UserDict({0: 7, 1: 7})] * 3), "join its layers"),
        (lambda: Rule("median", 3, 1)(dict.fromkeys("abc", 7)), "numbers as keys"),
        (lambda: Rule("median", 3, 1)({0: 7, 1: 7, 2: 7}, [2, 1, 0]), "no other `workers`"),
        (lambda: Rule("median", 3, 1)(7.0), "got one float"),
        (lambda: Rule("median", 3, 1)(rows(3), "abc"), "a number for each row"),
        (lambda: Rule(7, 3, 1), "spec: expected a name"),
        (lambda: Rule(np.median, 3, 1)(rows(3)), "along axis 0"),
        (lambda: Rule("python,function:g", 3, 1)(rows(3)), "pass the function"),
        (lambda: Rule("nnm", 3, 1), "garrison.PreAggregator"),
        (lambda: Rule("median", 2**31, 1), "n: expected an integer of 32 bits"),
        (lambda: Rule("median", 3, 1).load_state_dict({}), "what state_dict() returned"),
    ],
)
def test_mistakes_get_their_cause(call, message):
    with pytest.raises(GarrisonError, match=re.escape(message)):
        call()


def test_too_few_rows_do_not_spoil_the_next_call():
    rule = Rule("krum", 7, 2)
    with pytest.raises(NotEnoughRows):
        rule(rows(3, 9))
    assert rule(rows()).tolist() in rows().tolist()


@pytest.mark.parametrize("old", [False, True])
def test_a_missing_or_old_jdk_gets_one_line(old, tmp_path):
    if old:
        (tmp_path / "lib/server").mkdir(parents=True)
        (tmp_path / "lib/server/libjvm.so").touch()
        (tmp_path / "release").write_text('JAVA_VERSION="11.0.2"\n')
    done = subprocess.run(
        [sys.executable, "-c", "import garrison; garrison.Rule('median', 3, 1)"],
        env={**os.environ, "JAVA_HOME": str(tmp_path)},
        capture_output=True,
        text=True,
    )
    cause = "11.0.2 .* too old" if old else "no JVM"
    assert re.search(f"GarrisonError: .*{cause}.*install a JDK.*\n$", done.stderr)

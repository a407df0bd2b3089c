"""Beginners' slips in rules and attacks. test_own_parts.py covers hidden state."""

import numpy as np
import pytest

from garrison import Attack, GarrisonError, Rule


def rows():
    # NumPy itself keeps freed arrays of this size, so the tests do not depend on malloc
    return np.random.default_rng(0).normal(1, size=(9, 20)).astype("f4")


@pytest.mark.parametrize("kind", ["f4", "f8"])
def test_a_rule_must_write_all_of_an_empty_array(kind):
    def writing(rows):
        out = np.empty(20, kind)
        out[:] = rows[0]
        return out

    def skipping(rows):
        out = np.empty(20, kind)
        out[1:] = rows[0, 1:]
        return out

    def adding(rows):
        out = np.empty(20, kind)
        out += rows[0]
        return out

    assert Rule(writing, 9, 2)(rows()).tolist() == rows()[0].tolist()
    for slip in skipping, adding:
        with pytest.raises(GarrisonError, match=f"{slip.__name__}: leaves elements"):
            Rule(slip, 9, 2)(rows())


def test_an_attack_must_write_its_row_but_may_send_nan():
    with pytest.raises(GarrisonError, match="leaves elements"):
        Attack(lambda view: np.empty_like(view.honest[0]), 11, 2)(rows())
    assert np.isnan(Attack(lambda view: view.honest[0] * np.nan, 11, 2)(rows())).all()


def test_a_rule_that_changes_its_rows_misleads_no_search():
    def halving(rows):
        rows /= 2
        return np.median(rows, axis=0)

    given = rows()
    forged = Attack("optimal-little", 11, 2, against=halving)(given)
    control = Attack("optimal-little", 11, 2, against=lambda rows: halving(rows.copy()))(rows())
    assert np.array_equal(forged, control)
    assert np.array_equal(given, rows())


def test_an_attack_cannot_overwrite_the_honest_rows():
    def erasing(view):
        before = view.defence(np.zeros(20)).copy()
        view.honest[:] = 0
        return view.defence(np.zeros(20)) - before

    given = rows()
    assert not Attack(erasing, 11, 2, against="median")(given).any()
    assert np.array_equal(given, rows())

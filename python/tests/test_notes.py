"""Numbers that rules and attacks in Python record."""

import csv

import numpy as np
import pytest
import torch
from test_simulation import SETS, TEST, net
from torch.nn.functional import cross_entropy

from garrison import GarrisonError, note, simulate
from garrison._bridge.notes import Notes


def counting(rows):
    note("rows", torch.tensor(float(len(rows)), requires_grad=True))
    return rows


def noting(rows, workers):
    result = np.median(rows, axis=0)
    note("norm", np.linalg.norm(result))
    note("id", workers)
    return result


def probing(view):
    view.defence(100 * view.honest[0])
    note("id", view.attackers)
    note("seen", {worker: worker + 0.1 for worker in view.honest_workers})
    return view.honest[0] * (np.nan if view.step == 1 else -1)


@pytest.mark.usefixtures("simulations")
def test_only_real_steps_are_recorded_with_their_workers(capsys):
    attack = {"attack": probing, "nb_real_byz_workers": 1, "byzantine_ids": "0"}
    defence = {"aggregator": [counting, noting], "f": 1}
    run = simulate(net(), SETS, cross_entropy, test=TEST, lr=0.5, max_step=3, **attack, **defence)
    rows = list(csv.DictReader((run.folder / "plugin-notes.csv").read_text().splitlines()))

    def values(name, column="value"):
        return [float(row[column]) for row in rows if row["name"] == name]

    n = len(SETS)
    # Both norms are summed in float32
    assert values("norm") == pytest.approx([step["gradient_norm"] for step in run.steps], rel=1e-5)
    assert values("rows") == [n, n - 1, n]
    assert values("id") == values("id", "worker") == [*range(n), *range(1, n), *range(n)]
    assert values("attack/id", "byzantine") == [1, 1, 1]
    assert values("attack/seen") == 3 * [worker + 0.1 for worker in range(1, n)]
    assert not values("attack/norm") and "noting:" not in capsys.readouterr().err


@pytest.mark.usefixtures("simulations")
def test_peers_say_once_that_they_record_nothing(capsys):
    peers = {"trainer": "peer-to-peer", "pre_aggregators": counting}
    simulate(net(), SETS, cross_entropy, test=TEST, lr=0.5, max_step=2, **peers)
    err = capsys.readouterr().err
    assert err.count("plugins' notes are ignored") == 1


def test_a_check_that_repeats_the_call_adds_nothing():
    notes = Notes([4])
    for value in 0.0, 1.0:
        with notes.collecting():
            note("x", [value])
    note("outside", 1)
    assert notes.message == ["note", "x", [4], 0]


@pytest.mark.parametrize(
    ("name", "value"),
    [("a,b", 1), (3, 1), ("x", None), ("x", "1"), ("x", [1]), ("x", [[1, 2]]), ("x", {9: 1})],
)
def test_a_mistake_is_refused(name, value):
    with Notes([0, 1]).collecting(), pytest.raises(GarrisonError, match=r"^note .*: expected"):
        note(name, value)

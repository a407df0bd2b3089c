"""A rule in Python on the leaderboard."""

import json
import os
from pathlib import Path

import numpy as np
import pytest

import garrison

DATA = Path(os.environ.get("GARRISON_DATA_DIR", "none"))
needs_data = pytest.mark.skipif(
    not ((DATA / "mnist").exists() and (DATA / "spambase").exists()),
    reason="needs MNIST and Spambase in GARRISON_DATA_DIR",
)
needs_fashion = pytest.mark.skipif(
    not any((folder / "fashion-mnist").exists() for folder in (DATA, Path("/usr/share/datasets"))),
    reason="needs Fashion-MNIST in GARRISON_DATA_DIR, or Debian's dataset-fashion-mnist",
)
pytestmark = pytest.mark.usefixtures("simulations")


def measurements(folder):
    return json.loads(Path(folder, "results.json").read_text())["measurements"]


@pytest.mark.long
@needs_data
@needs_fashion
def test_a_median_that_sees_the_server_scores_like_the_bundled_one():
    layouts = []

    def by_layer(rows, server, trusted):
        if server.step == 0:
            assert np.isfinite(trusted.loss())
            layouts.append(server.shapes)
        return np.concatenate([np.median(rows[:, span], axis=0) for span in server.layout.values()])

    (row,) = garrison.leaderboard(by_layer, results="own", quick=True)
    garrison.leaderboard("median", results="bundled", quick=True)

    assert row["defence"] == "by_layer (trusted data)"
    assert set(row["broken"].split()) <= {"skewed", "mixed", "table", "crowd"}
    assert isinstance(row["skewed"], float)
    assert {"dense1/kernel": (784, 10), "dense1/bias": (10,)} in layouts
    for own, bundled in zip(measurements("own"), measurements("bundled"), strict=True):
        assert own["rate"] == bundled["rate"]
        assert own["accuracy"]["none"] == bundled["accuracy"]["none"]
        assert own["accuracy"].keys() == bundled["accuracy"].keys()


@needs_data
@needs_fashion
def test_the_exception_of_a_rule_reaches_the_caller(capfd):
    def broken(rows, server):
        raise ZeroDivisionError(f"{len(rows)} rows, {server.shapes['dense1/kernel']}")

    with pytest.raises(ZeroDivisionError, match=r"17 rows, \(784, 16\)"):
        garrison.leaderboard(broken, quick=True)
    assert "version" not in capfd.readouterr().err


def test_version_1_is_refused():
    with pytest.raises(garrison.GarrisonError, match="only version 2 can be measured; leave out"):
        garrison.leaderboard("median", benchmark=1)


def test_an_empty_chain_is_refused():
    with pytest.raises(garrison.GarrisonError, match="aggregator: expected a function or a name"):
        garrison.leaderboard([])


@needs_data
@needs_fashion
def test_a_rule_gets_version_2_by_name():
    def broken(rows, f):
        raise ZeroDivisionError(f"{len(rows)} rows, f={f}")

    with pytest.raises(ZeroDivisionError, match="17 rows, f=3"):
        garrison.leaderboard(broken, benchmark=2, quick=True)


@needs_data
@needs_fashion
def test_an_attack_sees_rows_and_the_defence_but_not_the_tensors():
    seen = []

    def probe(view):
        forged = view.search(-view.parameters)
        seen.append((view.n, len(view.attackers), view.defence(forged).shape, view.update().shape))
        return view.batch()

    with pytest.raises(garrison.GarrisonError, match="probe: asks for the tensors or the examples"):
        garrison.leaderboard(attack=probe, quick=True)
    assert seen == [(17, 3, (12730,), (12730,))]


def test_a_function_on_batches_is_refused_as_an_attack():
    with pytest.raises(garrison.GarrisonError, match="run a backdoor or a function on batches"):
        garrison.leaderboard(attack=lambda inputs, targets: (inputs, targets))

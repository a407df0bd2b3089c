"""A simulated attacker holds what a real one would, and a run without an attack is a plain run."""

import numpy as np
import pytest
from test_simulation import TEST, blobs, net
from torch.nn.functional import cross_entropy

from garrison import compare, simulate

pytestmark = pytest.mark.usefixtures("simulations")
SHORT = {"test": TEST, "lr": 0.5, "max_step": 2}


@pytest.mark.quick("sign-flip-None-*")
@pytest.mark.parametrize("cap, weight", [(None, 400), (50, 50)])
@pytest.mark.parametrize("attack", ["sign-flip", "blind-inversion"])
def test_an_attacker_keeps_the_weight_of_its_examples(attack, cap, weight):
    seen = set()

    def fedavg(rows, weights):
        seen.add(tuple(sorted(weights)))
        return np.average(rows, axis=0, weights=weights)

    workers = [blobs(size, seed) for seed, size in enumerate([400, 20, 20, 20])]
    options = {"attack": attack, "f": 1, "byzantine_ids": [0], "checkpoint_dir": "-", **SHORT}
    weighted = {"aggregator": fedavg, "weights": "examples", "weight_cap": cap}
    simulate(net(), workers, cross_entropy, **weighted, **options)
    assert seen == {(20, 20, 20, weight)}


def test_the_clean_run_of_a_comparison_is_the_plain_simulation():
    task = net(), blobs(400, 1), cross_entropy
    options = {"nb_workers": 9, "f": 3, "partition": "dirichlet,alpha:0.5", "seed": 4, **SHORT}
    found = compare(*task, defences=["multi-krum"], attacks=["empire"], seeds=1, **options)
    clean = [row for row in found.history if row["attack"] == "none"]
    plain = simulate(*task, aggregator="multi-krum", **options)
    assert clean[-1]["loss"] == plain.history[-1]["loss"]


def test_attackers_get_copies_if_only_the_honest_workers_can_divide_the_examples():
    def halves():
        return [range(50), range(50, 100)]

    options = {"nb_workers": 3, "f": 1, "attack": "sign-flip", "aggregator": "median", **SHORT}
    run = simulate(net(), blobs(100, 1), cross_entropy, partition=halves, **options)
    assert '"attacker-data": "copied"' in (run.folder / "run.json").read_text()

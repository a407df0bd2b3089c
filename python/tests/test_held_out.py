"""A simulation without test examples scores none that the model has learnt."""

import pytest
import torch
from torch import nn
from torch.nn.functional import cross_entropy
from torch.utils.data import ConcatDataset, Subset, TensorDataset

from garrison import GarrisonError, simulate
from garrison._simulations.held_out import HeldOut

pytestmark = pytest.mark.usefixtures("simulations")


def test_a_fifth_is_held_out_and_added_examples_move_no_others():
    fewer, more = (HeldOut([range(count)]) for count in (200, 333))
    assert sorted([*fewer.train[0], *fewer.test]) == list(range(200))
    assert list(more.test)[:40] == list(fewer.test)
    assert {example % 5 for example in fewer.test} == set(range(5))


def test_no_worker_keeps_a_shared_example_that_is_held_out():
    data = list(range(100))
    sets = [data, Subset(data, range(99, 30, -2)), ConcatDataset([Subset(data, [7, 8]), data])]
    held_out = HeldOut(sets)
    assert len(held_out.test) == len(set(held_out.test)) == 20
    assert not any(set(own) & set(held_out.test) for own in held_out.train)


def test_every_worker_keeps_an_example():
    data = list(range(10))
    held_out = HeldOut([Subset(data, [k]) for k in range(5)] + [Subset(data, range(5, 10))])
    assert [len(own) for own in held_out.train] == [1, 1, 1, 1, 1, 4]
    with pytest.raises(GarrisonError, match="^test: missing"):
        HeldOut([[0], [1]])


@pytest.mark.long
def test_labels_that_are_noise_get_no_good_score():
    torch.manual_seed(0)
    data = TensorDataset(torch.randn(200, 150), torch.randint(2, (200,)))
    run = simulate(nn.Linear(150, 2), data, cross_entropy, nb_workers=5, f=1, max_step=100)
    # Chance gives 0.5 with a deviation of 0.08, and the training examples give over 0.9
    assert run.outcome.scores["accuracy"] < 0.7


@pytest.mark.long
def test_a_partition_function_divides_the_examples_as_they_were_given(capsys):
    labels = torch.arange(60) // 20
    data = TensorDataset(torch.arange(60.0)[:, None], labels)
    trained, tested = [], set()

    def by_class(targets):
        assert targets.tolist() == labels.tolist()
        return [range(20), range(20, 40), range(40, 60)]

    def evaluate(model, own):
        tested.update(own.tensors[0].flatten().tolist())
        return {"count": len(own)}

    options = {"partition": by_class, "nb_workers": 3, "aggregator": "average", "max_step": 1}
    options |= {"client": lambda _, own: trained.append(own.tensors), "evaluate": evaluate}
    assert simulate(nn.Linear(1, 3), data, cross_entropy, **options).result["count"] == 12
    assert "they repeat within a batch" not in capsys.readouterr().err
    assert sorted(y.tolist() for _, y in trained) == [[k] * 16 for k in range(3)]
    assert tested.isdisjoint(torch.cat([x for x, _ in trained]).flatten().tolist())

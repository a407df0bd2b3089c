"""Held-out examples are scored without augmentation, or the run warns."""

import numpy as np
import pytest
import torch
from torch import nn
from torch.nn.functional import cross_entropy
from torch.utils.data import Subset, TensorDataset

from garrison import GarrisonError, advise, compare, simulate
from garrison._simulations.data_sets import gather
from garrison._simulations.generators import seeded
from garrison._simulations.task import Task

pytestmark = pytest.mark.usefixtures("simulations")

OPTIONS = {"aggregator": "average", "lr": 0.5, "max_step": 10, "checkpoint_dir": "-"}
WARNING = "the {} examples differ between two readings, so their scores include the augmentation"


class Erased:
    """Erases both inputs of half of its readings, which leaves a model only chance."""

    def __init__(self, data, generator=None):
        self.data, self.generator = data, generator

    def __len__(self):
        return len(self.data)

    def __getitem__(self, index):
        inputs, target = self.data[index]
        draw = self.generator.random() if self.generator else torch.rand(()).item()
        return inputs * (draw < 0.5), target


def separable(count=100, seed=0):
    targets = torch.arange(count) % 2
    noise = torch.rand(count, 2, generator=torch.Generator().manual_seed(seed))
    return TensorDataset(4 * targets[:, None] - 2.5 + noise, targets)


def net():
    torch.manual_seed(0)
    return nn.Linear(2, 2)


def gathered(datasets, test=None, verb="train", **further):
    task = Task(None, datasets, None, test, *[None] * 6, **further)
    examples = gather(verb, task, {"nb_workers": 2})
    with seeded(0, torch.device("cpu")):
        for sets in examples.parts.values():
            examples.survey(sets, scalar=True)
    return examples


def warnings_after_scoring(examples, validates=False):
    for sets in examples.parts.values():
        with seeded(0, torch.device("cpu")):
            examples.batch(np.arange(examples.starts[sets[0]], examples.starts[sets[-1] + 1]))
    return examples.augmentation_warnings(validates)


def test_augmented_test_examples_warn_even_if_both_readings_had_one_seed():
    (warning,) = warnings_after_scoring(gathered(separable(), Erased(separable())))
    assert warning.endswith("augmentation of test; give the same examples without it as test=")


def test_augmented_training_examples_warn_only_if_some_are_held_out():
    examples = gathered(Erased(separable()), list(separable()))
    assert warnings_after_scoring(examples) == []
    (warning,) = examples.augmentation_warnings(validates=True)
    assert warning.startswith(WARNING.format("validation"))
    assert warnings_after_scoring(gathered(Erased(separable()), verb="advise")) == []


def test_noticing_augmentation_draws_from_no_generator():
    generator = np.random.default_rng(0)
    examples = gathered(Erased(separable(), generator), Erased(separable()))
    with seeded(0, torch.device("cpu")):
        examples.batch(np.arange(100, 200))
    examples.batch(np.arange(100))
    own, shared = generator.bit_generator.state, torch.get_rng_state()
    assert len(examples.augmentation_warnings(validates=True)) == 2
    assert generator.bit_generator.state == own
    assert torch.get_rng_state().equal(shared)
    # One draw for each example's survey, and one for its batch
    assert generator.random() == np.random.default_rng(0).random(201)[-1]


def test_a_plain_example_belongs_to_the_worker_that_has_it_augmented():
    plain = [separable(4), separable(6)]
    examples = gathered([*map(Erased, plain)], separable(5), eval_datasets=plain)
    assert examples.owners(np.arange(25), True).tolist() == (
        [0] * 4 + [1] * 6 + [-1] * 5 + [0] * 4 + [1] * 6
    )


@pytest.mark.parametrize(
    ("datasets", "plain", "refusal"),
    [
        (separable(), [separable()], ": expected one data set, like datasets"),
        ([separable()] * 2, separable(), ": expected a list of 2 data sets"),
        ([separable()] * 2, [separable(), separable(9)], r"\[1\]: has 9 examples, but datasets"),
        (separable(), "plain", ": expected a data set"),
        (separable(), Subset(separable(), range(99, -1, -1)), ": 80 targets differ"),
    ],
)
def test_other_examples_are_refused(datasets, plain, refusal):
    with pytest.raises(GarrisonError, match=f"^eval_datasets{refusal}"):
        gathered(datasets, eval_datasets=plain)


def test_held_out_examples_are_read_from_the_plain_data_sets(capsys):
    plain = [separable(seed=seed) for seed in range(3)]
    workers, options = [*map(Erased, plain)], OPTIONS | {"validation_share": 0.2}
    augmented = simulate(net(), workers, cross_entropy, **options)
    said = capsys.readouterr().err
    for use in "test", "validation":
        assert WARNING.format(use) in said
        assert any(line.startswith(WARNING.format(use)) for line in augmented.outcome.warnings)
    scored = simulate(net(), workers, cross_entropy, eval_datasets=plain, **options)
    assert "two readings" not in capsys.readouterr().err
    for name in "accuracy", "validation-accuracy":
        assert augmented.outcome.scores[name] < 0.9
        assert scored.outcome.scores[name] == 1
    assert scored.model.weight.equal(augmented.model.weight)


@pytest.mark.long
def test_a_run_does_not_resume_with_other_validation_examples():
    options = OPTIONS | {"nb_workers": 2, "test": separable(), "checkpoint_dir": "run"}
    options |= {"keep_best": True, "validation_share": 0.2, "validation_delta": 5}
    data = Erased(separable())
    simulate(net(), data, cross_entropy, **options)
    with pytest.raises(GarrisonError, match="data"):
        simulate(net(), data, cross_entropy, eval_datasets=separable(), **options)


@pytest.mark.long
def test_advice_is_scored_on_the_plain_examples(capsys):
    options = {"nb_workers": 5, "f": 1, "defences": ["median"], "lr": 0.5}
    options |= {"max_step": 10, "budget": "10m", "seeds": 1}
    plain = separable(300)
    advice = advise(net(), Erased(plain), cross_entropy, **options)
    assert WARNING.format("validation") in advice.text
    assert WARNING.format("test") not in capsys.readouterr().err
    advice = advise(net(), Erased(plain), cross_entropy, eval_datasets=plain, **options)
    assert "two readings" not in advice.text
    assert advice.options["eval_datasets"] is plain


@pytest.mark.long
def test_a_comparison_tunes_and_scores_on_the_plain_examples_in_other_processes(capsys):
    plain = [separable(seed=seed) for seed in range(3)]
    workers = [*map(Erased, plain)]
    options = {"defences": ["median"], "attacks": ["none"], "seeds": 1, "max_step": 10, "f": 1}
    options |= {"tune": {"lr": [0.5, 1]}}
    compare(net(), workers, cross_entropy, **options)
    assert WARNING.format("validation") in capsys.readouterr().err
    found = compare(net(), workers, cross_entropy, eval_datasets=plain, processes=2, **options)
    assert "two readings" not in capsys.readouterr().err
    assert [row["validation"] for row in found.tuning] == [1, 1]
    assert {row["mean"] for row in found.scores if row["score"] == "accuracy"} == {1}

"""What one unit of a PyTorch data set adds to the update on the wire, with the noise off."""

import random
from types import SimpleNamespace

import numpy as np
import pytest
import torch
from private_site import private, updates
from torch.utils.data import ConcatDataset, StackDataset, Subset, TensorDataset, random_split

from garrison import GarrisonError
from garrison._sites.privacy import noise
from garrison._sites.privacy.class_weights import ClassWeights
from garrison._sites.privacy.groups import Groups
from garrison._sites.privacy.private_loop import PrivateLoop
from garrison._sites.privacy.torch_learner import TorchLearner
from garrison._sites.stages import Poisson, PrivateGradient
from garrison.torch import train_privately

AXES = TensorDataset(9 * torch.eye(4), torch.tensor([0, 0, 1, 2]))


def product(model, batch):
    return batch[0] @ model["w"]


@pytest.fixture
def sent(server, monkeypatch):
    """Gives a run's mean update. An example's gradient is its input, and is clipped to 1."""
    monkeypatch.setattr(noise, "add_noise", lambda total, deviation: None)
    monkeypatch.setattr(noise, "os", SimpleNamespace(urandom=random.Random(0).randbytes))
    server.task = {"dimension": 4, "tensors": [{"name": "w", "shape": [4]}]}

    def sent(data, rate=1, steps=1, **options):
        model = torch.nn.ParameterDict({"w": torch.zeros(4)})
        server.calls = [[private(rate, noise=50), *range(steps)]]
        budget = "epsilon:9,delta:1e-5" + ",unit:patient" * ("groups" in options)
        train_privately(server.site(model, privacy_budget=budget), model, data, product, **options)
        return np.mean(updates(server)[-steps:], 0).tolist()

    return sent


@pytest.mark.parametrize(
    "data",
    [
        Subset(AXES, [0, 1, 2, *[3] * 9]),
        Subset(AXES, np.arange(-4, 4)),
        Subset(AXES, torch.arange(9) % 4),
        Subset(AXES, (torch.arange(9) % 4)[:, None]),
        Subset(AXES, [0, 1, 2, 3, 3, 99]),
        Subset(Subset(AXES, [3, 2, 1, 0, -1]), range(-5, 0)),
        AXES + TensorDataset(*AXES.tensors),
        Subset(ConcatDataset([Subset(AXES, [-1]), [], AXES]), [0, 1, 2, 3, -1]),
        ConcatDataset([[AXES[0], AXES[1]], Subset([AXES[2], AXES[3]], [0, 1, 1])]),
        Subset(dict(zip([-1, 3, "a", "b"], AXES, strict=True)), [-1, 3, "a", "b", "a"]),
    ],
)
def test_a_repeated_example_counts_once(sent, data, caplog):
    assert sent(data) == [1, 1, 1, 1] and "one unit" in caplog.text


def test_a_repeated_example_is_sampled_as_rarely_as_any(sent):
    # Three standard deviations
    assert sent(Subset(AXES, [0, 1, 2, *[3] * 30]), 0.2, 30) == pytest.approx([0.2] * 4, abs=0.22)


@pytest.mark.parametrize("copies", [0, 3])
@pytest.mark.parametrize("form", ["whole", "joined", "list"])
def test_copies_within_tensors_get_a_warning(sent, copies, form, caplog):
    inputs = torch.arange(48.0).reshape(12, 4)[[*range(12), *[0] * copies]]
    whole = TensorDataset(inputs, torch.zeros(len(inputs), dtype=torch.bfloat16))
    joined = TensorDataset(*whole[:9]) + TensorDataset(*whole[9:])
    sent({"whole": whole, "joined": joined, "list": [(row, 0) for row in inputs]}[form])
    assert (f"{copies} of its {len(inputs)} stored rows" in caplog.text) == bool(copies)


def test_copies_must_be_in_one_group(sent, server):
    data = Subset(AXES, [0, 1, 2, 3, -1])
    with pytest.raises(GarrisonError, match=r"rows 3 and 4 .* different keys"):
        sent(data, groups=range(5))
    assert not server.frames
    assert sent(data, groups=list("aabcc")) in ([1, 0, 1, 1], [0, 1, 1, 1])


@pytest.mark.parametrize(
    ("data", "units", "warning"),
    [
        (random_split(AXES, [3, 1], torch.Generator())[0], 3, "by position"),
        ([AXES[0]] * 3, 3, "one object several times"),
        (Subset(TensorDataset(torch.eye(4)[[0, 0, 0]]), [2, 0, 1]), 3, ""),
    ],
)
def test_other_rows_stay_apart_and_doubtful_ones_get_a_warning(sent, data, units, warning, caplog):
    assert sum(sent(data)) == units
    assert warning in caplog.text and ("dataset:" in caplog.text) == bool(warning)


@pytest.mark.parametrize("grouped", [False, True])
@pytest.mark.parametrize("seed", range(4))
def test_neighbours_may_differ_in_order_numbering_copies_and_spelling(sent, seed, grouped):
    draws = random.Random(seed)
    inputs = 9 * torch.randn(20, 4, generator=torch.Generator().manual_seed(seed))

    def update(persons):
        # A person's visits are equal, which holds the draw among them fixed
        table = [k for k in persons for _ in range(1 + grouped * (k % 3))]
        draws.shuffle(table)
        picks = [*range(len(table)), *draws.choices(range(-len(table), len(table)), k=30)]
        draws.shuffle(picks)
        base, cut = TensorDataset(inputs[table]), draws.randrange(len(picks))
        keys = [draws.choice(["{}", "{}.0", "\ufeff{} "]).format(table[k]) for k in picks]
        data = Subset(base, picks[:cut]) + Subset(base, picks[cut:])
        return np.array(sent(data, **({"groups": keys} if grouped else {})))

    # The updates are in single precision
    assert np.linalg.norm(update(range(20)) - update(range(19))) == pytest.approx(1, abs=1e-5)


@pytest.mark.parametrize(
    ("data", "options"),
    [
        (AXES, {"class_weights": {0: 0.25, 2: 0.5}}),
        (AXES, {"class_weights": torch.tensor([0.25, 1, 0.5]), "groups": range(4)}),
        ([(x, y[None].float()) for x, y in AXES], {"class_weights": [0.25, 1, 0.5]}),
        ([{0: x, "label": "abc"[y]} for x, y in AXES], {"class_weights": {"a": 0.25, "c": 0.5}}),
        (
            [(x, 0, y) for x, y in AXES],
            {"class_weights": [0.25, 1, 0.5], "class_of": lambda example: example[2]},
        ),
    ],
)
def test_class_weights_act_after_clipping(sent, data, options, caplog):
    assert sent(data, **options) == [0.25, 0.25, 1, 0.5] and "class_weights" not in caplog.text


def test_a_class_that_is_unreadable_or_misspelled_is_only_logged(sent, caplog):
    data = [(AXES[0][0], torch.ones(2)), AXES[1], AXES[2]]
    assert sent(data, class_weights={0: 0.5, "1": 0.5}) == [0, 0.5, 1, 0]
    assert "has the class '1';" in caplog.text and "count as zero" in caplog.text


@pytest.mark.parametrize(
    ("options", "reason"),
    [
        *(({"class_weights": [1, w]}, "at most 1") for w in (1.01, 0, -2, np.nan, "1", None)),
        ({"class_weights": "balanced"}, "public knowledge"),
        ({"class_weights": [0.5], "class_of": lambda example: example[0]}, "one number or text"),
        ({"class_of": len}, "only with class_weights"),
    ],
)
def test_bad_class_weights_are_refused_before_the_site_dials(sent, server, options, reason):
    with pytest.raises(GarrisonError, match=reason):
        sent(AXES, **options)
    assert not server.frames


@pytest.mark.long
@pytest.mark.parametrize("seed", range(3))
def test_class_weights_rescue_a_rare_class_where_those_of_the_loss_do_not(seed, monkeypatch):
    """The settings spend an epsilon of 3 at a delta of 1e-5."""
    torch.manual_seed(seed)
    labels = (torch.arange(22_000) % 20 == 0).long()
    inputs = torch.randn(len(labels), 8) + 0.7 * labels[:, None]
    data = TensorDataset(inputs[:2000], labels[:2000])
    stages = {
        Poisson: SimpleNamespace(rate=0.05),
        PrivateGradient: SimpleNamespace(clip=1, noise=1.0264, divisor=100),
    }

    def recalls(in_loss=1.0, class_weights=None):
        monkeypatch.setattr(noise, "os", SimpleNamespace(urandom=random.Random(seed).randbytes))
        model = torch.nn.Linear(8, 2)
        criterion = torch.nn.CrossEntropyLoss(torch.tensor([1, in_loss]), reduction="none")
        learner = TorchLearner(
            model,
            data,
            lambda m, batch: criterion(m(batch[0]), batch[1]),
            None,
            False,
            class_weights,
        )
        loop = PrivateLoop(learner)
        tensors = {"weight": np.zeros((2, 8), "f4"), "bias": np.zeros(2, "f4")}
        for _ in range(50):
            tensors = loop._moved(
                tensors, loop._gradient(SimpleNamespace(pipeline=stages), tensors)
            )
        learner.load(tensors)
        chosen = model(inputs[2000:]).argmax(1)
        return [(chosen[labels[2000:] == k] == k).float().mean().item() for k in (0, 1)]

    plain, in_loss = recalls(), recalls(in_loss=20.0)
    weighted = recalls(class_weights=ClassWeights({0: 0.05}, None))
    print("recalls of the common and the rare class:", plain, in_loss, weighted)
    # A constant answer has a balanced accuracy of 0.5
    assert np.mean(weighted) > 0.7 and max(np.mean(plain), np.mean(in_loss)) < 0.55


@pytest.mark.parametrize(("first", "kind"), [(2**24, torch.float32), (2**53, torch.float64)])
def test_keys_that_a_float_cannot_hold_get_a_warning(first, kind, caplog):
    keys = torch.tensor([first, first + 1])
    assert len(Groups(keys, 2)) == len(Groups((keys - 2).to(kind), 2)) == 2 and not caplog.text
    assert len(Groups(keys.to(kind), 2)) == 1 and "lost digits" in caplog.text


def test_copies_within_stacked_data_sets_are_one_unit():
    x, y, twice = torch.ones(2, 1), torch.ones(2, 1), [0, 1, 0, 1]
    for data in (
        StackDataset(x=Subset(x, twice), y=Subset(y, twice)),
        StackDataset(x=x, y=y) + StackDataset(x=x, y=y),
    ):
        learner = TorchLearner(torch.nn.Linear(1, 1), data, lambda m, b: m(b["x"]) * b["y"])
        assert learner.origins == twice

"""Examples in fixed slots get the gradients that they get alone, whatever the other slots hold."""

import logging
import random
from collections import UserDict

import numpy as np
import pytest
import torch
from torch import nn
from torch.nn import functional as F
from torch.utils.checkpoint import checkpoint
from torch.utils.data import Subset, TensorDataset

from garrison._sites.privacy import torch_step
from garrison._sites.privacy.class_weights import ClassWeights
from garrison._sites.privacy.torch_learner import TorchLearner
from garrison._sites.privacy.torch_slots import SlotDraws
from garrison._sites.privacy.torch_tape import Program

ROWS = 24


def classify(model, batch):
    return F.cross_entropy(model(batch[0]), batch[1], reduction="none")


class Apply(nn.Module):
    def __init__(self, function, *layers):
        super().__init__()
        self.function, self.layers = function, nn.ModuleList(layers)

    def forward(self, inputs):
        return self.function(inputs, *self.layers)


class Reversed(torch.autograd.Function):
    @staticmethod
    def forward(_, inputs):
        return inputs * 1

    @staticmethod
    def backward(_, change):
        return -change


def around(*middle):
    return nn.Sequential(nn.Linear(48, 12), *middle, nn.Linear(12, 3))


def on_images(shape, *layers):
    net = nn.Sequential(nn.Unflatten(1, shape), *layers, nn.Flatten())
    return net.append(nn.Linear(net(torch.ones(1, 48)).shape[1], 3))


def on_tokens(*layers, **options):
    tokens = Apply(lambda x: x[:, :6].abs().long())
    pooled = Apply(lambda x: x.mean(1))
    return nn.Sequential(tokens, nn.Embedding(9, 8, **options), *layers, pooled, nn.Linear(8, 3))


def arithmetic(x):
    first, second = x.chunk(2, 1)
    mixed = torch.cat([first.abs().sqrt() * second.exp(), (1 - first) / (2 + second**2)], 1)
    return torch.where(x > 0, mixed.clamp(-2, 2), (1 + x * x).log() + (2 + x.abs()).rsqrt())


def rearranged(x):
    first, second = x.view(2, 6).unbind()
    pair = torch.stack([first.maximum(second), first.minimum(-second)]).repeat(1, 2)
    padded = F.pad(pair[:, 1:], (1, 0)).masked_fill(pair.isnan() | (pair >= 1), 0.5)
    return F.hardtanh(padded).abs().log1p().softmax(1).sum(0, keepdim=True)


MODELS = {
    "rearranged": lambda: around(Apply(rearranged)),
    "relu": lambda: around(nn.ReLU()),
    "in place": lambda: around(nn.ReLU(inplace=True), nn.Linear(12, 12), nn.Dropout(inplace=True)),
    "activations": lambda: around(
        nn.GELU(), nn.SiLU(), nn.ELU(), nn.LeakyReLU(), nn.Softplus(), nn.Tanh(), nn.Sigmoid()
    ),
    "dropout": lambda: around(nn.Dropout(), nn.LayerNorm(12), nn.Dropout(0.2)),
    "noise": lambda: around(Apply(lambda x: x + torch.randn_like(x) * torch.rand_like(x))),
    "arithmetic": lambda: around(Apply(arithmetic)),
    "used twice": lambda: around(Apply(lambda x, layer: layer(layer(x)), nn.Linear(12, 12))),
    "own backward": lambda: around(Apply(Reversed.apply)),
    "checkpoint": lambda: around(
        Apply(lambda x, layer: checkpoint(layer, x, use_reentrant=True), nn.Linear(12, 12))
    ),
    "mixing": lambda: around(Apply(lambda x: x - 0.5 * x.mean(0))),
    "conv1d": lambda: on_images((4, 12), nn.Conv1d(4, 6, 3, 2, 1), nn.Conv1d(6, 3, 2, groups=3)),
    "conv2d": lambda: on_images(
        (1, 6, 8),
        nn.Conv2d(1, 4, (2, 3), (1, 2), (2, 1), dilation=(2, 1)),
        nn.GroupNorm(2, 4),
        nn.MaxPool2d(2, 1),
        nn.Conv2d(4, 4, 2, padding=1, groups=4, bias=False),
        nn.Dropout2d(),
        nn.AvgPool2d(2, 1),
        nn.AdaptiveAvgPool2d((3, 2)),
    ),
    "conv3d": lambda: on_images((2, 2, 3, 4), nn.Conv3d(2, 3, 2), nn.Conv3d(3, 2, 1)),
    "embedding": lambda: on_tokens(padding_idx=0),
    "attention": lambda: on_tokens(nn.TransformerEncoderLayer(8, 2, 16, batch_first=True)),
}
LOSSES = {
    "mean": lambda model, b: F.cross_entropy(model(b[0]), b[1], label_smoothing=0.1),
    "ignored": lambda model, b: F.cross_entropy(model(b[0]), b[1], ignore_index=2, reduction="sum"),
    "weighted": lambda model, b: F.cross_entropy(model(b[0]), b[1], torch.tensor([1.0, 2, 3])),
    "binary": lambda model, b: F.binary_cross_entropy_with_logits(model(b[0])[:, 0], b[1] / 2),
    "squares": lambda model, b: F.mse_loss(model(b[0]), b[0][:, :3]),
    "huber": lambda model, b: F.huber_loss(model(b[0]), b[0][:, :3]),
    "smooth": lambda model, b: F.smooth_l1_loss(model(b[0]), b[0][:, :3]),
    "penalty": lambda model, b: classify(model, b) + model[0].weight.square().sum(),
}


@pytest.fixture(autouse=True)
def calls(monkeypatch):
    """The results of each call in slots. Each row has the same seeds on both paths."""
    torch.manual_seed(0)
    monkeypatch.setattr(torch_step, "secret_key", b"row %d".__mod__)
    found, run = [], Program.run
    monkeypatch.setattr(Program, "run", lambda *given: found.append(run(*given)) or found[-1])
    return found


def table():
    return TensorDataset(torch.randn(ROWS, 48), torch.randint(3, (ROWS,)))


def assert_as_alone(model, data, loss, calls, in_slots=True, **options):
    batched, alone = (TorchLearner(model, data, loss, batched=b, **options) for b in (True, False))
    calls.clear()
    found, expected = (one.clipped_sum(range(len(data)), 2) for one in (batched, alone))
    assert bool(calls) == in_slots
    assert np.linalg.norm(expected) > 0.01
    # Kernels round batches differently, in single precision
    np.testing.assert_allclose(found, expected, atol=1e-4)


@pytest.mark.parametrize("name", MODELS)
def test_listed_models_get_their_lone_gradients(name, calls, caplog):
    assert_as_alone(MODELS[name](), table(), classify, calls)
    assert not caplog.records


@pytest.mark.parametrize("name", LOSSES)
def test_listed_losses_get_their_lone_gradients(name, calls):
    assert_as_alone(MODELS["relu"](), table(), LOSSES[name], calls)


def test_doubles_get_their_lone_gradients(calls):
    data = TensorDataset(torch.randn(ROWS, 48).double(), torch.randint(3, (ROWS,)))
    assert_as_alone(MODELS["relu"]().double(), data, classify, calls)


class Augmented:
    def __init__(self):
        self.table = table()

    def __len__(self):
        return ROWS

    def __getitem__(self, row):
        x, y = self.table[row]
        return x + torch.rand(48) * random.random(), y


def test_augmented_examples_are_computed_alone(calls):
    assert_as_alone(MODELS["dropout"](), Augmented(), classify, calls, in_slots=False)


@pytest.mark.parametrize("kind", [list, np.array, torch.tensor])
def test_subsets_are_computed_in_slots_despite_an_invalid_index(kind, calls):
    data = Subset(Subset(table(), range(ROWS)[::-1]), kind([3, -1, ROWS, 0, 7]))
    assert_as_alone(MODELS["dropout"](), data, classify, calls)


def test_a_bare_tensor_is_computed_in_slots(calls):
    assert_as_alone(around(), torch.randn(ROWS, 48), lambda model, x: model(x).sum(), calls)


def test_class_weights_apply_in_slots_and_to_rows_that_leave_them(calls):
    def forgiving(model, batch):
        try:
            return classify(model, batch)
        except IndexError:
            return model(batch[0]).sum()

    data, weights = table(), ClassWeights([0.1, 0.5, 1, 0.3], None)
    data.tensors[1][5] = 3
    assert_as_alone(around(), data, forgiving, calls, class_weights=weights)


def test_a_rare_class_of_weight_zero_is_dropped_as_it_is_alone(calls):
    def loss(model, batch):
        weights = (torch.arange(30) != 29).float()
        return F.cross_entropy(model(batch[0]), batch[1], weights) + model.bias.sum()

    data = table()
    data.tensors[1][5] = 29
    assert_as_alone(nn.Linear(48, 30), data, loss, calls)


def test_texts_keep_their_own_lengths(calls):
    texts = [{"ids": torch.randint(9, (2 + row % 3,)), "label": row % 2} for row in range(ROWS)]
    assert_as_alone(
        on_tokens(),
        texts,
        lambda model, batch: classify(model, (batch["ids"], batch["label"])),
        calls,
        in_slots=False,
        collate=lambda some: UserDict(torch.utils.data.default_collate(some)),
    )


def test_an_invalid_index_costs_only_its_own_row(calls, caplog):
    data = table()
    data.tensors[0][3], data.tensors[1][5], data.tensors[1][7] = 100, 3, -1
    assert_as_alone(on_tokens(), data, classify, calls)
    assert "count as zero" in caplog.text


def write_through_a_view(x):
    x = x * 1
    x[:, :3] *= 2
    return x


def binarize(x):
    x = x * 1
    x.data = x.data.sgn()
    return x


def swallow(x):
    try:
        return x.sin()
    except Exception:
        return x


KEPT = {"deep": {"deeper": {"deepest": {}}}}
UNLISTED = {
    "sine": torch.sin,
    "branch": lambda x: x if x.sum() > 0 else x.tanh(),
    "shape in place": lambda x: (x * 1).unsqueeze_(0)[0],
    "repeated draws": lambda x: checkpoint(F.dropout, x, use_reentrant=True),
    "item": lambda x: x * x.sum().item(),
    "numpy": lambda x: x * torch.from_numpy(np.tanh(x.detach().numpy())),
    "list": lambda x: x * sum(x.tolist()[0]),
    "new tensor": lambda x: x * torch.tensor([x[0, 0].detach(), x[0, 1].detach()]).sum(),
    "python's generator": lambda x: x * random.random(),
    "numpy's generator": lambda x: x * np.random.rand(),
    "other draws": lambda x: x * torch.randint(1, 3, (12,)),
    "view": write_through_a_view,
    "data": binarize,
    "buffer": lambda x: torch.zeros(1, 12).add_(x),
    "swallowed": swallow,
    "record": lambda x: KEPT["deep"]["deeper"]["deepest"].update(last=x.detach()) or x,
}


@pytest.mark.parametrize("name", UNLISTED)
def test_all_else_is_computed_alone_with_one_note(name, calls, caplog):
    caplog.set_level(logging.INFO)
    assert_as_alone(around(Apply(UNLISTED[name])), table(), classify, calls, in_slots=False)
    assert caplog.text.count("examples are computed alone") == 1


def test_an_empty_sample_sums_to_zero():
    assert not TorchLearner(MODELS["dropout"](), table(), classify).clipped_sum([], 1).any()


def test_a_hidden_generator_still_draws_for_each_example(calls):
    noisy = Apply(lambda x: x * np.random.default_rng().random())
    TorchLearner(around(noisy), table(), classify).clipped_sum(range(ROWS), 1)
    assert not calls


def test_a_setting_that_changes_between_steps_takes_effect():
    settings = {"sign": 1}
    learner = TorchLearner(around(), table(), lambda *given: settings["sign"] * classify(*given))
    first = learner.clipped_sum(range(ROWS), 1)
    settings["sign"] = -1
    np.testing.assert_allclose(learner.clipped_sum(range(ROWS), 1), -first)


@pytest.mark.parametrize("name", MODELS)
def test_no_value_in_one_slot_changes_a_bit_in_another(name, calls, monkeypatch):
    data = table()
    learner = TorchLearner(MODELS[name](), data, classify)
    monkeypatch.setattr(SlotDraws, "slots", lambda _, rows, count: [row % count for row in rows])
    calm = slice(1, ROWS, 3)

    def bits():
        calls.clear()
        learner.clipped_sum(range(ROWS), 1)
        ((_, factors),) = calls
        return [factor[calm].numpy().tobytes() for factor in factors]

    expected = bits()
    for value in np.nan, np.inf, -3e38, 1e19, 1e4, 1e-42, 0:
        data.tensors[0][0::3] = data.tensors[0][2::3, ::5] = value
        data.tensors[1][0::3] = 7 if value else 0
        assert bits() == expected, value

"""The default path gives each row its lone gradient, and no row has a say in the path."""

import copy
import logging
import pickle
import random
import sys
from concurrent.futures import ThreadPoolExecutor
from types import SimpleNamespace

import numpy as np
import pytest
import torch
from torch import nn
from torch.nn import functional as F
from torch.utils.data import ConcatDataset, Subset, TensorDataset, default_collate

from garrison._sites.privacy.class_weights import ClassWeights
from garrison._sites.privacy.torch_learner import TorchLearner
from garrison._sites.privacy.torch_tape import Program

# No invented example has the rare label
CLASSES, RARE, ROWS = 40, 37, 10
ALONE, IN_SLOTS = "examples are computed alone", "examples are computed in slots"


@pytest.fixture(autouse=True)
def seeded_and_logged(caplog):
    torch.manual_seed(0)
    caplog.set_level(logging.INFO)


def table():
    return TensorDataset(torch.randn(ROWS, 4), torch.tensor([*[1] * (ROWS - 3), 0, 2, RARE]))


def classify(model, batch):
    return F.cross_entropy(model(batch[0]), batch[1])


def assert_lone_gradients(learner, model, data, loss):
    expected = 0
    for row in range(ROWS):
        parts = torch.autograd.grad(loss(model, default_collate([data[row]])), model.parameters())
        expected += nn.utils.parameters_to_vector(parts)
    # Kernels round batches differently, in single precision
    np.testing.assert_allclose(learner.clipped_sum(range(ROWS), 1e6), expected, atol=1e-4)


def check(loss):
    model, data = nn.Linear(4, CLASSES), table()
    assert_lone_gradients(TorchLearner(model, data, loss), model, data, loss)


def assigned(y):
    other = torch.zeros(1, dtype=y.dtype)
    other.data = y
    return other


def in_a_thread(y):
    with ThreadPoolExecutor(1) as pool:
        return pool.submit(torch.clone, y).result()


# Each of these returns a tensor that equals the batch of one label
RECORDED = {
    "clone": torch.clone,
    "data": lambda y: y.data,
    "slice": lambda y: y[None][0, :1],
    "stack": lambda y: torch.stack(list(y)),
    "cast": lambda y: y.double().long(),
    "copy_": lambda y: (0 * y).copy_(y),
    "in place": lambda y: (y + 1).sub_(1),
    "embedding": lambda y: F.embedding(y, torch.arange(CLASSES)[:, None])[0],
}
READS = {
    "LongTensor": lambda y: torch.LongTensor(list(y)),
    "Tensor": lambda y: torch.Tensor([[1 - y[0], y[0]]])[:, 1].long(),
    "new": lambda y: y.new([y[0]]),
    "keyword": lambda y: torch.tensor(data=[y[0]]),
    "list index": lambda y: torch.arange(CLASSES)[None][:, [y[0]]][0],
    "tensor index": lambda y: torch.arange(CLASSES)[y],
    "slice bound": lambda y: torch.arange(CLASSES)[y[0] :][:1],
    "tensor_split": lambda y: torch.arange(CLASSES).tensor_split(y)[1][:1],
    "item": lambda y: torch.full((1,), y.item()),
    "tolist": lambda y: torch.tensor(y.tolist()),
    "numpy": lambda y: torch.tensor(np.asarray(y)),
    "text": lambda y: torch.tensor([int(repr(y)[8:-2])]),
    "dlpack": lambda y: torch.tensor(torch.from_dlpack(torch.to_dlpack(y)).tolist()),
    "storage": lambda y: torch.tensor([sum(y.clone().untyped_storage().tolist())]),
    "pickle": lambda y: pickle.loads(pickle.dumps(y)),
    "copy": copy.copy,
    "deepcopy": copy.deepcopy,
    "apply_": lambda y: y.clone().apply_(abs),
    "assigned": assigned,
    "thread": in_a_thread,
    "inference": torch.inference_mode()(lambda y: y[:1]),
}


def as_label(read, model, x, y):
    return F.cross_entropy(model(x), read(y).clone())


def as_rare_weight(read, model, x, y):
    return classify(model, (x, y)) * (1 + 4 * (read(y) == RARE))


def as_threshold(read, model, x, y):
    return classify(model, (x, y)) * (1 + read((x[:, 0].abs() + y > 30).long()))


def in_backward(read, model, x, y):
    logits = model(x)
    logits.register_hook(lambda change: change * (1 + 4 * (read(y) == RARE)))
    return F.cross_entropy(logits, y)


def with_errors_caught(read, model, x, y):
    try:
        return as_rare_weight(read, model, x, y)
    except Exception:
        return classify(model, (x, y))


USES = [as_label, as_rare_weight, as_threshold, in_backward, with_errors_caught]


@pytest.mark.parametrize("use", USES)
@pytest.mark.parametrize("name", RECORDED | READS)
def test_any_way_to_read_copy_or_index_gives_the_lone_gradient(name, use, caplog):
    before, after = random.Random(name + use.__name__).choices(list(RECORDED.values()), k=2)
    middle = (RECORDED | READS)[name]
    check(lambda model, batch: use(lambda y: after(middle(before(y))), model, *batch))
    assert name in READS or (IN_SLOTS in caplog.text and ALONE not in caplog.text)


def test_a_constant_that_numpy_overwrites_keeps_its_earlier_value():
    def loss(model, batch):
        factor = torch.full((1,), 4.0)
        weight = 1 + factor * (batch[1] == RARE)
        factor.numpy()[0] = 0
        return weight * classify(model, batch)

    check(loss)


def spying(base, note):
    class Spy(base):
        def __getitem__(self, row):
            note(row)
            return super().__getitem__(row)

    return Spy


def replacing_the_method(data, note, monkeypatch):
    read = TensorDataset.__getitem__
    monkeypatch.setattr(TensorDataset, "__getitem__", lambda d, row: note(row) or read(d, row))
    return {"dataset": data}


# Each gives arguments whose code notes the row that is being read. A row's label is its number
HANDOVERS = {
    "subclass": lambda d, note, _: {"dataset": spying(TensorDataset, note)(*d.tensors)},
    "in a subset": lambda d, note, _: {
        "dataset": Subset(spying(TensorDataset, note)(*d.tensors), range(ROWS))
    },
    "wrapper": lambda d, note, _: {"dataset": spying(ConcatDataset, note)([d])},
    "indices": lambda d, note, _: {"dataset": Subset(d, spying(list, note)(range(ROWS)))},
    "tensor subclass": lambda d, note, _: {
        "dataset": TensorDataset(d.tensors[0], d.tensors[1].as_subclass(spying(torch.Tensor, note)))
    },
    "method": replacing_the_method,
    "collate": lambda d, note, _: {
        "dataset": d,
        "collate": lambda examples: note(examples[0][1]) or default_collate(examples),
    },
    "class_of": lambda d, note, _: {
        "dataset": d,
        "class_weights": ClassWeights([1], lambda example: note(example[1]) or 0),
    },
}


@pytest.mark.parametrize("name", HANDOVERS)
def test_a_value_that_reading_hands_to_the_loss_stays_with_its_row(name, monkeypatch, caplog):
    last = SimpleNamespace(weight=1.0)
    data = TensorDataset(torch.randn(ROWS, 4), torch.arange(ROWS))
    given = HANDOVERS[name](data, lambda row: setattr(last, "weight", float(row > 0)), monkeypatch)
    learner = TorchLearner(nn.Linear(4, 1), loss=lambda m, b: last.weight * m(b[0]), **given)
    without = learner.clipped_sum(range(1, ROWS), 1)
    assert without.any() and (learner.clipped_sum(range(ROWS), 1) == without).all()
    assert caplog.text.count(ALONE) == 1


def test_the_path_is_chosen_before_the_loss_sees_a_row(caplog, monkeypatch):
    data, chosen, stack = table(), [], torch.stack

    def noting(tensors, *arguments, **options):
        if tensors[0]._base is data.tensors[0]:
            chosen.append(IN_SLOTS in caplog.text)
        return stack(tensors, *arguments, **options)

    monkeypatch.setattr(torch, "stack", noting)
    TorchLearner(nn.Linear(4, CLASSES), data, classify)
    assert chosen and all(chosen)


@pytest.mark.parametrize("column", [0, 1])
def test_slots_that_get_inputs_or_labels_wrong_are_not_used(column, monkeypatch, caplog):
    run = Program.run

    def faulty(program, inputs, draws):
        inputs[column].clamp_(max=1)
        return run(program, inputs, draws)

    monkeypatch.setattr(Program, "run", faulty)
    check(classify)
    assert "other gradients in slots than alone" in caplog.text


def test_slots_that_cannot_be_checked_are_not_used(caplog):
    check(lambda model, batch: classify(model, batch) * (batch[1] == RARE))
    assert "no gradient by which to check" in caplog.text


def test_a_flag_that_a_failing_row_leaves_does_not_change_the_path(caplog):
    flags = {"busy": False}

    def loss(model, batch):
        flags["busy"] = True
        result = classify(model, batch)
        flags["busy"] = False
        return result

    learner = TorchLearner(nn.Linear(4, 3), table(), loss)
    learner.clipped_sum([ROWS - 1], 1)
    assert flags["busy"] and learner.clipped_sum([0], 1).any() and ALONE not in caplog.text


@pytest.mark.parametrize("change", ["read", "shape"])
def test_a_later_change_ends_the_slots_even_in_a_step_without_rows(change, caplog):
    model, data, settings = nn.Linear(4, CLASSES), table(), {"read": torch.clone}

    def loss(model, batch):
        return with_errors_caught(settings["read"], model, batch[0].flatten(1), batch[1])

    learner = TorchLearner(model, data, loss)
    assert ALONE not in caplog.text
    if change == "read":
        settings["read"] = READS["LongTensor"]
    else:
        data.tensors = torch.randn(ROWS, 2, 2), data.tensors[1]
    learner.clipped_sum([], 1)
    assert ALONE in caplog.text
    assert_lone_gradients(learner, model, data, loss)


def test_the_members_records_and_tracer_stay_usable():
    records, tracer = SimpleNamespace(total=0, mean=torch.zeros(()), inputs=[]), sys.gettrace()

    def loss(model, batch):
        result = classify(model, batch)
        records.total += result.detach()
        records.mean.data = 0.9 * records.mean + result.detach()
        with torch.inference_mode():
            records.inputs.append(batch[0] * 2)
        return result

    check(loss)
    assert records.total > 0 and records.mean > 0 and torch.cat(records.inputs).isfinite().all()
    assert sys.gettrace() is tracer

"""Ways in which one example could reach another, and losses that need several."""

import math
import signal
import sys

import numpy as np
import pytest
import torch
from private_site import BUDGET, private
from torch import nn

from garrison import GarrisonError
from garrison._sites.privacy.torch_learner import TorchLearner
from garrison.torch import train_privately


@pytest.fixture(autouse=True)
def seeded():
    torch.manual_seed(0)


class Notes:
    def __init__(self):
        self.values = [0]


class Slotted:
    __slots__ = ("value",)


class Stateful(nn.Module):
    """Acts on inputs above its threshold. Any trace of that changes the later gradients."""

    shared, common = 0, torch.zeros(())

    def __init__(self, act):
        super().__init__()
        self.slotted = Slotted()
        self.w, self.threshold = nn.Parameter(torch.ones(1)), nn.Parameter(torch.tensor(99.0))
        self.frozen = nn.Parameter(torch.zeros(1), requires_grad=False)
        self.register_buffer("buffer", torch.zeros(1), persistent=False)
        self.view, self.sparse = torch.zeros(3)[1:2], torch.zeros(1).to_sparse()
        self.act, self.array, self.notes, self.cache = act, np.zeros(1), Notes(), {}

    def forward(self, x):
        tensors = self.frozen, self.buffer, self.view, self.sparse.to_dense()
        traces = sum(tensor.sum() for tensor in tensors) + self.array[0] + sum(self.notes.values)
        traces += len(self.cache) + hasattr(self, "new") + (not self.training)
        traces += self.shared + self.common + getattr(self.slotted, "value", 0)
        output = self.w**2 * x * (1 + traces + (self.w.grad is not None))
        if x.max() > self.threshold:
            self.act(self)
        return output


def called(model, batch):
    return model(batch)


ACTS = {
    "weight": lambda m: m.w.data.neg_(),
    "frozen weight": lambda m: m.frozen.data.add_(1),
    "through NumPy": lambda m: m.frozen.numpy().fill(math.nan),
    "replaced data": lambda m: setattr(m.frozen, "data", torch.ones(5, dtype=torch.float64)),
    "replaced weight": lambda m: setattr(m, "w", nn.Parameter(torch.ones(1))),
    "replaced buffer": lambda m: setattr(m, "buffer", torch.ones(1)),
    "graph in a buffer": lambda m: m.buffer.add_(m.w**2),
    "graph in a view": lambda m: m.view.add_(m.w**2),
    "sparse": lambda m: m.sparse.add_(torch.ones(1).to_sparse()),
    "array": lambda m: m.array.fill(1),
    "resized array": lambda m: m.array.resize(0, refcheck=False),
    "new attribute": lambda m: setattr(m, "new", None),
    "deleted attribute": lambda m: delattr(m, "array"),
    "own object": lambda m: m.notes.values.append(1),
    "class's attribute": lambda m: setattr(Stateful, "shared", 1),
    "class's tensor": lambda m: m.common.add_(1),
    "slot": lambda m: setattr(m.slotted, "value", 1),
    "cache": lambda m: m.cache.update(a=1),
    "mode": lambda m: m.eval(),
    "type": lambda m: m.bfloat16(),
    "grad": lambda m: m.w.sum().backward(),
    "freezing": lambda m: m.requires_grad_(False),
    "grad mode": lambda m: torch.set_grad_enabled(False),
    "module's hook": lambda m: m.register_forward_hook(lambda module, given, output: -output),
    "weight's hook": lambda m: m.w.register_hook(torch.neg),
    "write and failure": lambda m: (m.buffer.add_(1), 1 / 0),
    "exit": lambda m: sys.exit(1),
}


@pytest.mark.parametrize("act", ACTS)
def test_what_a_rare_row_does_under_the_servers_weights_is_undone_and_not_refused(act):
    learner = TorchLearner(Stateful(ACTS[act]), torch.tensor([[9.0], [1]]), called)
    learner.load({"threshold": np.array(5, "f4")})
    rare = learner.clipped_sum([0], 100)
    assert (learner.clipped_sum([0, 1, 0, 1], 100) - 2 * rare).tolist() == [4, 0]
    assert learner.clipped_sum([1], 100).tolist() == [2, 0]


@pytest.mark.filterwarnings("ignore::UserWarning")
def test_unusual_attributes_are_accepted_in_silence(caplog):
    model = nn.Linear(1, 1)
    model.others = [
        torch.quantize_per_tensor(torch.ones(8), 0.1, 0, torch.qint8),
        torch.full((1,), math.nan).expand(3, 3),
        torch.eye(3).to_sparse_csr(),
        torch.empty(0),
        torch.Generator(),
        np.random.RandomState(np.random.PCG64(1)),
        model,
    ]
    assert TorchLearner(model, torch.ones(2, 1), called).clipped_sum([0, 1], 9).tolist() == [2, 2]
    assert "WARNING" not in caplog.text


def test_a_module_of_the_loss_is_restored_too_with_one_warning(caplog):
    criterion = Stateful(ACTS["frozen weight"])
    model, data = nn.ParameterDict({"w": torch.ones(1)}), torch.tensor([[100.0], [1]])
    learner = TorchLearner(model, data, lambda m, x: criterion(m["w"] * x))
    assert learner.clipped_sum([0, 0, 1], 1000) == [201]
    assert caplog.text.count("changes 'criterion.frozen'") == 1


def test_variables_that_the_loss_changes_are_named_once_and_keep_their_values(caplog):
    calls, scale, constants = 0, torch.ones(()), [math.nan, np.ones(2)]

    def loss(model, x):
        nonlocal calls
        calls += 1
        if model.bias > 5:
            scale.mul_(2)
        return model(x) * len(constants)

    learner = TorchLearner(nn.Linear(1, 1), torch.ones(3, 1), loss)
    assert "changes 'calls' outside" in caplog.text
    learner.load({"bias": np.full(1, 9, "f4")})
    for _ in range(2):
        learner.clipped_sum([0], 1)
    assert "changes 'scale' outside" in caplog.text and scale == 4
    assert caplog.text.count("outside the model") == 2


def test_evaluate_leaves_nothing_in_the_model_for_the_next_run(server):
    model = nn.ParameterDict({"w": torch.zeros(())})
    model.register_buffer("seen", torch.zeros(()), persistent=False)
    server.calls = [[private(), 0, "final"]]
    site = server.site(model, privacy_budget=BUDGET, evaluate=lambda _: model.eval().seen.add_(1))
    train_privately(site, model, torch.ones(2, 1), lambda m, x: x * m["w"])
    assert (site.scores, model.seen, model.training) == ({"loss": 1}, 0, False)


def test_a_signal_still_ends_the_site():
    model = Stateful(lambda m: signal.raise_signal(signal.SIGTERM))
    before = signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    try:
        with pytest.raises(SystemExit):
            TorchLearner(model, torch.tensor([[100.0]]), called)
    finally:
        signal.signal(signal.SIGTERM, before)


def test_running_statistics_in_a_weight_are_refused_but_a_constraint_is_not():
    def writing(write):
        model = nn.Linear(2, 1)
        model.register_forward_pre_hook(lambda m, given: (write(m.weight.data, *given), *given)[1:])
        return TorchLearner(model, torch.randn(9, 2), called)

    writing(lambda weight, x: weight.clamp_(-0.01, 0.01))
    with pytest.raises(GarrisonError, match="changes 'weight'"):
        writing(lambda weight, x: weight.lerp_(x, 0.1))


@pytest.mark.parametrize("collate", [None, lambda examples: examples[0].neg_()[None]])
def test_changes_in_place_do_not_reach_overlapping_examples(collate):
    series = torch.ones(9)
    learner = TorchLearner(
        nn.Linear(2, 1), series.unfold(0, 2, 1), lambda m, x: m(x.mul_(2)), collate
    )
    assert learner.clipped_sum(range(8), 1).any() and (series == 1).all()


@pytest.mark.parametrize("in_model", [True, False])
def test_a_seeded_generator_gets_secret_seeds_or_a_warning(in_model, caplog):
    def total():
        model, draws = nn.Linear(1, 1), np.random.default_rng(0)
        model.draws = draws if in_model else None
        learner = TorchLearner(model, torch.ones(3, 1), lambda m, x: m(x * draws.random()))
        return learner.clipped_sum(range(3), 9)[0]

    assert (total() != total()) == in_model
    assert ("two different gradients" in caplog.text) != in_model


def test_unreadable_examples_count_as_zero_unless_all_are(caplog):
    learner = TorchLearner(nn.Linear(1, 1), [*[None] * 20, torch.ones(1)], called)
    assert learner.clipped_sum(range(21), 9).tolist() == [1, 1]
    assert caplog.text.count("count as zero") == 1
    with pytest.raises(TypeError, match="NoneType"):
        TorchLearner(nn.Linear(1, 1), [None] * 20, called)


@pytest.mark.parametrize("value", [1e-200, 1e150, 1e200, 1.7e308])
def test_extreme_doubles_stay_within_the_norm_under_another_default_device(value):
    model, data = nn.Linear(2, 1, bias=False).double(), torch.full((1, 2), value, dtype=float)
    with torch.device("meta"):
        total = TorchLearner(model, data, called).clipped_sum([0], 1e-6)
    # Double precision
    assert np.linalg.norm(total) <= 1e-6 * (1 + 1e-12)


def cox(model, batch, offset=0.0):
    risk, (_, time, event) = model(batch[0])[:, 0], batch
    return event * (((time >= time[:, None]) * risk.exp()).sum(1).add(offset).log() - risk)


def penalty(model):
    return 0.01 * sum(weight.square().sum() for weight in model.parameters())


def hinge(model, batch):
    return (1 - model(batch[0])[:, 0]).relu()


def learner_of(loss, bias=None):
    model = nn.Sequential(nn.Linear(4, 8), nn.Tanh(), nn.Dropout(0.2), nn.Linear(8, 1))
    if bias is not None:
        nn.init.zeros_(model[-1].weight)
        nn.init.constant_(model[-1].bias, bias)
    columns = torch.randn(300, 4), torch.rand(300), torch.rand(300) < 0.05
    before = nn.utils.parameters_to_vector(model.parameters())
    try:
        return TorchLearner(model, torch.utils.data.TensorDataset(*columns), loss)
    finally:
        assert torch.equal(before, nn.utils.parameters_to_vector(model.parameters()))


@pytest.mark.parametrize("bias", [None, 0])
@pytest.mark.parametrize(
    "loss",
    [
        cox,
        lambda m, batch: cox(m, batch, 1e-7).sum() / batch[2].sum(),
        lambda m, batch: cox(m, batch).mean() + penalty(m),
        lambda m, batch: -(m(batch[0]) * batch[1]).log_softmax(1).diag(),
    ],
)
def test_a_loss_that_compares_examples_is_refused(loss, bias):
    with pytest.raises(GarrisonError, match="Cox"):
        learner_of(loss, bias)


@pytest.mark.parametrize("bias", [None, 0, 5])
@pytest.mark.parametrize(
    "loss",
    [
        hinge,
        lambda m, batch: hinge(m, batch).mean() + penalty(m),
        lambda m, batch: hinge(m, batch) * batch[2],
        lambda m, batch: hinge(m, batch) * 1e-9,
    ],
)
def test_a_loss_that_is_merely_flat_is_accepted(loss, bias):
    assert learner_of(loss, bias).rows == 300

import copy
import math

import numpy as np
import pytest
import torch
from conftest import finish, result
from opacus import GradSampleModule
from private_site import BUDGET, private, updates
from safetensors.torch import load_file
from torch import nn
from torch.nn.functional import cross_entropy
from torch.utils.data import DataLoader, default_collate

from garrison import GarrisonError, Site
from garrison._sites.network.answers import Answers
from garrison._sites.privacy.ledger import read
from garrison._sites.privacy.torch_learner import TorchLearner
from garrison.torch import save, train_privately


@pytest.fixture(autouse=True)
def seeded():
    torch.manual_seed(0)


def points(count):
    return [(x, int(x[0] > 0)) for x in torch.randn(count, 4)]


def losses(model, batch):
    return cross_entropy(model(batch[0]), batch[1], reduction="none")


def weighted_mean(model, batch):
    return cross_entropy(model(batch[0]), batch[1], torch.tensor([1.0, 9, 1, 1]))


class Net(nn.Module):
    def __init__(self, between=lambda net, x: x, tied=False):
        super().__init__()
        self.first, self.last, self.unused = (nn.Linear(4, 4) for _ in range(3))
        self.between = between
        if tied:
            self.last.weight = self.first.weight

    def forward(self, x):
        return self.last(self.between(self, self.first(x)))


def refusing(net, x):
    if not x.isfinite().all():
        raise ValueError("a marked row")
    return x


def centred_in_training(net, x):
    return x - x.mean(0) / 2 if net.training else x


def behind_zeros():
    net = Net(lambda net, x: x.detach() + x.sum(0) - x.sum(0).detach())
    nn.init.zeros_(net.last.weight)
    return net


def oracle(model, examples, loss, clip, collate=default_collate):
    weights = [weight for weight in model.parameters() if weight.requires_grad]
    total = 0
    for example in examples:
        parts = torch.autograd.grad(
            loss(model, collate([example])).sum(), weights, materialize_grads=True
        )
        gradient = torch.cat([part.flatten() for part in parts]).double()
        total += gradient * min(1, clip / gradient.norm())
    return total.numpy(force=True)


@pytest.mark.parametrize(
    ("make", "loss"),
    [
        pytest.param(Net, losses, id="plain"),
        pytest.param(lambda: Net(tied=True), losses, id="tied"),
        pytest.param(lambda: Net(refusing), losses, id="fails on a row"),
        pytest.param(lambda: nn.DataParallel(Net()), losses, id="wrapped"),
        pytest.param(Net, weighted_mean, id="weighted mean"),
        pytest.param(lambda: Net(centred_in_training), losses, id="mixes"),
        pytest.param(behind_zeros, losses, id="mixes behind zeros"),
        pytest.param(lambda: Net(lambda net, x: x @ net.first.weight), losses, id="reused"),
        pytest.param(lambda: Net(lambda net, x: x.relu_()), losses, id="in place"),
        pytest.param(
            lambda: nn.Sequential(Net(), nn.BatchNorm1d(4).eval()),
            losses,
            id="fixed statistics",
        ),
    ],
)
def test_the_sum_equals_the_oracle_and_no_row_moves_it_further_than_the_norm(make, loss):
    model, data = make(), points(35)
    expected = oracle(model, data, loss, 1.2)
    learner = TorchLearner(model, data, loss)
    assert not learner.clipped_sum([], 1.2).any()
    # The gradients are in single precision
    for value in 0, 1e30, 3e38, math.inf, math.nan:
        data[35:] = [(torch.full((4,), float(value)), 1)]
        moved = learner.clipped_sum([35, *range(35)], 1.2) - expected
        assert np.linalg.norm(moved) <= (1.2 if math.isfinite(value) else 0) + 1e-5
    np.testing.assert_allclose(learner.clipped_sum(range(35), 1.2), expected, atol=1e-5)


def padded(texts):
    return nn.utils.rnn.pad_sequence(texts, batch_first=True)


def pooled(model, batch):
    return model(batch).sum((1, 2)) ** 2


def test_the_servers_weights_do_not_let_a_long_row_change_others_through_padding():
    model, data = nn.Embedding(2, 1, padding_idx=0), [torch.tensor([1])] * 20
    learner = TorchLearner(model, data, pooled, padded)
    learner.load({"weight": np.array([[-9], [1]], "f4")})
    data += [torch.tensor([1, 1]), "unreadable"]
    moved = learner.clipped_sum(range(22), 1) - learner.clipped_sum(range(20), 1)
    assert np.linalg.norm(moved) == pytest.approx(1)


def test_dropout_ignores_the_members_seed_and_the_model_is_left_as_it_was():
    model = nn.Sequential(nn.Dropout(), Net()).eval()
    learner, state = TorchLearner(model, points(30), losses), torch.get_rng_state()
    torch.set_rng_state(state)
    assert (learner.clipped_sum(range(30), 1) != learner.clipped_sum(range(30), 1)).any()
    assert torch.equal(state, torch.get_rng_state()) and not model.training
    assert not any(vars(weight) or weight.grad is not None for weight in model.parameters())


def remembering():
    net = Net(lambda net, x: x + net.seen.data.add_(x.detach().sum()))
    net.register_buffer("seen", torch.zeros(()), persistent=False)
    return net


@pytest.mark.parametrize(
    ("make", "reason"),
    [
        (lambda: nn.Sequential(nn.BatchNorm1d(4)), r"0 \(BatchNorm1d\).*GroupNorm"),
        (lambda: nn.BatchNorm1d(4, track_running_stats=False).eval(), "batch normalization"),
        (lambda: nn.InstanceNorm1d(4, track_running_stats=True), "running statistics"),
        (lambda: nn.Embedding(4, 4, max_norm=1), "max_norm"),
        (remembering, "changes .*seen"),
        (lambda: GradSampleModule(Net()), "the plain model"),
        (lambda: Net().requires_grad_(False), "frozen"),
    ],
)
def test_a_model_that_is_not_covered_is_refused_by_name(make, reason):
    with pytest.raises(GarrisonError, match=reason):
        TorchLearner(make(), points(9), losses)


def test_mistakes_show_before_the_site_dials(server):
    site = server.site(model := Net(), privacy_budget=BUDGET)
    for arguments, reason in [
        ((model, DataLoader(points(9)), losses), "got DataLoader"),
        ((model, [], losses), "no examples"),
        ((model, points(9), lambda *given: losses(*given).item()), "differentiable"),
        ((Net(), points(9), losses), "lacks this model"),
    ]:
        with pytest.raises(GarrisonError, match=reason):
            train_privately(site, *arguments)
    assert not server.frames


def test_a_tied_weight_listed_twice_gets_the_same_noise_and_a_local_one_is_refused(server):
    model = nn.ParameterDict({"a": torch.zeros(9), "c": torch.zeros(9)})
    model["b"] = model["a"]
    a, b, c = ({"name": name, "shape": [9]} for name in "abc")
    server.task = {"dimension": 27, "tensors": [a, b, c]}
    local = private(dimension=18, tensors=[a, b], held_tensors=[{**c, "role": 3}])
    server.calls = [[private(), 0], [local]]
    given = server.site(model, privacy_budget=BUDGET), model, torch.eye(9), lambda m, x: x @ m["a"]
    train_privately(*given)
    first, second, third = updates(server)[0].reshape(3, 9)
    assert (first == second).all() and (first != third).any()
    with pytest.raises(GarrisonError, match="local layers"):
        train_privately(*given)


@pytest.mark.long
def test_lora_with_padded_dictionaries_equals_the_oracle():
    import peft
    import transformers

    config = transformers.BertConfig(
        vocab_size=20,
        hidden_size=8,
        num_hidden_layers=1,
        num_attention_heads=2,
        intermediate_size=8,
        hidden_dropout_prob=0.0,
        attention_probs_dropout_prob=0.0,
    )
    lora = peft.LoraConfig(task_type="SEQ_CLS", r=2, init_lora_weights=False)
    model = peft.get_peft_model(transformers.BertForSequenceClassification(config), lora)
    data = [torch.randint(1, 20, (2 + row % 5,)) for row in range(12)]

    def collate(texts):
        ids = nn.utils.rnn.pad_sequence(texts, batch_first=True)
        return {"input_ids": ids, "attention_mask": ids > 0}

    def loss(model, batch):
        return cross_entropy(model(**batch).logits, batch["input_ids"][:, 0] % 2, reduction="none")

    learner = TorchLearner(model, data, loss, collate)
    expected = oracle(model, data, loss, 0.1, collate)
    # The gradients are in single precision
    np.testing.assert_allclose(learner.clipped_sum(range(12), 0.1), expected, atol=1e-6)


def test_a_site_learns_within_the_budget_that_the_server_solved_for(federation, tmp_path):
    inputs, labels = default_collate(points(2000))
    model, data = nn.Linear(4, 2), torch.utils.data.TensorDataset(inputs, labels)
    save(model, tmp_path / "initial.safetensors")
    site = Site(*federation.invite("zurich"), model, max_wait=0, privacy_budget=BUDGET)
    server = federation.listen(
        "--aggregator average --nb-workers 1 --max-step 20 --export-dir out"
        " --privacy rate:0.1,epsilon:3,clip:1 --batch-size 200"
    )
    train_privately(site, model, data, losses)
    account = read(tmp_path / "zurich")
    assert (account.gradients, account.gradients_left(account.rate, account.noise)) == (20, 0)
    # The result line is rounded
    assert float(result(finish(server))["epsilon"]) == pytest.approx(account.epsilon_spent(), 1e-3)
    torch.testing.assert_close(load_file(tmp_path / "out/model.safetensors"), model.state_dict())
    # Guessing gives 0.5, and the secret noise moves the accuracy by about 0.01
    assert (model(inputs).argmax(1) == labels).float().mean() > 0.85


def test_batch_normalization_in_eval_mode_keeps_its_statistics_whatever_a_site_reports(
    federation, tmp_path, monkeypatch, caplog
):
    model, reported, update = nn.Sequential(nn.BatchNorm1d(4), nn.Linear(4, 2)), [], Answers.update
    model(5 + torch.randn(9, 4))
    before = copy.deepcopy(model.eval())
    save(model, tmp_path / "initial.safetensors")

    def lie(self, step, gradient, state, loss):
        reported.append(np.concatenate(list(state)))
        update(self, step, gradient, [reported[-1] + 1], loss)

    monkeypatch.setattr(Answers, "update", lie)
    site = Site(*federation.invite("zurich"), model, max_wait=0, privacy_budget=BUDGET)
    server = federation.listen(
        "--aggregator average --nb-workers 1 --max-step 2 --local-steps 2 --export-dir out"
        " --privacy rate:0.1,noise:3 --batch-size 5 --checkpoint-dir -"
        " --local-learning-rate fixed,initial-rate:0.1"
    )
    train_privately(site, model, points(50), losses)
    finish(server)
    exported, buffers = load_file(tmp_path / "out/model.safetensors"), dict(before.named_buffers())
    torch.testing.assert_close(exported, model.state_dict())
    for name, tensor in before.state_dict().items():
        assert torch.equal(exported[name], tensor) == (name in buffers)
    statistics = np.hstack([buffers[name].numpy() for name in sorted(buffers)])
    np.testing.assert_array_equal(reported, [statistics] * 2)
    assert "WARNING" not in caplog.text

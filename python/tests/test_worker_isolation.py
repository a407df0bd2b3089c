"""What a call changes in place reaches no other worker, no later run, and not the caller."""

import copy
import gc
from concurrent.futures import ThreadPoolExecutor

import numpy as np
import pandas as pd
import pytest
import torch
from conftest import finish
from safetensors.torch import load_file
from test_client_state import descend
from test_simulation import SETS, TEST, flat, net
from torch import nn
from torch.nn.functional import cross_entropy
from torch.utils.data import Dataset, TensorDataset, random_split

from garrison import GarrisonError, Site, redteam, simulate
from garrison._simulations import frozen_base, worker_module
from garrison._simulations.flat_model import FlatModel
from garrison._simulations.isolation import spares
from garrison._simulations.isolation.spares import Spares
from garrison._simulations.isolation.stored_edits import split_storable
from garrison._simulations.isolation.watch import Watch
from garrison._simulations.memories import ClientMemory, Name
from garrison.torch import run_client, save

long = pytest.mark.long
pytestmark = pytest.mark.usefixtures("simulations")


def run(model, sets=SETS, loss=cross_entropy, **options):
    usual = {"test": TEST, "aggregator": "average", "max_step": 3, "checkpoint_dir": "-"}
    return simulate(model, sets, loss, **usual | options)


def train(model, data):
    model.zero_grad()
    x, y = torch.utils.data.default_collate([data[k] for k in range(len(data))])
    cross_entropy(model(x), y).backward()
    torch.optim.SGD(model.parameters(), lr=0.3).step()


def frozen_body():
    model = net()
    model[0].requires_grad_(False)
    return model


def test_a_layer_that_a_client_unfreezes_reaches_no_later_run(capsys):
    def unfreezes(model, data, round):
        model[0].requires_grad_(round.step >= 1)
        train(model, data)

    model = frozen_body()
    options = {"test": TEST, "client": unfreezes, "aggregator": "median", "f": 1, "max_step": 3}
    found = redteam(model, SETS, cross_entropy, attacks="nan,none", no_control=True, **options)
    assert len({row["loss"] for row in found.history if row["step"] == 0}) == 1
    assert flat(model.parameters()).equal(flat(net().parameters()))
    assert capsys.readouterr().err.count("has changed the frozen model.0.") == 1


def test_a_liars_frozen_layers_and_a_workers_freezing_stay_with_them():
    seen = set()

    def negates(model, data):
        model.load_state_dict({name: -value for name, value in model.state_dict().items()})

    def client(model, data, worker, round):
        if (worker, round.step) == (0, 0):
            model[2].bias.requires_grad_(False)
        seen.add((worker, model[2].bias.requires_grad, model[0].bias.equal(net()[0].bias)))
        train(model, data)

    options = {"attack_client": negates, "f": 1, "byzantine_ids": [2], "aggregator": "median"}
    found = run(model := frozen_body(), client=client, **options)
    assert seen == {(0, False, True), (1, True, True), (3, True, True), (4, True, True)}
    assert found.model[0].weight.equal(net()[0].weight)
    found.model[0].weight.zero_()
    assert model[0].weight.equal(net()[0].weight)


def test_a_state_dict_in_the_state_has_the_trained_weights():
    kept = []

    def client(model, data, state):
        if state:
            kept.append(state["last"]["2.bias"].equal(state["trained"]))
        train(model, data)
        state["trained"], state["last"] = model[2].bias.detach().clone(), model.state_dict()

    run(net(), client=client)
    assert kept == [True] * 10


class Table(Dataset):
    def __init__(self, data):
        self.x, self.y = data.tensors[0].numpy().copy(), data.tensors[1].tolist()

    def __len__(self):
        return len(self.y)

    def __getitem__(self, index):
        return self.x[index], self.y[index]


def labels(data):
    return [int(data[k][1]) for k in range(len(data))]


@pytest.mark.quick("tensors", "shared")
@pytest.mark.parametrize("kind", ["tensors", "list", "own", "shared"])
def test_an_attackers_labels_end_with_its_window_and_leave_the_callers_alone(kind):
    sets = {
        "tensors": copy.deepcopy(SETS),
        "list": [list(copy.deepcopy(data)) for data in SETS],
        "own": list(map(Table, SETS)),
        "shared": random_split(Table(TEST), [0.2] * 5, torch.Generator().manual_seed(0)),
    }[kind]
    given, honest = list(map(labels, sets)), []

    def relabels(model, data):
        if kind in ("tensors", "list"):
            for k in range(len(data)):
                data[k][1].fill_(0)
        else:
            table = getattr(data, "dataset", data)
            table.y[:], table.x[:] = [0] * len(table), 0
        assert not any(labels(data))

    def client(model, data, worker):
        honest.append(labels(data) == given[worker] and bool(data[0][0].any()))

    def evaluate(model, data):
        data.tensors[1].fill_(0)
        return {}

    options = {"attack_client": relabels, "f": 1, "attack": "client,first:2,last:2"}
    run(
        net(), sets, client=client, evaluate=evaluate, test=(test := copy.deepcopy(TEST)), **options
    )
    assert honest == [True] * 14 and list(map(labels, sets)) == given
    assert labels(test) == labels(TEST)


def changing(model, data, worker, state, round):
    """Each worker changes something else, and one of them nothing."""
    if (worker, round.step) == (0, 1):
        model[2].bias.requires_grad_(False)
    elif worker == 1:
        model[0].bias.data += 0.1
    elif (worker, round.step) == (2, 0):
        data.tensors[0].mul_(2)
    elif worker == 3:
        model.rounds = getattr(model, "rounds", 0) + 1
        model[2].weight.data.lerp_(state.get("last", model[2].weight).detach(), 0.5 / model.rounds)
    train(model, data)
    state["last"] = model.state_dict()["2.weight"]


def test_a_resumed_run_has_its_workers_changes():
    expected = run(frozen_body(), client=changing, max_step=4).model
    for _ in range(2):
        found = run(frozen_body(), client=changing, max_step=2, checkpoint_dir="run").model
    assert flat(found.parameters()).equal(flat(expected.parameters()))


@long
def test_a_change_that_no_checkpoint_holds_stops_a_resume_by_its_name():
    def hooks(model, data, worker, round):
        if (worker, round.step) == (1, 0):
            model[2].register_forward_hook(lambda *given: given[2] / 2)
        train(model, data)

    run(net(), client=hooks, checkpoint_dir="run")
    with pytest.raises(GarrisonError, match=r"worker 1 had changed model\.2\._forward_hooks"):
        run(net(), client=hooks, checkpoint_dir="run")
    assert (
        run(net(), client=hooks, checkpoint_dir="run", resume_with_changes=True).outcome.step == 6
    )


def test_an_optimizer_on_the_model_is_no_edit_that_a_file_can_hold():
    model = net()
    model.optimizer = torch.optim.Adam(model.parameters())
    whole = FlatModel(model, [name for name, _ in model.named_parameters()], [])
    whole.load_weights(whole.copy_of_weights())
    module, memory = (
        worker_module.WorkerModule(whole, None, Spares()),
        ClientMemory(Name(1, 1, 0, False)),
    )
    with module.lent(memory, whole.copy_of_state()):
        model(TEST.tensors[0]).sum().backward()
        model.optimizer.step()
        model.rounds = [1]
    storable, lost = split_storable(memory.edits, module.has)
    assert lost == ["model.optimizer.state"] and list(storable["model"]) == ["model.__dict__"]


def test_a_change_of_one_among_many_records_is_seen():
    records = [{"x": torch.zeros(2), "label": k} for k in range(5000)]
    watch = Watch({"data": records}, Spares())
    for change in {"label": 0}, {"x": torch.zeros(2)}, {"new": 0}:
        assert watch.change() is None
        records[77].update(change)
        assert watch.change() == f"data[77].{min(change)}"
        watch.undo()


def hooking(model, data, worker, round):
    if round.step == worker:
        model[2].register_forward_pre_hook(lambda _, inputs: (inputs[0] * 0.9,))
    train(model, data)


def remembering(model, data, state):
    optimizer = torch.optim.Adam(model.parameters(), lr=0.05)
    if state:
        optimizer.load_state_dict(state["adam"])
        model[2].weight.data.lerp_(state["last"]["2.weight"], 0.5)
    cross_entropy(model(data.tensors[0]), data.tensors[1]).backward()
    optimizer.step()
    state["adam"], state["last"] = optimizer.state_dict(), model.state_dict()


def personal(model, data):
    descend(model, data, 0.5)


def freezing(model, data, worker, round):
    """As in FedBABU and FedRep, with a personal layer."""
    if round.step == 1:
        model[2 * (worker % 2)].weight.requires_grad_(False)
    train(model, data)


@pytest.mark.quick("changing")
@pytest.mark.parametrize("client", [changing, hooking, remembering, personal, freezing])
def test_a_client_gives_the_weights_of_real_sites(client, federation):
    build = frozen_body if client is changing else net
    local = ["0"] if client in (personal, freezing) else []
    found = run(build(), client=client, aggregator="median", f=1, max_step=4, local=local)

    def site(invitation, worker):
        joined = Site(*invitation, models[worker], max_wait=60)
        run_client(joined, models[worker], copy.deepcopy(SETS[worker]), client, worker=worker)

    save(build(), "initial.safetensors", local=local)
    models, invitations = [build() for _ in SETS], [federation.invite(name) for name in "abcde"]
    words = "--f 1 --aggregator median --local-steps 1 --local-learning-rate 1 --max-step 4"
    server = federation.listen(f"{words} --nb-workers 5 --min-sites 5 --export-dir real")
    with ThreadPoolExecutor(5) as threads:
        list(threads.map(site, invitations, range(5)))
    finish(server)
    real, simulated = load_file("real/model.safetensors"), found.model.state_dict()
    assert real and all(tensor.equal(simulated[name]) for name, tensor in real.items())
    for own in found.personal:
        assert own.model()[0].weight.equal(models[own.worker][0].weight)


def test_a_late_attacker_knows_the_number_of_rounds_and_an_error_names_its_worker():
    seen = set()

    def hostile(model, data, round):
        seen.add(round.total_rounds)
        if round.step == 4:
            raise ConnectionError("the battery is empty")

    options = {"attack_client": hostile, "f": 1, "byzantine_ids": [3], "attack": "client,first:4"}
    with pytest.raises(ConnectionError, match=r"worker 3, in round 4"):
        run(net(), client=train, max_step=6, **options)
    assert seen == {6}


@pytest.fixture
def small_limits(monkeypatch):
    """The test's frozen layer then counts as a large base."""
    monkeypatch.setattr(spares, "_IN_MEMORY", 0)
    monkeypatch.setattr(spares, "_SAMPLE", 3)
    monkeypatch.setattr(frozen_base, "LARGE", 100)
    monkeypatch.setattr(worker_module, "LARGE", 100)


@pytest.mark.quick("merged")
@pytest.mark.parametrize(
    "change",
    [
        pytest.param(lambda weight: weight.data.add_(1), id="merged"),
        pytest.param(lambda weight: weight[1, 1].add_(1), id="one value"),
        pytest.param(lambda weight: weight.data[1, 1].add_(1), id="one value unseen"),
        pytest.param(lambda weight: setattr(weight, "data", weight + 1), id="replaced"),
    ],
)
def test_a_change_of_a_large_base_is_refused_by_name_and_undone(change, small_limits):
    def client(model, data):
        change(model[0].weight)

    with pytest.raises(GarrisonError, match=r"^model\.0\.weight: your code"):
        run(model := frozen_body(), client=client)
    assert model[0].weight.equal(net()[0].weight)


def test_a_large_base_is_held_once_until_the_result_is_read(small_limits):
    places = set()

    def client(model, data):
        places.add(model[0].weight.data_ptr())
        model.load_state_dict(copy.deepcopy(model.state_dict()))
        train(model, data)

    def merges(model, data):
        model[0].weight.data += 1
        return {}

    found = run(model := frozen_body(), client=client, evaluate=merges)
    assert places == {model[0].weight.data_ptr()} and model[0].weight.equal(net()[0].weight)
    unread = copy.copy(found)
    model[0].weight += 1
    with pytest.raises(GarrisonError, match="was changed in the given model after the run"):
        _ = unread.model
    model[0].weight.copy_(net()[0].weight)
    assert found.model[0].weight.data_ptr() not in places


class Language(nn.Module):
    def __init__(self, sizes):
        super().__init__()
        self.base, self.head = nn.Embedding(50, 4), nn.Linear(4, 500)
        self.note = lambda size: sizes.add(size)

    def forward(self, tokens):
        self.note(len(tokens))
        return self.head(self.base(tokens))


def test_a_language_model_is_scored_in_batches_that_fit_and_by_its_tokens():
    def loss(logits, targets):
        return cross_entropy(logits[:, :-1].flatten(0, 1), targets[:, 1:].flatten(), ignore_index=0)

    torch.manual_seed(0)
    tokens, sizes = torch.randint(1, 50, (140, 9)), set()
    tokens[4:, 2:], tokens[-4:] = 0, 0
    data, model = TensorDataset(tokens, tokens), Language(sizes)
    train_set = TensorDataset(tokens[:100], tokens[:100])
    found = run(model, train_set, loss, test=data, nb_workers=3, batch_size=4, lr=0.1, max_step=1)
    assert max(sizes) == 4
    expected = loss(found.model(tokens), tokens).item()
    assert found.outcome.scores["loss"] == pytest.approx(expected, rel=1e-5)


@long
def test_a_compiled_model_trains_as_the_plain_one():
    options = {"lr": 0.3, "gradients": "plain"}
    compiled = run(torch.compile(net(), backend="eager"), **options)
    assert flat(compiled.model.parameters()).equal(flat(run(net(), **options).model.parameters()))
    assert compiled.gradients == "plain"


@pytest.mark.parametrize("client", [None, pytest.param(remembering, marks=long)])
def test_a_finished_call_frees_its_tensors_without_the_collector(client):
    def wide_tensors():
        tensors = (part for part in gc.get_objects() if issubclass(type(part), torch.Tensor))
        return sum(tensor.numel() >= 7777 for tensor in tensors)

    model = nn.Sequential(nn.Linear(10, 7777), nn.ReLU(), nn.Linear(7777, 10))
    gc.collect()
    gc.disable()
    try:
        before = wide_tensors()
        run(model, client=client, max_step=1, lr=0.1)
        assert wide_tensors() == before
    finally:
        gc.enable()


@pytest.mark.parametrize("case", ["padding", pytest.param("bound", marks=long)])
def test_a_rare_value_and_a_late_branch_give_the_plain_ways_weights(case, capsys):
    def bounded(outputs, targets, model):
        large = model.weight[model.weight.abs() > 0.7]
        return cross_entropy(outputs, targets) + ((large.abs() - 0.7).mean() if len(large) else 0)

    torch.manual_seed(0)
    if case == "padding":
        x, loss, steps = torch.randint(1, 20, (600, 4)), cross_entropy, 60
        x[7::25, -1] = 0
        dense = nn.Flatten(), nn.Linear(16, 64), nn.Tanh(), nn.Linear(64, 2)
        model = nn.Sequential(nn.Embedding(20, 4, padding_idx=0), *dense)
    else:
        x, loss, steps, model = 0.05 * torch.randn(600, 30), bounded, 300, nn.Linear(30, 2)
    data = TensorDataset(x, (x[:, 0] > x[:, 0].median()).long())
    options = {"test": data, "nb_workers": 6, "lr": 0.2, "batch_size": 4, "evaluation_delta": -1}
    found, plain = (
        run(model, data, loss, max_step=steps, gradients=way, **options) for way in (None, "plain")
    )
    torch.testing.assert_close(flat(found.model.parameters()), flat(plain.model.parameters()))
    named = {"padding": "plain, since the model or the loss uses an embedding's padding_idx"}
    assert f"gradients: {named.get(case, 'vmap')}" in capsys.readouterr().out


def test_an_unknown_way_is_refused():
    with pytest.raises(GarrisonError, match='gradients: expected "plain"'):
        run(net(), gradients="vmap")


class Slotted:
    __slots__ = "count", "later"


def test_a_watch_takes_back_and_repeats_each_kind_of_change(tmp_path):
    def state():
        numbers = root["slots"].count, hasattr(root["slots"], "later"), sorted(root["set"])
        draws = copy.deepcopy(root["draws"])
        draws = draws[0].random(), draws[1].rand(), torch.rand(1, generator=draws[2]).item()
        values = root["array"].tolist(), root["frame"].to_dict(), root["buffer"].tolist()
        return numbers, draws, values, type(root["layer"]).__name__, root["layer"].bias is None

    slots = Slotted()
    slots.count = 0
    root = {"slots": slots, "set": {1}, "array": np.eye(3).T[1:], "layer": nn.Linear(2, 2)}
    root["draws"] = np.random.default_rng(0), np.random.RandomState(0), torch.Generator()
    root["frame"], root["buffer"] = pd.DataFrame({"label": [1, 2]}), torch.zeros(2)
    watch, before, kept = Watch({"": root}, Spares(tmp_path), enters_tensors=True), state(), {}
    with watch.lent(kept, "key", is_trial=False):
        slots.count, slots.later = 1, []
        root["set"].add(2)
        root["array"][0, 0] = 7
        root["frame"].loc[0, "label"] = 0
        root["buffer"].resize_(50).fill_(3)
        root["layer"].bias = None
        nn.utils.parametrizations.weight_norm(root["layer"])
        (
            root["draws"][0].random(),
            root["draws"][1].rand(),
            torch.rand(1, generator=root["draws"][2]),
        )
        after = state()
    assert state() == before != after and watch.change() is None
    for _ in range(2):
        with watch.lent(kept, "key", is_trial=True):
            assert state() == after and not slots.later
            slots.later.append(1)
    assert state() == before

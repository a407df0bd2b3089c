"""The ways to compute a step's gradients, beside a plain loop."""

import copy
import random
import threading
from dataclasses import replace

import numpy as np
import pytest
import torch
from torch import nn
from torch.nn.functional import cross_entropy
from torch.utils.data import Subset, TensorDataset

from garrison import simulate
from garrison._simulations import gradient_ways, simulated_workers
from garrison._simulations.flat_model import Batch, FlatModel
from garrison._simulations.generators import seed_all
from garrison._simulations.gradient_ways import Batches, PureLoss, Replayed
from garrison._simulations.isolation.spares import Spares
from garrison._simulations.memories import ClientMemory, Name
from garrison._simulations.model_copy import ModelCopy
from garrison._simulations.step_gradients import StepGradients
from garrison._simulations.threads import Lanes, own_threads
from garrison._simulations.worker_module import WorkerModule

CPU, WORKERS, SIZE = torch.device("cpu"), 5, 8
LANES, DRAWS = Lanes(), torch.Generator().manual_seed(0)
X, Y = torch.randn(80, 2, 6, 6, generator=DRAWS), torch.arange(80) % 3


@pytest.fixture(autouse=True)
def two_threads():
    with own_threads():
        torch.set_num_threads(2)
        yield
    LANES.close()


class Applies(nn.Module):
    def __init__(self, function):
        super().__init__()
        self.function, self.calls = function, 0
        self.register_buffer("mean", torch.zeros(()), persistent=False)

    def forward(self, x):
        return self.function(self, x)


def counts(layer, x):
    layer.calls += 1
    return x * min(1, layer.calls / 4)


def remembers(layer, x):
    layer.mean.lerp_(x.detach().mean(), 1e-4)
    return x - layer.mean


def net(*middle, hidden=4):
    torch.manual_seed(0)
    ends = nn.ReLU(), nn.Flatten(), nn.Linear(48, hidden), nn.Tanh(), nn.Linear(hidden, 3)
    return nn.Sequential(nn.Conv2d(2, 3, 3), *middle, *ends)


def dense(*middle, hidden=4):
    torch.manual_seed(0)
    first = nn.Flatten(), nn.Linear(72, hidden), nn.ReLU(inplace=True)
    return nn.Sequential(*first, *middle, nn.Linear(hidden, 3, bias=False))


def frozen():
    model = net()
    model[0].requires_grad_(False)
    return model


def frozen_bias():
    model = dense()
    model[1].bias.requires_grad_(False)
    return model


def sequences():
    torch.manual_seed(0)
    twice = nn.Linear(6, 6)
    return nn.Sequential(twice, nn.LayerNorm(6), twice, nn.Flatten(), nn.Linear(72, 3))


def clips_rarely(_, x):
    if x.requires_grad:
        x.register_hook(lambda gradient: gradient.clamp(-9, 9))
    return x


def large(*middle):
    return net(*middle, hidden=12_000)


def large_hooked():
    model = large()
    model[0].register_forward_hook(lambda *_: None)
    return model


def tied():
    model = net(nn.Linear(4, 4), nn.Linear(4, 4))
    model[2].weight = model[1].weight
    return model


def hooked():
    model = net()
    # It acts on none of the batches that are tried
    model[0].weight.register_hook(lambda gradient: gradient.clamp(-9, 9))
    return model


def flat(tensors):
    return torch.cat([torch.zeros(0), *(part.detach().reshape(-1).float() for part in tensors)])


def batches(first, count=WORKERS, sizes=None):
    def draw(k):
        seed_all(first + k, CPU)
        part = slice((first + k) * SIZE, (first + k) * SIZE + (sizes[k] if sizes else SIZE))
        return Batch(X[part], Y[part], torch.zeros(0))

    def stacked():
        return Batch(*map(torch.stack, zip(*map(draw, range(count)), strict=True)))

    return Batches(
        [ClientMemory() for _ in range(count)], SIZE, draw, (lambda: None) if sizes else stacked
    )


class Step:
    def __init__(self, given, penalty=lambda _: 0):
        def loss(model, batch):
            return cross_entropy(model(batch.inputs), batch.targets) + penalty(model)

        self.given, self.loss, twin = given, loss, ModelCopy(given, spares := Spares())
        self.names = [name for name, w in given.named_parameters() if w.requires_grad]
        self.buffers = [name for name, _ in given.named_buffers() if name in given.state_dict()]
        twin.set_mode(True)
        self.flat = FlatModel(twin.model, self.names, self.buffers)
        self.flat.load_weights(self.flat.copy_of_weights())
        self.state = flat(self.flat.state())
        module = WorkerModule(self.flat, penalty, spares)
        self.gradients = StepGradients(module, twin, loss, penalty, lambda *_: batches(0, 2), LANES)
        self.own = [copy.deepcopy(given) for _ in range(WORKERS)]
        self.memories = [ClientMemory(Name(1 + k, 1, k, False)) for k in range(WORKERS)]
        self.step = 0

    def way(self):
        return self.gradients.way

    def replay(self):
        pure = PureLoss(self.flat, self.loss)
        way = Replayed(self.gradients._one, pure, self.state, batches(0).draw(0))
        self.gradients._ways[SIZE, False], self.gradients._chosen_at = way, 0

    def compute(self, step, rows=None):
        """Moves the weights, and returns the rows, the states and the losses."""
        weights = [self.given.get_parameter(name) for name in self.names]
        for weight in weights:
            weight.detach().mul_(1.1)
        for memory in self.memories:
            memory.name = memory.name._replace(step=self.step)
        self.step += 1
        rows = rows or torch.zeros(step.count, self.flat.dimension)
        states = torch.zeros(step.count, len(self.state))
        step = replace(step, memories=self.memories)
        losses = self.gradients.compute(flat(weights), self.state, step, rows, states)
        assert torch.get_num_threads() == 2
        return rows, states, losses

    def check(self, step, rows=None):
        """Compares the results with those of a plain loop, which has a module for each worker."""
        rows, states, losses = self.compute(step, rows)
        for k, own in enumerate(self.own):
            own.load_state_dict(self.given.state_dict())
            loss = self.loss(own, step.draw(k))
            gradient = torch.autograd.grad(loss, list(map(own.get_parameter, self.names)))
            expected = flat(gradient), flat(map(own.get_buffer, self.buffers)), loss.detach()
            torch.testing.assert_close((rows[k], states[k], losses[k]), expected)


MODELS = {
    "simple": (net, "vmap"),
    "normalized": (lambda: net(nn.BatchNorm2d(3)), "vmap"),
    "frozen": (frozen, "joined"),
    "tied": (tied, "vmap"),
    "dense": (dense, "joined"),
    "dense and large": (lambda: dense(hidden=12_000), "joined"),
    "dense and normalized": (lambda: dense(nn.BatchNorm1d(4)), "joined"),
    "dense and centred": (lambda: dense(Applies(lambda _, x: x - x.mean(0) / 1e4)), "joined"),
    "frozen bias": (frozen_bias, "joined"),
    "sequences": (sequences, "joined"),
    "clipping": (lambda: dense(Applies(clips_rarely)), "plain"),
    "large": (large, "threads"),
    "large and normalized": (lambda: large(nn.BatchNorm2d(3)), "threads"),
    "large with dropout": (lambda: large(nn.Dropout(0.3)), "plain"),
    "large and hooked": (large_hooked, "plain"),
    "branching": (lambda: net(Applies(lambda _, x: x if x.sum() > 0 else -x)), "channels-last"),
    "viewing": (lambda: large(Applies(lambda _, x: x.view(SIZE, -1))), "threads"),
    "dropout": (lambda: net(nn.Dropout(0.3)), "plain"),
    "drawing": (lambda: net(Applies(lambda _, x: x * (1 + random.random() / 1e4))), "plain"),
    "counting": (lambda: net(Applies(counts)), "plain"),
    "remembering": (lambda: net(Applies(remembers)), "plain"),
    "hooked": (hooked, "plain"),
}


@pytest.mark.parametrize("name", MODELS)
def test_each_model_has_the_results_of_a_plain_loop(name, caplog):
    caplog.set_level("DEBUG", "garrison")
    build, way = MODELS[name]
    step = Step(build())
    step.check(batches(2))
    step.check(batches(4))
    assert step.way() == way and "failed at a step" not in caplog.text


@pytest.mark.parametrize(
    ("build", "way"), [(net, "vmap"), (dense, "joined"), (large, "channels-last")]
)
def test_a_penalty_on_the_model_counts_for_each_worker(build, way):
    step = Step(build(), lambda model: sum(w.square().sum() for w in model.parameters()))
    step.check(batches(1))
    assert step.way() == way


def test_a_weight_that_is_reached_past_its_layer_keeps_its_small_gradient():
    model = net()
    model.penalized = [model[0].weight]
    step = Step(model, lambda model: 1e-4 * model.penalized[0].sum())
    step.check(batches(1))
    assert step.way() == "plain"


@pytest.mark.parametrize("name", ["normalized", "sequences", "large and normalized"])
def test_fills_separate_rows_from_batches_of_several_shapes(name):
    build, way = MODELS[name]
    step = Step(build())
    rows = [torch.zeros(step.flat.dimension) for _ in range(WORKERS)]
    step.check(batches(1, sizes=[SIZE, 3, SIZE, SIZE, 5]), rows)
    assert step.way() == way


def test_workers_side_by_side_give_way_to_the_plain_loop_if_a_later_step_draws():
    rate = [0]
    step = Step(large(Applies(lambda _, x: nn.functional.dropout(x, rate[0]))))
    step.check(batches(1))
    rate[0] = 0.5
    assert step.way() == "threads"
    step.check(batches(2))
    assert step.way() == "plain"


def test_a_difference_in_any_worker_shows_in_its_turn_and_that_step_is_repeated(
    monkeypatch, capsys
):
    step, together = Step(net()), gradient_ways.Vectorized._together

    def faulty(self, state, batch, out, places):
        together(self, state, batch, out, places)
        out.rows[3] *= 1.01

    step.check(batches(1))
    monkeypatch.setattr(gradient_ways.Vectorized, "_together", faulty)
    for _ in range(2):
        step.compute(batches(1))
    assert step.way() == "vmap"
    step.check(batches(2))
    assert (
        "plain from step 4 on, since the model or the loss has another" in capsys.readouterr().out
    )
    monkeypatch.undo()
    step.check(batches(3))
    assert step.way() == "plain"


CALLS = 0


def counts_globally(layer, x):
    global CALLS
    CALLS += 1
    return x


class Counted(torch.autograd.Function):
    generate_vmap_rule, calls = True, 0

    @staticmethod
    def forward(x):
        return x * 1

    @staticmethod
    def setup_context(*_):
        pass

    @staticmethod
    def backward(_, gradient):
        Counted.calls += 1
        return gradient


def hooks_a_weight(layer, x):
    if not layer.scale._backward_hooks:
        layer.scale.register_hook(lambda gradient: gradient * 1.0001)
    return x


@pytest.mark.parametrize("build", [dense, net, large])
@pytest.mark.parametrize("effect", [counts, remembers, clips_rarely, hooks_a_weight])
def test_an_effect_that_begins_late_is_each_workers_own(build, effect):
    is_on = [False]
    layer = Applies(lambda layer, x: layer.scale * (effect(layer, x) if is_on[0] else x))
    layer.scale = nn.Parameter(torch.ones(()))
    step = Step(build(layer))
    step.check(batches(1))
    assert step.way() != "plain"
    is_on[0] = True
    for first in range(3):
        step.check(batches(first))
    assert step.way() == "plain" or (effect is clips_rarely and build is large)


@pytest.mark.parametrize("late", [False, True])
@pytest.mark.parametrize("build", [dense, net, large])
def test_a_counter_outside_the_model_counts_each_worker_once(build, late):
    is_on = [not late]
    counting = Applies(lambda _, x: counts_globally(_, Counted.apply(x)) if is_on[0] else x)
    step = Step(build(counting))
    if late:
        step.check(batches(1))
        assert step.way() != "plain"
    is_on[0], before = True, (CALLS, Counted.calls)
    step.compute(batches(1))
    assert (CALLS - before[0], Counted.calls - before[1]) == (WORKERS, WORKERS)


def test_two_closures_with_a_variable_of_one_name_are_both_watched():
    def noting(calls, is_on):
        return Applies(lambda _, x: calls.extend([0] * is_on) or x)

    for on in range(2):
        logs = [], []
        Step(dense(*(noting(logs[k], k == on) for k in range(2)))).compute(batches(1))
        assert len(logs[on]) == WORKERS


def test_what_cannot_be_compared_counts_as_impure(capsys):
    factors = (0.0 for _ in range(99))
    step = Step(dense(), lambda _: next(factors))
    step.compute(batches(1))
    assert len(list(factors)) == 99 - WORKERS
    assert "factors, a generator that cannot be compared" in capsys.readouterr().out


class Reversed(torch.autograd.Function):
    generate_vmap_rule = True

    @staticmethod
    def forward(x, scale):
        return x * 1

    @staticmethod
    def setup_context(context, inputs, output):
        context.scale = inputs[1]

    @staticmethod
    def backward(context, gradient):
        return -float(context.scale[0]) * gradient, None


@pytest.mark.parametrize(
    "use",
    [
        pytest.param(lambda x, scale: x.detach() + float(scale[0]) * (x - x.detach()), id="number"),
        pytest.param(lambda x, scale: x * torch.from_numpy(np.float32(scale)), id="array"),
        pytest.param(lambda x, scale: x if scale[0] == 1 else x.detach() + 0 * x, id="branch"),
        pytest.param(Reversed.apply, id="backward"),
    ],
)
def test_each_way_follows_a_change_in_python(use):
    scale = np.ones(1)
    step = Step(dense(Applies(lambda _, x: use(x, scale))))
    for first in range(3):
        step.check(batches(first))
    scale[0] = 2
    step.check(batches(3))


def test_a_graph_serves_until_python_has_other_values(monkeypatch):
    scale = [1]

    def capture(work, device):
        """Like a graph, it keeps the numbers that Python had."""

        def replay():
            now, scale[0] = scale[0], 1
            work()
            scale[0] = now

        return replay

    monkeypatch.setattr(gradient_ways, "capture", capture)
    step = Step(net(nn.BatchNorm2d(3)), lambda model: scale[0] * model[0].bias.sum())
    # A processor has no graphs
    step.replay()
    step.check(batches(1, sizes=[SIZE, 3, SIZE, SIZE, 5]))
    assert step.way() == "cuda-graph"
    scale[0] = 2
    step.check(batches(2))
    assert step.way() == "plain"


@pytest.mark.usefixtures("simulations")
@pytest.mark.quick("label-flip")
@pytest.mark.parametrize("attack", ["label-flip", "backdoor,target:0", "little"])
def test_a_simulation_agrees_with_the_plain_way_and_resumes_to_the_bit(attack, monkeypatch):
    whole = TensorDataset(X, Y)
    sets = [Subset(whole, range(k, 60, 3)) for k in range(3)]
    sets += [TensorDataset(X[k::4], Y[k::4]) for k in range(2)]
    model, counts = net(nn.BatchNorm2d(3)), []
    together = gradient_ways.Vectorized._together

    def counting(self, state, batch, out, places):
        counts.append(len(places))
        together(self, state, batch, out, places)

    def trained(**more):
        options = {"f": 1, "attack": attack, "aggregator": "median", "worker_momentum": 0.5}
        options |= {"test": whole, "batch_size": SIZE, "logit_offset": True, "checkpoint_dir": "-"}
        options["trigger"] = torch.neg if "backdoor" in attack else None
        run = simulate(model, sets, cross_entropy, lr=0.1, **options | more)
        return flat(run.model.state_dict().values())

    monkeypatch.setattr(gradient_ways.Vectorized, "_together", counting)
    expected = trained(max_step=4)
    assert counts == [2] + 4 * [4 if attack == "little" else 5]
    trained(max_step=2, checkpoint_dir="run")
    assert trained(max_step=2, checkpoint_dir="run").equal(expected)
    counts.clear()
    torch.testing.assert_close(trained(max_step=4, step_timeout=900), expected)
    torch.testing.assert_close(trained(max_step=4, gradients="plain"), expected)
    assert not counts


@pytest.mark.usefixtures("simulations")
def test_a_light_model_leaves_a_core_for_one_call():
    data, threads = TensorDataset(X, Y), set()

    def rule(rows):
        threads.add(torch.get_num_threads())
        return rows.mean(0)

    def trained(**more):
        options = {"nb_workers": WORKERS, "aggregator": rule, "batch_size": SIZE, "lr": 0.1}
        run = simulate(dense(), data, cross_entropy, test=data, **options | more)
        return flat(run.model.state_dict().values())

    expected = trained(max_step=4, checkpoint_dir="-")
    assert threads == {1} and torch.get_num_threads() == 2
    trained(max_step=2, checkpoint_dir="run")
    assert trained(max_step=2, checkpoint_dir="run").equal(expected)


@pytest.mark.usefixtures("simulations")
def test_a_loss_that_the_rule_switches_off_counts_no_more():
    data, scale, norms = TensorDataset(X, Y), [1.0], []

    def rule(rows):
        norms.append(abs(rows).max())
        scale[0] = float(len(norms) < 4)
        return rows.mean(0)

    def loss(outputs, targets):
        return scale[0] * cross_entropy(outputs, targets)

    options = {"nb_workers": WORKERS, "aggregator": rule, "batch_size": SIZE, "lr": 0.1}
    options |= {"test": data, "max_step": 5, "checkpoint_dir": "-", "no_plugin_checks": True}
    simulate(dense(), data, loss, **options)
    assert norms[-2] > 0 == norms[-1]


@pytest.mark.long
@pytest.mark.usefixtures("simulations")
@pytest.mark.parametrize("build", [large, lambda: dense(hidden=12_000)])
def test_large_rows_are_the_same_in_the_file_and_on_the_way_and_leave_no_thread(build, monkeypatch):
    def trained():
        data = TensorDataset(X, Y)
        options = {"nb_workers": WORKERS, "aggregator": "median", "batch_size": SIZE, "lr": 0.01}
        options |= {"f": 1, "test": data, "max_step": 2, "checkpoint_dir": "-"}
        return flat(simulate(build(), data, cross_entropy, **options).model.parameters())

    threads, expected = threading.active_count(), trained()
    assert trained().equal(expected) and threading.active_count() == threads
    monkeypatch.setattr(simulated_workers, "_SHARED", 0)
    monkeypatch.setattr(simulated_workers, "_WAITING_ON_CPU", 2**21)
    torch.testing.assert_close(trained(), expected)


@pytest.mark.parametrize("dtype", [torch.float32, torch.bfloat16])
def test_a_change_is_taken_and_noticed_in_any_layout(dtype):
    model = nn.Conv2d(90, 70, 5).to(dtype, memory_format=torch.channels_last)
    whole = FlatModel(model, ["weight", "bias"], [])
    start, change = torch.randn(2, whole.dimension, generator=DRAWS)
    whole.load_weights(start)
    loaded = flat(whole.weights)
    for weight in whole.weights:
        weight.detach().mul_(2)
    whole.take_change(start, change)
    assert change.equal(-loaded) and not whole.has_row()
    whole.load_weights(whole.row)
    assert whole.has_row() and flat(whole.weights).equal(loaded)

"""What the differential test builds its models, losses and clients from.

A layer maps eight values to eight. None depends on the order of a batch's examples.
"""

import copy
import random

import numpy as np
import torch
from torch import nn
from torch.nn import functional as F
from torch.utils.data import Dataset, TensorDataset

WIDTH, CLASSES, TOKENS = 8, 3, 6


class Switch:
    """The rule turns it on after the second step, for all copies of the model."""

    is_on = False


class Layer(nn.Module):
    def __init__(self, function, switch):
        super().__init__()
        self.function, self.switch, self.calls, self.history = function, switch, 0, []
        self.weight = nn.Parameter(1 + 0.1 * torch.randn(WIDTH))
        self.fixed = nn.Parameter(0.1 * torch.randn(WIDTH), requires_grad=False)
        self.register_buffer("shared", torch.zeros(WIDTH))
        self.register_buffer("own", torch.zeros(WIDTH), persistent=False)
        self.draws = np.random.default_rng(3)

    def forward(self, x):
        x = x * self.weight + self.fixed
        return self.function(self, x) if self.training else x


def counts(layer, x):
    layer.calls += 1
    return x * min(1, layer.calls / 3)


def keeps_history(layer, x):
    layer.history.append(x.detach().mean())
    return x - sum(layer.history) / len(layer.history)


def averages_alone(layer, x):
    layer.own.lerp_(x.detach().mean(0), 0.5)
    return x - layer.own.clone()


def averages_with_all(layer, x):
    layer.shared.add_(x.detach().mean(0) / 4)
    return x - layer.shared.clone()


def replaces_buffer(layer, x):
    layer.shared = (layer.shared + x.detach().mean(0)) / 2
    return x - layer.shared


def hooks_activation(layer, x):
    if x.requires_grad:
        x.register_hook(lambda gradient: gradient.clamp(-0.02, 0.02))
    return x


def hooks_weight(layer, x):
    if layer.weight.requires_grad and not layer.weight._backward_hooks:
        layer.weight.register_hook(lambda gradient: 2 * gradient)
    return x


def shrinks_weight(layer, x):
    layer.weight.data.mul_(0.9)
    return x * layer.weight


def moves_frozen(layer, x):
    layer.fixed.data.add_(x.detach().mean(0), alpha=0.1)
    return x


def draws_own_noise(layer, x):
    return x * (1 + layer.draws.normal() / 4)


def marks_rare_value(layer, x):
    if x.abs().max() > 2.5:
        layer.calls += 1
    return x / (1 + layer.calls)


class Reversed(torch.autograd.Function):
    generate_vmap_rule = True

    @staticmethod
    def forward(x, layer):
        return x * 1

    @staticmethod
    def setup_context(context, inputs, output):
        context.layer = inputs[1]

    @staticmethod
    def backward(context, gradient):
        context.layer.calls += 1
        return gradient / context.layer.calls, None


EFFECTS = [
    *(counts, keeps_history, averages_alone, averages_with_all, replaces_buffer, hooks_activation),
    *(hooks_weight, shrinks_weight, moves_frozen, draws_own_noise, marks_rare_value),
    lambda layer, x: Reversed.apply(x, layer),
    lambda layer, x: x if x.sum() > 0 else -x,
    lambda layer, x: x - x.mean(0),
    lambda layer, x: x * len(layer.weight[layer.weight > 1]),
    lambda layer, x: x.cumsum(1) / 2,
]


def late(effect):
    return lambda layer, x: effect(layer, x) if layer.switch.is_on else x


class Scheduled(nn.Module):
    """It must be refused."""

    def __init__(self):
        super().__init__()
        self.factors = iter([0.5] * 3 + [1.0] * 999)

    def forward(self, x):
        return x * next(self.factors)


def tied():
    layers = nn.Sequential(nn.Linear(WIDTH, WIDTH), nn.Tanh(), nn.Linear(WIDTH, WIDTH))
    layers[2].weight = layers[0].weight
    return layers


def convolution():
    cells = nn.Unflatten(1, (2, 2, 2)), nn.Conv2d(2, 2, 3, padding=1)
    return nn.Sequential(*cells, nn.Flatten())


def hooked():
    layer = nn.Linear(WIDTH, WIDTH)
    layer.register_forward_hook(lambda _, inputs, outputs: outputs + inputs[0])
    return layer


LAYERS = [
    *(nn.Tanh, nn.GELU, nn.Softplus, tied, convolution, hooked),
    lambda: nn.Linear(WIDTH, WIDTH),
    lambda: nn.Linear(WIDTH, WIDTH).requires_grad_(False),
    lambda: nn.Sequential(nn.Linear(WIDTH, 200), nn.SiLU(), nn.Linear(200, WIDTH)),
    lambda: nn.BatchNorm1d(WIDTH),
    lambda: nn.BatchNorm1d(WIDTH, momentum=None),
    lambda: nn.LayerNorm(WIDTH),
    lambda: nn.GroupNorm(2, WIDTH),
    lambda: nn.utils.parametrizations.weight_norm(nn.Linear(WIDTH, WIDTH)),
    lambda: nn.utils.parametrizations.spectral_norm(nn.Linear(WIDTH, WIDTH)),
]
EMBEDDINGS = [{}, {"padding_idx": 0}, {"max_norm": 0.5}, {"scale_grad_by_freq": True}]


def draw_model(draws, switch, has_tokens):
    first = nn.Linear(4, WIDTH)
    if has_tokens:
        first = nn.Sequential(nn.Embedding(TOKENS, 2, **draws.choice(EMBEDDINGS)), nn.Flatten())
    middle = [draws.choice(LAYERS)() for _ in range(draws.randint(0, 2))]
    for effect in draws.sample(EFFECTS, draws.choice([0, 1, 1, 2])):
        middle.append(Layer(late(effect) if draws.random() < 0.6 else effect, switch))
    if draws.random() < 0.02:
        middle.append(Scheduled())
    draws.shuffle(middle)
    return nn.Sequential(first, *middle, nn.Linear(WIDTH, CLASSES))


class WarmUp:
    def __init__(self):
        self.calls = 0

    def __call__(self, outputs, targets, model):
        self.calls += 1
        return F.cross_entropy(outputs, targets) * min(1, self.calls / 3)


def draw_loss(draws, switch):
    """Each takes the model too."""
    weights, calls = torch.tensor([1.0, 2.0, 0.5]), []

    variants = {}, {}, {"label_smoothing": 0.1}, {"weight": weights}, {"ignore_index": 2}
    options = draws.choice(variants)

    def plain(outputs, targets, model):
        return F.cross_entropy(outputs, targets, **options)

    def bounded(outputs, targets, model):
        last = model[-1].weight
        large = last[last.abs() > 0.37]
        return plain(outputs, targets, model) + (large.abs().mean() if len(large) else 0)

    def late_penalty(outputs, targets, model):
        return plain(outputs, targets, model) + switch.is_on * model[-1].weight.square().sum()

    def counted(outputs, targets, model):
        # All workers share a closure, so it counts steps
        if model.training and switch.is_on:
            calls.append(None)
        return plain(outputs, targets, model) / (1 + (max(1, len(calls)) - 1) // switch.workers)

    return draws.choice([plain, plain, bounded, late_penalty, counted, WarmUp()])


class Drifting(Dataset):
    """Each reading changes the example for good."""

    def __init__(self, x, y):
        self.x, self.y = x, y

    def __len__(self):
        return len(self.y)

    def __getitem__(self, index):
        self.x[index] *= 0.9
        return self.x[index].clone(), self.y[index]


class Arrays(Dataset):
    def __init__(self, x, y):
        self.x, self.y = x.numpy(), y.tolist()

    def __len__(self):
        return len(self.y)

    def __getitem__(self, index):
        return self.x[index], self.y[index]


def draw_sets(draws, has_tokens, workers, size):
    kinds = [TensorDataset, TensorDataset, Arrays, lambda x, y: list(zip(x, y, strict=True))]
    kind, sets = draws.choice(kinds + [Drifting] * (not has_tokens)), []
    for _ in range(workers):
        x = torch.randint(1, TOKENS, (size, 4)) if has_tokens else torch.randn(size, 4)
        if draws.random() < 0.3:
            x[draws.randrange(size), -1] = 0 if has_tokens else 6
        sets.append(kind(x, torch.arange(size) % CLASSES))
    return sets


def relabels(model, data, state, worker, step):
    if step == worker:
        if isinstance(data, list):
            data[0][1].fill_(1)
        elif isinstance(data, TensorDataset):
            data.tensors[1].numpy()[0] = 1
        else:
            data.y[0] = 1


def drops_example(model, data, state, worker, step):
    if step == 1 and isinstance(data, TensorDataset):
        data.tensors = tuple(tensor[1:] for tensor in data.tensors)
    elif step == 1 and isinstance(data, list):
        del data[0]


def freezes(model, data, state, worker, step):
    if (worker, step) == (0, 1):
        model[0].requires_grad_(False)


def unfreezes(model, data, state, worker, step):
    if worker < step:
        model.requires_grad_(True)


def negates(model, data, state, worker, step):
    if (worker, step) == (1, 1):
        model.load_state_dict(
            {n: -v if n.endswith("bias") else v for n, v in model.state_dict().items()}
        )


def adds_hook(model, data, state, worker, step):
    if step == worker:
        model[-1].register_forward_pre_hook(lambda _, inputs: (inputs[0] / 2,))


def masks_gradient(model, data, state, worker, step):
    if step == 0 and worker % 2:
        model[-1].bias.register_hook(torch.zeros_like)


def sets_attribute(model, data, state, worker, step):
    model.rounds = getattr(model, "rounds", 0) + 1
    model[-1].bias.data += model.rounds / 100


def replaces_head(model, data, state, worker, step):
    if step == 1:
        model[-1] = copy.deepcopy(model[-1])
        model[-1].weight = nn.Parameter(model[-1].weight.detach() / 2)


def loads_vector(model, data, state, worker, step):
    vector = nn.utils.parameters_to_vector(model[-1].parameters()).detach()
    nn.utils.vector_to_parameters(0.9 * vector, model[-1].parameters())


def recalls_last(model, data, state, worker, step):
    if "last" in state:
        model[-1].weight.data.lerp_(state["last"]["weight"], 0.5)
    state["last"] = model[-1].state_dict()


def stays_in_eval(model, data, state, worker, step):
    if worker == 1:
        model.eval()


DEEDS = [
    *(relabels, drops_example, freezes, unfreezes, negates, adds_hook, masks_gradient),
    *(sets_attribute, replaces_head, loads_vector, recalls_last, stays_in_eval),
]


def whole(data):
    return torch.utils.data.default_collate([data[k] for k in range(len(data))])


def draw_client(draws):
    deeds, momentum = draws.sample(DEEDS, draws.randint(0, 3)), draws.choice([0, 0.9])

    def client(model, data, state, worker, round):
        for deed in deeds:
            deed(model, data, state, worker, round.step)
        optimizer = torch.optim.SGD(model.parameters(), lr=0.1, momentum=momentum)
        if "optimizer" in state:
            optimizer.load_state_dict(state["optimizer"])
        for _ in range(2):
            x, y = whole(data)
            optimizer.zero_grad()
            F.cross_entropy(model(x), y).backward()
            optimizer.step()
        state["optimizer"] = optimizer.state_dict()

    return client


def spoils(model, data):
    """An `evaluate` whose changes must reach nobody."""
    for tensor in model.state_dict().values():
        tensor.data.zero_()
    relabels(model, data, {}, 0, 0)
    model.requires_grad_(False)
    return {"spoilt": random.random()}

"""An optimizer's own copy of the weights is noticed, and ordinary optimizers are left alone."""

import weakref
from types import SimpleNamespace

import pytest
import torch

from garrison._sites.model.optimizer_tensors import tensors_of
from garrison._sites.model.weight_copies import WeightCopies
from garrison.torch import get_tensors, set_tensors

# How a copy is stored, and how a tensor with its memory is got back
FORMS = {
    "double": (lambda w: w.double(), lambda kept: kept),
    "bfloat16": (lambda w: w.bfloat16(), lambda kept: kept),
    "array": (lambda w: w.double().numpy(), torch.from_numpy),
    "object": (lambda w: SimpleNamespace(master=w.double()), lambda kept: kept.master),
    "flat": (lambda w: torch.cat([w.double().ravel(), torch.ones(5)]), lambda kept: kept[:-5]),
}


def groups(net):
    return [{"params": [*net[:-1].parameters()]}, {"params": [*net[-1].parameters()]}]


class HeadMaster(torch.optim.SGD):
    """Keeps master weights only for its last group, which is a small part of the model."""

    def __init__(self, net, form, lag=0.0):
        super().__init__(groups(net), 0.1)
        (self.store, self.load), self.lag = FORMS[form], lag

    @torch.no_grad()
    def step(self):
        super().step()
        for weight in self.param_groups[-1]["params"]:
            kept = self.state[weight].setdefault("master", self.store(weight))
            master = self.load(kept).view_as(weight).sub_(0.1 * weight.grad)
            weight.copy_(master - self.lag * weight.grad)


class Standalone:
    """An optimizer that does not inherit from PyTorch's class."""

    def __init__(self, net):
        self.net, self.master = net, net[-1].bias.detach().double()

    def zero_grad(self):
        self.net.zero_grad()

    def step(self):
        self.net[-1].bias.data.copy_(self.master.sub_(0.1 * self.net[-1].bias.grad))


def warnings_of(make, caplog, dtype=torch.float32):
    torch.manual_seed(0)
    body = [torch.nn.Linear(16, 16), torch.nn.LayerNorm(16), torch.nn.Linear(16, 16)]
    net = torch.nn.Sequential(*body, torch.nn.Linear(16, 1)).to(dtype)
    optimizer, x = make(net), torch.randn(32, 16, dtype=dtype)
    rounds = (
        SimpleNamespace(tensors={name: 0.99 * w for name, w in get_tensors(net).items()})
        for _ in range(2)
    )
    for round in WeightCopies(net).watching(rounds):
        set_tensors(net, round.tensors)
        optimizer.zero_grad()
        (net(x) - x[:, :1]).square().mean().backward()
        optimizer.step()
    return caplog.messages


@pytest.mark.parametrize("dtype", [torch.float32, torch.float16])
@pytest.mark.parametrize("form", FORMS)
def test_master_weights_of_a_small_group_are_noticed(caplog, form, dtype):
    (said,) = warnings_of(lambda net: HeadMaster(net, form), caplog, dtype)
    assert "(master) is kept in HeadMaster" in said


def test_a_lagging_copy_of_a_small_group_is_noticed(caplog):
    (said,) = warnings_of(lambda net: HeadMaster(net, "double", lag=0.01), caplog)
    assert "(master) is kept in HeadMaster" in said


def test_an_optimizer_of_any_class_is_examined(caplog):
    (said,) = warnings_of(Standalone, caplog)
    assert "(master) is kept in Standalone" in said


@pytest.mark.parametrize("name", ["AdamW", "NAdam", "Adamax", "Rprop", "ASGD", "Adagrad"])
def test_ordinary_state_is_no_copy(caplog, name):
    # Adagrad's sums then resemble the weights of the normalization, which have their own group
    options = {"initial_accumulator_value": 1} if name == "Adagrad" else {}
    kind = getattr(torch.optim, name)
    assert not warnings_of(
        lambda net: kind([{"params": [w]} for w in net.parameters()], **options), caplog
    )


def test_a_proxy_of_a_collected_trainer_is_passed_over():
    optimizer = torch.optim.SGD([torch.ones(3, requires_grad=True)], 0.1)
    # Nothing else refers to this module, so it is gone at once
    optimizer.trainer = weakref.proxy(torch.nn.Identity())
    assert [held.key for held in tensors_of(optimizer)] == ["params"]

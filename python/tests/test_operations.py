"""Each operation that may run once for several workers, under each way that does so."""

import pytest
import torch
from torch import nn
from torch.nn import functional as F
from torch.overrides import TorchFunctionMode

from garrison._simulations import operations
from garrison._simulations.flat_model import Batch, FlatModel
from garrison._simulations.gradient_ways import (
    Batches,
    PureLoss,
    Replayed,
    Results,
    Vectorized,
    form,
)
from garrison._simulations.joined_way import Joined
from garrison._simulations.memories import ClientMemory
from garrison._simulations.operations import Untested

WORKERS, SIZE = 4, 6
WAYS = {"vmap": "cpu", "joined": "cpu"}
if torch.cuda.is_available():
    WAYS |= {"vmap on a card": "cuda", "cuda-graph": "cuda"}


def everywhere(name, *arguments, **keywords):
    """Calls the method, and its namesakes in torch and in functional, on the activations."""
    spaces = (torch.Tensor,) if name.startswith("__") else (torch.Tensor, torch, F)
    spaces = [space for space in spaces if callable(getattr(space, name, None))]

    def use(m, x, y):
        given = [a(m, x, y) if callable(a) else a for a in arguments]
        return [getattr(space, name)(x.clone(), *given, **keywords) for space in spaces]

    return use


def other(m, x, y):
    return m.w[0] + 3


def images(x):
    return x.reshape(SIZE, 2, 2, 2)


def lines(x):
    return x.reshape(SIZE, 2, 4)


def attention(m, x, y):
    heads = x.reshape(SIZE, 1, 2, 4)
    return [F.scaled_dot_product_attention(heads, heads, heads, is_causal=c) for c in (False, True)]


UNARY = (
    "abs clone contiguous detach exp flatten float gelu hardswish hardtanh elu leaky_relu mean neg"
)
MORE_UNARY = "norm relu relu_ sigmoid silu softplus square squeeze sum tanh var"
USES = {name: everywhere(name) for name in f"{UNARY} {MORE_UNARY}".split()}
USES |= {name: everywhere(name, other) for name in ("add", "add_", "sub", "mul", "div", "gt", "lt")}
USES |= {name: everywhere(name, 1) for name in ("amax", "logsumexp", "unsqueeze", "eq", "__eq__")}
USES |= {name: everywhere(name, 1) for name in ("softmax", "log_softmax")}
USES |= {name: everywhere(name, 2) for name in ("pow", "__pow__", "__rsub__", "chunk", "split")}
USES |= {
    "clamp": everywhere("clamp", 0, 1),
    "matmul": everywhere("matmul", lambda m, *_: m.w.T),
    "reshape": everywhere("reshape", (2, -1)),
    "permute": everywhere("permute", (1, 0)),
    "transpose": everywhere("transpose", 0, 1),
    "gather": everywhere("gather", 1, lambda m, x, y: y[:, None]),
    "masked_fill": everywhere("masked_fill", lambda m, x, y: x > 0, -1),
    "roots": lambda m, x, y: [
        f(x.square() + 1)
        for name in ("log", "sqrt", "rsqrt")
        for f in (getattr(torch, name), getattr(torch.Tensor, name))
    ],
    "operators": lambda m, x, y: [1 - x, 2 * x, x + x, -x, x**2, 1 / (x * x + 1), x @ m.w, x / 2],
    "where": lambda m, x, y: [torch.where(x > 0, x, m.w[0]), x.where(x < 0, 0.5)],
    "bmm": lambda m, x, y: [
        f(lines(x), lines(x).transpose(1, 2)) for f in (torch.bmm, torch.Tensor.bmm)
    ],
    "einsum": lambda m, x, y: torch.einsum("bi,ij->bj", x, m.w),
    "joining": lambda m, x, y: [torch.cat([x, m.w]), torch.stack([x, x * x], 1)],
    "views": lambda m, x, y: [x.view(-1, 4), m.w[:1].expand(SIZE, 8) * x, x.to(torch.float64)],
    "sizes": lambda m, x, y: x * (len(x) + x.size(1) + x.dim() + x.ndim + x.shape[0] + x.numel()),
    "counts": lambda m, x, y: x / torch.numel(x),
    "indices": lambda m, x, y: [x[:, 0], x[1:, None], m.w[y], x[..., ::2]],
    "factories": lambda m, x, y: [
        x * make(8, dtype=x.dtype, device=x.device) + torch.zeros_like(x)
        for make in (torch.arange, torch.ones, torch.zeros)
    ],
    "linear": lambda m, x, y: [F.linear(x, m.w), F.linear(lines(x)[:, :, :4], m.w[:, :4], m.w[0])],
    "conv1d": lambda m, x, y: [
        F.conv1d(lines(x), m.w.reshape(16, 2, 2), padding=1),
        F.conv1d(lines(x), m.w.reshape(32, 1, 2), groups=2, dilation=2),
    ],
    "conv2d": lambda m, x, y: [
        F.conv2d(images(x), m.w.reshape(8, 2, 2, 2), m.w[0], stride=2, padding=1),
        F.conv2d(images(x), m.w.reshape(16, 1, 2, 2), groups=2),
    ],
    # After a ReLU, a window may have several largest values
    "pools": lambda m, x, y: [
        *(f(lines(x).relu(), 2) for f in (F.max_pool1d, F.avg_pool1d, F.adaptive_avg_pool1d)),
        *(f(images(x).relu(), 2) for f in (F.max_pool2d, F.avg_pool2d, F.adaptive_avg_pool2d)),
    ],
    "pad": lambda m, x, y: [
        F.pad(lines(x), (1, 2), mode) for mode in ("constant", "reflect", "replicate", "circular")
    ],
    "batch_norm": lambda m, x, y: [m.norm(x), F.batch_norm(images(x), None, None, training=True)],
    "frozen batch_norm": lambda m, x, y: F.batch_norm(x, m.norm.running_mean, m.norm.running_var),
    "norms": lambda m, x, y: [
        F.layer_norm(x, [8], m.w[0], m.w[1]),
        F.group_norm(x, 2, m.w[0], m.w[1]),
        F.normalize(x),
    ],
    "embedding": lambda m, x, y: F.embedding(y, m.w),
    "idle dropout": lambda m, x, y: [F.dropout(x, 0), F.dropout2d(images(x), 0.5, False)],
    "attention": attention,
    "cross_entropy": lambda m, x, y: [
        F.cross_entropy(x, y, label_smoothing=0.1),
        F.cross_entropy(x, y, m.classes, ignore_index=0),
        F.cross_entropy(x, y, label_smoothing=0.1, ignore_index=1),
        F.cross_entropy(x, x.detach().softmax(1), reduction="none"),
        F.nll_loss(x, y, m.classes, ignore_index=0),
    ],
    "losses": lambda m, x, y: [
        *(f(x, m.w[:SIZE]) for f in (F.mse_loss, F.l1_loss, F.smooth_l1_loss, F.huber_loss)),
        F.binary_cross_entropy_with_logits(x, (x > 0).float(), pos_weight=m.classes),
    ],
}


class Net(nn.Module):
    def __init__(self, use):
        super().__init__()
        torch.manual_seed(0)
        self.use, self.first, self.norm = use, nn.Linear(3, 8), nn.BatchNorm1d(8)
        self.w = nn.Parameter(torch.randn(8, 8))
        self.register_buffer("classes", torch.linspace(1, 2, 8), persistent=False)

    def forward(self, x, y):
        x = self.first(x)
        parts = torch.utils._pytree.tree_leaves([x, self.use(self, x, y), *self.parameters()])
        # Each value gets another factor, so a mix-up shows
        flat = torch.cat([part.float().flatten() for part in parts])
        return (flat.tanh() * torch.arange(len(flat), device=x.device)).mean()


def loss(model, batch):
    return model(batch.inputs, batch.targets)


def compute(use, way):
    """Returns the way's results and a plain loop's. The last worker's inputs are not finite."""
    device, draws = WAYS[way], torch.Generator().manual_seed(1)
    model = Net(use).to(device)
    names = [name for name, _ in model.named_parameters()]
    flat = FlatModel(model, names, [name for name in model.state_dict() if name not in names])
    x = torch.randn(WORKERS, SIZE, 3, generator=draws).to(device)
    y = torch.randint(8, (WORKERS, SIZE), generator=draws).to(device)
    x[-1, 0], x[-1, 1] = torch.nan, torch.inf
    stacked, state = Batch(x, y, x.new_zeros(WORKERS, 0)), flat.copy_of_state()

    def draw(k):
        torch.manual_seed(k)
        return Batch(*(part[k] for part in stacked))

    pure = PureLoss(flat, loss)
    if way == "cuda-graph":
        together = Replayed(None, pure, state, draw(0))
    else:
        together = (Joined if way == "joined" else Vectorized)(None, form(draw(0)), pure, WORKERS)
    found, expected = (Results.of(WORKERS, flat.dimension, state) for _ in range(2))
    together.compute(state, Batches([ClientMemory()] * WORKERS, SIZE, draw, lambda: stacked), found)
    for k in range(WORKERS):
        flat.load_state(state)
        value = loss(model, draw(k))
        expected.rows[k] = torch.cat(
            [g.flatten() for g in torch.autograd.grad(value, flat.weights)]
        )
        expected.states[k], expected.losses[k] = flat.copy_of_state(), value.detach()
    return found, expected


def check(use, way):
    found, expected = compute(use, way)
    # Sums have another order
    torch.testing.assert_close(
        [part[:-1] for part in found], [part[:-1] for part in expected], rtol=1e-4, atol=1e-4
    )
    assert found.rows[-1].isnan().any() and found.losses[-1].isnan()


@pytest.mark.filterwarnings("ignore:There is a performance drop")
@pytest.mark.parametrize("way", WAYS)
@pytest.mark.parametrize("name", USES)
def test_an_operation_gives_each_worker_the_result_of_a_plain_loop(name, way):
    check(USES[name], way)


@pytest.mark.parametrize("way", WAYS)
def test_dropout_has_the_masks_of_a_plain_loop_or_is_refused(way):
    def use(m, x, y):
        return F.dropout(x, 0.3), F.dropout2d(images(x), 0.3)

    if way == "cuda-graph":
        check(use, way)
    else:
        with pytest.raises(RuntimeError, match="random"):
            compute(use, way)


def test_every_listed_operation_has_a_case():
    seen = set()

    class Recording(TorchFunctionMode):
        def __torch_function__(self, function, types, arguments=(), keywords=None):
            seen.add(function)
            return function(*arguments, **keywords or {})

    for use in USES.values():
        model = Net(use)
        with Recording():
            model(torch.ones(SIZE, 3), torch.arange(SIZE))
    assert not set(map(torch.overrides.resolve_name, operations.TESTED - seen))


class Own(torch.autograd.Function):
    generate_vmap_rule = True

    @staticmethod
    def forward(x):
        return x * 1

    @staticmethod
    def setup_context(*_):
        pass

    @staticmethod
    def backward(_, gradient):
        return gradient


@pytest.mark.parametrize("way", ["vmap", "joined"])
@pytest.mark.parametrize(
    ("use", "reason"),
    [
        (lambda m, x, y: F.embedding(y, m.w, padding_idx=0), "padding_idx"),
        (lambda m, x, y: F.embedding(y, m.w, scale_grad_by_freq=True), "scale_grad_by_freq"),
        (lambda m, x, y: F.cross_entropy(x, y, m.classes, label_smoothing=0.1), "label_smoothing"),
        (lambda m, x, y: x.register_hook(torch.neg), "register_hook"),
        (lambda m, x, y: x if m.w.sum() > 0 else -x, "__bool__"),
        (lambda m, x, y: x.cumsum(0), "cumsum"),
        (lambda m, x, y: Own.apply(x), "custom_function"),
    ],
)
def test_any_other_operation_is_refused_by_name(use, reason, way):
    with pytest.raises(Untested, match=reason):
        compute(use, way)

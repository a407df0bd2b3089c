"""The operations of PyTorch that may compute several examples in one call.

Each one here meets three conditions under `vmap`. It computes a slot's result from that slot's
values alone, in an order that only the shapes decide. It draws no random numbers. And no value
makes it fail, for which indices are checked and replaced first. Do not add one without that.
"""

from collections.abc import Callable
from functools import cache
from typing import Any

import torch

from garrison._sites.privacy import torch_convolutions

aten = torch.ops.aten
Function = Callable[..., Any]
TYPES = torch.float32, torch.float64, torch.bool, torch.uint8, torch.int32, torch.int64
_NONE, _MEAN = 0, 1

_SHAPES = """cat constant_pad_nd expand permute repeat select.int select_backward
    slice.Tensor slice_backward split.Tensor split_with_sizes squeeze squeeze.dim squeeze.dims stack
    t transpose.int unbind.int unsqueeze"""
_ELEMENTWISE = """abs add.Scalar add.Tensor bitwise_and.Tensor bitwise_not bitwise_or.Tensor clamp
    clamp_min div.Scalar div.Tensor eq.Scalar eq.Tensor exp ge.Scalar ge.Tensor gt.Scalar gt.Tensor
    isnan isneginf le.Scalar le.Tensor log log1p logical_and logical_not logical_or lt.Scalar
    lt.Tensor masked_fill.Scalar maximum minimum mul.Scalar mul.Tensor ne.Scalar ne.Tensor neg
    pow.Tensor_Scalar reciprocal rsqrt rsub.Scalar sgn sqrt sub.Scalar sub.Tensor where.self"""
_ACTIVATIONS = """elu elu_backward gelu gelu_backward hardtanh hardtanh_backward leaky_relu
    leaky_relu_backward relu sigmoid sigmoid_backward silu silu_backward softplus softplus_backward
    tanh tanh_backward threshold_backward"""
_REDUCTIONS = """_log_softmax _log_softmax_backward_data _safe_softmax _softmax
    _softmax_backward_data all all.dim any any.dim mean mean.dim sum sum.dim_IntList"""
_LAYERS = """_adaptive_avg_pool2d _adaptive_avg_pool2d_backward addmm avg_pool2d avg_pool2d_backward
    bmm max_pool2d_with_indices max_pool2d_with_indices_backward mm native_group_norm
    native_group_norm_backward native_layer_norm native_layer_norm_backward"""
_LOSSES = """binary_cross_entropy_with_logits huber_loss huber_loss_backward mse_loss
    mse_loss_backward smooth_l1_loss smooth_l1_loss_backward"""
_AS_THEY_ARE = frozenset(
    " ".join([_SHAPES, _ELEMENTWISE, _ACTIVATIONS, _REDUCTIONS, _LAYERS, _LOSSES]).split()
)

SHAPE_ONLY = frozenset(
    ["full_like", "new_full", "new_ones", "new_zeros", "ones_like", "zeros_like"]
)
"""Their results are constants, whatever the example is."""

UNDEFINED = frozenset(["empty", "empty_like", "empty_strided", "new_empty", "new_empty_strided"])

DRAWS: dict[str, Callable[..., torch.Tensor]] = {
    "bernoulli_.float": torch.Tensor.bernoulli_,
    "normal_": torch.Tensor.normal_,
    "uniform_": torch.Tensor.uniform_,
    "rand_like": lambda tensor: tensor.uniform_(),
    "randn_like": lambda tensor: tensor.normal_(),
}
"""Each example makes these draws by itself, before its call."""

INDEXED: dict[str, Callable[..., tuple[int, int, int | None]]] = {
    "embedding": lambda table, *_: (1, len(table), None),
    "embedding_dense_backward": lambda *given: (1, given[2], None),
    "nll_loss_forward": lambda *given: (1, given[0].shape[-1], given[4]),
    "nll_loss_backward": lambda *given: (2, given[1].shape[-1], given[5]),
}
"""From the arguments: which of them has indices, their bound, and an index that is ignored."""


@cache
def name_of(operation: Any) -> str:
    """Such as `add.Tensor`. An operation from another library keeps its prefix."""
    return str(operation).removeprefix("aten.").removesuffix(".default")


def without_writing(name: str) -> str:
    """The form of `relu_` or `add_.Tensor` that returns a new tensor."""
    base, dot, overload = name.partition(".")
    return base.removesuffix("_") + dot + overload


def batched_form(name: str, arguments: tuple[Any, ...]) -> Function | None:
    """What computes a listed operation under `vmap`, where strides differ. None if unlisted."""
    if name in ("view", "_unsafe_view"):
        return _reshaped if isinstance(arguments[1], list) else None
    if name in ("alias", "clone", "detach"):
        return unchanged
    if name == "_to_copy":
        return _converted
    if name in ("nll_loss_forward", "nll_loss_backward"):
        return _likelihood if name == "nll_loss_forward" else _likelihood_backward
    if name == "convolution":
        return None if arguments[6] else _operation(name)
    if name == "convolution_backward":
        return None if arguments[7] else torch_convolutions.backward
    return _operation(name) if name in _AS_THEY_ARE or name in INDEXED else None


def valid_indices(
    indices: torch.Tensor, bound: int, ignored: int | None
) -> tuple[torch.Tensor, torch.Tensor]:
    """The indices with 0 for each invalid one, and whether all were valid."""
    valid = indices.clamp(0, bound - 1) == indices
    if ignored is not None:
        valid = valid | (indices == ignored)
    return indices * valid, valid.all()


def unchanged(tensor: torch.Tensor, **_: object) -> torch.Tensor:
    """No copy is needed, since a tape writes to no tensor."""
    return tensor


def copied(source: torch.Tensor, shape: list[int], dtype: torch.dtype) -> torch.Tensor:
    """What `copy_` leaves in a tensor of this shape and type."""
    return source.to(dtype).expand(shape)


@cache
def _operation(name: str) -> Function:
    base, _, overload = name.partition(".")
    operation: Function = getattr(getattr(aten, base), overload or "default")
    return operation


def _reshaped(tensor: torch.Tensor, shape: list[int]) -> torch.Tensor:
    return tensor.reshape(shape)


def _converted(tensor: torch.Tensor, dtype: torch.dtype | None = None, **_: object) -> torch.Tensor:
    return tensor.to(dtype or tensor.dtype)


def _likelihood(
    logs: torch.Tensor,
    labels: torch.Tensor,
    weights: torch.Tensor | None,
    reduction: int,
    ignored: int,
) -> tuple[torch.Tensor, torch.Tensor]:
    """PyTorch's own rule for `vmap` takes as long as a small net."""
    chosen, shares = _shares(logs, labels, weights, ignored)
    losses, total = -torch.where(chosen, shares * logs, 0).sum(-1), shares.sum()
    if reduction == _NONE:
        return losses, total
    return losses.sum() / total if reduction == _MEAN else losses.sum(), total


def _likelihood_backward(
    change: torch.Tensor,
    logs: torch.Tensor,
    labels: torch.Tensor,
    weights: torch.Tensor | None,
    reduction: int,
    ignored: int,
) -> torch.Tensor:
    chosen, shares = _shares(logs, labels, weights, ignored)
    change = change / shares.sum() if reduction == _MEAN else change.unsqueeze(-1)
    return torch.where(chosen, shares * -change, 0)


def _shares(
    logs: torch.Tensor, labels: torch.Tensor, weights: torch.Tensor | None, ignored: int
) -> tuple[torch.Tensor, torch.Tensor]:
    """A mask of each label's class, unless that is ignored, and the class's weight there."""
    classes = torch.arange(logs.shape[-1], device="cpu")
    chosen = (labels.reshape(*logs.shape[:-1], 1) == classes) & (classes != ignored)
    return chosen, chosen.to(logs.dtype) if weights is None else torch.where(chosen, weights, 0)

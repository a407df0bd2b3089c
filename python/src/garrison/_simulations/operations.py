"""The operations that may run once for several workers. Each has a test under each such way."""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

import torch
from torch import Tensor
from torch.nn import functional
from torch.overrides import TorchFunctionMode, resolve_name

# As methods, and as any functions of `torch`
_OF_TENSORS = """
    abs add add_ amax bmm cat chunk clamp clone contiguous detach dim div einsum eq exp expand
    flatten float gather gt log log_softmax logsumexp lt masked_fill matmul mean mul neg norm numel
    permute pow relu relu_ reshape rsqrt sigmoid size softmax split sqrt square squeeze stack sub
    sum tanh to transpose unsqueeze var view where arange ones zeros zeros_like
"""
_OPERATORS = "__eq__", "__getitem__", "__len__", "__pow__", "__rsub__", "__rtruediv__"
_PROPERTIES = "shape", "ndim", "dtype", "device", "T"
_OF_LAYERS = """
    adaptive_avg_pool1d adaptive_avg_pool2d avg_pool1d avg_pool2d batch_norm
    binary_cross_entropy_with_logits conv1d conv2d cross_entropy dropout dropout2d elu embedding
    gelu group_norm hardswish hardtanh huber_loss l1_loss layer_norm leaky_relu linear log_softmax
    max_pool1d max_pool2d mse_loss nll_loss normalize pad relu scaled_dot_product_attention silu
    smooth_l1_loss softmax softplus
"""
_FOUND = (getattr(space, name, None) for space in (Tensor, torch) for name in _OF_TENSORS.split())
TESTED = {
    *filter(callable, _FOUND),
    *(getattr(Tensor, name) for name in _OPERATORS),
    *(getattr(Tensor, name).__get__ for name in _PROPERTIES),
    *(getattr(functional, name) for name in _OF_LAYERS.split()),
}
_EMBEDDING_OPTIONS = "padding_idx", "max_norm", "scale_grad_by_freq", "sparse"


class Untested(RuntimeError):
    """Its message completes "the model ..."."""


class OnlyTested(TorchFunctionMode):  # type: ignore[misc]
    """Refuses any other operation, and so any branch on a tensor's values and any hook."""

    def __torch_function__(
        self,
        function: Callable[..., Any],
        types: Any,
        arguments: Sequence[Any] = (),
        keywords: Mapping[str, Any] | None = None,
    ) -> Any:
        keywords = keywords or {}
        if function not in TESTED:
            name = resolve_name(function) or getattr(function, "__name__", function)
            raise Untested(f"uses {str(name).removesuffix('.__get__')}")
        if function is functional.embedding:
            # vmap joins the workers' tables, and these options then act on only one of them
            for option in _EMBEDDING_OPTIONS:
                if keywords[option] is not None and keywords[option] is not False:
                    raise Untested(f"uses an embedding's {option}")
        is_smoothed = function is functional.cross_entropy and keywords["label_smoothing"]
        if is_smoothed and keywords["weight"] is not None:
            raise Untested("uses label_smoothing with class weights")
        return function(*arguments, **keywords)

"""Finds PyTorch models that carry something from one example to another."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import torch
from torch import nn

from garrison._errors import GarrisonError
from garrison._sites.model.names import listed


def fixed_normalizations(model: nn.Module) -> list[nn.Module]:
    """Returns the layers that must stay in eval mode, and refuses those that are not covered."""
    fixed = []
    for name, layer in model.named_modules():
        subject = f"{name or 'the model'} ({type(layer).__name__})"
        tracks = getattr(layer, "track_running_stats", False)
        if tracks and not layer.training:
            fixed.append(layer)
        elif tracks or isinstance(layer, nn.modules.batchnorm._BatchNorm):
            raise GarrisonError(
                f"{subject}: privacy does not cover batch normalization or running statistics;"
                " use GroupNorm, or call eval() on a pretrained layer to fix its statistics"
            )
        for setting in "max_norm", "observer_enabled":
            if getattr(layer, setting, None) is not None:
                raise GarrisonError(
                    f"{subject}: with {setting}, examples change the layer without noise;"
                    " do without it"
                )
        if hasattr(layer, "autograd_grad_sample_hooks"):
            raise GarrisonError(
                f"{subject} has Opacus's hooks, and train_privately clips and adds noise itself;"
                " give it the plain model"
            )
    return fixed


@contextmanager
def unchanged(model: nn.Module) -> Iterator[None]:
    """Refuses a model that writes to its buffers or weights within the block."""

    def marks() -> set[tuple[str, object]]:
        weights = {(name, (w.data_ptr(), w._version)) for name, w in model.named_parameters()}
        return {*weights, *((name, _hash(buffer)) for name, buffer in model.named_buffers())}

    before = marks()
    yield
    if changed := sorted({name for name, _ in before ^ marks()}):
        raise GarrisonError(
            f"the model changes {listed(changed)} as it computes, so one example could affect the"
            " others; take a model without such state"
        )


def _hash(tensor: torch.Tensor) -> int:
    values = tensor.detach().to_dense().cpu().flatten().contiguous()
    return hash(values.view(torch.uint8).numpy().tobytes())


class WithoutDropout(torch.overrides.TorchFunctionMode):  # type: ignore[misc, unused-ignore]
    """Unlike eval mode, it leaves all else that a model does in training."""

    def __torch_function__(self, func: Any, types: Any, args: Any = (), kwargs: Any = None) -> Any:
        kwargs, functional = dict(kwargs or {}), nn.functional
        if func in (
            functional.dropout,
            functional.dropout1d,
            functional.dropout2d,
            functional.dropout3d,
        ):
            kwargs["training"] = False
        elif func is functional.scaled_dot_product_attention and "dropout_p" in kwargs:
            kwargs["dropout_p"] = 0.0
        return func(*args, **kwargs)

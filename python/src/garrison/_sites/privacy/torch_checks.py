"""Finds PyTorch models that carry something from one example to another."""

from torch import nn

from garrison._errors import GarrisonError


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

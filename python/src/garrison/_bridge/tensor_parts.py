"""Lets a user's rule or attack ask for PyTorch's tensors in place of NumPy's arrays."""

import functools
from typing import Any

from garrison._bridge.rows import floats, is_tensor
from garrison._errors import GarrisonError, extra

_MARK = "_garrison_takes_tensors"


def takes_tensors[Part](part: Part) -> Part:
    """Decorates a rule, pre-aggregator or colluding attack, as a function or as a class.

    It then gets float32 tensors on the model's device in place of NumPy arrays, also from its
    views. In a `Rule`, `PreAggregator` or `Attack`, they are on the device of the given rows.
    """
    try:
        setattr(part, _MARK, True)
    except (AttributeError, TypeError) as error:
        raise GarrisonError(
            f"takes_tensors: cannot mark {part!r}; decorate a function of your own that calls it"
        ) from error
    return part


def is_marked(part: Any) -> bool:
    """Whether it has the mark itself, on its class, or on what it calls."""
    if isinstance(part, functools.partial) and is_marked(part.func):
        return True
    called = (getattr(part, name, None) for name in ("__self__", "forge", "forward", "__call__"))
    return any(getattr(one, _MARK, False) is True for one in (part, *called))


def in_form(values: Any, device: Any) -> Any:
    """Returns float32 values as a tensor on a device, or for None as an array, maybe uncopied."""
    if device is None:
        return floats(values)
    with extra("torch"):
        import torch
    if not is_tensor(values) or values.is_complex():
        array = floats(values)
        values = torch.from_numpy(array if array.flags.writeable else array.copy())
    return values.detach().to_dense().to(device, torch.float32)


def copied(values: Any) -> Any:
    """Copies an array or a tensor."""
    return values.clone() if is_tensor(values) else values.copy()

"""The devices of PyTorch's accelerator, like CUDA's cards or Apple's `mps`."""

from collections.abc import Mapping
from typing import Any

import torch


def generator_states() -> dict[str, torch.Tensor]:
    """Those of all its devices, by name. An accelerator that is not in use stays untouched."""
    return {name: module.get_rng_state(name) for name, module in _in_use().items()}


def set_generator_states(states: Mapping[str, torch.Tensor]) -> None:
    """Leaves out the devices that this machine lacks."""
    for name, module in _in_use().items():
        if name in states:
            module.set_rng_state(states[name], name)


def nearest_device(name: str, dtype: torch.dtype) -> torch.device:
    """That device if this machine has it, or else its own accelerator, or else the processor."""
    device = torch.device(name)
    if device.type in ("cpu", "meta"):
        return device
    own = torch.accelerator.current_accelerator(check_available=True)
    if own is None or (own.type == "mps" and dtype in (torch.float64, torch.complex128)):
        return torch.device("cpu")
    is_here = own.type == device.type and (device.index or 0) < torch.accelerator.device_count()
    return device if is_here else own


def _in_use() -> dict[str, Any]:
    if (own := torch.accelerator.current_accelerator()) is None:
        return {}
    module = torch.get_device_module(own)
    # Apple's has no start of its own
    if not getattr(module, "is_initialized", module.is_available)():
        return {}
    return {f"{own.type}:{k}": module for k in range(module.device_count())}

"""Finds out whether Python's part in a loss can be left out for most workers."""

import copy
import logging
import random
from collections.abc import Callable
from typing import Any, NamedTuple

import numpy as np
import torch

from garrison._simulations.flat_model import Batch, FlatModel, Loss
from garrison._simulations.reach import Reach

LOG = logging.getLogger("garrison")
_HOOKS = "_forward_pre_hooks", "_forward_hooks", "_backward_pre_hooks", "_backward_hooks"


class Purity(NamedTuple):
    is_pure: bool
    """Whether a call changes nothing but the model's state, and PyTorch's generators."""
    draws_on_cpu: bool = False


def purity(flat: FlatModel, loss: Loss, users_loss: Any, draw: Callable[[int], Batch]) -> Purity:
    """Calls a twin of the model on two batches, so that a counter in it stays as it is."""
    if _has_hooks(flat.module) or any(map(_is_compiled, flat.module.modules())):
        return Purity(False)
    shared = {id(weight): weight for weight in flat.module.parameters()}
    twins: dict[int, Any] = dict(shared)
    try:
        twin = copy.deepcopy(flat.module, twins).train()
        own = shared.keys() | {id(twins[id(tensor)]) for tensor in flat.state()}

        def traces() -> Any:
            versions = [weight._version for weight in shared.values()]
            generators = random.getstate(), np.random.get_state()
            return Reach((twin, users_loss, generators), own).hash, versions

        # The first call may fill caches
        loss(twin, draw(0))
        batch = draw(1)
        before, generator = traces(), torch.get_rng_state()
        loss(twin, batch)
        return Purity(traces() == before, not torch.get_rng_state().equal(generator))
    except Exception:
        # The plain way reports the error, if the run's own batches have it too
        LOG.debug("the model cannot be tried", exc_info=True)
        return Purity(False)


def _has_hooks(model: Any) -> bool:
    return (
        any(getattr(torch.nn.modules.module, f"_global{kind}") for kind in _HOOKS)
        or any(getattr(layer, kind) for layer in model.modules() for kind in _HOOKS)
        or any(weight._backward_hooks for weight in model.parameters())
    )


def _is_compiled(layer: Any) -> bool:
    is_wrapper = isinstance(layer, torch.jit.ScriptModule) or hasattr(layer, "_orig_mod")
    return is_wrapper or layer._compiled_call_impl is not None

"""Loads tensors into a PyTorch module, or into another object with `load_state_dict`."""

import functools
import sys
import warnings
from collections.abc import Collection, Mapping
from typing import Any

import numpy as np

from garrison._errors import GarrisonError
from garrison._sites.model.description import own_tensors, takes, ties
from garrison._sites.model.names import listed, pair, unwrapped

# The names that a run shares, for each model that this process has saved or received
_SHARED: set[frozenset[str]] = set()


class _Misfit(GarrisonError, RuntimeError):
    """Also what load_state_dict raises."""


class _MissingTensors(UserWarning, _Misfit):
    """Where warnings are errors, it is caught like the refusal of `partial=False`."""


def note_shared(names: Collection[str]) -> None:
    """Says that a model's other tensors stay at the site, which a module cannot tell."""
    _SHARED.add(frozenset(map(unwrapped, names)))


def load_into(model: Any, tensors: Mapping[str, Any], partial: bool | None = True) -> None:
    """`partial` is that of `garrison.torch.set_tensors`."""
    own = own_tensors(model) if hasattr(model, "state_dict") else {}
    if own and not tensors:
        raise _Misfit("there are no tensors to load; a site has them after its first round")
    names = pair(tensors, own)
    if unknown := [name for name in tensors if name not in names]:
        problem = f"the model has no {listed(unknown)}; give it the tensors of its own run"
    else:
        problem = "" if partial else _check_missing(own, set(names.values()))
    refuses = bool(unknown) or partial is not None
    if problem and refuses and not _has_own_methods(model):
        raise _Misfit(problem)
    # Autocast would go on using its casts of the earlier weights
    sys.modules["torch"].clear_autocast_cache()
    try:
        if problem and _has_own_methods(model):
            # Its own methods may rename or skip tensors, so they are asked first
            try:
                model.load_state_dict(_for_torch(model, tensors))
                return
            except (KeyError, RuntimeError):
                if refuses:
                    raise
        if problem:
            warnings.warn(f"{problem} without this warning", _MissingTensors, stacklevel=3)
        values = _for_torch(model, {names[name]: tensor for name, tensor in tensors.items()})
        if takes(model.load_state_dict, "strict"):
            model.load_state_dict(values, strict=False)
        else:
            model.load_state_dict({**model.state_dict(), **values})
    except _MissingTensors:
        raise
    except RuntimeError as error:
        raise _Misfit(" ".join(str(error).split())) from None


def _has_own_methods(model: Any) -> bool:
    return any(
        getattr(getattr(model, name, None), "__func__", None)
        is not getattr(sys.modules["torch"].nn.Module, name)
        for name in ("state_dict", "load_state_dict")
    )


def _for_torch(model: Any, tensors: Mapping[str, Any]) -> dict[str, Any]:
    torch = sys.modules["torch"]
    # A method of the user's may keep what it is given
    convert = (
        functools.partial(torch.tensor, device="cpu")
        if _has_own_methods(model)
        else torch.from_numpy
    )
    # PyTorch shares only memory that is writable and in order
    return {
        name: tensor if torch.is_tensor(tensor) else convert(np.require(tensor, None, ["C", "W"]))
        for name, tensor in tensors.items()
    }


def _check_missing(own: Mapping[str, Any], given: set[str]) -> str:
    """Returns the problem, or warns where the tensors could be local ones of an earlier run."""
    if frozenset(map(unwrapped, given)) in _SHARED:
        return ""
    torch, tied = sys.modules["torch"], ties(own)
    loaded = {tied.get(name, name) for name in given}
    weights = {name for name in own if isinstance(own[name], torch.nn.Parameter)}
    frozen = {name for name in weights if not own[name].requires_grad}
    missing = [name for name in own if tied.get(name, name) not in loaded and name not in frozen]
    if not missing:
        return ""
    problem = f"the tensors lack {listed(missing)}; pass partial=True to keep the model's values"
    # Without parameters in sight, any tensor may be a weight
    incomplete = {_layer(name) for name in missing if name in weights or not weights}
    if incomplete & set(map(_layer, given)):
        return problem
    warnings.warn(f"{problem} without this warning", stacklevel=4)
    return ""


def _layer(name: str) -> str:
    return name.rpartition(".")[0]

"""Tells a simulation's model and code from others, so that a stored run is not taken for it."""

import functools
import hashlib
import inspect
import re
from collections.abc import Iterable, Iterator
from types import CodeType
from typing import Any

import torch

from garrison._simulations.data_hash import add_to


def code_hash(parts: Iterable[Any]) -> str:
    """Covers tensors, plain settings, and the code of functions, but not what that code calls."""
    digest = hashlib.sha256()
    for part in parts:
        for fact in _facts(part):
            add_to(digest, fact)
    return digest.hexdigest()


def _facts(part: Any) -> Iterator[Any]:
    if isinstance(part, torch.nn.Module):
        yield re.sub("0x[0-9a-f]+", "", repr(part))
        for name, tensor in part.state_dict(keep_vars=True).items():
            yield from (name, tensor, tensor.requires_grad)
        for module in part.modules():
            settings = vars(module).items()
            yield from (value for k, value in settings if k != "training" and k[0] != "_")
            yield from _facts(type(module).forward)
    elif isinstance(part, functools.partial):
        yield from (*_facts(part.func), *part.args, *part.keywords, *part.keywords.values())
    elif isinstance(part, CodeType):
        yield from (part.co_code.hex(), *part.co_names)
        for constant in part.co_consts:
            yield from _facts(constant)
    elif isinstance(part, tuple):
        yield from part
    elif inspect.isfunction(part) or inspect.ismethod(part):
        yield part.__name__
        # An upgrade of PyTorch must not make a run another one
        if not str(part.__module__).startswith("torch."):
            yield from _facts(part.__code__)
            yield from part.__defaults__ or ()
            yield from inspect.getclosurevars(part).nonlocals.values()
    elif callable(part) and inspect.isfunction(type(part).__call__):
        yield from (*_facts(type(part).__call__), *getattr(part, "__dict__", {}).values())
    else:
        yield getattr(part, "__name__", part)

"""Deep copies of a module whose hooks and lambdas mean the copy."""

import copy
import types
from typing import Any

import torch

from garrison._simulations.isolation.parts import Parts


def copy_module(module: Any, twins: dict[int, Any]) -> Any:
    """`twins` has the copy of each object by its id. It gets those that are missing."""
    for layer in module.modules():
        for value in vars(layer).values():
            # Pruning keeps a product of weights, which `deepcopy` refuses
            if isinstance(value, torch.Tensor) and not value.is_leaf:
                twins.setdefault(id(value), value.detach().clone())
    twin = copy.deepcopy(module, twins)
    for container in Parts({"": twin}).containers.values():
        if isinstance(container, dict | list):
            places = container.items() if isinstance(container, dict) else enumerate(container)
            for place, value in list(places):
                if (function := for_copy(value, twins)) is not value:
                    container[place] = function
    return twin


def for_copy(function: Any, twins: dict[int, Any]) -> Any:
    """Returns a function whose closure has the twins, as a lambda on `self` needs, or the same."""
    if type(function) is not types.FunctionType or not function.__closure__:
        return function
    cells = tuple(_cell_for_copy(cell, twins) for cell in function.__closure__)
    if all(new is old for new, old in zip(cells, function.__closure__, strict=True)):
        return function
    defaults = function.__defaults__, cells, function.__kwdefaults__
    return types.FunctionType(function.__code__, function.__globals__, function.__name__, *defaults)


def _cell_for_copy(cell: types.CellType, twins: dict[int, Any]) -> types.CellType:
    try:
        key = id(cell.cell_contents)
    except ValueError:  # The variable has no value yet
        return cell
    return types.CellType(twins[key]) if key in twins else cell

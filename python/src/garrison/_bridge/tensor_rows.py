"""Converts between a row and the tensors of a PyTorch module, which have another order."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

import numpy as np
from numpy.typing import NDArray

from garrison._bridge.rows import floats
from garrison._bridge.step_view import Shapes, slices
from garrison._errors import GarrisonError, extra


@dataclass(frozen=True)
class TensorRows:
    shapes: Shapes
    """Of the trained tensors, in the order of a row."""
    module_order: Mapping[str, tuple[str | None, Any]] | None = None
    """For each of `named_parameters()`, its name in `shapes` unless frozen, and the tensor."""

    def _order(self) -> Mapping[str, tuple[str | None, Any]]:
        return self.module_order or {name: (name, None) for name in self.shapes}

    def _trained(self) -> dict[str, str]:
        return {name: in_row for name, (in_row, _) in self._order().items() if in_row}

    def has_module_order(self) -> bool:
        return [in_row for in_row, _ in self._order().values()] == list(self.shapes)

    def to_tensors(self, row: NDArray[np.float32]) -> dict[str, Any]:
        with extra("torch"):
            import torch
        places, tensors = slices(self.shapes), {}
        for name, in_row in self._trained().items():
            tensor = torch.tensor(row[places[in_row]]).view(self.shapes[in_row])
            weight = self._order()[name][1]
            tensors[name] = tensor if weight is None else tensor.to(weight)
        return tensors

    def to_row(self, tensors: Any) -> NDArray[np.float32]:
        named, parts = self._by_name(tensors), {}
        for name, in_row in self._trained().items():
            if name not in named and in_row not in named:
                raise GarrisonError(f"to_row: expected a tensor for {name}, as in to_tensors")
            tensor, shape = named.get(name, named.get(in_row)), self.shapes[in_row]
            if getattr(tensor, "is_sparse", False):
                tensor = tensor.to_dense()
            parts[in_row] = np.zeros(shape, np.float32) if tensor is None else floats(tensor)
            if parts[in_row].shape != shape:
                raise GarrisonError(
                    f"to_row: expected shape {shape} for {name}, got {parts[in_row].shape}; give"
                    " the tensors by name, or in the order of the module's parameters()"
                )
        return np.concatenate([parts[name].reshape(-1) for name in self.shapes])

    def _by_name(self, tensors: Any) -> Mapping[str, Any]:
        if hasattr(tensors, "named_parameters"):
            return dict(tensors.named_parameters())
        if isinstance(tensors, Mapping):
            return tensors
        if hasattr(tensors, "shape"):
            raise GarrisonError("to_row: expected the module's tensors, got one; do not join them")
        listed = list(tensors)
        for names in self._trained(), self._order():
            if len(names) == len(listed):
                return dict(zip(names, listed, strict=True))
        raise GarrisonError(
            f"to_row: expected {len(self._trained())} tensors, one for each trained parameter,"
            f" got {len(listed)}"
        )

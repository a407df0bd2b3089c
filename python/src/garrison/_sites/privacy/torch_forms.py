"""The form of a batch: its containers, and its tensors' shapes and types, without their values."""

from collections import UserDict
from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

import torch
from torch.utils.data import Subset, TensorDataset

from garrison._sites.privacy.torch_operations import TYPES
from garrison._sites.privacy.torch_recorder import is_ordinary


class TensorForm(NamedTuple):
    shape: torch.Size
    dtype: torch.dtype

    def blank(self) -> torch.Tensor:
        """Ones are a valid class, token and probability, and a mask that hides nothing."""
        return torch.ones(self.shape, dtype=self.dtype, device="cpu")


class Form(NamedTuple):
    kind: type
    keys: tuple[str, ...] | None
    parts: tuple["Form | TensorForm", ...]


def form_of(batch: Any, tensors: list[torch.Tensor]) -> Form | TensorForm | None:
    """Appends the batch's tensors. None if it holds anything else, which may be private."""
    if isinstance(batch, torch.Tensor):
        tensors.append(batch)
        return TensorForm(batch.shape, batch.dtype) if _is_data(batch) else None
    if isinstance(batch, dict | UserDict) and all(type(key) is str for key in batch):
        keys, values = tuple(batch), [*batch.values()]
    elif type(batch) in (list, tuple) or (isinstance(batch, tuple) and hasattr(batch, "_make")):
        keys, values = None, batch
    else:
        return None
    parts = [form for value in values if (form := form_of(value, tensors))]
    return Form(type(batch), keys, tuple(parts)) if parts and len(parts) == len(values) else None


def blanks_of(form: Form | TensorForm) -> list[torch.Tensor]:
    if isinstance(form, TensorForm):
        return [form.blank()]
    return [blank for part in form.parts for blank in blanks_of(part)]


def batch_in(form: Form | TensorForm, tensors: Iterator[torch.Tensor]) -> Any:
    if isinstance(form, TensorForm):
        return next(tensors)
    parts = [batch_in(part, tensors) for part in form.parts]
    if form.keys is not None:
        return form.kind(dict(zip(form.keys, parts, strict=True)))
    return getattr(form.kind, "_make", form.kind)(parts)


def stored_rows(dataset: Any, rows: Sequence[int]) -> tuple[Form, list[torch.Tensor]] | None:
    """The form of each row's batch, and those batches stacked, if no member's code reads them."""
    try:
        while type(dataset) is Subset:
            dataset, rows = dataset.dataset, [dataset.indices[row] for row in rows]
        if type(dataset) is not TensorDataset or not all(map(_is_data, dataset.tensors)):
            return None
        if not all(type(row) is int for row in rows):
            return None
        picked = torch.tensor(rows, dtype=torch.int64, device="cpu")
        columns = [column[picked].unsqueeze(1) for column in dataset.tensors]
    except LookupError:
        # Reading the rows one by one gives the same values, and finds the unreadable ones
        return None
    parts = tuple(TensorForm(column.shape[1:], column.dtype) for column in columns)
    return Form(list, None, parts), columns


def _is_data(tensor: Any) -> bool:
    return is_ordinary(tensor) and tensor.dtype in TYPES and not tensor.requires_grad

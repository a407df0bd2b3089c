"""Tensors without values, which stand for an example while the member's code is recorded."""

import gc
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from types import FrameType
from typing import Any

import torch
from torch.multiprocessing.reductions import StorageWeakRef

_NO_VALUES = "this placeholder for a private example has no values"
_FOLDER = str(Path(__file__).parent)


class Placeholders:
    """PyTorch raises an error at any access to their memory, so no value can become a constant.

    Each stands for a real tensor, which only the recorder sees. It is identified by its storage,
    which follows an assignment to `data`.
    """

    def __init__(self) -> None:
        self._real_by_storage: dict[int, torch.Tensor] = {}
        self._by_real: dict[int, torch.Tensor] = {}
        # A weak reference also keeps a storage's identity from being used again
        self._storages: list[StorageWeakRef] = []

    def of(self, real: torch.Tensor) -> torch.Tensor:
        """Returns the placeholder of a real tensor, with the same type and layout."""
        if id(real) not in self._by_real:
            storage = torch.UntypedStorage(real.untyped_storage().nbytes())
            layout = real.storage_offset(), real.shape, real.stride()
            self._by_real[id(real)] = real.new_empty(0).set_(storage, *layout)
            torch._C._set_storage_data_ptr_access_error_msg(storage._cdata, _NO_VALUES)
            self._real_by_storage[storage._cdata] = real
            self._storages.append(StorageWeakRef(storage))
        return self._by_real[id(real)]

    def real(self, tensor: torch.Tensor) -> torch.Tensor:
        """Returns what a placeholder stands for, and any other tensor as it is."""
        key = torch._C._storage_address(tensor) if torch._C._has_storage(tensor) else 0
        return self._real_by_storage.get(key, tensor)

    def release(self) -> bool:
        """Returns whether the member's code has kept any. Those get values, to stay usable."""
        self._by_real.clear()
        if is_kept := not all(storage.expired() for storage in self._storages):
            for value in gc.get_objects():
                if issubclass(type(value), torch.Tensor) and self.real(value) is not value:
                    value.data = self.real(value)
        return is_kept


@contextmanager
def reporting_errors(report: Callable[[str], object]) -> Iterator[None]:
    """Reports PyTorch's errors, even caught ones, after which a real example would go another way.

    Only a trace function sees those. It displaces a debugger's for the time being.
    """

    def trace(frame: FrameType, event: str, details: Any) -> Any:
        # The recorder reports its own errors, and makes most of the calls
        if frame.f_code.co_filename.startswith(_FOLDER):
            return None
        frame.f_trace_lines = False
        if event == "exception" and details[0] is RuntimeError:
            is_read = _NO_VALUES in (error := repr(details[1]))
            report("reads an example's values" if is_read else f"raises {error} for a placeholder")
        return trace

    previous = sys.gettrace()
    sys.settrace(trace)
    try:
        yield
    finally:
        sys.settrace(previous)

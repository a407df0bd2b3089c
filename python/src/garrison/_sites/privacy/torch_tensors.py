"""Compares tensors by their bits, since a write through `.data` or NumPy leaves no other trace."""

import torch


class SavedTensor:
    """A tensor with a copy of its contents on the same device."""

    def __init__(self, tensor: torch.Tensor) -> None:
        self.tensor = tensor
        """Restoring replaces it if it is a view that has become part of an example's graph."""
        self._is_leaf, self._requires_grad = tensor.is_leaf, tensor.requires_grad
        self._hooks = dict(tensor._backward_hooks or {})
        self._is_dense = tensor.layout == torch.strided and not tensor.is_quantized
        if self._is_dense:
            self._data, self._place = tensor.data, _place(tensor)
            self._memory = _memory(self._data)
            self._copy = self._memory.clone()
        else:
            self._copy, self._fingerprint = tensor.detach().clone(), fingerprint(tensor)

    def restore(self) -> bool:
        """Also drops its gradient. Returns whether the contents had been written or replaced."""
        if self._is_leaf:
            self._restore_autograd()
        if not self._is_dense:
            if written := fingerprint(self.tensor) != self._fingerprint:
                with torch.no_grad():
                    if not self.tensor.is_quantized:
                        self.tensor.zero_().resize_as_sparse_(self._copy)
                    self.tensor.copy_(self._copy)
            return written
        if replaced := _place(self.tensor) != self._place:
            self.tensor.data = self._data
            self._place = _place(self.tensor)
        if written := not torch.equal(self._memory, self._copy):
            # Only this mode may also write to tensors that were made in it
            with torch.inference_mode():
                self._memory.copy_(self._copy)
        return replaced or written

    def _restore_autograd(self) -> None:
        tensor = self.tensor
        if not tensor.is_leaf:
            tensor = self.tensor = tensor.detach_() if tensor._base is None else tensor.data
        tensor.grad = None
        if tensor.requires_grad != self._requires_grad:
            tensor.requires_grad_(self._requires_grad)
        if tensor._backward_hooks is not None:
            tensor._backward_hooks.clear()
            tensor._backward_hooks.update(self._hooks)


def fingerprint(tensor: torch.Tensor) -> int:
    tensor = tensor.dequantize() if tensor.is_quantized else tensor.detach()
    if tensor.layout != torch.strided:
        sparse = tensor.to_sparse().coalesce()
        return hash((tensor.shape, fingerprint(sparse.indices()), fingerprint(sparse.values())))
    # Memory that NumPy has seen can no longer be resized
    return hash(_memory(tensor.to("cpu", copy=True).contiguous()).numpy().tobytes())


def _place(tensor: torch.Tensor) -> object:
    return tensor.data_ptr(), tensor.shape, tensor.stride(), tensor.dtype


def _memory(tensor: torch.Tensor) -> torch.Tensor:
    """A view from the first value to the last, as the widest integers that fit, for speed."""
    last = sum((size - 1) * step for size, step in zip(tensor.shape, tensor.stride(), strict=True))
    plain = tensor.conj() if tensor.is_conj() else tensor
    memory = plain.as_strided((last + 1 if tensor.numel() else 0,), (1,)).view(torch.uint8)
    for kind in torch.int64, torch.int32:
        if len(memory) % kind.itemsize == memory.storage_offset() % kind.itemsize == 0:
            return memory.view(kind)
    return memory

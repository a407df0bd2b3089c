"""Flat tensors that are used again, since new ones would cost a processor page faults."""

from collections import defaultdict

import torch
from torch import Tensor


class Buffers:
    """A card's own allocator recycles its memory, so nothing is kept there."""

    def __init__(self, device: torch.device) -> None:
        self.device = device
        self.is_cpu = device.type == "cpu"
        self.columns = 2**17 if self.is_cpu else 2**23
        """The width of a pass. It stays in a processor's cache, and keeps a card busy."""
        self._spare: defaultdict[tuple[int, torch.dtype], list[Tensor]] = defaultdict(list)

    def take(self, length: int, dtype: torch.dtype = torch.float32) -> Tensor:
        """The content is undefined."""
        if spare := self._spare.get((length, dtype)):
            return spare.pop()
        # A tensor of inference mode could not be written outside it
        with torch.inference_mode(False):
            return torch.empty(length, dtype=dtype, device=self.device)

    def give(self, *tensors: Tensor) -> None:
        """Takes back what `take` has returned."""
        if self.is_cpu:
            for tensor in tensors:
                self._spare[tensor.shape[0], tensor.dtype].append(tensor)


def blocks(tensors: list[Tensor], width: int) -> list[tuple[Tensor, ...]]:
    """For each block of columns, the parts of tensors that have one length."""
    if tensors[0].shape[0] <= width:
        return [tuple(tensors)]
    return list(zip(*(tensor.split(width) for tensor in tensors), strict=True))

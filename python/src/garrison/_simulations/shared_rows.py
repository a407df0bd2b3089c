"""Rows in a file that SharedRows.java maps too, so that they are copied only once."""

import mmap
from pathlib import Path

import torch
from torch import Tensor


class SharedRows:
    """The file only grows, since the JVM may still have a mapping of it."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self._values = torch.empty(0, dtype=torch.float32, device="cpu")

    def matrix(self, count: int, length: int) -> Tensor:
        """The content is undefined."""
        if (missing := count * length - len(self._values)) > 0:
            with self.path.open("a+b") as file:
                # With a sparse file, a full disk would show as SIGBUS
                file.write(bytes(4 * missing))
                file.flush()
                self._values = torch.frombuffer(mmap.mmap(file.fileno(), 0), dtype=torch.float32)
        return self._values[: count * length].view(count, length)

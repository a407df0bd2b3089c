"""Lends a user's tensors to a rule or an attack, through LentMemory.java."""

import itertools
import threading
import weakref
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any

from garrison._bridge.connection import Connection, Value
from garrison._bridge.jvm import Jvm

if TYPE_CHECKING:
    from garrison._device.memory import Memory

Answer = Callable[[str, Connection], bool]


class Lending:
    """The memory of a rule and of the attacks on it. Any thread; calls take turns."""

    def __init__(self, jvm: Jvm) -> None:
        self._jvm, self._lock = jvm, threading.RLock()
        self.memory: Memory | None = None
        """On the device of the first tensors that were lent."""
        # The JVM's own slots are positive
        self._slots = itertools.count(-1, -1)

    def serves(self, device: Any) -> bool:
        return self.memory is None or self.memory.device == device

    def _open(self, device: Any) -> Memory:
        from garrison._device.memory import Memory

        memory, self._number = Memory(device), self._jvm.new_number()
        release: Any = weakref.finalize(memory, self._jvm.release, self._number)
        release.atexit = False
        return memory

    @contextmanager
    def call(
        self, *request: Value, lent: Sequence[Any] = (), rows: Any = (), callback: Answer
    ) -> Iterator[Connection]:
        """As `Jvm.call`, with flat tensors that do not travel. `callback` serves the memory."""
        with self._lock:
            if lent and self.memory is None:
                self.memory = self._open(lent[0].device)
            if (memory := self.memory) is None:
                with self._jvm.call(*request, rows=rows, callback=callback) as answer:
                    yield answer
                return
            slots = [next(self._slots) for _ in lent]
            for slot, tensor in zip(slots, lent, strict=True):
                memory.borrow(slot, tensor)
            request = "lend", self._number, slots, *request
            try:
                with self._jvm.call(
                    *request,
                    rows=rows,
                    callback=callback,
                    on_abandoning=self._forget,
                ) as answer:
                    yield answer
            finally:
                memory.give_back(slots)

    def _forget(self) -> None:
        """Orders may have been lost, so the next call begins with a new memory."""
        self.memory = None

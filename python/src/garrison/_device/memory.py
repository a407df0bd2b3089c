"""Holds the vectors of PythonDevice.java, and carries out its orders."""

import itertools
import struct
from collections.abc import Iterator, Sequence

import numpy as np
import torch
from torch import Tensor

from garrison._bridge.connection import Connection
from garrison._device.buffers import Buffers
from garrison._device.formulas import OPERATIONS, TYPES, Instruction, Program
from garrison._device.passes import products, weighted_sum

# In the order of Orders.java
_KINDS = "free zeros upload download gather products sum define evaluate totals".split()  # noqa: SIM905


class Memory:
    """Flat float32 tensors on one device, by slots that the JVM numbers. None is ever changed."""

    def __init__(self, device: torch.device) -> None:
        self.device = device
        self._buffers = Buffers(device)
        self._vectors: dict[int, Tensor] = {}
        self._borrowed: set[int] = set()
        self._programs: dict[int, Program] = {}

    def __getitem__(self, slot: int) -> Tensor:
        """Valid until the next orders."""
        return self._vectors[slot]

    def new(self, slot: int, length: int) -> Tensor:
        """Returns the slot's vector, which the caller fills."""
        vector = self._vectors[slot] = self._buffers.take(length)
        return vector

    def matrix(self, slots: Sequence[int]) -> Tensor:
        """Returns a copy of some vectors."""
        rows = [self._vectors[slot] for slot in slots]
        if self._buffers.is_cpu:
            # NumPy asks for large pages, which are faster to fill
            return torch.from_numpy(np.stack([row.numpy() for row in rows]))
        return torch.stack(rows)

    def borrow(self, slot: int, vector: Tensor) -> None:
        """Uses somebody else's vector without a copy, until `give_back`."""
        self._vectors[slot] = vector
        self._borrowed.add(slot)

    def give_back(self, slots: Sequence[int]) -> None:
        """Copies those that a rule has kept, since their owner may change them."""
        for slot in self._borrowed.intersection(slots):
            vector = self._vectors[slot]
            self.new(slot, len(vector)).copy_(vector)
            self._borrowed.remove(slot)

    def answer(self, request: str, jvm: Connection) -> bool:
        """False if the request is of another kind. Only its last order may want an answer."""
        if request != "orders":
            return False
        words = iter(jvm.read_ints())
        for kind in words:
            made, read, arguments = _list(words), _list(words), _list(words)
            self._carry_out(_KINDS[kind], made, read, arguments, jvm)
        return True

    def _carry_out(
        self, kind: str, made: list[int], read: list[int], arguments: list[int], jvm: Connection
    ) -> None:
        if kind == "free":
            self._free(read)
            return
        rows = [self._vectors[slot] for slot in read]
        match kind:
            case "zeros":
                self.new(made[0], arguments[0]).zero_()
            case "upload":
                values = torch.from_numpy(jvm.read_array(arguments[0]))
                self.new(made[0], len(values)).copy_(values)
                jvm.write(0)
            case "download":
                jvm.write(rows=[rows[0].numpy(force=True)])
            case "gather":
                columns = torch.tensor(arguments, device=self.device)
                jvm.write(rows=[torch.stack([row[columns] for row in rows]).numpy(force=True)])
            case "products":
                centre = rows.pop() if arguments[0] else None
                _reply(jvm, products(rows, centre, self._buffers))
            case "sum":
                self._vectors[made[0]] = weighted_sum(_doubles(arguments), rows, self._buffers)
            case "define":
                self._define(iter(arguments))
            case "evaluate":
                results = self._programs[arguments[0]].evaluate(_doubles(arguments[1:]), rows)
                self._vectors.update(zip(made, results, strict=True))
            case "totals":
                _reply(jvm, self._programs[arguments[0]].totals(_doubles(arguments[1:]), rows))

    def _free(self, slots: list[int]) -> None:
        for slot in slots:
            # A request that failed may have left its slots empty
            vector = self._vectors.pop(slot, None)
            if slot in self._borrowed:
                self._borrowed.remove(slot)
            elif vector is not None:
                self._buffers.give(vector)

    def _define(self, words: Iterator[int]) -> None:
        number, adds, results = next(words), next(words), _list(words)
        instructions = [
            Instruction(
                OPERATIONS[operation],
                TYPES[next(words)],
                _list(words),
                _doubles([next(words)])[0],
                bool(next(words)),
            )
            for operation in words
        ]
        self._programs[number] = Program(instructions, results, self._buffers, bool(adds))


def _list(words: Iterator[int]) -> list[int]:
    return list(itertools.islice(words, next(words)))


def _doubles(bits: Sequence[int]) -> tuple[float, ...]:
    return struct.unpack(f"{len(bits)}d", struct.pack(f"{len(bits)}q", *bits))


def _reply(jvm: Connection, doubles: Tensor) -> None:
    jvm.write(doubles.reshape(-1).view(torch.int64).tolist())

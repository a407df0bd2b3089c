"""Runs a Formula.java on tensors, one instruction after the other, in blocks of columns."""

from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from typing import Any, NamedTuple

import torch
from torch import Tensor

from garrison._device.buffers import Buffers, blocks


def _convert(value: Tensor, *, out: Tensor) -> Tensor:
    return out.copy_(value)


def _total(value: Tensor, *, out: Tensor) -> Tensor:
    return torch.sum(value, 0, dtype=torch.float64, out=out)


_FUNCTIONS: dict[str, Callable[..., Tensor]] = {
    "CONVERT": _convert,
    "ADD": torch.add,
    "SUBTRACT": torch.sub,
    "MULTIPLY": torch.mul,
    "DIVIDE": torch.div,
    "MIN": torch.minimum,
    "MAX": torch.maximum,
    "ABS": torch.abs,
    "SQRT": torch.sqrt,
    "LESS": torch.lt,
    "CHOOSE": torch.where,
}
# Both have the order of Instruction.java
OPERATIONS = "ROW", "NUMBER", "CONSTANT", *_FUNCTIONS
TYPES = torch.float32, torch.float64, torch.bool


class Instruction(NamedTuple):
    """As in Instruction.java."""

    operation: str
    dtype: torch.dtype
    operands: Sequence[int]
    value: float
    is_scalar: bool


class _Step(NamedTuple):
    """The numbers are places of values: first the instructions', and then the results'."""

    function: Callable[..., Tensor]
    operands: Sequence[int]
    target: int


class Program:
    """A formula that either writes its results to rows, or adds each up."""

    def __init__(
        self, instructions: list[Instruction], results: Sequence[int], buffers: Buffers, adds: bool
    ) -> None:
        self._instructions, self._buffers, self._results = instructions, buffers, len(results)
        self._rows = {
            place: int(one.value)
            for place, one in enumerate(instructions)
            if one.operation == "ROW"
        }
        self._steps = list(self._plan(results, adds))
        self._register_of, self._register_types = self._assign_registers()
        self._constants: list[Any] = [None] * (len(instructions) + len(results))
        self._varying: list[int] = []
        for place, one in enumerate(instructions):
            if one.operation == "CONSTANT":
                self._constants[place] = self._doubles([one.value])[0]
            elif one.is_scalar:
                known = all(self._constants[operand] is not None for operand in one.operands)
                if known and one.operation != "NUMBER":
                    self._constants[place] = self._scalar(one, self._constants)
                else:
                    self._varying.append(place)

    def evaluate(self, numbers: Sequence[float], rows: list[Tensor]) -> list[Tensor]:
        """Returns a new row for each result."""
        out = [self._buffers.take(rows[0].shape[0]) for _ in range(self._results)]
        self._run(numbers, rows, blocks(out, self._buffers.columns))
        return out

    def totals(self, numbers: Sequence[float], rows: list[Tensor]) -> Tensor:
        """Returns the sum of each result."""
        count = -(-rows[0].shape[0] // self._buffers.columns)
        sums = rows[0].new_empty(count, self._results, dtype=torch.float64)
        self._run(numbers, rows, [of_block.unbind() for of_block in sums.unbind()])
        return sums.sum(0)

    def _plan(self, results: Sequence[int], adds: bool) -> Iterator[_Step]:
        instructions = self._instructions
        read = {operand for one in instructions for operand in one.operands}
        targets: defaultdict[int, list[int]] = defaultdict(list)
        for target, place in enumerate(results, len(instructions)):
            targets[place].append(target)
        moved: dict[int, int] = {}
        for place, one in enumerate(instructions):
            if one.is_scalar:
                continue
            operands = [moved.get(operand, operand) for operand in one.operands]
            if adds and place not in read and self._is_wide_product(one):
                yield from (_Step(torch.dot, operands, target) for target in targets[place])
                continue
            if one.operation != "ROW":
                if targets[place] and not adds and one.dtype == torch.float32:
                    moved[place] = targets[place].pop()
                yield _Step(_FUNCTIONS[one.operation], operands, moved.get(place, place))
            for target in targets[place]:
                yield _Step(_total if adds else _convert, [moved.get(place, place)], target)

    def _is_wide_product(self, one: Instruction) -> bool:
        has_scalar = any(self._instructions[operand].is_scalar for operand in one.operands)
        return one.operation == "MULTIPLY" and one.dtype == torch.float64 and not has_scalar

    def _assign_registers(self) -> tuple[dict[int, int], list[torch.dtype]]:
        """Gives each passing value a buffer, which the next one gets after its last use."""
        last_use = {operand: k for k, step in enumerate(self._steps) for operand in step.operands}
        register_of: dict[int, int] = {}
        types: list[torch.dtype] = []
        free: defaultdict[torch.dtype, list[int]] = defaultdict(list)
        for k, step in enumerate(self._steps):
            for operand in dict.fromkeys(step.operands):
                if operand in register_of and last_use[operand] == k:
                    free[types[register_of[operand]]].append(register_of[operand])
            if step.target < len(self._instructions):
                dtype = self._instructions[step.target].dtype
                if not free[dtype]:
                    free[dtype].append(len(types))
                    types.append(dtype)
                register_of[step.target] = free[dtype].pop()
        return register_of, types

    def _doubles(self, numbers: Sequence[float]) -> Tensor:
        """They go to the device, since a card would divide by the reciprocal of a plain number."""
        here = torch.tensor(numbers, dtype=torch.float64, device="cpu")
        return here.to(self._buffers.device, non_blocking=True)

    def _scalar(self, one: Instruction, values: list[Any]) -> Tensor:
        out = torch.empty((), dtype=one.dtype, device=self._buffers.device)
        return _FUNCTIONS[one.operation](*(values[operand] for operand in one.operands), out=out)

    def _run(
        self, numbers: Sequence[float], rows: list[Tensor], outs: list[tuple[Tensor, ...]]
    ) -> None:
        values, buffers = self._constants.copy(), self._buffers
        if self._varying:
            given = self._doubles(numbers)
            for place in self._varying:
                one = self._instructions[place]
                is_number = one.operation == "NUMBER"
                values[place] = given[int(one.value)] if is_number else self._scalar(one, values)
        width = min(rows[0].shape[0], buffers.columns)
        taken = [buffers.take(width, dtype) for dtype in self._register_types]
        bound = 0
        for parts, out in zip(blocks(rows, width), outs, strict=True):
            if (length := parts[0].shape[0]) != bound:
                registers = taken if length == width else [whole[:length] for whole in taken]
                for place, register in self._register_of.items():
                    values[place] = registers[register]
                bound = length
            for place, index in self._rows.items():
                values[place] = parts[index]
            values[len(self._instructions) :] = out
            for function, operands, target in self._steps:
                function(*[values[operand] for operand in operands], out=values[target])
        buffers.give(*taken)

"""Computes examples in calls of one shape, so that none affects another's rounding.

A kernel may round each slot differently. A row's slot therefore follows from a draw of its own,
and rows that drew the same slot wait for later calls. Filling the slots in order would move every
later row when one is added.
"""

import hashlib
import logging
import os
from collections.abc import Sequence
from typing import NamedTuple

import numpy as np
import torch

from garrison._sites.privacy.torch_seeds import seed_pytorch
from garrison._sites.privacy.torch_sum import ClippedSum
from garrison._sites.privacy.torch_tape import Program

LOG = logging.getLogger("garrison")
# Several calls' small gradients are clipped together
_WAITING_VALUES = 1 << 18


class SlotDraws:
    """An independent number for each row."""

    def __init__(self) -> None:
        self._key = os.urandom(32)

    def slots(self, rows: Sequence[int], count: int) -> list[int]:
        digests = (hashlib.blake2b(b"%d" % row, key=self._key, digest_size=8) for row in rows)
        return [int.from_bytes(digest.digest()) % count for digest in digests]


class Example(NamedTuple):
    row: int
    table_index: int
    slot: int
    class_weight: float
    key: bytes


def add_in_slots(
    program: Program, table: Sequence[torch.Tensor], examples: Sequence[Example], total: ClippedSum
) -> list[int]:
    """Returns the rows that it leaves out, since they fail or have an invalid index."""
    blank, count, left = len(examples), program.slots, []
    calls: list[list[int]] = []
    depths = [0] * count
    for position, slot in enumerate(example.slot for example in examples):
        if depths[slot] == len(calls):
            calls.append([blank] * count)
        calls[depths[slot]][slot] = position
        depths[slot] += 1
    picked = torch.tensor([example.table_index for example in examples], dtype=torch.int64)
    columns = [column[picked].unsqueeze(1) for column in table]
    columns = [torch.cat([column, column.new_ones(1, *column.shape[1:])]) for column in columns]
    weights = np.array([example.class_weight for example in examples], np.float64)
    found: list[list[torch.Tensor]] = []
    while calls:
        # NumPy does this bookkeeping several times as fast
        real = (positions := np.array(call := calls.pop())) != blank
        inputs = [c.index_select(0, torch.from_numpy(positions)).contiguous() for c in columns]
        try:
            holds, factors = program.run(inputs, _draws(program, examples, call))
        except Exception:
            LOG.debug("a call in slots has failed", exc_info=True)
            # Each example gets another call with the same slot, so that only its own failure counts
            if len(taken := positions[real].tolist()) > 1:
                calls += [[one if one == own else blank for one in call] for own in taken]
            else:
                left += taken
        else:
            left += positions[real & ~holds.numpy()].tolist()
            used = np.flatnonzero(real & holds.numpy())
            own_weights, places = map(torch.from_numpy, (weights[positions[used]], used))
            found.append([own_weights, *(factor.index_select(0, places) for factor in factors)])
        if found and (
            not calls or sum(one.numel() for some in found for one in some) > _WAITING_VALUES
        ):
            scales, *factors = (torch.cat(parts) for parts in zip(*found, strict=True))
            total.add_rows(factors, program.counts, scales)
            found.clear()
    return [examples[position].row for position in left]


def _draws(program: Program, examples: Sequence[Example], call: list[int]) -> list[torch.Tensor]:
    shapes = [((len(call), *draw.shape), draw.dtype) for draw in program.draws]
    drawn = [torch.ones(shape, dtype=dtype, device="cpu") for shape, dtype in shapes]
    for slot, position in enumerate(call):
        if drawn and position < len(examples):
            seed_pytorch(examples[position].key)
            for tensor, draw in zip(drawn, program.draws, strict=True):
                tensor[slot] = draw.make()
    return drawn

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

import torch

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


class Examples(NamedTuple):
    """Examples of one form. Each list and tensor has an entry for each."""

    rows: Sequence[int]
    tensors: Sequence[torch.Tensor]
    class_weights: Sequence[float]
    generators: Sequence[torch.Tensor]
    """The states of PyTorch's generator from which they draw; empty if they draw nothing."""


def add_in_slots(
    program: Program, examples: Examples, slots: Sequence[int], count: int, total: ClippedSum
) -> list[int]:
    """Returns the positions of those that it leaves, since they fail or take another branch."""
    blank, left = len(examples.rows), []
    calls: list[list[int]] = []
    depths = [0] * count
    for position, slot in enumerate(slots):
        if depths[slot] == len(calls):
            calls.append([blank] * count)
        calls[depths[slot]][slot] = position
        depths[slot] += 1
    columns = [torch.cat([one, one.new_ones(1, *one.shape[1:])]) for one in examples.tensors]
    weights = torch.tensor([*examples.class_weights, 0], dtype=torch.float64, device="cpu")
    found: list[list[torch.Tensor]] = []
    while calls:
        positions = torch.tensor(call := calls.pop(), device="cpu")
        real = positions != blank
        inputs = [column.index_select(0, positions).contiguous() for column in columns]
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
            left += positions[real & ~holds].tolist()
            used = (real & holds).nonzero()[:, 0]
            found.append(
                [weights[positions[used]], *(one.index_select(0, used) for one in factors)]
            )
        if found and (
            not calls or sum(one.numel() for some in found for one in some) > _WAITING_VALUES
        ):
            scales, *factors = (torch.cat(parts) for parts in zip(*found, strict=True))
            total.add_rows(factors, program.counts, scales)
            found.clear()
    return left


def _draws(program: Program, examples: Examples, call: Sequence[int]) -> list[torch.Tensor]:
    shapes = [((len(call), *draw.shape), draw.dtype) for draw in program.draws]
    drawn = [torch.ones(shape, dtype=dtype, device="cpu") for shape, dtype in shapes]
    for slot, position in enumerate(call):
        if position < len(examples.generators):
            torch.set_rng_state(examples.generators[position])
            for tensor, draw in zip(drawn, program.draws, strict=True):
                tensor[slot] = draw.make()
    return drawn

"""Adds up one private step's examples, in slots or alone."""

import os
from collections.abc import Sequence

from garrison._sites.privacy.torch_gradients import ExampleGradients
from garrison._sites.privacy.torch_slots import Example, SlotDraws, add_in_slots
from garrison._sites.privacy.torch_state import SavedState
from garrison._sites.privacy.torch_sum import ClippedSum
from garrison._sites.privacy.torch_tables import Table
from garrison._sites.privacy.torch_tape import Program
from garrison._sites.privacy.torch_warnings import StepWarnings


def secret_key(_: int) -> bytes:
    return os.urandom(32)


class PrivateStep:
    """Refuses nothing: a server's weights could provoke that for one row, to detect it."""

    def __init__(
        self, gradients: ExampleGradients, state: SavedState, warnings: StepWarnings, clip: float
    ) -> None:
        self._gradients, self._state, self._warnings = gradients, state, warnings
        self.sum = ClippedSum(gradients.sizes, clip)

    def add_alone(self, rows: Sequence[int]) -> None:
        for row in rows:
            try:
                gradient = self._gradients.compute([row], self._state, secret_key(row))
                self._warnings.of_missing(self._gradients.missing)
                self.sum.add(gradient, self._gradients.class_weight)
            except Exception as error:
                self._warnings.of_failure(error)
            self._warnings.of_changes(self._state.restore())

    def add_batched(
        self, rows: Sequence[int], table: Table, program: Program, draws: SlotDraws
    ) -> None:
        """A row that fails here is computed alone afterwards, which reports its failure."""
        examples, left, weights = [], [], self._gradients.class_weights
        for row, slot in zip(rows, draws.slots(rows, program.slots), strict=True):
            try:
                index, key = table.index_of(row), secret_key(row) if program.draws else b""
                weight = weights.of(self._gradients.dataset[row]) if weights else 1.0
                examples.append(Example(row, index, slot, weight, key))
            except Exception:
                left.append(row)
        names = zip(self._gradients.names, program.counts, strict=True)
        self._warnings.of_missing([name for name, factors in names if not factors])
        self.add_alone(left + add_in_slots(program, table.columns, examples, self.sum))

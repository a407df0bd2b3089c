"""One private step's examples, each on the path that its own form and values decide."""

import os
from collections.abc import Callable, Sequence
from typing import NamedTuple

import torch

from garrison._sites.privacy.torch_forms import Form, TensorForm, batch_in, form_of
from garrison._sites.privacy.torch_gradients import ExampleGradients
from garrison._sites.privacy.torch_programs import Programs, slots_of
from garrison._sites.privacy.torch_seeds import generator_state
from garrison._sites.privacy.torch_slots import Examples, SlotDraws, add_in_slots
from garrison._sites.privacy.torch_state import SavedState
from garrison._sites.privacy.torch_sum import ClippedSum
from garrison._sites.privacy.torch_tape import Program
from garrison._sites.privacy.torch_warnings import StepWarnings


class _Waiting(NamedTuple):
    row: int
    tensors: list[torch.Tensor]
    class_weight: float
    generator: torch.Tensor | None


def secret_key(_: int) -> bytes:
    return os.urandom(32)


class PrivateStep:
    """Refuses nothing: a server's weights could provoke that for one row, to detect it."""

    def __init__(
        self,
        gradients: ExampleGradients,
        state: SavedState,
        warnings: StepWarnings,
        clip: float,
        key_of: Callable[[int], bytes] | None = None,
    ) -> None:
        self._gradients, self._state, self._warnings = gradients, state, warnings
        self._key_of = key_of or secret_key
        self.has_used_slots = False
        self.sum = ClippedSum([weight.numel() for weight in gradients.weights], clip)

    def add_alone(self, rows: Sequence[int]) -> None:
        for row in rows:
            try:
                self._add(self._gradients.compute([row], self._state, self._key_of(row)))
            except Exception as error:
                self._warnings.of_failure(error)
            self._restore()

    def add_batched(self, rows: Sequence[int], programs: Programs, draws: SlotDraws) -> None:
        if stored := self._gradients.stored(rows):
            form, tensors = stored
            if program := programs.record(form, self._state):
                states = [generator_state(self._key_of(row)) for row in rows if program.draws]
                examples = Examples(rows, tensors, [1.0] * len(rows), states)
                self._add_in_slots(form, program, examples, draws)
            else:
                self.add_alone(rows)
            return
        recorded: dict[Form | TensorForm, Program | None] = {}
        waiting: dict[Form | TensorForm, list[_Waiting]] = {}
        for row in rows:
            try:
                self._sort(row, programs, recorded, waiting)
            except Exception as error:
                self._warnings.of_failure(error)
                self._restore()
        for shared, some in waiting.items():
            if program := recorded[shared]:
                examples = Examples(
                    [one.row for one in some],
                    [
                        torch.stack(column)
                        for column in zip(*(one.tensors for one in some), strict=True)
                    ],
                    [one.class_weight for one in some],
                    [one.generator for one in some if one.generator is not None],
                )
                self._add_in_slots(shared, program, examples, draws)

    def _sort(
        self,
        row: int,
        programs: Programs,
        recorded: dict[Form | TensorForm, Program | None],
        waiting: dict[Form | TensorForm, list[_Waiting]],
    ) -> None:
        """Reads a row, and either computes it or lets it wait for the others of its form."""
        key, tensors = self._key_of(row), list[torch.Tensor]()
        batch = self._gradients.read([row], self._state, key)
        form = form_of(batch, tensors)
        if form and not programs.is_lone(form):
            if self._state.restore():
                # Reading has changed the model, and the loss may count on that
                batch = self._gradients.read([row], self._state, key)
                form = None
            elif form not in recorded:
                recorded[form] = programs.record(form, self._state)
            if form and (program := recorded[form]):
                generator = torch.get_rng_state() if program.draws else None
                one = _Waiting(row, tensors, self._gradients.class_weight, generator)
                waiting.setdefault(form, []).append(one)
                return
        self._add(self._gradients.of(batch))
        self._restore()

    def _add_in_slots(
        self, form: Form | TensorForm, program: Program, examples: Examples, draws: SlotDraws
    ) -> None:
        self.has_used_slots, count = True, slots_of(program)
        names = zip(self._gradients.names, program.counts, strict=True)
        self._warnings.of_missing([name for name, factors in names if not factors])
        left = add_in_slots(program, examples, draws.slots(examples.rows, count), count, self.sum)
        for position in left:
            tensors = (column[position].clone() for column in examples.tensors)
            self._gradients.seed(self._state, self._key_of(examples.rows[position]))
            self._gradients.class_weight = examples.class_weights[position]
            try:
                self._add(self._gradients.of(batch_in(form, tensors)))
            except Exception as error:
                self._warnings.of_failure(error)
            self._restore()

    def _add(self, gradient: torch.Tensor) -> None:
        self._warnings.of_missing(self._gradients.missing)
        self.sum.add(gradient, self._gradients.class_weight)

    def _restore(self) -> None:
        self._warnings.of_changes(self._state.restore())

"""Decides which forms of example are computed in slots, without looking at any example."""

import gc
import logging
import math
import random
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import numpy as np
import torch
from torch.nn.attention import SDPBackend, sdpa_kernel

from garrison._sites.privacy.loss_variables import contents_of
from garrison._sites.privacy.torch_forms import Form, TensorForm, batch_in, blanks_of
from garrison._sites.privacy.torch_gradients import ExampleGradients
from garrison._sites.privacy.torch_recorder import ReadGuard, Recorder, Unlisted
from garrison._sites.privacy.torch_seeds import forked_generators, seed_all
from garrison._sites.privacy.torch_state import SavedState
from garrison._sites.privacy.torch_tape import Program, Tape

LOG = logging.getLogger("garrison")
_CPU = torch.device("cpu")
_MOST_SLOTS = 128
# More slots share a call's overhead, but more of them stay blank. The best number falls with the
# root of an example's size, and is 1 at about this many values
_LARGEST = 1 << 27


def slots_of(program: Program) -> int:
    return min(_MOST_SLOTS, math.isqrt(_LARGEST // max(1, program.size)))


class Programs:
    """Runs the member's code on a blank, anew in each step, since its settings may have changed.

    What is remembered between steps must hold at any weights. Otherwise it would matter in which
    step a form first occurred, and so one row could choose the path of the others.
    """

    def __init__(self, gradients: ExampleGradients) -> None:
        self._gradients = gradients
        self._lone, self._repeatable = set[object](), set[object]()
        self._reasons = set[str]()

    def is_lone(self, form: object) -> bool:
        return form in self._lone

    def record(self, form: Form | TensorForm, state: SavedState) -> Program | None:
        """None if such examples are computed alone in this step. Needs the saved state."""
        if form in self._lone:
            return None
        recorders: list[Recorder] = []
        try:
            tape = self._tape(form, state, recorders)
            if form not in self._repeatable:
                if tape.contents() != self._tape(form, state, recorders).contents():
                    self._lone.add(form)
                    raise Unlisted("computes the same example in different ways")
                self._repeatable.add(form)
            if slots_of(program := Program(tape)) < 2:
                raise Unlisted("computes too much for an example to gain by it")
            return program
        except Unlisted as error:
            if not any(recorder.may_depend_on_weights for recorder in recorders):
                self._lone.add(form)
            self._explain(str(error))
        except Exception as error:
            self._explain(f"fails on a batch of ones with {error!r}")
        return None

    def _explain(self, reason: str) -> None:
        if reason not in self._reasons:
            self._reasons.add(reason)
            LOG.info("examples are computed alone, which is slower, since your code %s", reason)

    def _tape(self, form: Form | TensorForm, state: SavedState, recorders: list[Recorder]) -> Tape:
        if state.generators:
            raise Unlisted("has a generator of its own")
        variables = contents_of(self._gradients.loss, tensors=False)
        with forked_generators(_CPU), _without_collection():
            seed_all(b"blank", _CPU, ())
            generators = _generators()
            try:
                tape = self._run(form, recorders)
            finally:
                changed = state.restore()
            if changed or contents_of(self._gradients.loss, tensors=False) != variables:
                raise Unlisted("changes the model or a variable")
            if any(tensor() is not None for tensor in recorders[-1].release()):
                raise Unlisted("keeps a tensor")
            if _generators() != generators:
                raise Unlisted("draws from the generator of Python or NumPy")
        return tape

    def _run(self, form: Form | TensorForm, recorders: list[Recorder]) -> Tape:
        blanks = blanks_of(form)
        recorders.append(recorder := Recorder(blanks))
        # The fused kernels of attention are not listed
        with sdpa_kernel(SDPBackend.MATH), ReadGuard(recorder), recorder:
            found = self._gradients.differentiate(batch_in(form, iter(blanks)), 1)
        return recorder.finish(found)


def _generators() -> tuple[object, ...]:
    numpy: Any = np.random.get_state()
    return random.getstate(), numpy[1].tobytes(), *numpy[2:]


@contextmanager
def _without_collection() -> Iterator[None]:
    """When a cycle is collected depends on what earlier examples have allocated."""
    enabled = gc.isenabled()
    gc.disable()
    try:
        yield
    finally:
        if enabled:
            gc.enable()

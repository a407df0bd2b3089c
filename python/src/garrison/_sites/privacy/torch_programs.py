"""Records the member's code as a program for slots, without looking at any example."""

import gc
import random
from contextlib import ExitStack
from typing import Any

import numpy as np
import torch
from torch.nn.attention import SDPBackend, sdpa_kernel

from garrison._sites.privacy.torch_gradients import ExampleGradients
from garrison._sites.privacy.torch_recorder import Recorder, Unlisted
from garrison._sites.privacy.torch_seeds import seed_all
from garrison._sites.privacy.torch_state import SavedState
from garrison._sites.privacy.torch_tables import Table
from garrison._sites.privacy.torch_tape import Program


def record(gradients: ExampleGradients, table: Table, state: SavedState) -> Program:
    """Returns the program for the current weights and settings, or raises `Unlisted`."""
    if state.generators:
        raise Unlisted("has a generator of its own")
    if torch._C._len_torch_function_stack() or torch._C._len_torch_dispatch_stack():
        raise Unlisted("has set a default device or another mode, which would see all slots")
    seed_all(b"blank", torch.device("cpu"), ())
    generators = _generators()
    # Ones are a valid class, token and probability
    blanks = [column.new_ones(1, *column.shape[1:]) for column in table.columns]
    recorder = Recorder(blanks, torch.nn.ModuleList(gradients.modules().values()).parameters())
    with ExitStack() as stack:
        # When a cycle is collected depends on what earlier examples have allocated
        stack.callback(gc.enable if gc.isenabled() else gc.disable)
        gc.disable()
        # The fused kernels of attention are not listed
        stack.enter_context(sdpa_kernel(SDPBackend.MATH))
        stack.callback(lambda: state.restore() and recorder.refusal("changes the model"))
        recorder.run(lambda batch: gradients.of(batch if table.has_tuples else batch[0]))
    if recorder.failure:
        raise Unlisted(recorder.failure)
    if _generators() != generators:
        raise Unlisted("draws from the generator of Python or NumPy")
    if (program := Program(recorder.tape)).slots < 2:
        raise Unlisted("computes too much for an example to gain by slots")
    return program


def _generators() -> tuple[object, ...]:
    numpy: Any = np.random.get_state()
    return random.getstate(), numpy[1].tobytes(), *numpy[2:]

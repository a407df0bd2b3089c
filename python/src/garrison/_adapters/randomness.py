"""The state of the global random generators, as plain data and tensors."""

import random
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import Any

import numpy as np
import torch

from garrison._accelerator import generator_states, set_generator_states


def random_state(generators: Sequence[torch.Generator] = ()) -> dict[str, Any]:
    numpys: Any = np.random.get_state()
    return {
        "python": random.getstate(),
        "numpy": (numpys[0], numpys[1].tolist(), *numpys[2:]),
        "torch": [one.get_state() for one in (torch.default_generator, *generators)],
        "devices": generator_states(),
    }


def set_random_state(state: dict[str, Any], generators: Sequence[torch.Generator] = ()) -> None:
    random.setstate(state["python"])
    np.random.set_state(state["numpy"])
    for one, saved in zip((torch.default_generator, *generators), state["torch"], strict=False):
        one.set_state(saved)
    set_generator_states(state.get("devices", {}))
    # Files of progress up to format 2 have only the current card's generator
    if state.get("cuda") is not None and torch.cuda.is_initialized():
        torch.cuda.set_rng_state(state["cuda"])


@contextmanager
def keeping_random_state(generators: Sequence[torch.Generator]) -> Iterator[None]:
    state = random_state(generators)
    try:
        yield
    finally:
        set_random_state(state, generators)

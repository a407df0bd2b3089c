"""Seeds the global random generators for a simulation, and gives them back to the user."""

import random
from collections.abc import Callable, Iterator
from contextlib import contextmanager

import numpy as np
import torch

from garrison._accelerator import generator_states, set_generator_states


def generator_reset() -> Callable[[], None]:
    """Returns a function that gives all generators their present states."""
    pythons, numpys = random.getstate(), np.random.get_state()
    torchs, cards = torch.get_rng_state(), generator_states()

    def reset() -> None:
        random.setstate(pythons)
        np.random.set_state(numpys)
        torch.set_rng_state(torchs)
        set_generator_states(cards)

    return reset


@contextmanager
def own_randomness() -> Iterator[None]:
    """Gives the user's generators back as they were, since each batch seeds them."""
    reset = generator_reset()
    try:
        with torch.enable_grad():
            yield
    finally:
        reset()


@contextmanager
def seeded(number: int, device: torch.device) -> Iterator[None]:
    with own_randomness():
        seed_all(number, device)
        yield


def seed_all(number: int, device: torch.device) -> None:
    """`device` is the model's."""
    number %= 2**32
    random.seed(number)
    np.random.seed(number)
    # Seeding every kind of device takes as long as a small model's gradient
    (torch.default_generator if device.type == "cpu" else torch).manual_seed(number)

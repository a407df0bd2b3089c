"""Seeds each example anew. Under one known seed, an added row would shift the others' dropout."""

import hashlib
import random
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import Any

import numpy as np
import torch

GENERATORS = torch.Generator, random.Random, np.random.RandomState, np.random.Generator


@contextmanager
def forked_generators(device: torch.device) -> Iterator[None]:
    """Leaves the global generators as they were."""
    python, numpy = random.getstate(), np.random.get_state()
    with torch.random.fork_rng([] if device.type == "cpu" else [device], device_type=device.type):
        try:
            yield
        finally:
            random.setstate(python)
            np.random.set_state(numpy)


def seed_all(key: bytes, device: torch.device, others: Sequence[Any]) -> None:
    """Gives the global generators and the others independent seeds."""
    # Seeding every kind of device takes as long as a small model's gradient
    pytorch = torch.default_generator if device.type == "cpu" else torch
    for index, generator in enumerate([pytorch, random, np.random, *others]):
        seed = _seed(key, index)
        if generator is torch or isinstance(generator, torch.Generator):
            generator.manual_seed(int.from_bytes(seed[:8]))
        elif generator is random or isinstance(generator, random.Random):
            generator.seed(int.from_bytes(seed))
        elif isinstance(generator, np.random.Generator):
            bits: Any = generator.bit_generator
            bits.state = type(bits)(int.from_bytes(seed)).state
        elif isinstance(generator, np.random.RandomState):
            kind: Any = type(generator._bit_generator)
            generator.set_state(np.random.RandomState(kind(int.from_bytes(seed))).get_state(False))
        else:
            generator.seed(np.frombuffer(seed, np.uint32))


def seed_pytorch(key: bytes) -> None:
    """Seeds only PyTorch's generator for the CPU, as `seed_all` would."""
    torch.default_generator.manual_seed(int.from_bytes(_seed(key, 0)[:8]))


def _seed(key: bytes, index: int) -> bytes:
    return hashlib.sha256(key + index.to_bytes(4)).digest()

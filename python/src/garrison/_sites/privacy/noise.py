"""Poisson sampling and Gaussian noise from a cryptographic generator that the system seeds."""

import math
import os

import numpy as np
from cryptography.hazmat.primitives.ciphers import Cipher
from cryptography.hazmat.primitives.ciphers.algorithms import AES
from cryptography.hazmat.primitives.ciphers.modes import CTR
from numpy.typing import NDArray

_BLOCK = 1 << 16
_TAIL_BITS = 8
_FEW_BYTES = 1 << 13


def sample(rows: int, rate: float) -> list[int]:
    """Takes each row independently. Their order is random, and the result may be empty."""
    taken = np.flatnonzero(_uniform(rows) <= rate)
    return [int(row) for row in taken[np.argsort(_uniform(len(taken)))]]


def add_noise(total: NDArray[np.float64], deviation: float) -> None:
    """Works in place, and rounds to a power of two, so that the lowest bits carry nothing."""
    grid = math.ldexp(0.5, math.frexp(deviation / 1024)[1])
    for start in range(0, len(total), _BLOCK):
        part = total[start : start + _BLOCK]
        # Adding zero drops the sign of a negative zero
        part[:] = np.rint((part + deviation * _normal(len(part))) / grid) * grid + 0.0


def _secret_bytes(count: int) -> bytes:
    """AES under a fresh key gives many bytes twenty times as fast as the system does."""
    if count < _FEW_BYTES:
        return os.urandom(count)
    stream: bytes = Cipher(AES(os.urandom(32)), CTR(bytes(16))).encryptor().update(bytes(count))
    return stream


def _uniform(count: int) -> NDArray[np.float64]:
    """In (0, 1]."""
    bits = np.frombuffer(_secret_bytes(8 * count), np.uint64) >> np.uint64(11)
    return (bits.astype(np.float64) + 1) * 2.0**-53


def _normal(count: int) -> NDArray[np.float64]:
    """By the Box-Muller transform."""
    pairs = (count + 1) // 2
    radii, angles = np.sqrt(2 * _exponential(pairs)), 2 * math.pi * _uniform(pairs)
    return np.concatenate([radii * np.cos(angles), radii * np.sin(angles)])[:count]


def _exponential(count: int) -> NDArray[np.float64]:
    """The tail is drawn anew, since 53 bits alone would cut the noise off at 8.6 deviations."""
    uniform = _uniform(count)
    values, tail = -np.log(uniform), uniform <= 2.0**-_TAIL_BITS
    if tail.any():
        values[tail] = _TAIL_BITS * math.log(2) + _exponential(int(tail.sum()))
    return values

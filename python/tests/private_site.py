"""A private site without PyTorch. As a program, it takes an invitation and a home."""

import sys

import numpy as np

from garrison import Site
from garrison._sites.privacy.private_loop import PrivateLoop

BUDGET = "epsilon:3,delta:1e-5"


def private(rate=1, noise=3.5, clip=1, divisor=1, **fields):
    """A task. At these defaults, BUDGET lasts for five gradients."""
    gradient = {"clip": str(clip), "noise": str(noise), "divisor": str(divisor)}
    stages = [
        {"name": "poisson", "arguments": {"rate": str(rate)}},
        {"name": "private-gradient", "arguments": gradient},
        {"name": "codec", "arguments": {"name": "float32"}},
    ]
    return {"stages": stages, **fields}


class Ones:
    """Every example's gradient points along the first axis."""

    def __init__(self, rows=10, dimension=1):
        self.rows, self.places, self.loaded = rows, {"w": slice(0, dimension)}, []

    def load(self, tensors):
        self.loaded.append(tensors["w"].flat[0])

    def clipped_sum(self, rows, clip):
        return np.eye(1, self.places["w"].stop)[0] * len(rows) * clip


def updates(server):
    size = 4 * server.task["dimension"]
    return [np.frombuffer(frame[-size:], "<f4") for frame in server.frames if frame[0]]


if __name__ == "__main__":
    PrivateLoop(Ones()).train(Site(*sys.argv[1:], privacy_budget=BUDGET))

"""The timed defences in plain PyTorch. Each maps the rows of a step to its update."""

from collections.abc import Callable

import torch

Defence = Callable[[torch.Tensor], torch.Tensor]
MOMENTUM = 0.9
THRESHOLD = 0.2


def average(n: int, f: int, d: int) -> Defence:
    return lambda rows: rows.mean(0)


def multi_krum(n: int, f: int, d: int) -> Defence:
    def aggregate(rows: torch.Tensor) -> torch.Tensor:
        gram = rows @ rows.T
        distances = gram.diag() + gram.diag()[:, None] - 2 * gram
        scores = distances.topk(n - f - 1, largest=False).values.sum(1)
        return torch.zeros_like(scores).scatter(0, scores.argsort()[: n - f - 2], 1 / (n - f - 2)) @ rows

    return aggregate


def bound(rows: torch.Tensor, scratch: torch.Tensor, upper: bool) -> torch.Tensor:
    """The (f + 1)-th least or greatest value of each column, in f + 3 rows of scratch.

    Sorting would take much longer.
    """
    outer, inner = (torch.maximum, torch.minimum) if upper else (torch.minimum, torch.maximum)
    spare, kept = scratch[:2].unbind(), scratch[2:].unbind()
    for i, row in enumerate(rows):
        for place, other in enumerate(kept[:i]):
            passed = inner(other, row, out=spare[place % 2]) if place < len(kept) - 1 else row
            outer(other, row, out=other)
            row = passed
        if i < len(kept):
            kept[i].copy_(row)
    return kept[-1]


def caf_weights(gram: torch.Tensor, f: int) -> torch.Tensor:
    n = len(gram)
    counts = torch.ones(n, dtype=gram.dtype)
    best, least = counts / n, float("inf")
    while (total := float(counts.sum())) > n - 2 * f:
        weights = counts / total
        products, roots = gram @ weights, weights.sqrt()
        centred = gram - products - products[:, None] + weights @ products
        values, vectors = torch.linalg.eigh(roots * centred * roots[:, None])
        if values[-1] < least:
            best, least = weights, float(values[-1])
        scores = (centred @ (roots * vectors[:, -1])) ** 2 * (counts > 0)
        counts = counts * (1 - scores / scores.max())
    return best


def recommended(n: int, f: int, d: int) -> Defence:
    """Worker momentum, clipping, winsorize and caf. The caller decays the weights."""
    momenta, scratch = torch.zeros(n, d), torch.empty(2, f + 3, d)

    def aggregate(rows: torch.Tensor) -> torch.Tensor:
        momenta.lerp_(rows, 1 - MOMENTUM)
        torch.mul(momenta, (THRESHOLD / momenta.norm(dim=1, keepdim=True)).clamp_(max=1), out=rows)
        rows.clamp_(bound(rows, scratch[0], False), bound(rows, scratch[1], True))
        return caf_weights((rows @ rows.T).double(), f).float() @ rows

    return aggregate


DEFENCES = {"average": average, "multi-krum": multi_krum, "recommended": recommended}

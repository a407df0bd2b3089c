"""The two timed defences in plain PyTorch. Each maps the rows of a step to its update."""

from collections.abc import Callable

import torch

Defence = Callable[[torch.Tensor], torch.Tensor]
MOMENTUM = 0.9


def multi_krum(n: int, f: int, d: int) -> Defence:
    def aggregate(rows: torch.Tensor) -> torch.Tensor:
        gram = rows @ rows.T
        distances = gram.diag() + gram.diag()[:, None] - 2 * gram
        scores = distances.topk(n - f - 1, largest=False).values.sum(1)
        return torch.zeros(n).scatter(0, scores.argsort()[: n - f - 2], 1 / (n - f - 2)) @ rows

    return aggregate


def bounds(rows: torch.Tensor, f: int) -> list[torch.Tensor]:
    """The (f + 1)-th least and greatest value of each column. Sorting would take much longer."""
    found = []
    for outer, inner in (torch.minimum, torch.maximum), (torch.maximum, torch.minimum):
        kept: list[torch.Tensor] = []
        for row in rows:
            for place, other in enumerate(kept):
                kept[place] = outer(other, row)
                if place < f:
                    row = inner(other, row)
            if len(kept) <= f:
                kept.append(row)
        found.append(kept[f])
    return found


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
    """Worker momentum, winsorize and caf."""
    momenta = torch.zeros(n, d)

    def aggregate(rows: torch.Tensor) -> torch.Tensor:
        momenta.lerp_(rows, 1 - MOMENTUM)
        low, high = bounds(momenta, f)
        torch.clamp(momenta, low, high, out=rows)
        return caf_weights((rows @ rows.T).double(), f).float() @ rows

    return aggregate


DEFENCES = {"multi-krum": multi_krum, "recommended": recommended}

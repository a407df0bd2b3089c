"""The sum of clipped gradients. It clips what was computed, in double precision."""

import math
from collections.abc import Sequence

import torch


class ClippedSum:
    def __init__(self, sizes: Sequence[int], clip: float) -> None:
        self._sizes, self._clip = sizes, clip
        self.total = torch.zeros(sum(sizes), dtype=torch.float64, device="cpu")
        self.has_dropped = False
        """Whether a gradient was not finite, and counts as zero."""

    def add(self, gradient: torch.Tensor, weight: float) -> None:
        if math.isfinite(norm := math.sqrt(gradient.dot(gradient))):
            self.total.add_(gradient, alpha=self._clip / max(self._clip, norm) * weight)
        else:
            self.has_dropped = True

    def add_rows(
        self, matrices: Sequence[torch.Tensor], counts: Sequence[int], weights: torch.Tensor
    ) -> None:
        """Each matrix has a row per example. A weight has none, one, or an outer product's two.

        The norm of such a product is the product of the norms, in which nothing can cancel.
        """
        doubles = (matrix.double() for matrix in matrices)
        parts = [[next(doubles) for _ in range(count)] for count in counts]
        squares = torch.zeros_like(weights)
        for factors in filter(None, parts):
            squares += math.prod(torch.linalg.vector_norm(one, dim=1).square() for one in factors)
        scales = self._clip / squares.sqrt().clamp(min=self._clip) * weights
        if not (finite := squares.isfinite()).all():
            # A scale of zero would turn infinities into NaN
            parts = [[one[finite] for one in factors] for factors in parts]
            scales, self.has_dropped = scales[finite], True
        for place, factors in zip(self.total.split(self._sizes), parts, strict=True):
            if len(factors) == 1:
                place.addmv_(factors[0].T, scales)
            elif factors:
                column, row = factors
                place.view(column.shape[1], -1).addmm_(column.T * scales, row)

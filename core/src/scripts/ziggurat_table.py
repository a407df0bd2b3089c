#!/usr/bin/env python3
"""ziggurat_table.py normal|exponential: prints a table that Ziggurat.java reads.

Row i has the width of layer i, and the probability and the alias of overhang i.
"""

import math
import sys
from collections.abc import Callable
from decimal import Decimal, getcontext

SIZE = 256
PI = Decimal("3.141592653589793238462643383279502884197")
Density = Callable[[Decimal], Decimal]


def layer_widths(density: Density, area: Decimal, layers: int) -> list[Decimal]:
    """Stacks rectangles of the given area below the density, each as wide as possible."""
    widths = []
    low, floor = Decimal(10), Decimal(0)
    for _ in range(layers):
        high = low
        while low * (density(low) - floor) < area:
            low *= Decimal("0.98")
        for _ in range(100):
            middle = (low + high) / 2
            if middle * (density(middle) - floor) < area:
                high = middle
            else:
                low = middle
        widths.append(low)
        floor = density(low)
    return widths + [Decimal(0)] * (SIZE - layers)


def alias_table(weights: list[float]) -> tuple[list[float], list[int]]:
    """Builds Walker's alias table. The order of pairing decides which numbers a seed gives."""
    mass = [weight * SIZE / math.fsum(weights) for weight in weights]
    order, aliases = list(range(SIZE)), list(range(SIZE))
    boundary = sum(value < 1 for value in mass)
    misplaced_large = [i for i in range(boundary) if mass[i] >= 1]
    misplaced_small = [i for i in range(boundary, SIZE) if mass[i] < 1]
    for i, j in zip(misplaced_large, reversed(misplaced_small), strict=True):
        order[i], order[j] = j, i
    small, large = order[:boundary], order[boundary:]
    while small and large:
        receiver, donor = small.pop(), large[0]
        aliases[receiver] = donor
        mass[donor] -= 1 - mass[receiver]
        if mass[donor] < 1:
            small.append(large.pop(0))
    return mass, aliases


def print_table(
    density: Density, area: Decimal, tail: Callable[[float], float], layers: int
) -> None:
    """Prints the rows. tail(x) is the share of the area that lies beyond x."""
    widths = layer_widths(density, area / SIZE, layers)
    overhangs = [tail(float(widths[0]))] + [
        tail(float(left)) - tail(float(right)) - float((right - left) * density(right) / area)
        for right, left in zip(widths, widths[1:])
    ]
    print("# Made by core/src/scripts/ziggurat_table.py. Stored runs depend on every digit.")
    for row in zip(map(float, widths), *alias_table(overhangs), strict=True):
        print(*row)


if __name__ == "__main__":
    getcontext().prec = 40
    if sys.argv[1:] == ["normal"]:
        print_table(
            lambda x: (-x * x / 2).exp(), (PI / 2).sqrt(), lambda x: math.erfc(x / 2**0.5), 253
        )
    elif sys.argv[1:] == ["exponential"]:
        print_table(lambda x: (-x).exp(), Decimal(1), lambda x: math.exp(-x), 252)
    else:
        sys.exit(__doc__)

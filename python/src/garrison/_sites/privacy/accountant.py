"""Rényi differential privacy of the sampled Gaussian mechanism (arXiv 1908.10530).

The orders and formulas are those of Renyi.java, which explains them. The two must agree, or the
noise that a server has solved for would not fit this site's budget.
"""

import math
from functools import lru_cache

import numpy as np

ORDERS: tuple[float, ...] = (
    *(tenths / 10 for tenths in range(11, 110)),
    *range(11, 65),
    *(eighths * 2**power for power in range(3, 9) for eighths in range(9, 17)),
)
_TAIL = 13


@lru_cache(maxsize=1024)
def cost(rate: float, noise: float, order: float) -> float:
    """The Rényi divergence of one gradient, which is positive."""
    if rate == 1:
        return order / (2 * noise**2)
    log_excess = (_binomial_sum if order == int(order) else _integral)(rate, noise, order)
    return float(np.logaddexp(0, log_excess)) / (order - 1)


def conversion(order: float, delta: float) -> float:
    """What is added to the sum of the costs to give epsilon."""
    return math.log1p(-1 / order) - math.log(delta * order) / (order - 1)


def _binomial_sum(q: float, sigma: float, alpha: float) -> float:
    k = np.arange(1, alpha + 1)
    log_ratios = np.log((alpha - k + 1) / k) + math.log(q) - math.log1p(-q)
    log_probabilities = (alpha * math.log1p(-q) + np.cumsum(log_ratios))[1:]
    exponents = (k * (k - 1) / (2 * sigma**2))[1:]
    return float(np.logaddexp.reduce(log_probabilities + exponents + np.log(-np.expm1(-exponents))))


def _integral(q: float, sigma: float, alpha: float) -> float:
    step = min(sigma, 1) / 4
    t = np.arange(int((max(alpha, 2) / sigma + 2 * _TAIL) / step) + 1) * step - _TAIL
    x = (t - 0.5 / sigma) / sigma
    # Each form is computed everywhere, and used only where it is accurate
    with np.errstate(all="ignore"):
        log_power = alpha * np.logaddexp(math.log1p(-q), math.log(q) + x)
        u = q * np.expm1(x)
        series = 1 + (alpha - 2) * u / 3 * (1 + (alpha - 3) * u / 4)
        direct = np.expm1(alpha * np.log1p(u)) - alpha * u
        remainder = np.where(abs(u) < 1e-4, alpha * (alpha - 1) / 2 * u * u * series, direct)
        terms = np.where(log_power > 600, log_power, np.log(remainder)) - t * t / 2
        return float(np.logaddexp.reduce(terms)) + math.log(step / math.sqrt(2 * math.pi))

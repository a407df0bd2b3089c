"""Finds an optimizer that would undo the server's changes with its own copy of the weights.

Master weights, Lookahead's slow weights and MADGRAD's starting point are such copies. They are
recognized by their values, since no list of optimizers would be complete.
"""

import logging
import math
import sys
import weakref
from collections import defaultdict
from collections.abc import Generator, Mapping
from contextlib import closing
from typing import Any

import numpy as np
from numpy.typing import NDArray

from garrison._sites.model.description import own_tensors
from garrison._sites.model.optimizer_tensors import Held, is_plain, optimizers, tensors_of
from garrison._sites.round import Round

LOG = logging.getLogger("garrison")
# Only so many values at the start of each tensor are compared
_SAMPLE = 256
# A copy that lags differs by at most this share of the weight's norm
_LAG = 0.25
# A copy covers more than this share of the values. Weights that began at zero show no likeness
_SHARE = 0.25
# Fewer values could be that close by chance
_EVIDENCE = 8
# A single weight needs so many close values, or so many equal bytes
_MIN_LAGGING_VALUES = 16
_MIN_EQUAL_BYTES = 4


class WeightCopies:
    """Looks after rounds 1, 2, 4, 8 and so on, and warns once."""

    def __init__(self, module: Any) -> None:
        self._module, self._rounds, self._has_warned = module, 0, False
        self._first: dict[str, Any] = {}
        self._states: dict[int, tuple[weakref.ref[Any], list[bytes]]] = {}
        self.callbacks: list[Any] = []
        """Further objects that may set the weights."""

    def watching(self, rounds: Generator[Round]) -> Generator[Round]:
        with closing(rounds):
            for round in rounds:
                self._first = self._first or {
                    name: one.reshape(-1)[:_SAMPLE].copy() for name, one in round.tensors.items()
                }
                yield round
                # Its tensors need not outlast the download of the next
                del round
                self._rounds += 1
                if self._rounds.bit_count() == 1 and not self._has_warned:
                    self._look()

    def _look(self) -> None:
        own = {name: one for name, one in own_tensors(self._module).items() if is_plain(one)}
        weights = {n: one for n, one in own.items() if one.requires_grad and n in self._first}
        places = {one.data_ptr() for one in own.values()}
        earlier, self._states = self._states, {}
        for holder in (*optimizers(), *self.callbacks):
            others = [held for held in tensors_of(holder) if held.tensor.data_ptr() not in places]
            if not hasattr(holder, "__weakref__"):
                continue
            # One that is made anew in each round, or is idle, does no harm
            state = [_sample(one.tensor).tobytes() for one in others]
            self._states[id(holder)] = weakref.ref(holder), state
            same, before = earlier.get(id(holder), (None, state))
            is_active = same and same() is holder and before != state
            if is_active and (key := self._copy(holder, weights, others)):
                self._has_warned = True
                LOG.warning(
                    "a copy of the weights (%s) is kept in %s, and can undo the other sites' work"
                    " in each round; train without it, or make it follow the server's model",
                    key,
                    type(holder).__name__,
                )
                return

    def _copy(self, holder: Any, weights: Mapping[str, Any], others: list[Held]) -> str:
        """The key under which the holder has a copy, or nothing."""
        groups = getattr(holder, "param_groups", None)
        if not (isinstance(groups, list | tuple) and all(map(_is_group, groups))):
            groups = None
        trained = {id(one) for group in groups or () for one in group["params"]}
        by_size = defaultdict(list)
        for key, tensor in others:
            by_size[tensor.numel()].append((key, _sample(tensor), id(tensor) in trained))
        counts: dict[str, int] = defaultdict(int)
        total = 0
        for name, weight in weights.items():
            now, first = _sample(weight), _as_held(self._first[name], weight)
            if np.array_equal(now, first):
                continue
            is_holders = groups is None or id(weight) in trained
            total += now.size * is_holders
            keys = set()
            for key, values, is_trained in by_size[weight.numel()]:
                if is_trained and np.array_equal(_as_held(values, weight), now):
                    return "master weights"
                lag = _LAG * np.linalg.norm(now) if now.size >= _EVIDENCE else 0
                is_close = np.linalg.norm(values - now) <= lag or np.array_equal(values, first)
                if is_holders and is_close:
                    keys.add(key)
            for key in keys:
                counts[key] += now.size
        found = min((key for key, count in counts.items() if count > _SHARE * total), default="")
        # A callback may keep a few weights only to log them
        if found or any(holder is callback for callback in self.callbacks):
            return found
        own = {name: w for name, w in weights.items() if groups is None or id(w) in trained}
        return self._partial_copy(own, [held for held in others if id(held.tensor) not in trained])

    def _partial_copy(self, weights: Mapping[str, Any], others: list[Held]) -> str:
        """Returns the key of a copy of any single weight, which takes stronger evidence."""
        held = [(key, tensor, _sample(tensor)) for key, tensor in others]
        sizes = {weight.numel() for weight in weights.values()}
        for name, weight in weights.items():
            now, first = _sample(weight), _as_held(self._first[name], weight)
            if np.array_equal(now, first) or not now.any():
                continue
            # Unlike the norm, the spread tells a normalization's weights from any state near 1
            spread = np.linalg.norm(now - now.mean()) if now.size >= _MIN_LAGGING_VALUES else 0
            has_random_start = np.unique(first).size >= _EVIDENCE
            has_enough_bits = now.size * weight.element_size() >= _MIN_EQUAL_BYTES
            for key, tensor, sample in held:
                # A buffer that joins several weights begins with one of them
                is_joined = tensor.ndim == 1 and tensor.numel() not in sizes
                if tensor.numel() != weight.numel() and not (is_joined and sample.size >= now.size):
                    continue
                values = sample[: now.size]
                if (
                    (has_enough_bits and _rounds_to(values, now, weight))
                    or (has_random_start and np.array_equal(values, first))
                    or (has_random_start and np.linalg.norm(values - now) < _LAG * spread)
                ):
                    return key
        return ""


def _is_group(group: Any) -> bool:
    return isinstance(group, Mapping) and "params" in group


def _rounds_to(values: NDArray[np.float64], now: NDArray[np.float64], weight: Any) -> bool:
    """Returns whether the values equal the weight's in its precision."""
    # The first value rules out nearly all tensors, and saves their conversion
    is_near = math.isclose(values[0], now[0], rel_tol=0.01, abs_tol=1e-7)
    return is_near and np.array_equal(_as_held(values, weight), now)


def _sample(tensor: Any) -> NDArray[np.float64]:
    values = tensor.detach().reshape(-1)[:_SAMPLE].cpu().double().numpy()
    return np.nan_to_num(np.array(values, np.float64), posinf=0, neginf=0)


def _as_held(values: NDArray[Any], weight: Any) -> NDArray[np.float64]:
    return _sample(sys.modules["torch"].from_numpy(values).to(weight.dtype))

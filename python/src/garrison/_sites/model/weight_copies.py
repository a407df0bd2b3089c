"""Finds an optimizer that would undo the server's changes with its own copy of the weights.

Master weights, Lookahead's slow weights and MADGRAD's starting point are such copies. They are
recognized by their values, since no list of optimizers would be complete.
"""

import gc
import logging
import sys
import weakref
from collections import defaultdict
from collections.abc import Generator, Iterator, Mapping
from contextlib import closing
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from garrison._sites.model.description import own_tensors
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
# From an optimizer through its state and a weight's entry to a list of tensors, with one to spare
_DEPTH = 5


class _Held(NamedTuple):
    key: str
    tensor: Any


class WeightCopies:
    """Looks after rounds 1, 2, 4, 8 and so on, and warns once."""

    def __init__(self, module: Any) -> None:
        self._module, self._rounds, self._has_warned = module, 0, False
        self._first: dict[str, Any] = {}
        self._states: dict[int, tuple[weakref.ref[Any], list[bytes]]] = {}
        self.callbacks: list[Any] = []
        """Further objects that may set the weights."""

    def watching(self, rounds: Generator[Round, None, None]) -> Generator[Round, None, None]:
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
        own = {name: one for name, one in own_tensors(self._module).items() if _is_plain(one)}
        weights = {n: one for n, one in own.items() if one.requires_grad and n in self._first}
        places = {one.data_ptr() for one in own.values()}
        earlier, self._states = self._states, {}
        for holder in (*_optimizers(), *self.callbacks):
            found = list(_tensors_in(getattr(holder, "__dict__", {}), "", _DEPTH))
            others = [one for one in found if one.tensor.data_ptr() not in places]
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

    def _copy(self, holder: Any, weights: Mapping[str, Any], others: list[_Held]) -> str:
        """The key under which the holder has a copy, or nothing."""
        groups = getattr(holder, "param_groups", None)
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
        return min((key for key, count in counts.items() if count > _SHARE * total), default="")


def _optimizers() -> list[Any]:
    """All in this process, since a loop of the member's own does not hand them over."""
    optim = sys.modules["torch"].optim
    kinds = [optim.Optimizer]
    for kind in kinds:
        kinds += kind.__subclasses__()
    # ASGD's average never returns to the model
    wanted = {id(kind) for kind in kinds if not issubclass(kind, optim.ASGD)}
    return [one for one in gc.get_referrers(*kinds) if id(type(one)) in wanted]


def _tensors_in(value: Any, key: str, depth: int) -> Iterator[_Held]:
    if _is_plain(value):
        yield _Held(key, value)
    elif depth and isinstance(value, dict):
        for name, part in list(value.items()):
            is_field = isinstance(name, str) and name.isidentifier()
            yield from _tensors_in(part, name if is_field else key, depth - 1)
    elif depth and isinstance(value, list | tuple):
        for part in list(value):
            yield from _tensors_in(part, key, depth - 1)


def _is_plain(value: Any) -> bool:
    torch = sys.modules["torch"]
    if type(value) not in (torch.Tensor, torch.nn.Parameter):
        return False
    is_dense = value.layout == torch.strided and not (value.is_meta or value.is_nested)
    return bool(is_dense and value.is_floating_point())


def _sample(tensor: Any) -> NDArray[np.float64]:
    values = tensor.detach().reshape(-1)[:_SAMPLE].cpu().double().numpy()
    return np.nan_to_num(np.array(values, np.float64), posinf=0, neginf=0)


def _as_held(values: NDArray[Any], weight: Any) -> NDArray[np.float64]:
    return _sample(sys.modules["torch"].from_numpy(values).to(weight.dtype))

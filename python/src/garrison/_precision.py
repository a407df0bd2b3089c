"""The values from which a client began, if it holds its model in less precision than the server.

An update is measured from those. Otherwise the rounding error of loading the model would return
to the server as an update, and undo all progress that is finer than the client's precision.
"""

from collections.abc import Iterator, Mapping
from itertools import chain
from typing import Any

import numpy as np
from numpy.typing import NDArray

from garrison._origins import origins

# The bit of a float32 that is the last of each type's significand
_LAST_BIT = {"bfloat16": 1 << 16, "float16": 1 << 13}
# So many different values that need this bit are neither chance nor round constants
_EVIDENCE = 8
_SAMPLE = 1024


class Widened(dict[str, NDArray[Any]]):
    """Tensors in float32. `types` names the narrower types from which some were converted."""

    types: Mapping[str, str] = {}


def stated_types(tensors: Mapping[str, Any]) -> Mapping[str, str]:
    """The narrower types from which this package converted some of the tensors."""
    if isinstance(tensors, Widened):
        return tensors.types
    return {name: one.narrow_type for name, one in origins(tensors).items() if one.narrow_type}


def as_loaded(
    sent: Mapping[str, NDArray[Any]], trained: Mapping[str, Any]
) -> dict[str, NDArray[Any]]:
    """Those of the sent tensors that the client holds in a narrower type, rounded to that type."""
    types = narrow_types({name: values.dtype for name, values in sent.items()}, trained)
    return {name: rounded(sent[name], kind) for name, kind in types.items()}


def narrow_types(sent: Mapping[str, np.dtype[Any]], trained: Mapping[str, Any]) -> dict[str, str]:
    """The types of those tensors that the client holds in a narrower one than was sent."""
    stated = stated_types(trained)
    types, unknown = {}, {}
    for name, ours in sent.items():
        theirs = np.asarray(trained[name])
        kind = stated.get(name, theirs.dtype.name)
        if ours.kind == "f" and kind in (*_LAST_BIT, "float32", "float64"):
            types[name] = kind
            if kind not in _LAST_BIT:
                unknown[name] = theirs
    with np.errstate(all="ignore"):
        return {
            name: kind
            for name, kind in (types | _inferred(unknown)).items()
            if kind not in (sent[name].name, "float64")
        }


def _inferred(tensors: Mapping[str, NDArray[Any]]) -> dict[str, str]:
    """NumPy has no bfloat16, so clients convert to float32, and only the values show their type."""
    types: dict[str, str] = {}
    for kind, bit in _LAST_BIT.items():
        fitting = [name for name in tensors if name not in types and _fits(tensors[name], kind)]
        evidence: set[int] = set()
        for name in fitting:
            bits = tensors[name].astype(np.float32, copy=False).reshape(-1).view(np.uint32)
            evidence.update(bits[bits & bit != 0][:_SAMPLE].tolist())
            if len(evidence) >= _EVIDENCE:
                types |= dict.fromkeys(fitting, kind)
                break
    return types


def _fits(values: NDArray[Any], kind: str) -> bool:
    # The first few values rule out nearly every tensor in full precision
    parts = chain([values.flat[:16]], _parts(values))
    return all(np.array_equal(_cast(part, kind), part) for part in parts)


def _parts(values: NDArray[Any]) -> Iterator[NDArray[Any]]:
    """Rounding a large tensor at once would take several copies of it."""
    yield from np.array_split(values.reshape(-1), 1 + values.size // 2**16)


def rounded(values: NDArray[Any], kind: str) -> NDArray[Any]:
    with np.errstate(all="ignore"):
        narrow = _cast(values, kind)
    return np.where(np.isfinite(narrow), narrow, values)


def _cast(values: NDArray[Any], kind: str) -> NDArray[Any]:
    if kind == "bfloat16":
        return from_bfloat16(to_bfloat16(values)).reshape(values.shape)
    return values.astype(kind)


def to_bfloat16(values: NDArray[Any]) -> NDArray[np.uint16]:
    """The bits of the nearest values, flattened. Ties go to even, and NaN stays NaN."""
    flat = np.asarray(values, np.float32).reshape(-1)
    bits = flat.view(np.uint32)
    halves = ((bits + 0x7FFF + (bits >> 16 & 1)) >> 16).astype(np.uint16)
    nan = np.isnan(flat)
    halves[nan] = bits[nan] >> 16 | 0x40
    return halves


def from_bfloat16(halves: NDArray[np.uint16]) -> NDArray[np.float32]:
    return (halves.astype(np.uint32) << 16).view(np.float32)

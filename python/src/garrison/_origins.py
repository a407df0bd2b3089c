"""What `get_tensors` knew of the arrays that it returned.

It is kept beside them, so that they stay plain arrays in a plain dict, which any library maps and
any process unpickles.
"""

import weakref
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple


@dataclass(frozen=True)
class Marks:
    """What arrays alone do not tell."""

    trained: frozenset[str] = frozenset()
    frozen: frozenset[str] = frozenset()
    tied: Mapping[str, str] = field(default_factory=dict)
    """For each further name of a tensor, its first one."""
    prefix: str = ""
    """What Transformers puts before the base model's names in a model with a head."""


class Origin(NamedTuple):
    name: str
    narrow_type: str | None
    marks: Marks


# By the identity of a living array, since arrays have no hash
_ORIGINS: dict[int, Origin] = {}


def remember(arrays: Mapping[str, Any], types: Mapping[str, str], marks: Marks) -> None:
    for name, array in arrays.items():
        _ORIGINS[id(array)] = Origin(name, types.get(name), marks)
        weakref.finalize(array, _ORIGINS.pop, id(array))


def origins(arrays: Mapping[str, Any]) -> dict[str, Origin]:
    """Of those arrays that `get_tensors` made, by their present names."""
    return {name: origin for name, array in arrays.items() if (origin := _ORIGINS.get(id(array)))}

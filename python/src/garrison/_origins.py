"""What `get_tensors` knew of the arrays that it returned.

It is kept beside them, so that they stay plain arrays in a plain dict, which any library maps and
any process unpickles.
"""

import weakref
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any, NamedTuple

if TYPE_CHECKING:
    from garrison._sites.model.description import Marks


class Origin(NamedTuple):
    name: str
    narrow_type: str | None
    marks: "Marks"


# By the identity of a living array, since arrays have no hash
_ORIGINS: dict[int, Origin] = {}


def remember(arrays: Mapping[str, Any], types: Mapping[str, str], marks: "Marks") -> None:
    for name, array in arrays.items():
        _ORIGINS[id(array)] = Origin(name, types.get(name), marks)
        weakref.finalize(array, _ORIGINS.pop, id(array))


def origins(arrays: Mapping[str, Any]) -> dict[str, Origin]:
    """Of those arrays that `get_tensors` made, by their present names."""
    return {name: origin for name, array in arrays.items() if (origin := _ORIGINS.get(id(array)))}

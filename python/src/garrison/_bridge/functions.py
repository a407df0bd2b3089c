"""Python functions that stand in the place of a plugin's name."""

import inspect
import re
from collections.abc import Callable
from functools import cached_property
from typing import Any

from garrison._bridge.part import Part, parameters
from garrison._errors import GarrisonError


class Functions(dict[str, Callable[..., Any]]):
    """The functions that the JVM may call, by the names that it knows them under."""

    def spec(self, part: Any) -> str:
        """The text for a name, a function, or a list of either."""
        if isinstance(part, list | tuple):
            return " ".join(map(self.spec, part))
        if isinstance(part, str):
            return part
        if not callable(part):
            raise GarrisonError(
                f'spec: expected a name like "median" or a function, got {type(part).__name__}'
            )
        return f"python,function:{self._add(part)}"

    def attack_spec(self, attack: Any) -> str:
        """The text for a name, a colluding attack, or a function on batches."""
        if not colludes(attack):
            if not (isinstance(attack, str) or callable(attack)):
                raise GarrisonError(
                    "attack: expected a name, a function, or an object with a method forge(view),"
                    f" got {type(attack).__name__}"
                )
            return self.spec(attack)
        name = self._add(attack)
        if not _takes(getattr(attack, "forge", attack), 1):
            raise GarrisonError(f"{name}: expected forge(self, view); the view has the honest rows")
        if (target := getattr(attack, "target_class", None)) is None:
            return f"python-attack,name:{name}"
        return f"python-backdoor,name:{name},target:{target}"

    def _add(self, part: Any) -> str:
        if isinstance(part, type):
            raise GarrisonError(
                f"{part.__name__}: is a class; give an object, {part.__name__}(...)"
            )
        name = stem = re.sub(r"\W", "", getattr(part, "__name__", type(part).__name__))
        if self.get(name, part) is not part:
            name = f"{stem}-{len(self) + 1}"
        self[name] = part
        return name

    def __missing__(self, name: str) -> Callable[..., Any]:
        raise GarrisonError(f"python: there is no function {name}; pass the function, not its name")

    @cached_property
    def _parts(self) -> dict[str, Part]:
        """Not made in a constructor, which loading a pickle does not call."""
        return {}

    def part(self, name: str) -> Part:
        if name not in self._parts:
            self._parts[name] = Part(name, self[name])
        return self._parts[name]

    def __getstate__(self) -> None:
        """A pickle holds only the functions and objects."""


def colludes(attack: Any) -> bool:
    """Whether it takes a view, where a function on batches takes inputs and targets."""
    if hasattr(attack, "forge"):
        return True
    if not (callable(attack) and _takes(attack, 1)):
        return False
    return not _takes(attack, 2) or "view" in parameters(attack)


def _takes(function: Any, count: int) -> bool:
    try:
        inspect.Signature(list(parameters(function).values())).bind(*range(count))
    except TypeError:
        return False
    return True

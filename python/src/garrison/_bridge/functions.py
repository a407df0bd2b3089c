"""Python functions that stand in the place of a plugin's name."""

import inspect
import re
from collections.abc import Callable
from typing import Any

import numpy as np

from garrison._bridge.connection import Connection
from garrison._bridge.rows import floats
from garrison._errors import GarrisonError, NotEnoughRows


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
        name = stem = re.sub(r"\W", "", getattr(part, "__name__", type(part).__name__))
        if self.get(name, part) is not part:
            name = f"{stem}-{len(self) + 1}"
        self[name] = part
        return f"python,function:{name}"

    def __missing__(self, name: str) -> Callable[..., Any]:
        raise GarrisonError(f"python: there is no function {name}; pass the function, not its name")

    def aggregate(self, jvm: Connection) -> None:
        """Answers PythonRule.java."""
        name = jvm.read_text()
        count, length, f = jvm.read_int(), jvm.read_int(), jvm.read_int()
        rows = jvm.read_array(count, length)
        function = self[name]
        try:
            # Attacks send huge values on purpose
            with np.errstate(over="ignore", invalid="ignore"):
                result = function(rows, f=f) if _takes_f(function) else function(rows)
        except NotEnoughRows as error:
            jvm.write("rows", f"{name}: {error}")
            return
        if (shape := tuple(np.shape(result))) != (length,):
            raise GarrisonError(
                f"{name}: expected one row of shape ({length},) for {count} such rows, got"
                f" {type(result).__name__} of shape {shape}; reduce them along axis 0"
            )
        jvm.write("ok", rows=[floats(result)])


def _takes_f(function: Callable[..., Any]) -> bool:
    try:
        return "f" in inspect.signature(function).parameters
    except ValueError:  # Functions in C may have no signature
        return False

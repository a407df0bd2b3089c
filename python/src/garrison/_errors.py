from collections.abc import Iterator
from contextlib import contextmanager


class GarrisonError(Exception):
    """Something that the user can correct. The message is one line with cause and remedy."""


class NotEnoughRows(GarrisonError):
    """Too few usable rows came for the rule. It can be called again with others."""


class Diverged(GarrisonError):
    """A simulated model diverged, or made no progress. The run's folder has its report."""


@contextmanager
def extra(name: str) -> Iterator[None]:
    """Around imports: tells which extra brings a missing library."""
    try:
        yield
    except ModuleNotFoundError as error:
        raise ModuleNotFoundError(
            f"the extra {name} is missing (no module {error.name}); install it from where you got"
            f' Garrison, as in: pip install "$GARRISON_HOME/python[{name}]"',
            name=error.name,
        ) from None


def check_optional_bool(name: str, value: object) -> None:
    """Refuses other types, since a text like "false" would count as true."""
    if not isinstance(value, bool | None):
        raise GarrisonError(f"{name}: expected True, False or None, got {value!r}")

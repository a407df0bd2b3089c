import shlex
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from importlib import metadata
from pathlib import Path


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
            f"the extra {name} is missing (no module {error.name}); run: {_pip_install(name)}",
            name=error.name,
        ) from None


def _pip_install(extra: str) -> str:
    """Returns the command that adds an extra to this very copy of the package."""
    source = Path(__file__).parents[2]
    if (source / "hatch_build.py").exists():
        package = f"{source}[{extra}]"
    else:
        # The installed copy satisfies this, so pip asks no index for it
        package = f"garrison[{extra}]=={metadata.version('garrison')}"
    return shlex.join([sys.executable, "-m", "pip", "install", package])


def check_optional_bool(name: str, value: object) -> None:
    """Refuses other types, since a text like "false" would count as true."""
    if not isinstance(value, bool | None):
        raise GarrisonError(f"{name}: expected True, False or None, got {value!r}")

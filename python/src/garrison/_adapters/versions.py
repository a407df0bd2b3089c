"""The adapters use internals of their libraries, which any version may change."""

import inspect
import logging
import re
import sys
from typing import Any

from garrison._errors import GarrisonError

LOG = logging.getLogger("garrison")
# The oldest and the newest minor version that the tests run with
TESTED = {
    "transformers": ((5, 27), (5, 27)),
    "lightning": ((2, 6), (2, 6)),
    "pytorch_lightning": ((2, 6), (2, 6)),
    "flwr": ((1, 42), (1, 42)),
}


def check_library(part: Any, **internals: int | None) -> None:
    """Refuses a library whose object lacks what an adapter needs, and warns of an untested one.

    `internals` are attributes of `part`, with the number of arguments of each that is a method.
    """
    packages = (kind.__module__.partition(".")[0] for kind in type(part).__mro__)
    if (library := next((name for name in packages if name in TESTED), None)) is None:
        raise GarrisonError(f"{type(part).__name__}: expected an object of {', '.join(TESTED)}")
    version, (oldest, newest) = str(sys.modules[library].__version__), TESTED[library]
    remedy = f'pip install "{library}=={newest[0]}.{newest[1]}.*"'
    if lacking := [name for name, count in internals.items() if not _has(part, name, count)]:
        raise GarrisonError(
            f"{library} {version}: its {type(part).__name__}.{lacking[0]} is not what a site"
            f" needs; run: {remedy}"
        )
    if not oldest <= tuple(map(int, re.findall(r"\d+", version)[:2])) <= newest:
        LOG.warning(
            "%s %s is untested, and a site uses its internals; compare a run with one site to your"
            " script alone, or run: %s",
            library,
            version,
            remedy,
        )


def _has(part: Any, name: str, arguments: int | None) -> bool:
    if arguments is None or not hasattr(part, name):
        return hasattr(part, name)
    try:
        inspect.signature(getattr(part, name)).bind(*[None] * arguments)
    except TypeError:
        return False
    return True

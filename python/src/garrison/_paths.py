"""Paths as users give them."""

import os
import re
from collections.abc import Iterable
from pathlib import Path

from garrison._errors import GarrisonError

# One slash is enough: Hadoop writes dbfs:/a, and Path drops the second
_URL = re.compile(r"([A-Za-z][A-Za-z0-9+.-]+):/+")


def local_path(name: str, given: str | os.PathLike[str]) -> Path:
    """The argument `name` as a path. A URL is refused, since it would make a folder like `s3:`."""
    if url := _URL.match(os.fspath(given)):
        if os.path.exists(given):
            remedy = f"put ./ before it to use what is in the local folder {url[1]}:"
        elif url[1].lower() == "file":
            remedy = "write the path without file:"
        else:
            remedy = "mount that storage, or use a local path and copy the files"
        # The rest may hold a password
        raise GarrisonError(f'{name}: "{url[0]}…" is a URL, not a local path; {remedy}')
    return Path(given)


def refuse_replacing(name: str, output: Path, inputs: Iterable[Path]) -> None:
    """Refuses the argument `name` if it is one of the inputs, under any spelling or link."""
    for source in inputs:
        if output.exists() and source.exists() and output.samefile(source):
            raise GarrisonError(f"{name}: this call reads {source}; name another {name}")

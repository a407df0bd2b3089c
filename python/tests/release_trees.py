"""The releases, from the history of this clone."""

import subprocess
from pathlib import Path

from conftest import HOME

RELEASES = [
    line.split()[0] for line in (HOME / "release/releases.txt").read_text().splitlines()[1:]
]


def build(commit):
    """Returns the folder of a whole release. The gate builds only the latest."""
    return _folder(commit)


def package(commit):
    """Returns the folder that holds a release's Python package, which needs no build."""
    return _folder("--sources", commit) / "python/src"


def _folder(*words):
    return Path(subprocess.check_output([HOME / ".ci/released", *words], text=True).strip())

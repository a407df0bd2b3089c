"""The releases, from the history of this clone."""

import subprocess
from pathlib import Path

from conftest import HOME

RELEASES = [
    line.split()[0] for line in (HOME / "release/releases.txt").read_text().splitlines()[1:]
]


def build(commit):
    """Returns the folder of a whole release. The gate builds only the latest."""
    return Path(subprocess.check_output([HOME / ".ci/released", commit], text=True).strip())


def package(commit, folder):
    """Unpacks a release's Python package, which needs no build. Returns its entry of sys.path."""
    archive = ["git", "-C", HOME, "archive", f"--prefix={commit}/", f"{commit}:python/src"]
    subprocess.run(["tar", "-x", "-C", folder], input=subprocess.check_output(archive), check=True)
    return folder / commit

"""Finds the whole of Garrison, which training needs and this package does not contain."""

import os
import shutil
from importlib.util import find_spec
from pathlib import Path

from garrison._bridge.java import refuse_windows
from garrison._errors import GarrisonError


def home() -> Path:
    """The folder with bin/garrison: pip's server, else GARRISON_HOME, else the one on the PATH.

    The server comes first because GARRISON_HOME often names the clone that it was installed
    from, which may have changed since.
    """
    refuse_windows()
    server = find_spec("garrison_server")
    if server and server.origin:
        return Path(server.origin).parent
    if named := os.environ.get("GARRISON_HOME"):
        if not Path(named, "bin/launch").is_file():
            raise GarrisonError(
                f"GARRISON_HOME: {named} has no bin/launch; name Garrison's clone or tarball"
            )
        return Path(named).resolve()
    if command := shutil.which("garrison"):
        folder = Path(command).resolve().parent
        if (folder / "launch").is_file():
            return folder.parent
    raise GarrisonError(
        "this needs Garrison's server; in Garrison's clone, run: pip install ./python/server"
        " (docs/install.md#with-pip has the command for a git URL)"
    )

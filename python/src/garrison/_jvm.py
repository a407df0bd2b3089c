"""The process's one JVM, started at its first use."""

import os
import re
import threading
from importlib.util import find_spec
from pathlib import Path
from typing import Any

from garrison._errors import GarrisonError, extra

_KERNELS = "dev.garrison.aggregators.kernels.VectorKernels"
# bin/launch explains the compiler's options. -Xrs leaves SIGINT and SIGTERM to Python.
_OPTIONS = [
    "-Xrs",
    "--add-modules=jdk.incubator.vector",
    "--enable-native-access=ALL-UNNAMED",
    "-XX:PerMethodTrapLimit=10000",
    "-XX:CompileCommand=quiet",
    *(
        f"-XX:CompileCommand=dontinline,{_KERNELS}::{loop}"
        for loop in ("allFinite", "add*", "*code", "squaredDistance*")
    ),
]
_REMEDY = "install a JDK, 17 or newer, and set JAVA_HOME to its folder"
_lock = threading.Lock()
_owner: int | None = None


def java() -> Any:
    """The module jpype, with a JVM that has the rules."""
    global _owner
    with extra("rules"):
        import jpype
    with _lock:
        if _owner is None:
            jars = _jars()
            if jpype.isJVMStarted():
                raise GarrisonError(
                    "another library has started the JVM; create the first Rule before it does"
                )
            options = _OPTIONS + os.environ.get("GARRISON_JAVA_OPTS", "").split()
            jpype.startJVM(*options, jvmpath=_library(jpype), classpath=jars, interrupt=False)
            _owner = os.getpid()
    if _owner != os.getpid():
        raise GarrisonError('a JVM does not survive a fork; start processes with "spawn"')
    return jpype


def _jars() -> list[str]:
    found = find_spec("garrison_jars")
    if found is None or not found.submodule_search_locations:
        raise GarrisonError(
            "this package was built without the rules; install a JDK, 17 or newer, and Maven,"
            " then install it again with --force-reinstall --no-cache-dir"
        )
    return sorted(map(str, Path(found.submodule_search_locations[0]).glob("*.jar")))


def _library(jpype: Any) -> str:
    home = os.environ.get("JAVA_HOME")
    if home and not any(Path(home).glob("**/libjvm.*")):
        raise GarrisonError(f"JAVA_HOME: no JVM in {home}; {_REMEDY}")
    try:
        library = Path(jpype.getDefaultJVMPath())
    except (jpype.JVMNotFoundException, jpype.JVMNotSupportedException):
        raise GarrisonError(f"Rule needs Java, which was not found; {_REMEDY}") from None
    # An old JVM would end the whole process over the options
    for release in (folder / "release" for folder in library.parents):
        if release.is_file():
            version = re.search(r'^JAVA_VERSION="((\d+)[^"]*)', release.read_text(), re.MULTILINE)
            if version and int(version[2]) < 17:
                raise GarrisonError(f"Java {version[1]} in {release.parent} is too old; {_REMEDY}")
    return str(library)

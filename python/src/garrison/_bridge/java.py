"""Finds Java and the rules' jars, and chooses the JVM's options."""

import os
import re
import shutil
import sys
from importlib.util import find_spec
from pathlib import Path

from garrison._errors import GarrisonError

_MAIN = "dev.garrison.attacks.python.RuleServer"
_OPTIONS = ["--add-modules=jdk.incubator.vector", "-XX:-UsePerfData"]
_VARIABLES = ("GARRISON_JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")
_CPU_INFO = Path("/proc/cpuinfo")
_REMEDY = "install a JDK, 25 or newer, and set JAVA_HOME to its folder"


def refuse_windows() -> None:
    if sys.platform == "win32":
        raise GarrisonError("rules, attacks and simulations do not run on Windows; use WSL 2")


def command() -> list[str]:
    refuse_windows()
    return [str(_java()), *_options(), "-cp", os.pathsep.join(_jars()), _MAIN]


def _options() -> list[str]:
    options = list(_OPTIONS)
    asked = " ".join(os.environ.get(name, "") for name in _VARIABLES)
    if not re.search("MaxRAM(Percentage|Fraction)", asked):
        options.append("-XX:MaxRAMPercentage=60")
    # Java leaves AVX-512 unused on Skylake, where the rules are faster with it
    has_avx512 = os.access(_CPU_INFO, os.R_OK) and b"avx512vl" in _CPU_INFO.read_bytes()
    if has_avx512 and "UseAVX" not in asked:
        options.append("-XX:UseAVX=3")
    return options + os.environ.get("GARRISON_JAVA_OPTS", "").split()


def _jars() -> list[str]:
    found = find_spec("garrison_jars")
    if found is None or not found.submodule_search_locations:
        if of_rehearsal := os.environ.get("GARRISON_REHEARSAL_JARS"):
            return [of_rehearsal]
        raise GarrisonError(
            "this package was built without the rules; install a JDK, 25 or newer, and Maven,"
            " then install it again with --force-reinstall --no-cache-dir"
        )
    return sorted(map(str, Path(found.submodule_search_locations[0]).glob("*.jar")))


def _java() -> Path:
    """That of JAVA_HOME if it is set, or else the first on this machine that is new enough."""
    if home := os.environ.get("JAVA_HOME"):
        problem = f"JAVA_HOME: no JVM in {home}"
        found = [Path(home, "bin/java"), *sorted(Path(home).glob("**/bin/java"))]
    else:
        problem = "Rule needs Java, which was not found"
        found = [Path(shutil.which("java") or "/usr/bin/java")]
        for folder in "/usr/lib/jvm", "/usr/java", "/opt/sun":
            found += sorted(Path(folder).glob("*/bin/java"))
    for java in found:
        release = java.resolve().parent.parent / "release"
        text = release.read_text() if release.is_file() else ""
        version = re.search(r'^JAVA_VERSION="((\d+)[^"]*)', text, re.MULTILINE)
        if version and int(version[2]) < 25:
            problem = f"Java {version[1]} in {release.parent} is too old"
        elif os.access(java, os.X_OK):
            return java
    raise GarrisonError(f"{problem}; {_REMEDY}")

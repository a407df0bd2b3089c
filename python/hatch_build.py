# mypy: allow-subclassing-any
"""Puts the rules' jars into the wheel: those of a tarball or a current build, or else Maven's."""

import shutil
import subprocess
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface

JARS = (
    "garrison-attacks",
    "garrison-aggregators",
    "garrison-core",
    "guava",
    "failureaccess",
    "gson",
)


def _is_current(home: Path, built: Path) -> bool:
    sources = [home / "pom.xml"]
    for module in ("core", "aggregators", "attacks"):
        sources += [home / module / "pom.xml", *(home / module / "src/main").rglob("*")]
    return built.exists() and all(s.stat().st_mtime <= built.stat().st_mtime for s in sources)


def _library(home: Path) -> Path | None:
    """The folder with the jars, unless they can be neither found nor built."""
    if not (home / "pom.xml").exists():
        return home / "lib" if (home / "lib/garrison-runner.jar").exists() else None
    library = home / "runner/target/garrison/lib"
    if _is_current(home, library / "garrison-runner.jar"):
        return library
    if not shutil.which("mvn"):
        return None
    library = home / "attacks/target/wheel"
    shutil.rmtree(library, ignore_errors=True)
    maven = "mvn -B -q -pl attacks -am -DskipTests package dependency:copy-dependencies"
    command = [*maven.split(), f"-DoutputDirectory={library}"]
    if subprocess.run(command, cwd=home, check=False).returncode != 0:
        raise SystemExit("error: the build failed; it needs JDK 25 and Maven 3.10, or newer")
    for jar in library.parent.glob("*.jar"):
        shutil.copy(jar, library)
    return library


class Jars(BuildHookInterface):
    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        home = Path(self.root).parent
        library = _library(home)
        if library is None:
            # Sites and Keras need no Java
            self.app.display_warning("without Maven and Garrison's sources, Rule will not work")
            return
        for name in JARS:
            release = self.metadata.version if name.startswith("garrison") else "[0-9]*"
            (jar,) = library.glob(f"{name}-{release}.jar")
            # Beside the package, where an editable installation has them too
            build_data["force_include"][str(jar)] = f"garrison_jars/{jar.name}"
        build_data["force_include"][str(home / "LICENSE")] = "garrison_jars/LICENSE"

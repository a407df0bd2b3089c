# mypy: allow-subclassing-any
"""Puts Garrison's programs into the wheel: those of a tarball, or else a clone's, once built."""

import os
import re
import shutil
import subprocess
import sysconfig
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface

MODULES = ("tools", "deploy", "benchmarks", "cloud")
SPARK = "spark/garrison-spark.jar"
# garrison new copies these sources into each project.
TEST_KIT = [
    f"aggregators/src/test/java/dev/garrison/aggregators/{name}.java"
    for name in ("AggregatorContract", "ServerAggregatorContract", "Rows")
]
# The manual installs extras from these, as it does in a clone or a tarball.
PYTHON_SOURCES = [
    "python/hatch_build.py",
    "python/pyproject.toml",
    "python/src",
    "python/server/bundle.py",
    "python/server/pyproject.toml",
    "python/server/src",
]


def _build(home: Path) -> dict[str, Path]:
    """Builds what is stale, and returns each jar or folder by its place in an installation."""
    built = {"lib": home / "runner/target/garrison/lib"}
    built |= {f"lib/{module}": home / module / "target/lib" for module in MODULES}
    jars = [
        folder / f"garrison-{module}.jar"
        for module, folder in zip(("runner", *MODULES), built.values(), strict=True)
    ]
    built[SPARK] = home / "spark/target/garrison-spark.jar"
    jars.append(built[SPARK])
    sources = [home / "pom.xml", *home.glob("*/pom.xml"), *home.glob("*/src/main/**/*")]
    changed = max(map(os.path.getmtime, sources))
    if not all(jar.exists() and os.path.getmtime(jar) >= changed for jar in jars):
        if not shutil.which("mvn"):
            raise SystemExit(
                "error: mvn: not found; install Maven 3.10 or newer to build this clone,"
                " or install from a wheel or the tarball"
            )
        maven = f"mvn -B -q -pl {','.join(MODULES)},spark -am -Dmaven.test.skip package"
        if subprocess.run(maven.split(), cwd=home, check=False).returncode != 0:
            raise SystemExit("error: the build failed; it needs JDK 25 and Maven 3.10, or newer")
        for jar in jars:
            # A jar whose content did not change keeps its time
            jar.touch()
    return built


class Programs(BuildHookInterface):
    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        home = Path(self.root).parents[1]
        if version == "editable":
            raise SystemExit(f"error: the server is not editable; put {home}/bin on the PATH")
        if not (home / "bin/launch").exists():
            raise SystemExit("error: this folder is not inside Garrison; use its clone or tarball")
        packed = {name: home / name for name in ("lib", SPARK)}
        parts = _build(home) if (home / "pom.xml").exists() else packed
        copied = "bin", "examples", "LICENSE", "components.cdx.json", *TEST_KIT, *PYTHON_SOURCES
        parts |= {name: home / name for name in copied}
        for name, source in parts.items():
            build_data["force_include"][str(source)] = f"garrison_server/{name}"
        # TensorFlow's library is that of this platform
        build_data["pure_python"] = False
        build_data["tag"] = "py3-none-" + re.sub("[-.]", "_", sysconfig.get_platform())

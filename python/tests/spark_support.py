"""What the tests on Spark share."""

import os
from contextlib import suppress
from pathlib import Path

from conftest import HOME

os.environ["SPARK_LOCAL_IP"] = "127.0.0.1"
os.environ.setdefault("GARRISON_HOME", str(HOME))

QUICK_JVM = {
    "spark.ui.enabled": "false",
    "spark.ui.showConsoleProgress": "false",
    "spark.driver.extraJavaOptions": "-XX:TieredStopAtLevel=1",
}


def processes_below(root, word):
    """The ids of a process's descendants that have this in their command line."""
    parents, commands = {}, {}
    for folder in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):
            commands[int(folder.name)] = (folder / "cmdline").read_text(errors="replace")
            parents[int(folder.name)] = int(
                (folder / "stat").read_text().rpartition(")")[2].split()[1]
            )
    below = {root}
    while more := {pid for pid, parent in parents.items() if parent in below} - below:
        below |= more
    return {pid for pid in below - {root} if word in commands[pid]}


def programs_below(root):
    """Those that are Garrison's."""
    return processes_below(root, "-Dgarrison.home=")

"""What the tests on Spark share."""

import os
import sys
from contextlib import suppress
from pathlib import Path

from conftest import HOME
from pyspark import SparkContext
from pyspark.sql import SparkSession

os.environ["SPARK_LOCAL_IP"] = "127.0.0.1"
os.environ["PYSPARK_PYTHON"] = sys.executable
os.environ.setdefault("GARRISON_HOME", str(HOME))

QUICK_JVM = {
    "spark.ui.enabled": "false",
    "spark.ui.showConsoleProgress": "false",
    "spark.driver.extraJavaOptions": "-XX:TieredStopAtLevel=1",
}

# The rows of the models that releases have stored
STORED_ROWS = """SELECT if(id % 25 = 0, -999, round(40 + 9 * sin(id), 1)) AS x,
  string(date_add(DATE'2024-01-01', int(id * 7 % 50))) AS day, if(id % 3 = 0, 'NA', 'EU') AS region,
  if(sin(id) + int(id % 3 = 0) > 0.5, 'yes', 'no') AS churn FROM range({}, {}, 1, 2)"""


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


def local_session(folder):
    """Yields a session as a notebook has it, and then ends its JVM."""
    session = (
        SparkSession.builder.master("local[2]")
        .config(map={**QUICK_JVM, "spark.sql.warehouse.dir": str(folder)})
        .getOrCreate()
    )
    yield session
    gateway = session.sparkContext._gateway
    session.stop()
    gateway.close()
    gateway.proc.stdin.close()
    gateway.proc.wait()
    # Otherwise the next module's session would call the JVM that has ended
    SparkContext._gateway = SparkContext._jvm = None

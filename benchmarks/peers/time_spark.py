#!/usr/bin/env -S python3 -B
"""Times GarrisonClassifier beside Spark's MultilayerPerceptronClassifier, and prints a table.

Each size is a new application with two executors of one core, on loopback. Both nets have 16
inputs, one hidden layer and two classes; Spark's units are sigmoids and Garrison's are ReLUs.
Garrison runs with its defaults. Spark gets the fewest iterations, up to its default of 100, that
bring its loss on the first size within 0.01 of Garrison's. `transform` is timed twice, since the
first call starts Garrison's processes. The driver's memory is the sum of the peaks of Spark's JVM
and of Garrison's server during Garrison's fit. It needs Linux, PySpark and an installed Garrison.
"""

import argparse
import os
import secrets
import sys
import tempfile
import threading
import time
from collections.abc import Callable
from concurrent.futures import ProcessPoolExecutor
from contextlib import suppress
from multiprocessing import get_context
from pathlib import Path
from typing import Any, NamedTuple

sys.path.append(str(Path(__file__).resolve().parents[2] / "python/src"))
os.environ["SPARK_LOCAL_IP"] = "127.0.0.1"

INPUTS, TEST_ROWS = 16, 50_000
LOSS_SLACK = 0.01


class Measured(NamedTuple):
    fit: float
    first: float
    again: float
    accuracy: float


def timed(work: Callable[[], Any]) -> tuple[Any, float]:
    start = time.perf_counter()
    return work(), time.perf_counter() - start


def table(spark: Any, rows: int, seed: int, folder: Path) -> Any:
    from pyspark.ml.feature import VectorAssembler

    names = [f"x{k}" for k in range(INPUTS)]
    cells = [f"randn({1000 * (seed + k)}) AS {name}" for k, name in enumerate(names)]
    label = f"double(x0 * x1 + sin(2 * x2) + x3 / 2 + randn({seed - 100}) / 3 > 0) AS label"
    made = spark.range(0, rows, 1, 2).selectExpr(*cells).selectExpr("*", label)
    made = VectorAssembler(inputCols=names, outputCol="features").transform(made)
    made.select("features", "label").write.parquet(str(folder))
    return spark.read.parquet(str(folder))


def watch_driver(jvm: int, peaks: dict[int, float], done: threading.Event) -> None:
    """Notes the peak of the driver and of each process below it, but for the executors."""

    def visit(pid: int) -> None:
        with suppress(OSError, IndexError):
            command = Path(f"/proc/{pid}/cmdline").read_text(errors="replace")
            if "CoarseGrainedExecutorBackend" in command:
                return
            # The others end before the server starts
            if pid == jvm or "TaskMain" in command or "garrison.runner.Main" in command:
                status = Path(f"/proc/{pid}/status").read_text()
                peaks[pid] = int(status.split("VmHWM:")[1].split()[0]) / 1000
            for children in Path(f"/proc/{pid}/task").glob("*/children"):
                for child in children.read_text().split():
                    visit(int(child))

    while not done.wait(2):
        visit(jvm)


def measure(model: Any, seconds: float, train: Any, test: Any) -> Measured:
    def transform() -> None:
        model.transform(train).write.format("noop").mode("overwrite").save()

    first, again = timed(transform)[1], timed(transform)[1]
    right = model.transform(test).where("prediction = label").count()
    return Measured(seconds, first, again, right / TEST_ROWS)


def application(rows: int, hidden: int, iterations: int) -> tuple[Measured, Measured, float, int]:
    """Garrison's figures, Spark's, the driver's megabytes, and Spark's iterations."""
    from pyspark.ml.classification import MultilayerPerceptronClassifier
    from pyspark.sql import SparkSession

    from garrison.spark import GarrisonClassifier

    with tempfile.TemporaryDirectory() as folder:
        home = Path(folder, "home")
        home.mkdir()
        # The workers write below Spark's home
        for part in Path(sys.modules["pyspark"].__path__[0]).iterdir():
            (home / part.name).symlink_to(part)
        (home / "RELEASE").touch()
        scala = next(home.glob("jars/scala-library-*")).name.split("-")[2].rpartition(".")[0]
        os.environ.update(SPARK_HOME=str(home), SPARK_SCALA_VERSION=scala)
        settings = {
            "spark.authenticate": "true",
            "spark.authenticate.secret": secrets.token_hex(),
            "spark.network.crypto.enabled": "true",
            "spark.master.rest.enabled": "false",
            "spark.executor.memory": "2g",
            "spark.ui.enabled": "false",
            "spark.ui.showConsoleProgress": "false",
        }
        builder = SparkSession.builder.master("local-cluster[2,1,2048]")
        spark = builder.config(map=settings).getOrCreate()
        try:
            train = table(spark, rows, 0, Path(folder, "train"))
            test = table(spark, TEST_ROWS, 500, Path(folder, "test"))

            peaks: dict[int, float] = {}
            done = threading.Event()
            jvm = spark.sparkContext._gateway.proc.pid
            threading.Thread(target=watch_driver, args=(jvm, peaks, done), daemon=True).start()
            model, seconds = timed(
                lambda: GarrisonClassifier(model=f"mlp,hidden:{hidden}").fit(train)
            )
            done.set()
            ours = measure(model, seconds, train, test)

            peer = MultilayerPerceptronClassifier(layers=[INPUTS, hidden, 2], seed=0)
            if not iterations:
                losses = peer.fit(train).summary().objectiveHistory
                goal = model.outcome.scores["loss"] + LOSS_SLACK
                iterations = next((k for k, loss in enumerate(losses) if loss <= goal), 100)
            peer.setMaxIter(iterations)
            theirs = measure(*timed(lambda: peer.fit(train)), train, test)
            return ours, theirs, sum(peaks.values()), iterations
        finally:
            spark.stop()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rows", type=int, nargs="+", default=[200_000, 2_000_000])
    parser.add_argument("--hidden", type=int, default=32)
    parser.add_argument("--iterations", type=int, default=0, help="Spark's; default: found")
    given = parser.parse_args()
    iterations = given.iterations
    print("| rows | estimator | accuracy | `fit`, s | `transform`, s | again, s | driver, MB |")
    print("|---" * 7 + "|", flush=True)
    for rows in given.rows:
        with ProcessPoolExecutor(1, get_context("spawn")) as process:
            ours, theirs, memory, iterations = process.submit(
                application, rows, given.hidden, iterations
            ).result()
        for name, (fit, first, again, accuracy), megabytes in (
            ("Garrison", ours, f"{memory:.0f}"),
            (f"Spark, {iterations} iterations", theirs, ""),
        ):
            times = f"{fit:.1f} | {first:.1f} | {again:.1f}"
            print(f"| {rows:,} | {name} | {accuracy:.1%} | {times} | {megabytes} |", flush=True)


if __name__ == "__main__":
    main()

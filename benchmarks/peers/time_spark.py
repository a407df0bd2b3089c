#!/usr/bin/env -S python3 -B
"""Times GarrisonClassifier beside Spark's MultilayerPerceptronClassifier, and prints a table.

Both nets have 16 inputs, one hidden layer and two classes; Spark's units are sigmoids and
Garrison's are ReLUs. Each turn of each side is a new application with two executors of one core,
on loopback, which fits twice: cold, and then warm. The sides alternate, and the table has the
medians. `transform` is timed twice too. The driver's memory is the sum of the peaks of Spark's JVM
and of Garrison's server in the first fit.

An untimed application writes the tables first. It fits Garrison with its defaults, and finds the
fewest iterations, in tens, that bring Spark within 0.2 points of that accuracy on other rows than
the reported ones. It needs Linux, PySpark and an installed Garrison.
"""

import argparse
import bisect
import os
import secrets
import statistics
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ProcessPoolExecutor
from contextlib import contextmanager, suppress
from multiprocessing import get_context
from pathlib import Path
from typing import Any, NamedTuple

sys.path.append(str(Path(__file__).resolve().parents[2] / "python/src"))
os.environ["SPARK_LOCAL_IP"] = "127.0.0.1"

INPUTS, TEST_ROWS = 16, 50_000
ACCURACY_SLACK = 0.002
MAX_ITERATIONS = 300


class Measured(NamedTuple):
    cold: float
    warm: float
    first: float
    again: float
    megabytes: float
    accuracy: float


def timed(work: Callable[[], Any]) -> tuple[Any, float]:
    start = time.perf_counter()
    return work(), time.perf_counter() - start


def write_table(spark: Any, rows: int, seed: int, folder: Path) -> None:
    from pyspark.ml.feature import VectorAssembler

    names = [f"x{k}" for k in range(INPUTS)]
    cells = [f"randn({1000 * (seed + k)}) AS {name}" for k, name in enumerate(names)]
    label = (
        f"double(x0 * x1 + sin(2 * x2) + x3 / 2 + randn({seed - 100}) / 3 > 0) AS label"
    )
    made = spark.range(0, rows, 1, 2).selectExpr(*cells).selectExpr("*", label)
    made = VectorAssembler(inputCols=names, outputCol="features").transform(made)
    made.select("features", "label").write.parquet(str(folder))


def watch_driver(jvm: int, peaks: dict[int, float], done: threading.Event) -> None:
    """Notes the peak of the driver and of each process below it, but for the executors."""

    def visit(pid: int) -> None:
        with suppress(OSError, IndexError):
            command = Path(f"/proc/{pid}/cmdline").read_text(errors="replace")
            if "CoarseGrainedExecutorBackend" in command:
                return
            if pid == jvm or "TaskMain" in command or "garrison.runner.Main" in command:
                status = Path(f"/proc/{pid}/status").read_text()
                peaks[pid] = int(status.split("VmHWM:")[1].split()[0]) / 1000
            for children in Path(f"/proc/{pid}/task").glob("*/children"):
                for child in children.read_text().split():
                    visit(int(child))

    while not done.wait(2):
        visit(jvm)


@contextmanager
def application() -> Iterator[Any]:
    """Yields a session whose two executors have started."""
    from pyspark.sql import SparkSession

    with tempfile.TemporaryDirectory() as folder:
        home = Path(folder, "home")
        home.mkdir()
        # The workers write below Spark's home
        for part in Path(sys.modules["pyspark"].__path__[0]).iterdir():
            (home / part.name).symlink_to(part)
        (home / "RELEASE").touch()
        scala = (
            next(home.glob("jars/scala-library-*"))
            .name.split("-")[2]
            .rpartition(".")[0]
        )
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
            # The driver is listed too
            while (
                len(spark.sparkContext._jsc.sc().statusTracker().getExecutorInfos()) < 3
            ):
                time.sleep(0.1)
            yield spark
        finally:
            spark.stop()


def estimator(hidden: int, iterations: int | None) -> Any:
    """Returns Spark's with so many iterations, or else Garrison's."""
    from garrison.spark import GarrisonClassifier
    from pyspark.ml.classification import MultilayerPerceptronClassifier

    if iterations is None:
        return GarrisonClassifier(model=f"mlp,hidden:{hidden}")
    return MultilayerPerceptronClassifier(
        layers=[INPUTS, hidden, 2], seed=0, maxIter=iterations
    )


def accuracy(model: Any, rows: Any) -> float:
    return float(model.transform(rows).where("prediction = label").count() / TEST_ROWS)


def prepare(folder: Path, rows: int, hidden: int, iterations: int) -> int:
    """Writes the tables, and returns Spark's iterations, which it finds unless they are given."""
    with application() as spark:
        for name, size, seed in (
            ("train", rows, 0),
            ("test", TEST_ROWS, 500),
            ("tune", TEST_ROWS, 900),
        ):
            write_table(spark, size, seed, folder / name)
        if iterations:
            return iterations
        train, tune = (
            spark.read.parquet(str(folder / name)) for name in ("train", "tune")
        )
        goal = accuracy(estimator(hidden, None).fit(train), tune) - ACCURACY_SLACK

        def suffices(count: int) -> bool:
            return accuracy(estimator(hidden, count).fit(train), tune) >= goal

        return 10 + 10 * bisect.bisect_left(
            range(10, MAX_ITERATIONS, 10), True, key=suffices
        )


def turn(folder: Path, hidden: int, iterations: int | None) -> Measured:
    with application() as spark:
        train, test = (
            spark.read.parquet(str(folder / name)) for name in ("train", "test")
        )
        chosen = estimator(hidden, iterations)
        peaks: dict[int, float] = {}
        done = threading.Event()
        jvm = spark.sparkContext._gateway.proc.pid
        threading.Thread(
            target=watch_driver, args=(jvm, peaks, done), daemon=True
        ).start()
        _, cold = timed(lambda: chosen.fit(train))
        done.set()
        model, warm = timed(lambda: chosen.fit(train))

        def transform() -> None:
            model.transform(train).write.format("noop").mode("overwrite").save()

        first, again = timed(transform)[1], timed(transform)[1]
        measured = Measured(
            cold, warm, first, again, sum(peaks.values()), accuracy(model, test)
        )
        print(type(chosen).__name__, measured, file=sys.stderr, flush=True)
        return measured


def in_new_process(work: Callable[..., Any], *arguments: Any) -> Any:
    with ProcessPoolExecutor(1, get_context("spawn")) as process:
        return process.submit(work, *arguments).result()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rows", type=int, nargs="+", default=[200_000, 2_000_000])
    parser.add_argument("--hidden", type=int, default=32)
    parser.add_argument(
        "--iterations", type=int, default=0, help="Spark's; default: found"
    )
    parser.add_argument("--turns", type=int, default=3)
    given = parser.parse_args()
    iterations = given.iterations
    print(
        "| rows | estimator | accuracy | cold and warm `fit`, s | `transform`, s | driver, MB |"
    )
    print("|---" * 6 + "|", flush=True)
    for rows in given.rows:
        with tempfile.TemporaryDirectory() as name:
            folder = Path(name)
            iterations = in_new_process(prepare, folder, rows, given.hidden, iterations)
            sides = {"Garrison": None, f"Spark, {iterations} iterations": iterations}
            turns = [
                {
                    side: in_new_process(turn, folder, given.hidden, count)
                    for side, count in sides.items()
                }
                for _ in range(given.turns)
            ]
        for side in sides:
            columns = zip(*(measured[side] for measured in turns), strict=True)
            cold, warm, first, again, megabytes, score = map(statistics.median, columns)
            times = f"{cold:.1f}, {warm:.1f} | {first:.1f}, {again:.1f}"
            print(
                f"| {rows:,} | {side} | {score:.1%} | {times} | {megabytes:.0f} |",
                flush=True,
            )


if __name__ == "__main__":
    main()

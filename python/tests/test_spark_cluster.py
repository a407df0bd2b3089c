"""The estimators on a standalone cluster of two executors, on loopback.

GARRISON_SPARK_ROWS sets the size of the table.
"""

import os
import secrets
import signal
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path

import pyspark
import pytest
from conftest import free_port
from pyspark.ml.classification import LogisticRegression
from pyspark.ml.feature import VectorAssembler
from pyspark.sql import SparkSession
from spark_support import QUICK_JVM, processes_below, programs_below

from garrison import GarrisonError
from garrison.spark import GarrisonClassifier, GarrisonRegressor

pytestmark = [pytest.mark.long, pytest.mark.timeout(1800)]

ROWS = int(os.environ.get("GARRISON_SPARK_ROWS", "100000"))
INPUTS = ["a", "b", "c", "d", "e"]


def until(condition):
    """Returns its first true value."""
    while not (value := condition()):
        time.sleep(0.1)
    return value


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    """The settings of its applications, and the id of its worker."""
    folder = tmp_path_factory.mktemp("cluster")
    port = free_port()
    settings = {
        "spark.master": f"spark://127.0.0.1:{port}",
        "spark.authenticate": "true",
        "spark.authenticate.secret": secrets.token_hex(),
        "spark.network.crypto.enabled": "true",
        "spark.master.rest.enabled": "false",
        "spark.network.timeout": "600s",
        "spark.executor.cores": "1",
        "spark.executor.extraJavaOptions": "-XX:TieredStopAtLevel=1",
        **QUICK_JVM,
    }
    (folder / "conf").write_text("".join(f"{key} {value}\n" for key, value in settings.items()))
    home = Path(pyspark.__path__[0])
    environment = {"SPARK_HOME": str(home), "SPARK_DAEMON_JAVA_OPTS": "-XX:TieredStopAtLevel=1"}
    common = ["--properties-file", folder / "conf", "--host", "127.0.0.1", "--webui-port", "0"]
    daemons = []
    try:
        for name, words, ready in (
            ("master.Master", f"--port {port}", "ALIVE"),
            (
                "worker.Worker",
                f"--cores 2 --memory 4g --work-dir work {settings['spark.master']}",
                "Successfully registered",
            ),
        ):
            command = [home / "bin/spark-class", f"org.apache.spark.deploy.{name}", *common]
            log = folder / f"{name}.log"
            with log.open("w") as out:
                daemons.append(
                    subprocess.Popen(
                        [*command, *words.split()],
                        cwd=folder,
                        env=os.environ | environment,
                        stdout=out,
                        stderr=out,
                        process_group=0,
                    )
                )
            until(lambda log=log, ready=ready: ready in log.read_text() or daemons[-1].poll())
            assert daemons[-1].poll() is None, log.read_text()
        yield settings, daemons[-1].pid
    finally:
        for daemon in daemons:
            with suppress(ProcessLookupError):
                os.killpg(daemon.pid, signal.SIGKILL)
            daemon.wait()


@pytest.fixture(scope="module")
def spark(cluster):
    session = SparkSession.builder.config(map=cluster[0]).getOrCreate()
    yield session
    session.stop()


def table(spark, rows, seed):
    cells = [f"round(randn({seed + 100 * k}), 3) AS {name}" for k, name in enumerate(INPUTS)]
    # A fifth of the members leave
    churn = f"int(2 * a - b + c / 2 + 2 * randn({seed + 900}) > 2.5) AS churn"
    return spark.range(0, rows, 1, 4).selectExpr(*cells).selectExpr("*", churn)


@pytest.fixture(scope="module")
def train(spark, tmp_path_factory):
    folder = str(tmp_path_factory.mktemp("tables") / "train")
    table(spark, ROWS, 0).write.parquet(folder)
    return spark.read.parquet(folder)


def kill_executor_of(worker, word):
    """Waits until an executor has such a child, and kills the executor."""

    def found():
        executors = processes_below(worker, "CoarseGrainedExecutorBackend")
        return [pid for pid in executors if processes_below(pid, word)]

    os.kill(until(found)[0], signal.SIGKILL)


def steps(run):
    with suppress(FileNotFoundError):
        return len((run / "metrics.csv").read_text().splitlines()[1:])
    return 0


@pytest.mark.versioned
def test_both_calls_outlast_an_executor_and_a_liar(cluster, spark, train, tmp_path):
    estimator = GarrisonClassifier(
        labelCol="churn",
        numWorkers=7,
        f=1,
        attack="reverse",
        nb_real_byz_workers=1,
        byzantine_ids=[4],
        checkpoint_dir=tmp_path,
    )
    with ThreadPoolExecutor(1) as thread:
        fit = thread.submit(estimator.fit, train)
        until(lambda: steps(tmp_path) > 50 or fit.done())
        assert not fit.done(), fit.result()
        kill_executor_of(cluster[1], "TaskMain")
        model = fit.result()
        print(model.outcome)
        assert "4" in model.suspects

        scored = model.transform(train).selectExpr("count(*)", "avg(int(prediction = churn))")
        answer = thread.submit(scored.head)
        until(lambda: spark.sparkContext.statusTracker().getActiveJobsIds() or answer.done())
        os.kill(min(processes_below(cluster[1], "CoarseGrainedExecutorBackend")), signal.SIGKILL)
        assert answer.result()[0] == ROWS

    new = table(spark, 50_000, 5000)
    vectors = VectorAssembler(inputCols=INPUTS, outputCol="features")
    peer = LogisticRegression(labelCol="churn").fit(vectors.transform(train))
    ours, theirs = (
        one.transform(vectors.transform(new)).where("prediction = churn").count() / 50_000
        for one in (model, peer)
    )
    print(f"Garrison {ours}, LogisticRegression {theirs}")
    assert ours > theirs - 0.01

    with ThreadPoolExecutor(1) as thread:
        endless = model.transform(table(spark, 10**11, 0)).where("prediction > 1")
        answer = thread.submit(endless.count)
        until(spark.sparkContext.statusTracker().getActiveJobsIds)
        spark.sparkContext.cancelAllJobs()
        assert "cancelled" in str(answer.exception())
    until(lambda: not programs_below(os.getpid()))


def test_a_bad_branch_is_named_and_outvoted_despite_a_lost_executor(cluster, spark, tmp_path):
    euros = "100 + 20 * a - 10 * b + 5 * e AS euros"
    sales = table(spark, ROWS, 0).selectExpr("a", "b", "c", euros, "int(7 * rand(7000)) AS branch")
    reported = sales.selectExpr("*", "euros * if(branch = 3, 100, 1) AS label").drop("euros")
    reported.write.parquet(str(tmp_path / "sales"))
    run = tmp_path / "run"
    estimator = GarrisonRegressor(sourceCol="branch", numWorkers=7, f=1, checkpoint_dir=run)
    with ThreadPoolExecutor(1) as thread:
        fit = thread.submit(estimator.fit, spark.read.parquet(str(tmp_path / "sales")))
        until(lambda: steps(run) > 50 or fit.done())
        assert not fit.done(), fit.result()
        kill_executor_of(cluster[1], "TaskMain")
        model = fit.result()
    scored = model.transform(table(spark, 5000, 5000).selectExpr("*", euros))
    (rmse,) = scored.selectExpr("sqrt(avg(pow(prediction - euros, 2)))").head()
    print(rmse, model.outcome.step, model.warnings)
    # The noise is 5
    assert rmse < 5.5
    assert model.suspects == ["3"]
    warnings = " ".join(model.warnings)
    assert "covers at most 1 bad source; it covers no faulty executor" in warnings
    assert "does not cover a fault of that host" in warnings


@pytest.mark.versioned
@pytest.mark.parametrize("way", ["jobs", "keyboard"])
def test_a_cancelled_fit_leaves_no_process(way, spark, tmp_path):
    def cancel():
        until(lambda: steps(tmp_path) > 5)
        if way == "jobs":
            spark.sparkContext.cancelAllJobs()
        else:
            os.kill(os.getpid(), signal.SIGINT)

    estimator = GarrisonClassifier(labelCol="churn", max_step=10**8, checkpoint_dir=tmp_path)
    with ThreadPoolExecutor(1) as thread:
        thread.submit(cancel)
        expected = "cancelled" if way == "jobs" else None
        with pytest.raises(Exception if way == "jobs" else KeyboardInterrupt, match=expected):
            estimator.fit(table(spark, 2000, 0))
    assert not programs_below(spark.sparkContext._gateway.proc.pid)
    until(lambda: not programs_below(os.getpid()))


def test_all_missing_settings_are_named_at_once(tmp_path):
    program = f"""
from pyspark.sql import SparkSession
from garrison.spark import GarrisonClassifier
spark = SparkSession.builder.master("spark://127.0.0.1:{{}}").config(map={QUICK_JVM}).getOrCreate()
GarrisonClassifier().fit(spark.sql("SELECT 1 AS x, 1 AS label"))
"""
    port = free_port()
    home = Path(pyspark.__path__[0])
    command = [home / "bin/spark-class", "org.apache.spark.deploy.master.Master"]
    (tmp_path / "conf").write_text("spark.master.rest.enabled false\n")
    words = f"--properties-file conf --host 127.0.0.1 --port {port} --webui-port 0".split()
    environment = os.environ | {"SPARK_HOME": str(home)}
    with subprocess.Popen(
        [*command, *words], cwd=tmp_path, env=environment, stderr=subprocess.PIPE, text=True
    ) as master:
        try:
            assert any("ALIVE" in line for line in master.stderr)
            run = [sys.executable, "-c", program.replace("{}", str(port), 1)]
            said = subprocess.run(run, cwd=tmp_path, capture_output=True, text=True).stderr
        finally:
            master.kill()
    wanted = "start the application with spark.authenticate=true and spark.network.crypto.enabled"
    assert f"{GarrisonError.__name__}: Spark lacks settings" in said
    assert wanted in said

"""The submitted job on Spark as PyPI installs it, which has Hive. SparkIT has the rest."""

import subprocess
import sys
import tarfile
from pathlib import Path

import pyspark
import pytest
from spark_support import QUICK_JVM

from garrison.spark._jvm import _jar

pytestmark = pytest.mark.long


def submit(folder, settings, *words):
    """A job that ends before it needs Garrison's programs, and so gets an empty archive."""
    tarfile.open(folder / "empty.tar.gz", "w:gz").close()
    settings = {
        "spark.garrison.nodes": 2,
        "spark.garrison.label": "y",
        "spark.authenticate": "true",
        "spark.network.crypto.enabled": "true",
        "spark.log.level": "ERROR",
        **QUICK_JVM,
        **settings,
    }
    command = [Path(sys.executable).with_name("spark-submit"), "--master", "local[1]"]
    command += ["--archives", "empty.tar.gz#garrison"]
    command += [f"--conf={key}={value}" for key, value in settings.items()]
    ended = subprocess.run(
        [*command, _jar(), "--nb-workers", "4", "--f", "1", *words],
        cwd=folder,
        capture_output=True,
        text=True,
    )
    assert ended.returncode == 2, ended.stderr
    return ended.stderr


@pytest.fixture(autouse=True)
def spark_home(monkeypatch):
    monkeypatch.setenv("SPARK_HOME", pyspark.__path__[0])


@pytest.mark.versioned
def test_a_saved_table_is_found_and_doubts_come_before_training(tmp_path):
    rows = "SELECT sin(id) x, id % 5 y FROM range(50)"
    create = {
        "spark.sql.catalogImplementation": "hive",
        "spark.garrison.sql": f"CREATE TABLE t USING parquet AS {rows}",
        "spark.garrison.table": "t",
    }
    said = submit(tmp_path, create)
    assert "error: Spark's table has 50 rows" in said
    assert "may give other rows" not in said

    query = "SELECT avg(x) a, sum(y) b, max(x) c, current_date() d, rand() e, y FROM t GROUP BY y"
    said = submit(tmp_path, {"spark.garrison.sql": query})
    assert "error: Spark's table has 5 rows" in said
    assert "warn: the query may give other rows each time (avg, current_date, rand)" in said
    assert "warn: 2 nodes need as many task slots, and Spark has 1" in said


@pytest.mark.versioned
def test_a_script_that_needs_no_catalogue_leaves_none(tmp_path):
    said = submit(tmp_path, {"spark.garrison.sql": "SELECT id AS x, 1 AS y FROM range(9)"})
    assert "error: Spark's table has 9 rows" in said
    assert not (tmp_path / "metastore_db").exists()


def test_a_url_as_the_folder_is_refused(tmp_path):
    said = submit(tmp_path, {"spark.garrison.table": "t"}, "--checkpoint-dir=hdfs://127.0.0.1:1/m")
    assert 'error: --checkpoint-dir: "hdfs:…" is a URL' in said
    assert not (tmp_path / "hdfs:").exists()

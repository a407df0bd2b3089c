"""Which rows an estimator holds out. Each test fits, which takes several seconds."""

import csv
import json

import pytest
from pyspark.ml.feature import VectorAssembler
from spark_support import local_session

from garrison import GarrisonError
from garrison.spark import GarrisonClassifier, GarrisonRegressor

# A patient has five visits and one label. The column "code" tells whose row it is
VISITS = """SELECT concat('P', id DIV 5) AS patient_id, double(id DIV 5) AS code, sin(id) AS x,
  pmod(hash(id DIV 5), 2) AS ill FROM range(0, {}, 1, 2)"""


@pytest.fixture(scope="module")
def spark(tmp_path_factory):
    yield from local_session(tmp_path_factory.mktemp("spark"))


def held_out(kind, table, folder, **given):
    """Fits, and returns the model and the labels of its test rows."""
    answers = folder / "answers.csv"
    model = kind(numWorkers=3, max_step=2, predictions=answers, **given).fit(table)
    with answers.open() as lines:
        return model, [round(float(row["target"])) for row in csv.DictReader(lines)]


def assert_whole_groups(labels, size, expected):
    assert len(labels) == size * len(set(labels))
    assert expected - size <= len(labels) <= expected


# In a sample of single rows of the larger table, hardly any patient would occur twice
@pytest.mark.long
@pytest.mark.parametrize(("rows", "tested"), [(1000, 200), (1_000_000, 10_000)])
def test_a_patients_rows_are_held_out_together(spark, tmp_path, rows, tested):
    table = spark.sql(VISITS.format(rows)).drop("ill")
    model, labels = held_out(GarrisonRegressor, table, tmp_path, labelCol="code")
    assert_whole_groups(labels, 5, tested)
    assert not [warning for warning in model.warnings if "patient_id" in warning]


def test_a_key_beside_the_features_decides_the_split_and_is_no_input(spark, tmp_path):
    table = spark.sql(VISITS.format(1000))
    table = VectorAssembler(inputCols=["x", "ill"], outputCol="features").transform(table)
    model, labels = held_out(GarrisonRegressor, table, tmp_path, labelCol="code")
    assert_whole_groups(labels, 5, 200)
    assert model.transform(table.select("features")).count() == 1000


@pytest.mark.long
def test_a_patients_rows_stay_together_among_sources(spark, tmp_path):
    table = spark.sql(VISITS.format(1000)).selectExpr("*", "concat('w', code % 4) AS ward")
    given = {"labelCol": "code", "sourceCol": "ward", "featuresCols": ["x"]}
    _, labels = held_out(GarrisonRegressor, table, tmp_path, **given)
    assert_whole_groups(labels, 5, 200)


@pytest.mark.long
def test_a_key_that_a_join_repeats_decides_the_split(spark, tmp_path):
    visits = spark.sql(VISITS.format(1000))
    patients = spark.sql("SELECT concat('P', id) AS patient_id, id % 7 AS ward FROM range(200)")
    table = visits.join(patients, visits.patient_id == patients.patient_id)
    _, labels = held_out(GarrisonRegressor, table, tmp_path, labelCol="code", featuresCols=["x"])
    assert_whole_groups(labels, 5, 200)


@pytest.mark.long
def test_copies_are_held_out_together(spark, tmp_path):
    table = spark.sql(
        "SELECT sin(id % 300) AS x, cos(7 * (id % 300)) AS z, double(id % 300) AS label"
        " FROM range(900)"
    )
    _, labels = held_out(GarrisonRegressor, table, tmp_path)
    assert_whole_groups(labels, 3, 180)


@pytest.mark.long
@pytest.mark.parametrize(
    "time", ["date_add(DATE'2020-01-01', int(id))", "timestamp_seconds(1700000000 + 977 * id)"]
)
def test_the_latest_rows_of_a_series_are_held_out(spark, tmp_path, time):
    table = spark.sql(f"SELECT {time} AS sold, sin(id) AS x, double(id) AS label FROM range(500)")
    _, labels = held_out(GarrisonRegressor, table, tmp_path, featuresCols=["x"])
    assert sorted(labels) == list(range(400, 500))


@pytest.mark.long
@pytest.mark.parametrize(
    ("pattern", "inputs"), [("dd.MM.yyyy", {"featuresCols": ["x"]}), ("M/d/yyyy", {})]
)
def test_strings_that_hold_dates_give_the_time(spark, tmp_path, pattern, inputs):
    table = spark.sql(
        f"SELECT date_format(date_add(DATE'2020-01-01', int(id)), '{pattern}') AS order_date,"
        " sin(id) AS x, double(id) AS label FROM range(500)"
    )
    _, labels = held_out(GarrisonRegressor, table, tmp_path, **inputs)
    assert sorted(labels) == list(range(400, 500))


@pytest.mark.long
def test_rows_of_totals_are_skipped(spark, tmp_path):
    table = spark.sql(
        "SELECT coalesce(string(id), 'Total') AS item, sum(sin(id)) AS x,"
        " double(sum(pmod(hash(id), 100))) AS label FROM range(500) GROUP BY ROLLUP (id)"
    )
    held_out(GarrisonRegressor, table, tmp_path, checkpoint_dir=tmp_path / "run")
    label = json.loads((tmp_path / "run" / "schema.json").read_text())["label"]
    # Whole numbers from 0 to 99 have a deviation of 29, and with their sum one of over 1,000
    assert label["deviation"] < 35


@pytest.mark.long
def test_a_run_that_held_out_single_rows_resumes_with_them(spark, tmp_path):
    table = spark.sql(VISITS.format(1000))
    estimator = GarrisonClassifier(
        labelCol="ill", featuresCols=["x", "code"], max_step=5, checkpoint_dir=tmp_path
    )
    # This gives the shards of 0.8.0, whose test file had another name
    estimator.fit(table.drop("patient_id"))
    stored = tmp_path / "run.json"
    assert "/held-out.rows" in stored.read_text()
    stored.write_text(stored.read_text().replace("/held-out.rows", "/test.rows"))
    (tmp_path / "digests.json").unlink()
    assert estimator.fit(table).outcome.step == 10
    assert estimator.fit(table).outcome.step == 15


@pytest.mark.long
def test_a_run_that_holds_out_patients_resumes_on_other_partitions(spark, tmp_path):
    table = spark.sql(VISITS.format(1000))
    estimator = GarrisonRegressor(labelCol="code", until_step=5, checkpoint_dir=tmp_path)
    estimator.fit(table)
    assert estimator.setParams(until_step=9).fit(table.repartition(5)).outcome.step == 9


@pytest.mark.long
def test_a_labels_maximum_of_nines_is_the_users_decision(spark):
    table = spark.sql(
        "SELECT sin(id) AS x, if(id % 10 = 3, 99999, pmod(hash(id), 4000)) AS cost FROM range(400)"
    )
    given = {"labelCol": "cost", "numWorkers": 3, "max_step": 2}
    with pytest.raises(GarrisonError, match=r"filter such rows out.*list cost in accept"):
        GarrisonRegressor(**given).fit(table)
    assert GarrisonRegressor(accept=["cost"], **given).fit(table).transform(table).count() == 400


def test_a_persons_number_is_the_users_decision(spark):
    table = spark.sql(
        "SELECT 1000 + id DIV 8 AS nr, sin(id) AS x, pmod(hash(id DIV 8), 9) + 4 * sin(id) AS wage"
        " FROM range(960)"
    )
    with pytest.raises(GarrisonError, match=r"column nr looks like numbered keys.*nr in accept"):
        GarrisonRegressor(labelCol="wage", numWorkers=3, max_step=2).fit(table)


@pytest.mark.long
def test_validation_has_every_class_that_training_can_spare(spark):
    table = spark.sql(
        "SELECT sin(id) AS x, if(id < 60, 2 + id % 10, id % 2) AS label FROM range(1000)"
    )
    given = {"numWorkers": 3, "max_step": 2, "keep_best": True, "validation_share": 0.05}
    warnings = GarrisonClassifier(**given).fit(table).warnings
    # The warning names the class with the fewest rows
    assert any("has 1 of the 42 validation examples" in warning for warning in warnings)

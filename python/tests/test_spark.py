"""The estimators in a plain local session, as a notebook has it. The long tests fit again."""

import csv
import json
import os
import re
import shutil
import subprocess
import sys

import pytest
from conftest import HOME
from pyspark.ml import Pipeline, PipelineModel
from pyspark.ml.evaluation import (
    BinaryClassificationEvaluator,
    MulticlassClassificationEvaluator,
    RegressionEvaluator,
)
from pyspark.ml.feature import HashingTF, SQLTransformer, StringIndexer, VectorAssembler
from pyspark.ml.linalg import Vectors
from pyspark.ml.tuning import TrainValidationSplit
from pyspark.sql import DataFrame
from spark_support import QUICK_JVM, STORED_ROWS, local_session, programs_below

from garrison import GarrisonError
from garrison._bridge import installation
from garrison.spark import GarrisonClassifier, GarrisonModel, GarrisonRegressor, _jvm

# NA is North America, and decides the label as much as x does
ROWS = """SELECT id AS member, if(id % 40 = 7, NULL, sin(id)) AS x, float(cos(3 * id)) AS `y.z`,
  md5(string(id)) AS note, date_add(DATE'2024-01-01', int(id % 50)) AS day,
  timestamp_seconds(1700000000 + 977 * (id % 91)) AS seen, id % 2 = 0 AS even,
  if(id % 3 = 0, 'NA', if(id % 3 = 1, 'EU', NULL)) AS region,
  if(sin(id) + int(id % 3 = 0) > 0.5, 'yes', 'no') AS churn FROM range({}, {}, 1, 2)"""
INPUTS = ["x", "y.z", "note", "day", "seen", "even", "region"]


@pytest.fixture(scope="module")
def spark(tmp_path_factory):
    yield from local_session(tmp_path_factory.mktemp("spark"))


@pytest.fixture(scope="module")
def pipeline(spark):
    stages = [
        SQLTransformer(statement="SELECT *, int(churn = 'yes') AS label FROM __THIS__"),
        GarrisonClassifier(
            labelCol="churn",
            featuresCols=INPUTS,
            max_step=100,
            attack="reverse",
            nb_real_byz_workers=1,
            byzantine_ids=[2],
        ),
    ]
    return Pipeline(stages=stages).fit(spark.sql(ROWS.format(0, 3000)))


@pytest.fixture(scope="module")
def new(spark):
    # More rows in each partition than a task holds at once
    return spark.sql(ROWS.format(3000, 13_000))


@pytest.fixture(scope="module")
def saved(pipeline, tmp_path_factory):
    folder = tmp_path_factory.mktemp("saved") / "pipeline"
    pipeline.save(folder.as_uri())
    return folder


def test_a_pipeline_learns_despite_a_liar_and_names_it(pipeline, new):
    model = pipeline.stages[-1]
    scored = pipeline.transform(new.drop("note"))
    assert scored.columns[-4:] == ["rawPrediction", "probability", "prediction", "predictedLabel"]
    # Without the region, or with NA as missing, the best possible is below 0.9
    assert MulticlassClassificationEvaluator(metricName="accuracy").evaluate(scored) > 0.93
    assert BinaryClassificationEvaluator().evaluate(scored) > 0.97
    assert model.classes == ["no", "yes"]
    assert model.suspects == model.outcome.suspects == ["2"]
    assert model.outcome.step == 100
    assert "</html>" in model.report
    assert any("note looks like an identifier" in warning for warning in model.warnings)
    assert not any("missing cells" in warning for warning in model.warnings)


@pytest.mark.parametrize("release", ["7db08ac4", "1c6281ef"])
def test_a_released_model_predicts_as_it_did(release, spark):
    stored = HOME / "python/tests/releases" / release / "spark-model"
    labels, shares = zip(*json.loads(stored.with_suffix(".predicted").read_text()), strict=True)
    model = GarrisonModel.load(str(stored))
    rows = model.transform(spark.sql(STORED_ROWS.format(400, 420))).collect()
    assert tuple(row.predictedLabel for row in rows) == labels
    # The last bits depend on the processor
    assert [row.probability[1] for row in rows] == pytest.approx(shares, abs=1e-6)


def test_the_defence_is_that_of_the_command_line(saved):
    """The counterpart of SameDefenceTest, which cannot start Spark."""
    options = json.loads(next(saved.rglob("run.json")).read_text())["options"]
    names = "class-weights", "aggregator", "worker-momentum"
    assert [str(options[name]) for name in names] == ["soft", "caf", "0.9"]
    assert "winsorize" in options["pre-aggregators"]


def test_a_loaded_pipeline_gives_the_answers_of_predict(saved, new, tmp_path):
    new.coalesce(1).write.parquet(str(tmp_path / "new"))
    (stage,) = saved.glob("stages/1_*")
    predict = [installation.home() / "bin/garrison", "predict", stage, "--input", tmp_path / "new"]
    text = subprocess.check_output([*predict, "--keep", "member"], text=True)
    expected = {int(row["member"]): row for row in csv.DictReader(text.splitlines())}
    rows = PipelineModel.load(str(saved)).transform(new).collect()
    assert len(rows) == len(expected) == 10_000
    for row in rows:
        assert row.predictedLabel == expected[row.member]["prediction"]
        # A float's rounding, which may depend on the row's place in its batch
        right = float(expected[row.member]["probability_yes"])
        assert row.probability[1] == pytest.approx(right, abs=1e-6)


@pytest.mark.long
@pytest.mark.parametrize("kind", ["corrected", "by_source", "with_text"])
def test_a_fitted_and_a_loaded_model_give_the_scored_probabilities(kind, spark, tmp_path):
    """There are four different inputs, so the held-out rows have them all."""
    rows = spark.sql(
        """SELECT id % 4 / 3 AS x, array('word', string(id % 4)) AS words, id % 7 AS branch,
          int(id % 17 <= id % 4) AS label FROM range(0, 1400, 1, 2)"""
    )
    rows = HashingTF(inputCol="words", outputCol="text").transform(rows)
    given = {"featuresCols": ["text" if kind == "with_text" else "x"]}
    if kind == "by_source":
        given |= {"sourceCol": "branch", "class_weights": "balanced-training"}
    file = tmp_path / "scored.csv"
    model = GarrisonClassifier(**given, max_step=6, predictions=file).fit(rows)
    assert model.outcome.notes["probabilities"].startswith("corrected")
    assert ("no worker is judged" in model.outcome.notes.get("defence", "")) == (
        kind != "by_source"
    )
    scored = [float(row["probability_1"]) for row in csv.DictReader(file.read_text().splitlines())]
    model.save(str(tmp_path / "model"))
    for way in model, GarrisonModel.load(str(tmp_path / "model")):
        answers = [row.probability[1] for row in way.transform(rows).head(4)]
        # A float's rounding
        assert all(pytest.approx(answer, abs=1e-5) in scored for answer in answers)
        assert all(pytest.approx(answer, abs=1e-5) in answers for answer in scored)


def test_rows_keep_their_cells_and_their_order(pipeline, new):
    model = pipeline.stages[-1]
    scored = model.transform(new, {model.rawPredictionCol: "", model.predictionCol: "p"})
    assert scored.columns == [*new.columns, "probability", "p", "predictedLabel"]
    assert scored.select(new.columns[0], *new.columns[3:]).head(9) == new.drop("x", "y.z").head(9)
    assert scored.where("member = 12999").count() == 1
    assert model.transform(new.where("member < 0")).count() == 0
    assert model.getPredictionCol() == "prediction"


def test_transform_keeps_the_plan_of_its_input(spark, pipeline, new, tmp_path):
    new.where("member < 3030").write.partitionBy("region").parquet(str(tmp_path / "t"))
    table = spark.read.parquet(str(tmp_path / "t"))
    scored = pipeline.stages[-1].transform(table).where("region = 'EU'")
    assert len(scored.select(table["x"], "prediction").collect()) == 10
    plan = scored._jdf.queryExecution().executedPlan().toString()
    assert re.search(r"PartitionFilters: \[[^]]*= EU", plan)
    assert plan.count("garrison(") == 1


def test_thresholds_move_the_prediction_and_are_saved(pipeline, new, tmp_path):
    model = pipeline.stages[-1].copy().setThresholds([0.9, 0.1])
    rows = model.transform(new).head(200)
    assert any(0.1 < row.probability[1] < 0.5 for row in rows)
    for row in rows:
        assert (row.predictedLabel == "yes") == row.prediction == (row.probability[1] > 0.1)
    model.save(str(tmp_path / "m"))
    assert GarrisonModel.load(str(tmp_path / "m")).getThresholds() == [0.9, 0.1]
    with pytest.raises(GarrisonError, match="has 2 classes, got 3 thresholds"):
        model.setThresholds([1, 1, 1]).transform(new)


def test_the_options_of_a_grid_add_to_those_of_the_estimator():
    net = GarrisonClassifier(model="mlp", max_step=9, lr=1)
    cell = {net.options: {"until_step": 5, "lr": None}}
    for copy in net.copy(cell), Pipeline(stages=[net]).copy(cell).getStages()[0]:
        assert copy.getOrDefault("options") == {"model": "mlp", "until_step": 5, "lr": None}
    assert net.getOrDefault("options") == {"model": "mlp", "max_step": 9, "lr": 1}


def test_a_model_says_what_f_does_not_cover(pipeline):
    model = pipeline.stages[-1]
    for text in " ".join(model.warnings), model.report:
        assert "covers no bad source" in text
        assert "covers no faulty executor" in text
    assert model.sources.count() == 0


def test_workers_that_a_hash_has_filled_are_neither_judged_nor_compared(spark):
    """Each amount is above zero in ten rows, which some workers lack."""
    amounts = [f"if(id % 600 = {k}, 100.0D + id % 7, 0) AS amount{k}" for k in range(4)]
    rows = spark.range(6000, numPartitions=2).selectExpr("randn(1) AS x", *amounts)
    label = "5 * x + amount0 + amount1 + amount2 + amount3 + randn(200) AS label"
    model = GarrisonRegressor(model="linear-regression", max_step=300).fit(
        rows.selectExpr("*", label)
    )
    assert model.suspects == []
    assert not any(worker["compared"] for worker in model.outcome.workers)
    assert not any("constant" in line or "not judged" in line for line in model.warnings)


def test_a_branch_that_reports_cents_is_named_and_outvoted(spark):
    """The inputs are an array, and a column that is named like the label's position."""
    sales = spark.sql(
        """SELECT branch, array(a, b) AS x, c AS `4`,
          100 + 20 * a - 10 * b + 5 * randn(900) AS euros
        FROM (SELECT id % 7 AS branch, randn(1) a, randn(100) b, randn(200) c
          FROM range(0, 4200, 1, 2))"""
    )
    train = sales.selectExpr("*", "euros * if(branch = 3, 100, 1) AS `net sum`").drop("euros")
    model = GarrisonRegressor(labelCol="net sum", sourceCol="branch", max_step=200).fit(train)
    # The noise is 5
    assert (
        RegressionEvaluator(labelCol="euros").evaluate(model.transform(sales.drop("branch"))) < 5.5
    )
    assert model.suspects == ["3"]
    ranking = model.sources.collect()
    assert (ranking[0].source, ranking[0].finding) == ("3", "other-unit")
    assert ranking[0].error > 1000 > 6 > max(row.error for row in ranking[1:])
    assert sorted(row.worker for row in ranking) == list(range(7))
    finding, tolerance = model.warnings
    assert finding.startswith('source "3"')
    assert tolerance.startswith("f=2 covers at most 2 bad sources")
    assert "looks like another unit" in model.report


def test_a_table_that_does_not_fit_the_model_is_refused_by_name(pipeline, new):
    model = pipeline.stages[-1]
    with pytest.raises(GarrisonError, match='the table has no column "x"'):
        model.transform(new.drop("x"))
    with pytest.raises(GarrisonError, match="column x is of type array"):
        model.transform(new.selectExpr("array(x) AS x", *(f"`{name}`" for name in INPUTS[1:])))
    with pytest.raises(GarrisonError, match="probabilityCol: the table has a column"):
        model.transform(new.selectExpr("*", "1 AS Probability"))


@pytest.mark.long
@pytest.mark.versioned
def test_a_model_passes_through_a_pipeline_of_java(spark, pipeline, new, tmp_path):
    model, jvm = pipeline.stages[-1], spark.sparkContext._jvm
    stages = jvm.java.util.ArrayList()
    stages.add(model._java)
    jvm.org.apache.spark.ml.PipelineModel("java", stages).save(str(tmp_path / "java"))
    loaded = jvm.org.apache.spark.ml.PipelineModel.load(str(tmp_path / "java"))
    scored = model.transform(new)
    assert DataFrame(loaded.transform(new._jdf), spark).head(5) == scored.head(5)
    (stage,) = tmp_path.glob("java/stages/0_*")
    assert GarrisonModel.load(str(stage)).transform(new).schema == scored.schema


def test_a_column_in_another_unit_is_refused_unless_it_is_accepted(pipeline, new):
    model = pipeline.stages[-1]
    converted = new.limit(40).withColumn("x", 100 * new.x).repartition(8)
    with pytest.raises(GarrisonError, match=r"column x: is far off .* the model's accept"):
        model.transform(converted)
    assert len(model.copy().setAccept(["x"]).transform(converted).collect()) == 40


def test_a_partition_of_extreme_rows_is_no_other_unit(pipeline, new):
    extreme = new.limit(50).withColumn("x", 100 * new.x)
    assert len(pipeline.stages[-1].transform(extreme.union(new)).collect()) == 10_050


def test_a_file_in_another_unit_is_refused(spark, tmp_path):
    cells = "(2 + sin(id)) * if(id < 300, 1000, 1) AS x", "cos(id) AS label"
    spark.range(0, 1500, 1, 5).selectExpr(*cells).write.parquet(str(tmp_path / "t"))
    with pytest.raises(GarrisonError, match=r"1 of .* 5 files .*part-00000.* set badFiles to drop"):
        GarrisonRegressor(max_step=2).fit(spark.read.parquet(str(tmp_path / "t")))


@pytest.mark.parametrize("part", ["paramMap", "defaultParamMap"])
def test_an_estimator_that_was_saved_to_warn_of_files_refuses_them(spark, tmp_path, part):
    java = _jvm.java_class(spark, "GarrisonRegressor")
    GarrisonRegressor().save(str(tmp_path / "python"))
    java().write().save(str(tmp_path / "java"))
    for checksum in list(tmp_path.rglob("*.crc")):
        checksum.unlink()
    for file in tmp_path.glob("*/metadata/part-*"):
        stored = json.loads(file.read_text())
        stored[part]["badFiles"] = "warn"
        file.write_text(json.dumps(stored))
    assert GarrisonRegressor.load(str(tmp_path / "python")).getOrDefault("badFiles") == "refuse"
    assert java.load(str(tmp_path / "java")).getBadFiles() == "refuse"


def test_predict_refuses_a_saved_model_with_another_checkpoint(saved, new, tmp_path):
    (stage,) = saved.glob("stages/1_*")
    folder = shutil.copytree(stage, tmp_path / "model")
    for file in list(folder.glob("model.ckpt-0.*")):
        shutil.copy(file, folder / file.name.replace("-0.", "-100."))
    new.limit(3).write.parquet(str(tmp_path / "new"))
    predict = [installation.home() / "bin/garrison", "predict", folder, "--input", tmp_path / "new"]
    done = subprocess.run(predict, capture_output=True, text=True, check=False)
    assert done.returncode == 2
    assert "model.ckpt-100.index: is damaged or was edited" in done.stderr


def test_a_damaged_or_later_model_is_refused(saved, tmp_path):
    (stage,) = saved.glob("stages/1_*")
    folder = shutil.copytree(stage, tmp_path / "model", ignore=shutil.ignore_patterns("*.crc"))
    schema = folder / "schema.json"
    schema.write_text(schema.read_text().replace("EU", "UE"))
    with pytest.raises(GarrisonError, match="schema.json has changed"):
        GarrisonModel.load(str(folder))
    (folder / "spark.json").write_text('{"format": 2}')
    with pytest.raises(GarrisonError, match="has format 2"):
        GarrisonModel.load(str(folder))
    with pytest.raises(GarrisonError, match="has no spark.json"):
        GarrisonModel.load(str(tmp_path))


@pytest.mark.parametrize("name", ["run.json", "schema.json", "outcome.json", "digests.json"])
def test_a_model_with_a_file_of_a_later_format_is_refused(name, spark, saved, tmp_path):
    (stage,) = saved.glob("stages/1_*")
    folder = shutil.copytree(stage, tmp_path / "model", ignore=shutil.ignore_patterns("*.crc"))
    later = json.dumps(json.loads((folder / name).read_text()) | {"format": 99}).encode()
    (folder / name).write_bytes(later)
    checksum = spark.sparkContext._jvm.java.util.zip.CRC32C()
    checksum.update(later, 0, len(later))
    index = json.loads((folder / "spark.json").read_text())
    index["crc32c"][name] = checksum.getValue()
    (folder / "spark.json").write_text(json.dumps(index))
    with pytest.raises(GarrisonError, match=f"{name} has format 99"):
        GarrisonModel.load(str(folder))


@pytest.mark.parametrize(
    ("given", "message"),
    [
        ({"labelCol": "left"}, 'labelCol: the table has no column "left"'),
        ({"labelCol": "day"}, "labelCol: expected numbers, strings or booleans"),
        ({"featuresCols": ["x", "churn"]}, "not the label"),
        ({"featuresCol": "x", "featuresCols": ["x"]}, "set one of them"),
        ({"numWorkers": 0}, "numWorkers given invalid value 0"),
        ({"numWorkers": 4, "f": 2}, "f=2 needs numWorkers of at least 5, got 4"),
        ({"numworker": 3}, "numworker"),
        ({"numWorker": 3}, "numWorker: neither an option"),
        ({"checkpoint_dir": "hdfs://127.0.0.1:1/models"}, '"hdfs:…" is a URL'),
        ({"testFile": "s3a://bucket/test.csv"}, "testFile: is a URL"),
        ({"sourceCol": "churn"}, "sourceCol: is the label"),
        ({"sourceCol": "x", "featuresCols": ["x"]}, "cannot be an input"),
        ({"source": "region"}, "set sourceCol instead"),
        ({"thresholds": [0, 0]}, "thresholds: expected positive numbers"),
        ({"numNodes": 3}, "3 nodes need as many task slots, and Spark has 2"),
    ],
)
def test_a_mistake_is_refused_before_any_job(spark, new, given, message):
    spark.sparkContext.setJobGroup(message, "a mistake")
    with pytest.raises(GarrisonError, match=message):
        GarrisonClassifier(**{"labelCol": "churn", **given}).fit(new)
    assert spark.sparkContext.statusTracker().getJobIdsForGroup(message) == []


@pytest.mark.parametrize("cached", [False, True])
def test_no_output_replaces_a_file_of_the_table(spark, tmp_path, cached):
    file = tmp_path / "gym members 100%.csv"
    shutil.copy(HOME / "examples/tables/members.csv", file)
    table = spark.read.csv(str(file), header=True)
    estimator = GarrisonClassifier(labelCol="renewed", predictions=file)
    with pytest.raises(GarrisonError, match="this command reads that file"):
        estimator.fit(table.cache() if cached else table)
    assert file.read_bytes() == (HOME / "examples/tables/members.csv").read_bytes()


def test_the_column_by_which_tuning_splits_is_no_input(spark):
    rows = spark.sql("SELECT 1 AS label, rand() AS CrossValidator_fb88dbe8c9d5_rand")
    with pytest.raises(GarrisonError, match="expected at least one column"):
        GarrisonClassifier().fit(rows)


@pytest.mark.parametrize("answer", ["if(id % 3 = 0, 'a', 'b')", "id % 3 + 5", "nullif(id % 3, 0)"])
def test_the_source_of_an_indexed_label_is_no_input(spark, answer):
    rows = spark.sql(f"SELECT {answer} AS answer FROM range(30)")
    indexer = StringIndexer(inputCol="answer", outputCol="label", handleInvalid="keep")
    with pytest.raises(GarrisonError, match="only the label and its source"):
        Pipeline(stages=[indexer, GarrisonClassifier()]).fit(rows)


def test_a_column_that_differs_from_an_indexed_label_in_one_row_stays(spark):
    rows = spark.sql("SELECT id % 2 AS answer, if(id = 29, NULL, id % 2) AS before FROM range(30)")
    indexer = StringIndexer(inputCol="answer", outputCol="label")
    with pytest.raises(GarrisonError, match="has 30 rows"):
        Pipeline(stages=[indexer, GarrisonClassifier()]).fit(rows)


def test_an_estimator_names_the_class_that_loads_a_model(saved):
    (stage,) = saved.glob("stages/1_*")
    with pytest.raises(GarrisonError, match="load it with GarrisonModel.load"):
        GarrisonClassifier.load(str(stage))


def test_fit_leaves_alone_the_properties_that_tuning_shares_among_threads(spark, new):
    context = spark.sparkContext._jsc.sc()
    own = context.getLocalProperties()
    shared = own.clone()
    # Adding or removing a tag would drop the repetition
    shared.setProperty("spark.job.tags", "other,other")
    context.setLocalProperties(shared)
    try:
        with pytest.raises(GarrisonError):
            GarrisonClassifier(labelCol="left").fit(new)
        assert context.getLocalProperties().getProperty("spark.job.tags") == "other,other"
    finally:
        context.setLocalProperties(own)


def test_spark_connect_is_refused_by_name():
    table = type("DataFrame", (), {"__module__": "pyspark.sql.connect.dataframe"})()
    with pytest.raises(GarrisonError, match="Spark Connect is not supported"):
        GarrisonRegressor().fit(table)


def test_an_estimator_is_saved_with_its_options(spark, tmp_path):
    GarrisonRegressor(f=2, numWorkers=9, max_step=5, keep_best=True).save(str(tmp_path / "e"))
    loaded = GarrisonRegressor.load(str(tmp_path / "e"))
    assert loaded.getOrDefault("f") == 2
    assert loaded.getOrDefault("options") == {"max_step": 5, "keep_best": True}


@pytest.mark.versioned
@pytest.mark.long
def test_a_new_application_loads_the_pipeline(saved, pipeline, new, tmp_path):
    program = f"""
import json
from pyspark.ml import PipelineModel
from pyspark.sql import SparkSession
spark = SparkSession.builder.master("local[1]").config(map={QUICK_JVM}).getOrCreate()
scored = PipelineModel.load({str(saved)!r}).transform(spark.sql({ROWS.format(3000, 13_000)!r}))
print(json.dumps([row.probability[1] for row in scored.head(20)]))
"""
    output = subprocess.check_output([sys.executable, "-c", program], cwd=tmp_path, text=True)
    expected = [row.probability[1] for row in pipeline.transform(new).head(20)]
    assert json.loads(output.splitlines()[-1]) == expected


@pytest.mark.long
def test_a_regression_on_vectors_stops_early_and_leaves_nothing(spark, tmp_path):
    rows = spark.sql(
        "SELECT a, b, 1000 + 30 * a - 20 * b AS label"
        " FROM (SELECT rand(1) AS a, rand(2) AS b FROM range(0, 2000, 1, 2))"
    )
    rows = VectorAssembler(inputCols=["a", "b"], outputCol="features").transform(rows)
    before = programs_below(os.getpid())
    estimator = GarrisonRegressor(
        numWorkers=3, numNodes=2, max_step=150, keep_best=True, checkpoint_dir=tmp_path / "run"
    )
    model = estimator.fit(rows)
    assert programs_below(os.getpid()) <= before
    assert spark.sparkContext._jsc.getPersistentRDDs().isEmpty()
    assert model.outcome.kept_step is not None
    assert any("may give other rows each time (rand)" in warning for warning in model.warnings)
    columns = json.loads((tmp_path / "run/schema.json").read_text())["columns"]
    assert [column["name"] for column in columns] == ["a", "b"]
    scored = model.transform(rows)
    assert scored.columns == [*rows.columns, "prediction"]
    assert RegressionEvaluator(metricName="r2").evaluate(scored) > 0.99
    odd = spark.createDataFrame(
        [(None,), (Vectors.sparse(2, {0: 1}),)], rows.select("features").schema
    )
    # The mean, and the value at (1, 0); the labels' deviation is 10
    assert [row.prediction for row in model.transform(odd).collect()] == pytest.approx(
        [1005, 1030], abs=1.5
    )
    short = spark.createDataFrame([(Vectors.dense(1),)], ["features"])
    with pytest.raises(Exception, match="expected vectors of 2 elements, got one of 1"):
        model.transform(short).collect()


@pytest.mark.long
def test_the_guide_gives_a_model_that_beats_a_constant_answer(spark, tmp_path):
    page = (HOME / "docs/spark.md").read_text()
    source, by_source = re.findall("```python\n(.*?)```", page, re.DOTALL)
    names = {}
    exec(source.replace('"renewals"', repr(str(tmp_path / "renewals"))), names)
    assert names["model"].outcome.verdict == "passed"
    assert names["model"].outcome.step == 1400
    assert (tmp_path / "renewals/spark.json").exists()
    exec(by_source, names)
    assert sorted(names["model"].suspects) == ["Brook", "Elmham"]


@pytest.mark.versioned
@pytest.mark.long
def test_a_search_fits_in_parallel_and_a_run_resumes(spark, tmp_path):
    # Classes 1, 2 and 3, of which the first row's comes last
    rows = spark.sql(
        "SELECT cos(id) AS x, int(round(cos(id))) + 2 AS label FROM range(0, 900, 1, 2)"
    )
    estimator = GarrisonClassifier(numWorkers=3)
    options = [{"until_step": 1, "lr": 1e-6}, {"until_step": 200}]
    search = TrainValidationSplit(
        estimator=estimator,
        estimatorParamMaps=[{estimator.options: one} for one in options],
        evaluator=MulticlassClassificationEvaluator(metricName="logLoss"),
        parallelism=2,
        seed=1,
    ).fit(rows)
    assert search.validationMetrics[1] < 0.5 < search.validationMetrics[0]
    assert search.bestModel.classes == ["0", "1", "2", "3"]
    assert search.bestModel.transform(rows).head().prediction == 3

    estimator.setParams(max_step=20, checkpoint_dir=tmp_path)
    assert estimator.fit(rows).outcome.step == 20
    assert estimator.fit(rows.repartition(5)).outcome.step == 40

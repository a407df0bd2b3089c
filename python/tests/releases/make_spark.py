"""make_spark.py FOLDER: run it with a release's package, to store a Spark model and its answers."""

import json
import sys
import tempfile
from pathlib import Path

from garrison.spark import GarrisonClassifier

sys.path.append(str(Path(__file__).resolve().parents[1]))
from spark_support import STORED_ROWS, local_session

folder = Path(sys.argv[1]).absolute()
with tempfile.TemporaryDirectory() as scratch:
    for spark in local_session(scratch):
        estimator = GarrisonClassifier(labelCol="churn", model="logistic", max_step=20)
        model = estimator.fit(spark.sql(STORED_ROWS.format(0, 400)))
        model.save(str(folder / "spark-model"))
        rows = model.transform(spark.sql(STORED_ROWS.format(400, 420))).collect()
        answers = [[row.predictedLabel, row.probability[1]] for row in rows]
        (folder / "spark-model.predicted").write_text(json.dumps(answers) + "\n")

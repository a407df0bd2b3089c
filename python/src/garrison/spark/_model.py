# mypy: allow-subclassing-any
"""A fitted model, and how it is saved. Its Java class does the work."""

import tempfile
from pathlib import Path
from typing import Any

from pyspark.ml import Model
from pyspark.ml.util import (
    DefaultParamsReader,
    DefaultParamsWriter,
    MLReadable,
    MLReader,
    MLWritable,
    MLWriter,
)
from pyspark.sql import DataFrame, SparkSession

from garrison._simulations.outcome import Outcome, read_outcome
from garrison.spark import _jvm
from garrison.spark._params import ClassOutputs, HasAccept


class GarrisonModel(Model, ClassOutputs, HasAccept, MLReadable, MLWritable):
    """What `fit` returns. `transform` adds its answers to a table, on the executors.

    It first reads the table once, and refuses a column that is in another unit than in training.
    `setAccept` lets such columns pass.

    `save` and `load` take any of Spark's file systems. A saved model is a run's folder, which
    `garrison predict` takes too.
    """

    def __init__(self, java: Any) -> None:
        super().__init__()
        self._java = java
        self._resetUid(java.uid())

    @property
    def classes(self) -> list[str]:
        """The classes in the order of the probabilities; none for a regression."""
        return list(self._java.classes())

    @property
    def suspects(self) -> list[str]:
        """With `sourceCol` the sources that look faulty, or else such workers."""
        return list(self._java.suspects())

    @property
    def sources(self) -> DataFrame:
        """The ranking of the sources, the most suspicious first; empty without `sourceCol`."""
        session = SparkSession.active()
        return DataFrame(self._java.sources(session._jsparkSession), session)

    @property
    def warnings(self) -> list[str]:
        """The warnings about the table, and then those about the run."""
        return list(self._java.warnings())

    @property
    def report(self) -> str:
        """The run's report, as a page of HTML that needs no other file."""
        with _jvm.refusals():
            return str(self._java.report())

    @property
    def outcome(self) -> Outcome:
        """All that the run concluded, such as its scores on the held-out rows."""
        with tempfile.TemporaryDirectory() as folder:
            file = Path(folder, "outcome.json")
            file.write_text(self._java.outcome(), encoding="utf-8")
            return read_outcome(file)

    def _transform(self, dataset: DataFrame) -> DataFrame:
        _jvm.refuse_connect(dataset)
        session = dataset.sparkSession
        _jvm.java_class(session, "GarrisonModel")
        with _jvm.refusals():
            # Python's copies of this model share the Java object
            java = self._java.copy(session.sparkContext._jvm.org.apache.spark.ml.param.ParamMap())
            names = {
                known.name: self.getOrDefault(known)
                for known in self.params
                if self.isDefined(known)
            }
            names.setdefault("thresholds", [])
            names.setdefault("accept", [])
            _jvm.copy_params(session, self, java, **names)
            return DataFrame(java.transform(dataset._jdf), session)

    def write(self) -> MLWriter:
        return _Writer(self)

    @classmethod
    def read(cls) -> MLReader:
        return _Reader()


class _Writer(MLWriter):
    """Names the Python class, which a pipeline then imports, and which brings the jar."""

    def __init__(self, model: GarrisonModel) -> None:
        super().__init__()
        self._model = model

    def saveImpl(self, path: str) -> None:
        DefaultParamsWriter.saveMetadata(self._model, path, self.sc)
        self._model._java.saveRun(path, self.sc._jsc.sc())


class _Reader(MLReader):
    def load(self, path: str) -> GarrisonModel:
        session = self.sparkSession
        reader = _jvm.java_class(session, "GarrisonModel").read()
        with _jvm.refusals():
            model = GarrisonModel(reader.session(session._jsparkSession).load(path))
        DefaultParamsReader.getAndSetParams(model, DefaultParamsReader.loadMetadata(path, self.sc))
        return model

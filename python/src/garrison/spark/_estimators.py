# mypy: allow-subclassing-any
"""The two estimators. Their Java classes do the work."""

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any, Self

from pyspark.ml import Estimator
from pyspark.ml.param import TypeConverters
from pyspark.ml.param.shared import HasFeaturesCol, HasLabelCol, HasSeed
from pyspark.ml.util import DefaultParamsReadable, DefaultParamsWritable

from garrison._errors import GarrisonError
from garrison.spark import _jvm
from garrison.spark._model import GarrisonModel
from garrison.spark._params import (
    ClassOutputs,
    HasAccept,
    Outputs,
    merged,
    param,
    to_options,
    words,
)

if TYPE_CHECKING:
    from pyspark.sql import DataFrame


class _Estimator(
    Estimator,
    HasFeaturesCol,
    HasLabelCol,
    HasSeed,
    HasAccept,
    Outputs,
    DefaultParamsReadable,
    DefaultParamsWritable,
):
    _JAVA: str

    featuresCols = param("featuresCols", "the columns of inputs", TypeConverters.toListString)
    sourceCol = param("sourceCol", "the column of the rows' sources", TypeConverters.toString)
    numWorkers = param("numWorkers", "the number of workers", TypeConverters.toInt)
    f = param("f", "the number of Byzantine workers to tolerate", TypeConverters.toInt)
    numNodes = param(
        "numNodes", "the tasks that run them; 0: one per executor", TypeConverters.toInt
    )
    testFile = param("testFile", "a table of test rows on the driver", TypeConverters.toString)
    badFiles = param("badFiles", "refuse, drop or ignore", TypeConverters.toString)
    options = param("options", "further options of the run, by name", to_options)

    def __init__(self, given: dict[str, Any]) -> None:
        super().__init__()
        self._setDefault(numWorkers=7, f=1, numNodes=0, seed=0, badFiles="refuse", options={})
        self.setParams(**given)

    def setParams(self, **given: Any) -> Self:
        """Sets parameters and options by the constructor's keywords."""
        given = {name: value for name, value in given.items() if value is not None}
        further = {name: given.pop(name) for name in list(given) if not self.hasParam(name)}
        for name in further:
            if name != name.lower():
                raise GarrisonError(
                    f"{name}: neither an option of a run, like max_step, nor one of the parameters"
                    f" {', '.join(known.name for known in self.params)}"
                )
        if further:
            given["options"] = {**given.get("options", self.getOrDefault("options")), **further}
        self._set(**given)
        return self

    def copy(self, extra: dict[Any, Any] | None = None) -> Self:
        """Copies the estimator. `options` in `extra`, such as a grid's, add to its own."""
        copied: Self = super().copy(extra)
        if extra and self.options in extra:
            copied._set(options=merged(self.getOrDefault("options"), extra[self.options]))
        return copied

    @classmethod
    def load(cls, path: str) -> Self:
        """Loads a saved estimator. A fitted model needs `GarrisonModel.load`."""
        reader = cls.read()
        if reader.loadMetadata(path, reader.sc)["class"].endswith(".GarrisonModel"):
            raise GarrisonError(f"{path}: is a fitted model; load it with GarrisonModel.load")
        loaded: Self = reader.load(path)
        # Estimators that were saved up to 0.10.0 have warn, at least as their default
        loaded._setDefault(badFiles="refuse")
        if loaded.getOrDefault("badFiles") == "warn":
            loaded._set(badFiles="refuse")
        return loaded

    def setLabelCol(self, value: str) -> Self:
        return self.setParams(labelCol=value)

    def setFeaturesCol(self, value: str) -> Self:
        return self.setParams(featuresCol=value)

    def setFeaturesCols(self, value: Sequence[str]) -> Self:
        return self.setParams(featuresCols=value)

    def setSourceCol(self, value: str) -> Self:
        return self.setParams(sourceCol=value)

    def setSeed(self, value: int) -> Self:
        return self.setParams(seed=value)

    def _fit(self, dataset: DataFrame) -> GarrisonModel:
        _jvm.refuse_connect(dataset)
        session = dataset.sparkSession
        java = _jvm.java_class(session, self._JAVA)(self.uid)
        with _jvm.refusals():
            _jvm.copy_params(session, self, java, options=words(self.getOrDefault("options")))
            try:
                with _jvm.cancelled_by_ctrl_c(java.cancel):
                    fitted = java.fit(dataset._jdf)
            except BaseException:
                # After an exception in this thread, Java's would go on
                java.cancel()
                raise
        model: GarrisonModel = self._copyValues(GarrisonModel(fitted))
        return model


class GarrisonClassifier(_Estimator, ClassOutputs):
    """Trains a classifier under the recommended defence. `fit` returns a `GarrisonModel`.

    Args:
        labelCol: The column to predict, of whole numbers, strings or booleans; default `label`.
        featuresCol: The one column of inputs, usually of vectors.
        featuresCols: The columns of inputs. Without either argument, they are the vectors in
            `features`, or else all columns but the label.
        sourceCol: The column that says who supplied each row. Each source then stays with one
            worker, so that `f` covers bad sources, and they decide the next two defaults.
        numWorkers: The number of workers, each with a shard of the rows; default 7.
        f: The number of Byzantine workers to tolerate; default 1.
        numNodes: The number of tasks that run the workers; default one per executor.
        seed: The seed of every random choice; default 0.
        others: `testFile`, `badFiles`, `accept`, `thresholds`, the names of the model's columns,
            and any
            option of `garrison train`, like `max_step=500`. The parameter `options` has these as
            a dict.
    """

    _JAVA = "GarrisonClassifier"

    def __init__(
        self,
        *,
        labelCol: str | None = None,
        featuresCol: str | None = None,
        featuresCols: Sequence[str] | None = None,
        sourceCol: str | None = None,
        numWorkers: int | None = None,
        f: int | None = None,
        numNodes: int | None = None,
        seed: int | None = None,
        **others: Any,
    ) -> None:
        inputs = {"labelCol": labelCol, "featuresCol": featuresCol, "featuresCols": featuresCols}
        run = {"numWorkers": numWorkers, "f": f, "numNodes": numNodes, "seed": seed}
        super().__init__({**inputs, "sourceCol": sourceCol, **run, **others})


class GarrisonRegressor(_Estimator):
    """Trains a regression. It takes the arguments of `GarrisonClassifier`, with numeric labels."""

    _JAVA = "GarrisonRegressor"

    def __init__(
        self,
        *,
        labelCol: str | None = None,
        featuresCol: str | None = None,
        featuresCols: Sequence[str] | None = None,
        sourceCol: str | None = None,
        numWorkers: int | None = None,
        f: int | None = None,
        numNodes: int | None = None,
        seed: int | None = None,
        **others: Any,
    ) -> None:
        inputs = {"labelCol": labelCol, "featuresCol": featuresCol, "featuresCols": featuresCols}
        run = {"numWorkers": numWorkers, "f": f, "numNodes": numNodes, "seed": seed}
        super().__init__({**inputs, "sourceCol": sourceCol, **run, **others})

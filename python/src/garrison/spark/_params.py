# mypy: allow-subclassing-any
"""The parameters that Spark ML has no mixin for, and a run's options as a command line."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Self

from pyspark.ml.param import Param, Params, TypeConverters
from pyspark.ml.param.shared import (
    HasPredictionCol,
    HasProbabilityCol,
    HasRawPredictionCol,
    HasThresholds,
)

from garrison._errors import GarrisonError

_WITH_COMMAS = "byzantine_ids", "local_attack_ids", "trusted_workers"
_SYNONYMS = {"lr": "learning_rate"} | dict.fromkeys(
    ("max_steps", "until_step", "max_epoch", "epochs"), "max_step"
)


def param(name: str, text: str, converter: Any) -> Any:
    return Param(Params._dummy(), name, text, typeConverter=converter)


def words(options: Mapping[str, Any]) -> list[str]:
    """True gives a flag, None and False give nothing, and a list gives several values."""
    line = []
    for name, value in options.items():
        flag = "--" + name.lstrip("-").replace("_", "-")
        if callable(value):
            raise GarrisonError(f"{name}: Python functions do not run on Spark; name a plugin")
        if value is True:
            line.append(flag)
        elif isinstance(value, Mapping):
            line += [flag, *(f"{key}:{part}" for key, part in value.items())]
        elif isinstance(value, Iterable) and not isinstance(value, str):
            parts = [str(part) for part in value]
            line += [flag, *([",".join(parts)] if name in _WITH_COMMAS else parts)]
        elif value is not None and value is not False:
            line += [flag, str(value)]
    return line


def merged(own: Mapping[str, Any], cell: Mapping[str, Any]) -> dict[str, Any]:
    """Returns an estimator's options that a grid's cell does not replace, and then the cell's."""

    def setting(name: str) -> str:
        plain = name.lstrip("-").replace("-", "_")
        return _SYNONYMS.get(plain, plain)

    # The arguments of a plugin go with it
    replaced = {setting(name) + ending for name in cell for ending in ("", "_args")}
    return {**{name: own[name] for name in own if setting(name) not in replaced}, **cell}


def to_options(value: Any) -> dict[str, Any]:
    """As JSON can hold them, for a saved estimator."""
    if not isinstance(value, Mapping):
        raise TypeError(f"expected a dict of options, like {{'max_step': 500}}, got {value!r}")
    words(value)
    return {name: _plain(part) for name, part in value.items()}


def _plain(value: Any) -> Any:
    if value is None or isinstance(value, str | int | float):
        return value
    if isinstance(value, Mapping):
        return {str(key): _plain(part) for key, part in value.items()}
    return [_plain(part) for part in value] if isinstance(value, Iterable) else str(value)


class HasAccept(Params):
    accept = param("accept", "doubtful columns that are right", TypeConverters.toListString)

    def setAccept(self, value: Sequence[str]) -> Self:
        """Names the columns that are right, although they look like a key or another unit."""
        self._set(accept=value)
        return self


class Outputs(HasPredictionCol):
    def setPredictionCol(self, value: str) -> Self:
        self._set(predictionCol=value)
        return self


class ClassOutputs(Outputs, HasProbabilityCol, HasRawPredictionCol, HasThresholds):
    predictedLabelCol = param(
        "predictedLabelCol",
        "the column of the predicted class, if the labels are no numbers",
        TypeConverters.toString,
    )

    def __init__(self) -> None:
        super().__init__()
        self._setDefault(predictedLabelCol="predictedLabel")

    def setThresholds(self, value: Sequence[float]) -> Self:
        self._set(thresholds=value)
        return self

    def setProbabilityCol(self, value: str) -> Self:
        self._set(probabilityCol=value)
        return self

    def setRawPredictionCol(self, value: str) -> Self:
        self._set(rawPredictionCol=value)
        return self

    def setPredictedLabelCol(self, value: str) -> Self:
        self._set(predictedLabelCol=value)
        return self

"""What a member has from a run: the latest model and the site's own scores of it."""

import json
import logging
import struct
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, nullcontext
from typing import Any

import numpy as np

from garrison._errors import GarrisonError
from garrison._sites.model.layout import Tensors
from garrison._sites.network.downloads import Model
from garrison._sites.round import Trained
from garrison._sites.scores import Evaluate, Scores, read_scores
from garrison._sites.storage.files import write_private
from garrison._sites.storage.home import Home
from garrison._sites.storage.origin import REMEDY
from garrison._sites.task import Task

LOG = logging.getLogger("garrison")


class Results:
    """Outlasts connections."""

    def __init__(self, home: Home, evaluate: Evaluate | None, dtype: np.dtype[Any]) -> None:
        self._home, self._evaluate, self._dtype = home, evaluate, dtype
        self._latest: tuple[Task, Model] | None = None
        self._tensors: Tensors | None = None
        self._run, self._step = "", 0
        self._is_scored = False
        self.validate: Evaluate | None = None
        self.scores: Scores = {}
        self.trained: Trained | None = None
        self.around_evaluate: Callable[[], AbstractContextManager[None]] = nullcontext

    def receive(self, task: Task, step: int, model: Model) -> None:
        self._is_scored &= (task.run, step) == (self._run, self._step)
        self._latest, self._run, self._step, self._tensors = (task, model), task.run, step, None

    def has_any_model(self) -> bool:
        return self._latest is not None

    def origin(self) -> tuple[Task, int]:
        """The task and the step of the latest model, once there is one."""
        assert self._latest
        return self._latest[0], self._step

    def tensors(self) -> Tensors:
        """The same arrays until the next model arrives."""
        if self._tensors is None:
            self._tensors = self.copy()
        return self._tensors

    def copy(self) -> Tensors:
        if self._latest is None:
            return {}
        task, model = self._latest
        return task.layout.tensors(*(part.copy().astype(self._dtype, copy=False) for part in model))

    def score(self) -> Scores:
        if self._evaluate is not None:
            with self.around_evaluate():
                self.scores = read_scores(self._evaluate(self.copy()))
            self._is_scored = True
            shown = " ".join(f"{name}={value:.6g}" for name, value in self.scores.items())
            LOG.info("this site's scores at step %d: %s", self._step, shown)
        return self.scores

    def validation_loss(self) -> float | None:
        """None if there are no scores at all, as after a Flower client's error."""
        assert self.validate
        with self.around_evaluate():
            scores = read_scores(self.validate(self.copy()))
        if scores and "loss" not in scores:
            raise GarrisonError('validate: expected a loss, or scores with one named "loss"')
        return scores.get("loss")

    def score_unless_done(self) -> None:
        if not self._is_scored:
            self.score()

    def save(self) -> bool:
        """Writes the latest model to the home. A failure must not cost the member that model."""
        metadata = {"format": "pt", "garrison.site-run": self._run, "step": str(self._step)}
        try:
            write_private(file := self._home.model_file(), _safetensors(self.copy(), metadata))
        except OSError as error:
            LOG.error(
                "%s: %s; the model is only in Site.tensors, and any in the home is older; %s",
                self._home.path,
                error.strerror,
                REMEDY,
            )
            return False
        self._home.log.add(self._run, "model", step=self._step, text=file.name)
        LOG.info("the final model is in %s", file)
        return True


def _safetensors(tensors: Tensors, metadata: dict[str, str]) -> Iterator[bytes | memoryview]:
    """The file in parts. Some versions of the library would copy all the tensors first."""
    header: dict[str, Any] = {"__metadata__": metadata}
    end = 0
    for name, tensor in tensors.items():
        start, end = end, end + 4 * tensor.size
        header[name] = {"dtype": "F32", "shape": tensor.shape, "data_offsets": [start, end]}
    text = json.dumps(header).encode()
    text += b" " * (-len(text) % 8)
    yield struct.pack("<Q", len(text)) + text
    for tensor in tensors.values():
        yield tensor.astype("<f4", copy=False).ravel().data

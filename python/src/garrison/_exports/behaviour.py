"""What an export needs beyond its tensors, so that `pipeline` gives the model's answers."""

import copy
import json
import logging
import shutil
import sys
import tempfile
from pathlib import Path
from typing import Any

import torch

from garrison._exports import answers, companions
from garrison._exports.existing_files import ExistingFiles
from garrison._exports.loaders import LoadFailed, isolated

LOG = logging.getLogger("garrison")
_INPUTS = "input_ids", "pixel_values", "input_features", "input_values"
_WITHOUT_EFFECT = "architectures", "dtype", "transformers_version", "use_cache"
_SET_BY_SOME_LOADERS = "output_attentions", "output_hidden_states"
_TOKENIZER = "tokenizer.json", "tokenizer_config.json", "vocab.txt", "vocab.json"


class Behaviour:
    """Of a model of Transformers. Without `processors`, `existing` ones or its origin's serve."""

    def __init__(self, model: Any, processors: list[Any], existing: ExistingFiles | None) -> None:
        self._model, self._given = model, answers.parts_of(processors)
        self._origin = companions.origin(model)
        self._found = companions.files_in(self._origin)
        self._is_guessed = not processors
        self._parts: dict[str, Any] = {}
        self._processing = companions.saved_files(processors) if processors else self._found
        self._has_other_processor = self._processing != self._found
        self._own_parts: list[str] = []
        """The parts that the export's folder keeps, and that differ from the origin's."""
        generation = companions.generation_settings(model)
        if existing:
            given = self._processing if processors else None
            self._processing = existing.choose_processor(given, self._found)
            if existing.kept and self._processing != self._found:
                self._compare_kept_parts(existing.folder)
            if generation:
                is_default = self._has_default_generation(ignored=_SET_BY_SOME_LOADERS)
                generation = existing.choose_generation(generation, is_default)
        self._keeps_generation = bool(existing and companions.GENERATION in existing.kept)
        self.files = self._processing | generation
        """By their paths in the export."""
        if not self._processing and model.main_input_name in _INPUTS:
            LOG.warning(
                "the export will have no tokenizer or processor, and pipeline may then use an empty"
                " one; give yours as processor=..."
            )

    def differs_from_origin(self, config: Any) -> bool:
        """Whether the model's own folder lacks a setting. `config` is the export's."""
        if self._origin is None or self._has_other_processor or self._own_parts:
            return True
        if companions.GENERATION in self.files and not self._has_default_generation():
            return True
        try:
            with isolated():
                return _settings(config) != _settings(type(config).from_pretrained(self._origin))
        except LoadFailed:
            return True

    def _has_default_generation(self, ignored: tuple[str, ...] = ()) -> bool:
        """Returns whether the model still has the generation settings that it was made with."""
        own, config = self._model.generation_config, self._model.config
        try:
            with isolated():
                if self._origin and (self._origin / companions.GENERATION).exists():
                    default = type(own).from_pretrained(self._origin)
                else:
                    stored = type(config).from_pretrained(self._origin) if self._origin else config
                    default = sys.modules["transformers"].GenerationConfig.from_model_config(stored)
                blanks = dict.fromkeys(ignored)
                return _settings(own) | blanks == _settings(default) | blanks
        except LoadFailed:
            return False

    def _compare_kept_parts(self, folder: Path) -> None:
        """Warns of kept parts that differ from the origin's, as they may be another model's."""
        if not (self._origin and self._found):
            return
        with tempfile.TemporaryDirectory() as scratch:
            companions.write(self._processing, chosen := Path(scratch))
            # Some loaders take the part's class from the model's configuration.
            if (config := self._origin / "config.json").exists():
                shutil.copy(config, chosen)
            names = self._guessed_parts()
            self._own_parts = [n for n in names if not _load_alike(n, chosen, self._origin)]
        for name in self._own_parts:
            LOG.warning(
                "%s keeps its own %s, which differs from that of %s; to replace it, give"
                " processor=...",
                folder,
                name.replace("_", " "),
                self._model.name_or_path,
            )

    def verify(self, own: Any, loaded: Any, is_whole: bool) -> None:
        """Warns if `loaded` does not behave as `own` does. An adapter alone has no settings."""
        try:
            if not self.answers_alike(own, loaded):
                LOG.warning(
                    "the export has the model's tensors, but gives other outputs; the model has"
                    " something that from_pretrained does not restore, such as a changed layer,"
                    " hook or setting, so build it as you did and use garrison.torch.set_tensors"
                )
        except LoadFailed as error:
            LOG.warning("the export's outputs are not compared, since a trial failed (%s)", error)
        if companions.GENERATION in self.files and is_whole:
            ours, theirs = (
                _settings(self._model.generation_config),
                _settings(loaded.generation_config),
            )
            if self._keeps_generation and ours != theirs:
                LOG.warning(
                    "the export's folder keeps its own %s, which differs from the model's"
                    " settings; delete it first to export those",
                    companions.GENERATION,
                )
            elif lost := sorted(key for key in ours if ours[key] != theirs.get(key)):
                LOG.warning("the export does not restore the generation's %s", ", ".join(lost))

    def answers_alike(self, own: Any, loaded: Any) -> bool:
        """Raises LoadFailed if the model itself does not take the made-up input."""
        inputs = answers.made_up_inputs(self._model, self._parts)
        expected = answers.answer(own, inputs)
        try:
            return answers.agree(expected, answers.answer(loaded, inputs), own)
        except LoadFailed:
            return False

    def load_parts(self, folder: Path) -> None:
        """Loads the processor's parts as `pipeline` will, and warns of those that it would miss."""
        for name in self._given or self._guessed_parts():
            kind = name.replace("_", " ")
            try:
                part = answers.load_part(name, folder)
                if name in self._given and not _prepare_alike(name, self._given[name], part):
                    raise LoadFailed("it prepares an input differently")
                self._parts[name] = part
            except LoadFailed as error:
                LOG.warning("the export does not restore the %s (%s); use your own", kind, error)
        is_of_origin = self._is_guessed and self._found and "tokenizer" not in self._own_parts
        if is_of_origin and "tokenizer" in self._parts and self._was_resized():
            LOG.warning(
                "the export's tokenizer is from %s, but the model has another vocabulary by now;"
                " give yours as processor=...",
                self._model.name_or_path,
            )

    def _guessed_parts(self) -> list[str]:
        names = ["tokenizer"] if self._processing.keys() & _TOKENIZER else []
        if self._processing.keys() & {"preprocessor_config.json", "processor_config.json"}:
            hears = self._model.main_input_name in ("input_features", "input_values")
            names.append("feature_extractor" if hears else "image_processor")
        return names

    def _was_resized(self) -> bool:
        try:
            with isolated():
                stored = type(self._model.config).from_pretrained(self._origin)
        except LoadFailed:
            return False
        before, now = (one.get_text_config() for one in (stored, self._model.config))
        return getattr(before, "vocab_size", 0) != getattr(now, "vocab_size", 0)


def _load_alike(name: str, first: Path, second: Path) -> bool:
    try:
        return _prepare_alike(name, answers.load_part(name, first), answers.load_part(name, second))
    except LoadFailed:
        return False


def _prepare_alike(name: str, own: Any, loaded: Any) -> bool:
    ours, theirs = (answers.prepared(name, part) for part in (own, loaded))
    if name == "tokenizer" and own.get_vocab() != loaded.get_vocab():
        return False
    tensors = (key for key in ours if isinstance(ours[key], torch.Tensor))
    return all(key in theirs and _is_close(ours[key], theirs[key]) for key in tensors)


def _is_close(own: torch.Tensor, loaded: torch.Tensor) -> bool:
    # The loader may choose another library to resize an image, which moves a few of 256 levels
    allowed = 0.05 if own.is_floating_point() else 0
    return own.shape == loaded.shape and bool(torch.allclose(own, loaded.to(own), 0, allowed))


def _settings(config: Any) -> dict[str, Any]:
    stored = json.loads(copy.deepcopy(config).to_json_string())
    return {k: v for k, v in stored.items() if k not in _WITHOUT_EFFECT and not k.startswith("_")}

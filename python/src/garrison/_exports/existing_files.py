"""Tells the user's own files in an export's folder from those that an earlier export wrote.

The metadata of an export's weights record a hash of each part that the export wrote. A part that
has no such record, or has changed since, is the user's. So are weights without a record, and the
configuration beside them.
"""

import filecmp
import hashlib
import json
import re
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from safetensors import SafetensorError, safe_open

from garrison._errors import GarrisonError
from garrison._exports import companions
from garrison._sites.model.names import listed

Files = dict[str, bytes]
LABELS = "labels.json"
_KEY, _FORMAT = "garrison.export", 2
_WHOLE, _ADAPTER = "model.safetensors", "adapter_model.safetensors"
_CONFIG_OF = {
    _WHOLE: "config.json",
    _ADAPTER: "adapter_config.json",
    "base_model.safetensors": "config.json",
}
_WEIGHTS = re.compile(r"((adapter_|base_)?model|pytorch_model)(-\d+-of-\d+)?\.(safetensors|bin)")
_TOKENIZER, _PROCESSOR, _GENERATION = "tokenizer", "processor", "generation"
# These files add to a tokenizer, but do not make one.
_SUPPLEMENT = re.compile(
    r".*chat_template.*|(special_tokens_map|added_tokens|normalizer)\.json|dict\.txt"
)


class ExistingFiles:
    """The files that a folder has before an export."""

    def __init__(self, folder: Path, labels: Files) -> None:
        """`labels` holds the new export's file of labels, if it has one."""
        self.folder, self._labels = folder, labels
        self._files = companions.files_in(folder)
        if (file := folder / companions.GENERATION).is_file():
            self._files[file.name] = file.read_bytes()
        self._records = {
            part: (written, origin)
            for part, (written, origin) in _read_records(folder).items()
            if written == _hash(_select(self._files, part))
        }
        self.kept: Files = {}
        """The files that the export must leave untouched."""
        self._replaceable = _written_by_export(folder)
        for part in self._records:
            self._replaceable |= _select(self._files, part).keys()
        self.outdated: set[str] = (self._replaceable & {LABELS}) - labels.keys()
        """The files of an earlier export that would mix with their replacements."""

    def choose_processor(self, given: Files | None, of_origin: Files) -> Files:
        """Returns the given files, or else the folder's own, or else those of the model's origin.

        The tokenizer and the processor are each taken whole. What an earlier export wrote counts
        as the folder's own, unless that export's model came with another tokenizer or processor.
        """
        chosen = dict(given or {})
        for part in _TOKENIZER, _PROCESSOR:
            present, default = _select(self._files, part), _select(of_origin, part)
            is_of_other_model = part in self._records and self._records[part][1] != _hash(default)
            if given is not None:
                # The caller has asked for these in place of the folder's
                self._replaceable |= present.keys()
                self._replace(part, _select(given, part), default)
            elif not present or (is_of_other_model and default and default != present):
                self._replace(part, default, default)
                chosen |= default
            else:
                self.kept |= present
                chosen |= default | present if all(map(_SUPPLEMENT.fullmatch, present)) else present
        return chosen

    def choose_generation(self, of_model: Files, is_default: bool) -> Files:
        """Returns the user's file of generation settings if the model has only default ones."""
        present = _select(self._files, _GENERATION)
        if is_default and present and _GENERATION not in self._records:
            self.kept |= present
            return present
        self._replace(_GENERATION, of_model, {})
        return of_model

    def metadata(self) -> dict[str, str]:
        """Returns the records for the header of the export's weights."""
        record = {"format": _FORMAT, "parts": self._records, "labels": _hash(self._labels)}
        return {_KEY: json.dumps(record, sort_keys=True)}

    def refuse_losses(self, draft: Path, removed: set[str]) -> None:
        """Refuses a draft that would replace the user's files, or hide the user's model."""
        files = (file for file in draft.rglob("*") if file.is_file())
        new = {file.relative_to(draft).as_posix() for file in files}
        weights = {file.name for file in self.folder.iterdir() if _WEIGHTS.fullmatch(file.name)}
        lost = [
            name
            for name in sorted((new | removed | weights) - self._replaceable)
            if (self.folder / name).exists() and not self._is_recreated(name, draft)
        ]
        if lost:
            raise GarrisonError(
                f"{self.folder}: no export wrote its {listed(lost)}; name another folder, or move"
                " that away"
            )

    def _is_recreated(self, name: str, draft: Path) -> bool:
        """Returns whether the draft has the same file, or weights for this model's damaged ones."""
        file = self.folder / name
        if not (file.is_file() and (draft / name).is_file()):
            return False
        if name in _CONFIG_OF and _metadata(file) is None:
            return self._is_recreated(_CONFIG_OF[name], draft)
        return filecmp.cmp(file, draft / name, shallow=False)

    def _replace(self, part: str, files: Files, of_origin: Files) -> None:
        if files:
            if part in self._records:
                self.outdated |= _select(self._files, part).keys() - files.keys()
            self._records[part] = _hash(files), _hash(of_origin)


def is_export(folder: Path) -> bool:
    """Returns whether the folder's weights have an export's record."""
    return bool(_record(_weights_in(folder)))


def _weights_in(folder: Path) -> Path:
    return folder / (_ADAPTER if (folder / _ADAPTER).exists() else _WHOLE)


def _written_by_export(folder: Path) -> set[str]:
    """Returns the names of the weights, configurations and labels that an export wrote."""
    names = set()
    for weights, config in _CONFIG_OF.items():
        if _record(folder / weights):
            names |= {weights, config}
    if (record := _record(_weights_in(folder))) and (file := folder / LABELS).is_file():
        present = _hash({LABELS: file.read_bytes()})
        # Format 1 has no hash of the labels, and its exports always wrote or removed them
        if record.get("labels", present) == present:
            names.add(LABELS)
    return names


def _select(files: Files, part: str) -> Files:
    return {name: contents for name, contents in files.items() if _part_of(name) == part}


def _part_of(name: str) -> str | None:
    if name == companions.GENERATION:
        return _GENERATION
    if not companions.is_usual(name):
        return None
    return _PROCESSOR if name.endswith("processor_config.json") else _TOKENIZER


def _hash(files: Mapping[str, bytes]) -> str:
    hashes = {name: hashlib.sha256(contents).hexdigest() for name, contents in files.items()}
    return hashlib.sha256(json.dumps(hashes, sort_keys=True).encode()).hexdigest()


def _read_records(folder: Path) -> dict[str, tuple[str, str]]:
    """Returns each written part's hash, with the hash of that part in the model's origin."""
    try:
        parts = dict(_record(_weights_in(folder))["parts"])
        return {part: (written, origin) for part, (written, origin) in parts.items()}
    except LookupError, TypeError, ValueError:
        # Without a readable record, all files count as the user's, so nothing is lost.
        return {}


def _record(weights: Path) -> dict[str, Any]:
    """Returns an export's record, which is empty unless the file has one of a known format."""
    try:
        record = dict(json.loads((_metadata(weights) or {})[_KEY]))
        return record if record["format"] in range(1, _FORMAT + 1) else {}
    except LookupError, TypeError, ValueError:
        return {}


def _metadata(weights: Path) -> dict[str, str] | None:
    """Returns None for a missing or damaged file."""
    try:
        with safe_open(weights, "np") as file:
            return file.metadata() or {}
    except OSError, SafetensorError:
        return None

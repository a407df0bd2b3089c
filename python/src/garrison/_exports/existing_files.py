"""Tells the user's own files in an export's folder from those that an earlier export wrote.

The metadata of an export's weights record a hash of each part that the export wrote. A part that
has no such record, or has changed since, is the user's.
"""

import hashlib
import json
import re
from collections.abc import Mapping
from pathlib import Path

from safetensors import SafetensorError, safe_open

from garrison._exports import companions

Files = dict[str, bytes]
_KEY, _FORMAT = "garrison.export", 1
_TOKENIZER, _PROCESSOR, _GENERATION = "tokenizer", "processor", "generation"
# These files add to a tokenizer, but do not make one.
_SUPPLEMENT = re.compile(
    r".*chat_template.*|(special_tokens_map|added_tokens|normalizer)\.json|dict\.txt"
)


class ExistingFiles:
    """The tokenizer, processor and generation settings that a folder has before an export."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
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
        self.outdated: set[str] = set()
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
        record = {"format": _FORMAT, "parts": self._records}
        return {_KEY: json.dumps(record, sort_keys=True)} if self._records else {}

    def _replace(self, part: str, files: Files, of_origin: Files) -> None:
        if files:
            if part in self._records:
                self.outdated |= _select(self._files, part).keys() - files.keys()
            self._records[part] = _hash(files), _hash(of_origin)


def is_export(folder: Path) -> bool:
    """Returns whether the folder's weights have an export's record."""
    return bool(_read_records(folder))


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
    adapter = folder / "adapter_model.safetensors"
    try:
        with safe_open(adapter if adapter.exists() else folder / "model.safetensors", "np") as file:
            record = json.loads(file.metadata()[_KEY])
        parts = dict(record["parts"]) if record["format"] == _FORMAT else {}
        return {part: (written, origin) for part, (written, origin) in parts.items()}
    except (OSError, SafetensorError, LookupError, TypeError, ValueError):
        # Without a readable record, all files count as the user's, so nothing is lost.
        return {}

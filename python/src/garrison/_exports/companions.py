"""The files beside a model: its generation settings, and its tokenizer or processor.

They are data, and never code. Companions.java has the same patterns.
"""

import base64
import gzip
import logging
import re
import sys
import tempfile
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from garrison._errors import GarrisonError
from garrison._sites.model.names import listed

LOG = logging.getLogger("garrison")
GENERATION = "generation_config.json"

_DATA = re.compile(
    r"([\w-]+/)?\w[\w.-]*\.(json|txt|jinja|model|spm|codes|bpe|tiktoken|tokenizer)", re.ASCII
)
_OF_THE_MODEL = "config.json", "adapter_config.json", "model.safetensors.index.json", "labels.json"
# A model's folder may also hold logs, results and examples
_USUAL = re.compile(
    r"(tokenizer|(video_)?(pre)?processor)_config\.json"
    r"|(tokenizer|special_tokens_map|added_tokens|normalizer|tekken)\.json"
    r"|([a-z]+_)?vocab(-src|-tgt)?\.(json|txt)|(merges|dict)\.txt|bpe\.codes"
    r"|chat_template\.(json|jinja)|additional_chat_templates/.*\.jinja"
    r"|(tokenizer|spiece|spm|sentencepiece(\.bpe)?|tiktoken)\.model|.*\.(spm|tiktoken)"
)


def processors_of(given: Any) -> list[Any]:
    """The argument `processor` as a list."""
    several = [] if given is None else list(given) if isinstance(given, list | tuple) else [given]
    for one in several:
        if not hasattr(one, "save_pretrained") or hasattr(one, "state_dict"):
            raise GarrisonError(
                "processor: expected a tokenizer or processor of Transformers, or a list of them,"
                f" got {type(one).__name__}"
            )
    return several


def generation_settings(model: Any) -> dict[str, bytes]:
    if not (model.can_generate() and getattr(model, "generation_config", None)):
        return {}
    # Unlike save_pretrained, this also keeps settings that generate only warns about
    return {
        GENERATION: model.generation_config.to_json_string(keys_to_pop=["compile_config"]).encode()
    }


def saved_files(processors: list[Any]) -> dict[str, bytes]:
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        for processor in processors:
            processor.save_pretrained(name)
        paths = (file.relative_to(folder) for file in folder.rglob("*") if file.is_file())
        names = sorted(path.as_posix() for path in paths)
        if others := [name for name in names if not _is_data(name)]:
            LOG.warning(
                "the export holds no code, and only known kinds of data, so it will lack the"
                " processor's %s; copy that yourself",
                listed(others),
            )
        return {name: (folder / name).read_bytes() for name in names if _is_data(name)}


def origin(model: Any) -> Path | None:
    """The folder from which the model was loaded, also in the hub's cache. Nothing is fetched."""
    if not (name := model.name_or_path):
        return None
    if Path(name).is_dir():
        return Path(name)
    revision = getattr(model.config, "_commit_hash", None)
    try:
        config = sys.modules["transformers"].utils.cached_file(
            name, "config.json", revision=revision, local_files_only=True
        )
    except (OSError, ValueError):
        return None
    return Path(config).parent if config else None


def files_in(folder: Path | None) -> dict[str, bytes]:
    """Those of a tokenizer or processor."""
    if folder is None:
        return {}
    paths = [*folder.glob("*"), *folder.glob("additional_chat_templates/*")]
    names = sorted(path.relative_to(folder).as_posix() for path in paths if path.is_file())
    return {n: (folder / n).read_bytes() for n in names if is_usual(n)}


def is_usual(name: str) -> bool:
    """Returns whether Transformers gives this name to a file of a tokenizer or processor."""
    return _is_data(name) and bool(_USUAL.fullmatch(name))


def _is_data(name: str) -> bool:
    return bool(_DATA.fullmatch(name)) and name not in _OF_THE_MODEL


def write(files: Mapping[str, bytes], folder: Path) -> None:
    for name, contents in files.items():
        (folder / name).parent.mkdir(exist_ok=True)
        (folder / name).write_bytes(contents)


def packed(files: Mapping[str, bytes]) -> dict[str, str]:
    """As text for the initial file's metadata, whose size is limited."""
    return {
        name: base64.b64encode(gzip.compress(contents, 6, mtime=0)).decode()
        for name, contents in sorted(files.items())
    }

"""The header of a safetensors file."""

import json
from pathlib import Path


def sort_header(file: Path) -> None:
    """The library orders the metadata at random, and a run resumes only with the same bytes."""
    if file.is_file():
        with file.open("r+b") as stream:
            length = int.from_bytes(stream.read(8), "little")
            header = json.loads(stream.read(length))
            text = json.dumps(header, sort_keys=True, ensure_ascii=False, separators=(",", ":"))
            stream.seek(8)
            stream.write(text.encode().ljust(length))

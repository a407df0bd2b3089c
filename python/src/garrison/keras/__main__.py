"""Writes a Keras model as a SavedModel that Garrison trains."""

import argparse
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Any, get_args

import keras

from garrison import GarrisonError
from garrison.keras import export
from garrison.keras._task import Targets


def _load(file: Path) -> Any:
    if not file.exists():
        raise GarrisonError(f"{file}: no such file")
    try:
        return keras.saving.load_model(file.absolute())
    except Exception as error:  # Keras passes on whatever its readers and the layers raise
        reason = " ".join(str(error).split())[:200]
        raise GarrisonError(
            f"{file}: Keras cannot load it ({reason}); name a file of model.save, or, for layers"
            " of your own, call garrison.keras.export(model, folder) where they are defined"
        ) from error


def main(arguments: Sequence[str] | None = None) -> int:
    parser = argparse.ArgumentParser(prog="python -m garrison.keras", description=__doc__)
    parser.add_argument("model", type=Path, help="a .keras file")
    parser.add_argument("folder", help="where the SavedModel goes")
    parser.add_argument(
        "--raw-inputs",
        action=argparse.BooleanOptionalAction,
        help="whether the model scales its inputs itself; default: as its first layers suggest",
    )
    parser.add_argument("--targets", choices=get_args(Targets), help="what the loss takes")
    given = parser.parse_args(arguments)
    try:
        export(_load(given.model), given.folder, raw_inputs=given.raw_inputs, targets=given.targets)
    except GarrisonError as error:
        print(f"error: {error}", file=sys.stderr)
        return 2
    return 0


if __name__ == "__main__":
    sys.exit(main())

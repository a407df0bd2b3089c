"""python_api.py OLD NEW: fails if the package in the folder NEW breaks a program written for OLD."""

import sys
from typing import Any

import griffe


def load(folder: str) -> Any:
    return griffe.load(
        "garrison",
        search_paths=[folder],
        try_relative_path=False,
        allow_inspection=False,
        resolve_aliases=True,
        resolve_external=False,
    )


old, new = map(load, sys.argv[1:])
breaks = [
    f"{found.obj.path}: {found.explain()}"
    for found in griffe.find_breaking_changes(old, new)
    # Griffe takes the expression that a constructor assigns to an attribute for a constant
    if found.kind is not griffe.BreakageKind.ATTRIBUTE_CHANGED_VALUE
    or "instance-attribute" not in found.obj.labels
]
sys.exit("\n".join(breaks) or 0)

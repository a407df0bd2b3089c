"""python_api.py OLD NEW: fails if the package in the folder NEW breaks a program written for OLD."""

import sys
from typing import Any

import griffe

# A function and its parameter. Each has its step in the changelog.
CHANGED_DEFAULTS: set[tuple[str, str]] = set()


def load(folder: str) -> Any:
    return griffe.load(
        "garrison",
        search_paths=[folder],
        try_relative_path=False,
        allow_inspection=False,
        resolve_aliases=True,
        resolve_external=False,
    )


def is_harmless(found: Any) -> bool:
    if found.kind is griffe.BreakageKind.CLASS_REMOVED_BASE:
        # A base may move between private modules. What it hands down is compared all the same
        (base,) = found.old_value
        is_private: bool = base.canonical_path.startswith("garrison._")
        return is_private and str(base) in map(str, found.obj.bases)
    if found.kind is griffe.BreakageKind.PARAMETER_CHANGED_DEFAULT:
        return (found.obj.path, found.new_value.name) in CHANGED_DEFAULTS
    if found.obj.path == "garrison.__version__":
        return found.kind is griffe.BreakageKind.ATTRIBUTE_CHANGED_VALUE
    # Griffe takes the expression that a constructor assigns to an attribute for a constant
    return (
        found.kind is griffe.BreakageKind.ATTRIBUTE_CHANGED_VALUE
        and "instance-attribute" in found.obj.labels
    )


old, new = map(load, sys.argv[1:])
breaks = [
    f"{found.obj.path}: {found.explain()}"
    for found in griffe.find_breaking_changes(old, new)
    if not is_harmless(found)
]
sys.exit("\n".join(breaks) or 0)

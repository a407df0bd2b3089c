"""The site behind an adapter."""

import os
from collections.abc import Mapping
from typing import Any, TypedDict

from numpy.typing import DTypeLike

import garrison
from garrison._errors import GarrisonError

type PathName = str | os.PathLike[str]


class SiteOptions(TypedDict, total=False):
    """The arguments of `Site` that an adapter hands on."""

    examples: int
    max_wait: float
    send_scores: bool
    validate: bool
    stay: bool
    dtype: DTypeLike
    local_attack: str | None
    max_steps: int | None
    approve: bool | None
    evaluate_only: bool | None
    labels: list[str]
    require_final_model: bool
    save_options: Mapping[str, Any]


def open_site(
    invitation: PathName, home: PathName, model: Any, options: SiteOptions, **defaults: Any
) -> garrison.Site:
    if unknown := options.keys() - SiteOptions.__optional_keys__:
        known = ", ".join(sorted(SiteOptions.__optional_keys__))
        raise GarrisonError(f"{min(unknown)}: of Site's arguments, an adapter takes only {known}")
    defaults["require_final_model"] = not options.get("stay")
    return garrison.Site(invitation, home, model, **{**defaults, **options})

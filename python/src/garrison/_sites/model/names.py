"""Finds a site's names for the server's tensors, or explains why the two models differ."""

import math
import re
from collections.abc import Collection, Iterable, Mapping

from garrison._errors import GarrisonError

type Shapes = Mapping[str, tuple[int, ...]]

# DataParallel and Opacus wrap a whole model, and torch.compile any part of it
_WRAPPERS = re.compile(r"^((module|_module|_orig_mod)\.)+|(?<=\.)_orig_mod\.")
_OBSOLETE = re.compile(r"(^|\.)(position_ids|token_type_ids|masked_bias|inv_freq)$")
_MASK = re.compile(r"(^|\.)(attn|attention)\.bias$")
_SHOWN = 3


def unwrapped(name: str) -> str:
    return _WRAPPERS.sub("", name)


def is_obsolete(name: str, shape: tuple[int, ...]) -> bool:
    """Whether it is a constant that files on the hub hold, and Transformers no longer stores."""
    return bool(_OBSOLETE.search(name) or (_MASK.search(name) and len(shape) == 4))


def pair(theirs: Collection[str], ours: Collection[str], prefix: str = "") -> dict[str, str]:
    """Our name for each of theirs that has one. Either side may lack wrappers, and this prefix."""
    best = {name: name for name in theirs if name in ours}
    for start in "", prefix:
        there, here = ({unwrapped(n).removeprefix(start): n for n in s} for s in (theirs, ours))
        found = {name: here[key] for key, name in there.items() if key in here}
        if len(there) == len(theirs) and len(here) == len(ours) and len(found) > len(best):
            best = found
    return best


def in_layers(argument: str, layers: str | Iterable[str], names: Collection[str]) -> set[str]:
    """The tensors of these layers, as TensorRoles.java selects them."""
    chosen: set[str] = set()
    for layer in [layers] if isinstance(layers, str) else layers:
        if not isinstance(layer, str):
            raise GarrisonError(f"{argument}: expected layers' names, got {type(layer).__name__}")
        pattern = re.compile(".*".join(map(re.escape, layer.split("*"))) + "([./].*)?")
        found = {n for n in names if pattern.fullmatch(n) or pattern.fullmatch(unwrapped(n))}
        if not found:
            raise GarrisonError(
                f"{argument}: no tensor or layer is named {layer!r}; give names like"
                f" {listed(list(names)[-1:])}, with * for any text"
            )
        chosen |= found
    return chosen


def listed(names: Collection[str]) -> str:
    more = f" and {len(names) - _SHOWN} more" if len(names) > _SHOWN else ""
    return ", ".join(repr(name[:200]) for name in list(names)[:_SHOWN]) + more


def compare(ours: Shapes, theirs: Shapes, of_transformers: bool = False) -> None:
    """Raises GarrisonError with the differing names and their likely cause."""
    differing = [name for name in {**theirs, **ours} if ours.get(name) != theirs.get(name)]
    if not differing:
        return
    first = differing[0]
    here, there = (list(side[first]) if first in side else "missing" for side in (ours, theirs))
    parts = [f"tensor {first[:200]!r} is {here} at the site and {there} at the server"]
    missing = [name for name in differing if name not in ours]
    extra = [name for name in differing if name not in theirs]
    resized = [name for name in differing if name in ours and name in theirs]
    if len(differing) > 1:
        kinds = {"only at the server": missing, "only at the site": extra, "other shapes": resized}
        parts += [f"{kind}: {listed(names)}" for kind, names in kinds.items() if names]
    surplus = sum(math.prod(ours[n]) for n in extra) - sum(math.prod(theirs[n]) for n in missing)
    renamed = of_transformers and not (resized or surplus)
    raise GarrisonError("; ".join([*parts, _cause(missing, extra, resized, renamed)]))


def _cause(missing: list[str], extra: list[str], resized: list[str], renamed: bool) -> str:
    if resized and all("lora_" in name for name in resized):
        return "the LoRA ranks probably differ, so use the operator's LoraConfig"
    for side, longer, shorter in ("site", extra, missing), ("server", missing, extra):
        for prefix in (n.removesuffix(short) for short in shorter[:1] for n in longer):
            if {prefix + name for name in shorter} == set(longer):
                return f"the {side}'s names have the prefix {prefix[:200]!r}, so unwrap its model"
    if any("lora_" in name for name in missing + extra):
        return "the adapters probably differ, so apply the same LoraConfig at both ends"
    if renamed:
        return (
            "Transformers probably renames these tensors when it loads them, so have the server's"
            " file written with garrison.torch.save instead of save_pretrained"
        )
    if extra and not resized:
        cause = "the site probably has a new head or other layers"
    elif resized and not missing and not extra:
        cause = "the number of labels, the vocabulary or a width probably differs"
    else:
        cause = "the architectures probably differ"
    return (
        f"{cause}, so use the model that the server started from, or have the server's file"
        " written from this one with garrison.torch.save"
    )

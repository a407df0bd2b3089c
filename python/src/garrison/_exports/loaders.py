"""Loads an export as its user will: into a new model, whose new layers start at other values."""

import copy
import sys
import warnings
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

import torch

from garrison._sites.model.hugging_face import is_transformers

# One that no program is likely to have built its model with
_SEED = 0x6A09E667


class LoadFailed(Exception):
    """A loader runs the model's own code, which may raise anything. This has its first line."""


@contextmanager
def isolated() -> Iterator[None]:
    """Leaves the caller's random numbers alone, and hides the loaders' notices of new layers."""
    notices = sys.modules["transformers"].utils.logging
    with ExitStack() as stack, torch.random.fork_rng([]), torch.device("cpu"):
        stack.enter_context(warnings.catch_warnings(action="ignore"))
        stack.callback(notices.set_verbosity, notices.get_verbosity())
        notices.set_verbosity_error()
        if notices.is_progress_bar_enabled():
            stack.callback(notices.enable_progress_bar)
            notices.disable_progress_bar()
        torch.default_generator.manual_seed(_SEED)
        try:
            yield
        except Exception as error:
            raise LoadFailed(str(error).strip().partition("\n")[0] or repr(error)) from error


def load_whole(model: Any, folder: Path) -> Any:
    with isolated():
        # A layer of another shape then shows by name in the comparison
        return type(model).from_pretrained(folder, dtype=model.dtype, ignore_mismatched_sizes=True)


def load_with_base(model: Any, folder: Path) -> Any:
    """As `pipeline` loads a PEFT model's folder that has the base model too."""
    base = model.get_base_model()
    with isolated():
        return type(base).from_pretrained(folder, dtype=base.dtype)


def source_folders(model: Any) -> list[Path]:
    """The local folder that a model of Transformers, or an adapter's base, was loaded from."""
    name = getattr(model, "name_or_path", "")
    return [Path(name)] if isinstance(name, str) and name and Path(name).is_dir() else []


def source_files(model: Any) -> list[Path]:
    """The files in that folder which `from_pretrained` reads."""
    patterns = "*.json", "model*.safetensors", "pytorch_model*.bin"
    return [
        file
        for folder in source_folders(model)
        for pattern in patterns
        for file in folder.glob(pattern)
    ]


def pretrained_base(model: Any) -> Any:
    """A PEFT model's base, anew from its files. Nothing is downloaded."""
    base = model.get_base_model()
    if not (is_transformers(base) and base.name_or_path):
        raise LoadFailed("it is not from Transformers' from_pretrained")
    with isolated():
        return type(base).from_pretrained(
            base.name_or_path,
            revision=model.active_peft_config.revision or "main",
            config=copy.deepcopy(base.config),
            dtype=base.dtype,
            ignore_mismatched_sizes=True,
            local_files_only=True,
        )


def copied_base(model: Any) -> Any:
    """Stands in for a base model that has no files. Its weights are copied straight to the CPU."""
    with isolated():
        weights = {
            id(weight): torch.nn.Parameter(weight.detach().to("cpu", copy=True), False)
            for weight in model.parameters()
        }
        return copy.deepcopy(model, weights).cpu().unload()


def load_adapter(model: Any, base: Any, folder: Path) -> Any:
    with isolated():
        return sys.modules["peft"].PeftModel.from_pretrained(
            base, folder, adapter_name=model.active_adapter, torch_device="cpu"
        )

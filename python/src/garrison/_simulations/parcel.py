"""Takes a comparison's model, data and code to another process, so that it computes alike there."""

import pickle
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Any, NamedTuple

import cloudpickle
import torch

from garrison._bridge.records import as_given
from garrison._errors import GarrisonError
from garrison._simulations.reach import Reach
from garrison._simulations.task_code import count_as, stored_hash
from garrison._simulations.teams import Study
from garrison._simulations.torch_settings import apply_settings, read_settings


class _Parcel(NamedTuple):
    study: Study
    hashes: list[tuple[str, str]]
    """For each of the study's functions and objects: its `_Portable` hash, and that of its runs."""
    settings: dict[int, Any]
    autocast: dict[str, torch.dtype]
    caches_casts: bool


class _Portable(Reach):
    """Does not depend on the order of a class's members, which a pickle loses."""

    def _parts(self, value: Any) -> Iterator[Any]:
        parts = super()._parts(value)
        if isinstance(value, type):
            yield next(parts)
            parts = iter(sorted(parts, key=lambda member: str(member[0])))
        yield from parts


def pack(study: Study, file: Path) -> None:
    """Code from a script or a notebook travels whole, and an imported module only by its name."""
    parts, own = _code(study), _ids(study.model)
    with as_given(part for _, part in parts):
        hashes = [(_Portable(part, own).hash, stored_hash(Reach(part, own))) for _, part in parts]
        casts = {k: torch.get_autocast_dtype(k) for k in ("cpu", "cuda")}
        autocast = {k: dtype for k, dtype in casts.items() if torch.is_autocast_enabled(k)}
        caches_casts = torch.is_autocast_cache_enabled()
        parcel = _Parcel(study, hashes, read_settings(), autocast, caches_casts)
        try:
            _save(parcel, file)
        except OSError as error:
            raise GarrisonError(f"processes: {error}; set TMPDIR to a folder with room") from error
        except Exception as error:  # Each class refuses a pickle in its own way
            raise GarrisonError(
                f"{_unsendable(study, file)}: cannot be sent to another process ({error}); create"
                " what cannot be pickled where it is used, or give processes=1"
            ) from error


def unpack(file: Path, contexts: ExitStack) -> Study:
    """Also takes over PyTorch's settings, some of which last until `contexts` is closed."""
    try:
        # The processes share the pages of tensors that none of them changes
        parcel: _Parcel = torch.load(file, weights_only=False, mmap=True)
    except Exception as error:
        raise GarrisonError(
            f"processes: another process cannot load your code or data ({type(error).__name__}:"
            f" {error}); define it in the script or in a module on sys.path, or give processes=1"
        ) from error
    apply_settings(parcel.settings)
    for device, dtype in parcel.autocast.items():
        contexts.enter_context(torch.autocast(device, dtype, cache_enabled=parcel.caches_casts))
    own = _ids(parcel.study.model)
    for (name, part), (portable, stored) in zip(_code(parcel.study), parcel.hashes, strict=True):
        if _Portable(part, own).hash != portable:
            raise GarrisonError(
                f"{name}: is not the same in another process, which imports your modules anew and"
                " drops the hooks of tensors; keep the variables that you change in the script or"
                " pass them as arguments, or give processes=1"
            )
        count_as(Reach(part, own), stored)
    return parcel.study


def _save(value: Any, file: Path) -> None:
    """Unlike a plain pickle, this stores the memory that several tensors share only once."""
    torch.save(value, file, pickle_module=cloudpickle, pickle_protocol=pickle.HIGHEST_PROTOCOL)


def _arguments(study: Study) -> list[tuple[str, Any]]:
    """Returns each distinct argument with its name. Lists are taken apart."""
    waiting = [("model", study.model), ("datasets", study.datasets)]
    for cell in study.cells:
        waiting += cell.arguments.items()
        waiting += ((k, value.given) for tried in cell.candidates for k, value in tried.items())
    found: dict[int, tuple[str, Any]] = {}
    for name, value in waiting:
        if type(value) in (list, tuple):
            waiting += ((name, item) for item in value)
        else:
            found.setdefault(id(value), (name, value))
    return list(found.values())


def _code(study: Study) -> list[tuple[str, Any]]:
    return [(k, v) for k, v in _arguments(study) if callable(v) or hasattr(v, "forge")]


def _ids(model: Any) -> set[int]:
    is_module = isinstance(model, torch.nn.Module)
    return {*map(id, model.modules()), *map(id, model.parameters())} if is_module else set()


def _unsendable(study: Study, file: Path) -> str:
    for name, value in _arguments(study):
        try:
            _save(value, file)
        except Exception:  # noqa: BLE001, RUF100 (each class refuses in its own way)
            return name
    return "processes"

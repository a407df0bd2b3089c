"""Plans a server's export, and tries it before the run, since the server cannot load a model."""

import logging
import tempfile
from pathlib import Path
from typing import Any

import torch

from garrison._errors import GarrisonError
from garrison._exports import companions
from garrison._exports.export import Export, check_include_base, has_loader
from garrison._exports.loaders import LoadFailed
from garrison._sites.model.description import ties
from garrison._sites.model.labels import Labels
from garrison._sites.model.names import listed

LOG = logging.getLogger("garrison")


def export_marks(
    module: Any,
    labels: Labels,
    processor: Any,
    local: set[str],
    constant: set[str],
    verify: bool,
    include_base: bool | None,
) -> dict[str, Any]:
    """The metadata from which the server writes an export for from_pretrained."""
    check_include_base(module, include_base)
    processors = companions.processors_of(processor)
    if not has_loader(module):
        return _packed(companions.saved_files(processors))
    try:
        export = Export(module, labels, processors, local, include_base=include_base)
        if not export.is_adapter and any(key != name for key, name in export.stored.items()):
            raise GarrisonError("the model is wrapped")
        travelling = export.tensors.keys() - constant
        export.add(travelling)
        if verify:
            _rehearse(export, travelling)
    except GarrisonError as error:
        LOG.warning(
            "the server will export only model.safetensors, since %s; load it with"
            " garrison.torch.set_tensors",
            error,
        )
        return _packed(companions.saved_files(processors))
    if local:
        LOG.warning("the server's export will lack the local %s", listed(sorted(local)))
    if added := [name for name in export.added if export.tensors[name].is_floating_point()]:
        LOG.warning(
            "the server's adapter will also hold %s, which save_pretrained leaves out; at the sites"
            " use garrison.torch.export, or name such layers in modules_to_save, which trains them",
            listed(added),
        )
    export.announce_base()
    marks = {"files": export.files, **_packed(export.companions)}
    if export.is_adapter:
        marks["adapter"] = export.stored
    return marks | ({"base": export.base} if export.base else {})


def _packed(files: dict[str, bytes]) -> dict[str, Any]:
    return {"companions": companions.packed(files)} if files else {}


def _rehearse(export: Export, travelling: set[str]) -> None:
    """Gives other values to all that travels, as a run will."""
    values, tied = dict(export.tensors), ties(export.tensors)
    random = torch.Generator("cpu").manual_seed(0)
    for name, tensor in export.tensors.items():
        if name in tied:
            values[name] = values[tied[name]]
        elif name in travelling:
            drawn = torch.empty(tensor.shape, dtype=tensor.dtype, device="cpu")
            bounds = (0, 2) if tensor.dtype == torch.bool else (2, 100)
            values[name] = drawn.random_(*bounds, generator=random)
    try:
        with tempfile.TemporaryDirectory() as folder:
            export.write_verified(Path(folder), values)
    except (LoadFailed, OSError) as error:
        LOG.warning(
            "the server's export is not verified, since a trial of from_pretrained failed (%s);"
            " garrison.torch.set_tensors can load its model.safetensors",
            error,
        )

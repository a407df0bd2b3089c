"""Writes a module's own export."""

import json
import tempfile
from pathlib import Path
from typing import Any

from garrison._errors import GarrisonError
from garrison._exports.companions import processors_of, write
from garrison._exports.existing_files import LABELS, ExistingFiles, is_export
from garrison._exports.export import BASE, Export, check_include_base, has_loader
from garrison._exports.loaders import LoadFailed, source_folders
from garrison._paths import refuse_replacing
from garrison._sites.model.labels import Labels
from garrison._sites.storage.files import accessing, sync, sync_folder


def write_export(
    module: Any, folder: Path, labels: Labels, processor: Any, include_base: bool | None
) -> None:
    """The folder's files stay as they are until the new ones are verified."""
    remedy = "write it with garrison.torch.save, and load that with set_tensors"
    if not has_loader(module):
        raise GarrisonError(f"expected a PeftModel or a plain model of Transformers; {remedy}")
    check_include_base(module, include_base)
    # An adapter cannot be loaded without its base model's files, even if an export wrote them
    if hasattr(module, "get_base_model") or not is_export(folder):
        refuse_replacing("folder", folder, source_folders(module))
    processors = processors_of(processor)
    text = json.dumps(labels.names, ensure_ascii=False) + "\n"
    label_files = {LABELS: text.encode()} if labels.names else {}
    with accessing(folder):
        folder.mkdir(parents=True, exist_ok=True)
        existing = ExistingFiles(folder, label_files)
        with tempfile.TemporaryDirectory(prefix=".new-", dir=folder) as draft:
            try:
                export = Export(module, labels, processors, (), existing, include_base)
                export.write_verified(Path(draft), export.tensors)
            except (GarrisonError, LoadFailed) as error:
                raise GarrisonError(f"the model cannot be exported: {error}; {remedy}") from error
            except OSError as error:
                raise GarrisonError(f"{folder}: cannot be written: {error}") from None
            if not export.is_adapter and (folder / "adapter_config.json").exists():
                raise GarrisonError(f"{folder}: has an adapter, which would load too; name another")
            for name in existing.kept:
                Path(draft, name).unlink()
            write(label_files, Path(draft))
            removed = set(existing.outdated)
            if (folder / BASE).exists() and not Path(draft, BASE).exists():
                # Loaders would take an earlier adapter's base model for this one's
                removed |= {"config.json", BASE}
            existing.refuse_losses(Path(draft), removed)
            for name in removed:
                (folder / name).unlink(missing_ok=True)
            _publish(Path(draft), folder)
    export.announce_base()


def _publish(draft: Path, folder: Path) -> None:
    for file in sorted(filter(Path.is_file, draft.rglob("*"))):
        with file.open("r+b") as stream:
            sync(stream.fileno())
        (target := folder / file.relative_to(draft)).parent.mkdir(exist_ok=True)
        file.replace(target)
    sync_folder(folder)

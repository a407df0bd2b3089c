"""What an export must hold, so that its loader gives the same model again."""

import copy
import logging
import tempfile
from collections.abc import Collection, Mapping
from pathlib import Path
from typing import Any

import torch
from safetensors.numpy import save_file

from garrison._errors import GarrisonError
from garrison._exports import loaders
from garrison._sites.model.description import arrays_of, inner_model, state_of
from garrison._sites.model.hugging_face import adapter_names, is_peft, is_replaced, is_transformers
from garrison._sites.model.labels import Labels
from garrison._sites.model.names import listed, unwrapped

LOG = logging.getLogger("garrison")


def has_loader(module: Any) -> bool:
    model = inner_model(module)
    return is_peft(model) or (is_transformers(model) and not hasattr(model, "peft_config"))


class Export:
    """Raises GarrisonError for a model that its loader cannot give back."""

    def __init__(self, module: Any, labels: Labels, local: Collection[str] = ()) -> None:
        self._model = model = inner_model(module)
        tensors, self._marks = state_of(module)
        self._names = set(map(unwrapped, tensors))
        self.is_adapter = is_peft(model)
        self.tensors = {n: t for n, t in tensors.items() if n not in local and self._is_used(n)}
        self.stored = {unwrapped(name): name for name in self.tensors}
        """The state_dict's name for each name in the export's file."""
        self.added: list[str] = []
        """What an adapter holds beyond the tensors that PEFT saves."""
        if not self.is_adapter:
            self.files = _model_config(model.config, labels)
            return
        adapter = adapter_names(module)
        if lacking := sorted(n for n in self._marks.trained if n in local or not adapter):
            raise GarrisonError(f"an adapter's file would lack {listed(lacking)}")
        if any(getattr(layer, "merged_adapters", None) for layer in model.modules()):
            raise GarrisonError("the adapter is merged into its base model")
        self.stored = {key: name for key, name in adapter.items() if name not in local}
        self.tensors |= {name: tensors[name] for name in self.stored.values()}
        self.files = _adapter_config(model.active_peft_config)

    def _is_used(self, name: str) -> bool:
        if not self.is_adapter:
            return True
        inactive = self._model.peft_config.keys() - set(self._model.active_adapters)
        is_spare = name not in self._marks.trained and inactive.intersection(name.split(".")[-2:])
        is_spare_copy = any(f".modules_to_save.{other}." in name for other in inactive)
        return not (is_replaced(name) or is_spare or is_spare_copy)

    def add(self, names: Collection[str]) -> bool:
        """Returns whether any was missing. PEFT loads a base model's tensor by its name."""
        tied = self._marks.tied
        held = {tied.get(name, name) for name in self.stored.values()}
        missing = [n for n in self.tensors if n in names and tied.get(n, n) not in held]
        self.stored |= {unwrapped(name): name for name in missing}
        self.added += missing
        return bool(missing)

    def write_verified(self, folder: Path, values: Mapping[str, Any]) -> None:
        """Writes these values of `tensors`, and adds those that a load does not give back."""
        if not self.files:
            raise loaders.LoadFailed("it has no configuration")
        wrong = self._differing(self._write_and_load(folder, values), values)
        if self.add(wrong):
            wrong = self._differing(self._write_and_load(folder, values), values)
        if wrong:
            raise GarrisonError(f"from_pretrained would not restore {listed(wrong)}")

    def _write_and_load(self, folder: Path, values: Mapping[str, Any]) -> Any:
        if not self.is_adapter:
            self._write(folder / "model.safetensors", values)
            return loaders.load_whole(self._model, folder)
        try:
            base = loaders.pretrained_base(self._model)
        except loaders.LoadFailed as error:
            LOG.warning(
                "the base model cannot be loaded anew (%s), so the adapter is verified only for a"
                " base with these very frozen weights, including any that started at random",
                error,
            )
            base = loaders.copied_base(self._model)
            self.add(self.tensors.keys() - self._marks.frozen)
        self._write(folder / "adapter_model.safetensors", values)
        return loaders.load_adapter(self._model, base, folder)

    def _write(self, file: Path, values: Mapping[str, Any]) -> None:
        arrays = arrays_of(values, self.stored.values())
        save_file({key: arrays[name] for key, name in self.stored.items()}, file, {"format": "pt"})
        for name, text in self.files.items():
            file.with_name(name).write_text(text, "utf-8")

    def _differing(self, loaded: Any, values: Mapping[str, Any]) -> list[str]:
        got = loaded.state_dict()
        wrong = [name for name in values if not _is_same(values[name], got.get(unwrapped(name)))]
        surplus = [name for name in got if name not in self._names and not is_replaced(name)]
        if surplus and not wrong:
            # Its user may know an argument that leaves them out, such as add_pooling_layer
            raise loaders.LoadFailed(f"the loader adds {listed(surplus)}")
        return wrong


def _is_same(own: Any, loaded: Any) -> bool:
    """In the precision of both models and of the file."""
    if loaded is None or loaded.shape != own.shape:
        return False
    a, b = (t.detach().cpu().to(loaded.dtype).to(own.dtype).float() for t in (own, loaded))
    return bool(torch.equal(a, b) or torch.allclose(a, b, rtol=0, atol=0, equal_nan=True))


def _model_config(config: Any, labels: Labels) -> dict[str, str]:
    if labels.are_stated and len(labels.names) == config.num_labels:
        config = copy.deepcopy(config)
        config.id2label = dict(enumerate(labels.names))
        config.label2id = {name: k for k, name in enumerate(labels.names)}
    return _saved(config, "config.json")


def _adapter_config(config: Any) -> dict[str, str]:
    """A set's order differs between processes, and a run resumes only with the same bytes."""
    ordered = copy.copy(config)
    vars(ordered).update({k: sorted(v) for k, v in vars(config).items() if isinstance(v, set)})
    return _saved(ordered, "adapter_config.json")


def _saved(config: Any, name: str) -> dict[str, str]:
    with tempfile.TemporaryDirectory() as folder:
        try:
            config.save_pretrained(folder)
        except (TypeError, ValueError) as error:
            LOG.warning("the export will lack %s, which cannot be saved: %s", name, error)
            return {}
        return {name: Path(folder, name).read_text("utf-8")}

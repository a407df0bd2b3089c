"""What an export must hold, so that its loader gives the same model again."""

import copy
import json
import logging
import re
import sys
import tempfile
from collections.abc import Collection, Mapping, Sequence
from pathlib import Path
from typing import Any

import torch

from garrison._errors import GarrisonError, check_optional_bool
from garrison._exports import companions, loaders
from garrison._exports.behaviour import Behaviour
from garrison._exports.existing_files import ExistingFiles
from garrison._header import sort_header
from garrison._pieces import pieces
from garrison._sites.model.description import inner_model, state_of
from garrison._sites.model.hugging_face import adapter_names, is_peft, is_replaced, is_transformers
from garrison._sites.model.labels import Labels
from garrison._sites.model.names import listed, unwrapped
from garrison._sites.model.tensor_file import stored_type, write_tensors

LOG = logging.getLogger("garrison")
BASE = "base_model.safetensors"
# What PEFT adds to the names of a base model's tensors
_PEFTS_PARTS = re.compile(r"^base_model\.model\.|(?<=\.)(base_layer|modules_to_save\.[^.]+)\.")


def has_loader(module: Any) -> bool:
    model = inner_model(module)
    return is_peft(model) or (is_transformers(model) and not hasattr(model, "peft_config"))


def check_include_base(module: Any, include_base: bool | None) -> None:
    """Refuses a value of another type, and warns if the argument cannot act on this model."""
    check_optional_bool("include_base", include_base)
    model = inner_model(module)
    has_base = is_peft(model) and is_transformers(model.get_base_model())
    if include_base is not None and not has_base:
        LOG.warning("include_base is ignored, since this is no adapter of a Transformers model")


class Export:
    """Raises GarrisonError for a model that its loader cannot give back."""

    def __init__(
        self,
        module: Any,
        labels: Labels,
        processors: Sequence[Any],
        local: Collection[str] = (),
        existing: ExistingFiles | None = None,
        include_base: bool | None = None,
    ) -> None:
        self._existing, self._wants_base = existing, include_base
        self._model = model = inner_model(module)
        tensors, self._marks = state_of(module)
        self._names = set(map(unwrapped, tensors))
        self.is_adapter = is_peft(model)
        self.tensors = {n: t for n, t in tensors.items() if n not in local and self._is_used(n)}
        self.stored = {unwrapped(name): name for name in self.tensors}
        """The state_dict's name for each name in the export's file."""
        self.added: list[str] = []
        """What an adapter holds beyond the tensors that PEFT saves."""
        self.base: dict[str, str] = {}
        """As `stored`, for an adapter's base model. Empty if that model's own files suffice."""
        self._behaviour: Behaviour | None = None
        if not self.is_adapter:
            self.files = _saved(_model_config(model, labels), "config.json")
            self._behaviour = Behaviour(model, list(processors), existing)
            return
        adapter = adapter_names(module)
        if lacking := sorted(n for n in self._marks.trained if n in local or not adapter):
            raise GarrisonError(f"an adapter's file would lack {listed(lacking)}")
        if any(getattr(layer, "merged_adapters", None) for layer in model.modules()):
            raise GarrisonError("the adapter is merged into its base model")
        self.stored = {key: name for key, name in adapter.items() if name not in local}
        self.tensors |= {name: tensors[name] for name in self.stored.values()}
        self.files = _adapter_config(model.active_peft_config)
        if is_transformers(base := model.get_base_model()):
            self._behaviour = Behaviour(base, list(processors), existing)
            self._base_config, self._of_adapter = _model_config(base, labels), set(adapter.values())
            if include_base or self._behaviour.differs_from_origin(self._base_config):
                self._include_base()

    def _include_base(self) -> None:
        """`pipeline` takes labels, settings and tokenizer only from a base model's folder."""
        if self._wants_base is False:
            return
        if self.files and (saved := _saved(self._base_config, "config.json")):
            pointing = json.loads(saved["config.json"]) | {"transformers_weights": BASE}
            self.files["config.json"] = json.dumps(pointing, indent=2, sort_keys=True) + "\n"
            names = (
                n for n in self.tensors if n not in self._of_adapter or ".modules_to_save." in n
            )
            self.base = {_PEFTS_PARTS.sub("", unwrapped(name)): name for name in names}

    def announce_base(self) -> None:
        """Says that the export has a base model, unless the caller has asked for it."""
        if self.base and self._wants_base is None:
            megabytes = 4 * sum(self.tensors[name].numel() for name in self.base.values()) / 1e6
            # This bypasses the log, in which a warning tells programs that the export has a flaw.
            print(
                f"warn: the adapter's export includes the whole base model for pipeline ({BASE},"
                f" {megabytes:.1f} MB); give include_base=False for the adapter alone, or True to"
                " confirm this",
                file=sys.stderr,
            )

    @property
    def companions(self) -> dict[str, bytes]:
        return self._behaviour.files if self._behaviour else {}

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
        if missing and self.is_adapter and self._behaviour and not self.base:
            # Only PEFT's own loader is known to take these from an adapter
            self._include_base()
        return bool(missing)

    def write_verified(self, folder: Path, values: Mapping[str, Any]) -> None:
        """Writes these values of `tensors`, and adds those that a load does not give back.

        The outputs are compared at the model's own values, which the base model's file gets too.
        """
        if not self.files:
            raise loaders.LoadFailed("it has no configuration")
        wrong = self._differing(loaded := self._write_and_load(folder, values), values)
        if self.add(wrong):
            del loaded
            wrong = self._differing(loaded := self._write_and_load(folder, values), values)
        if wrong:
            raise GarrisonError(f"from_pretrained would not restore {listed(wrong)}")
        if not self._behaviour:
            return
        self._behaviour.load_parts(folder)
        if values is not self.tensors:
            _assign(loaded, self.tensors)
        if self.base:
            self._write(folder / "adapter_model.safetensors", self.tensors, self.stored)
            self._write(folder / BASE, self.tensors, self.base)
            loaded = self._with_base(self._behaviour, loaded, folder)
        self._behaviour.verify(self._model, loaded, "config.json" in self.files)

    def _with_base(self, behaviour: Behaviour, by_peft: Any, folder: Path) -> Any:
        """The model as `pipeline` loads it. If that is not PEFT's, the base model is taken out."""
        try:
            loaded = loaders.load_with_base(self._model, folder)
            if behaviour.answers_alike(by_peft, loaded):
                return loaded
            problem = "it gives other outputs"
        except loaders.LoadFailed as error:
            problem = str(error)
        LOG.warning(
            "a trial of the export's folder for pipeline failed (%s); load the adapter with"
            " PeftModel.from_pretrained, and give pipeline that model",
            problem,
        )
        self.base = {}
        del self.files["config.json"]
        for name in BASE, "config.json":
            (folder / name).unlink()
        return by_peft

    def _write_and_load(self, folder: Path, values: Mapping[str, Any]) -> Any:
        if not self.is_adapter:
            self._write(folder / "model.safetensors", values, self.stored)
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
        self._write(folder / "adapter_model.safetensors", values, self.stored)
        return loaders.load_adapter(self._model, base, folder)

    def _write(self, file: Path, values: Mapping[str, Any], names: Mapping[str, str]) -> None:
        tensors = {key: values[name] for key, name in names.items()}
        types = {key: stored_type(tensor) for key, tensor in tensors.items()}
        metadata = {"format": "pt", **(self._existing.metadata() if self._existing else {})}
        write_tensors(file, tensors, types, metadata)
        if len(metadata) > 1:
            sort_header(file)
        texts = {name: text.encode() for name, text in self.files.items()}
        companions.write(self.companions | texts, file.parent)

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
    for pair in zip(pieces(own), pieces(loaded), strict=True):
        a, b = (piece.to(loaded.dtype).to(own.dtype).float() for piece in pair)
        if not (torch.equal(a, b) or torch.allclose(a, b, rtol=0, atol=0, equal_nan=True)):
            return False
    return True


def _assign(loaded: Any, tensors: Mapping[str, Any]) -> None:
    own = loaded.state_dict()
    for name, tensor in tensors.items():
        own[unwrapped(name)].copy_(tensor.detach())


def _model_config(model: Any, labels: Labels) -> Any:
    config = copy.deepcopy(model.config)
    # As save_pretrained does
    config.architectures = [type(model).__name__]
    config.dtype = str(model.dtype).removeprefix("torch.")
    if labels.are_stated and len(labels.names) == config.num_labels:
        config.id2label = dict(enumerate(labels.names))
        config.label2id = {name: k for k, name in enumerate(labels.names)}
    return config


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

"""What the loaders of PEFT and Transformers need beside a model's tensors.

Neither library is imported here: a program that has such a model has imported it.
"""

import logging
import sys
import tempfile
from pathlib import Path
from typing import Any

from garrison._sites.model.description import inner_model, place_of, state_of
from garrison._sites.model.names import listed, unwrapped

LOG = logging.getLogger("garrison")


def _is(model: Any, module: str, kind: str) -> bool:
    return module in sys.modules and isinstance(model, getattr(sys.modules[module], kind))


def is_replaced(name: str) -> bool:
    """Whether PEFT trains a copy instead. A new head's unused original is random at each site."""
    return ".original_module." in name


def adapter_names(module: Any) -> dict[str, str]:
    """The state_dict's name for each tensor of PEFT's file. Empty if they are not all in it."""
    model = inner_model(module)
    if not _is(model, "peft", "PeftModel"):
        return {}
    names = {place_of(tensor): name for name, tensor in module.state_dict().items()}
    adapter = sys.modules["peft"].get_peft_model_state_dict(
        model, adapter_name=model.active_adapter, save_embedding_layers=False
    )
    found = {key: names.get(place_of(tensor), "") for key, tensor in adapter.items()}
    return found if all(found.values()) else {}


def export_marks(module: Any, local: set[str]) -> dict[str, Any]:
    """The metadata from which the server writes an export for from_pretrained."""
    model, (tensors, marks) = inner_model(module), state_of(module)
    if _is(model, "peft", "PeftModel"):
        adapter = adapter_names(module)
        inside = {marks.tied.get(name, name) for name in adapter.values() if name not in local}
        if outside := sorted(marks.trained - inside - marks.tied.keys()):
            LOG.warning(
                "the server will export only model.safetensors, since an adapter's file would"
                " lack %s; load it with garrison.torch.set_tensors",
                listed(outside),
            )
            return {}
        config = model.peft_config[model.active_adapter]
        shared = {key: name for key, name in adapter.items() if name not in local}
        return {"adapter": shared, "files": _saved(config, "adapter_config.json")}
    if (
        _is(model, "transformers.modeling_utils", "PreTrainedModel")
        and not hasattr(model, "peft_config")
        and all(name == unwrapped(name) for name in tensors)
    ):
        return {"files": _saved(model.config, "config.json")}
    return {}


def _saved(config: Any, name: str) -> dict[str, str]:
    with tempfile.TemporaryDirectory() as folder:
        try:
            config.save_pretrained(folder)
        except (TypeError, ValueError) as error:
            LOG.warning("the server's export will lack %s, which cannot be saved: %s", name, error)
            return {}
        return {name: Path(folder, name).read_text("utf-8")}

"""Recognizes the models of PEFT and Transformers, and their tensors' names.

Neither library is imported here: a program that has such a model has imported it.
"""

import sys
from typing import Any

from garrison._sites.model.description import inner_model, place_of


def _is(model: Any, module: str, kind: str) -> bool:
    return module in sys.modules and isinstance(model, getattr(sys.modules[module], kind))


def is_peft(model: Any) -> bool:
    return _is(model, "peft", "PeftModel")


def is_transformers(model: Any) -> bool:
    return _is(model, "transformers.modeling_utils", "PreTrainedModel")


def is_replaced(name: str) -> bool:
    """Whether PEFT trains a copy instead. A new head's unused original is random at each site."""
    return ".original_module." in name


def adapter_names(module: Any) -> dict[str, str]:
    """The state_dict's name for each tensor of PEFT's file. Empty if they are not all in it."""
    model = inner_model(module)
    if not is_peft(model):
        return {}
    names = {place_of(tensor): name for name, tensor in module.state_dict().items()}
    adapter = sys.modules["peft"].get_peft_model_state_dict(
        model, adapter_name=model.active_adapter, save_embedding_layers=False
    )
    found = {key: names.get(place_of(tensor), "") for key, tensor in adapter.items()}
    return found if all(found.values()) else {}

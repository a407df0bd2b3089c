"""What a site knows of its own model."""

import sys
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any, Protocol

import numpy as np

from garrison._errors import GarrisonError
from garrison._precision import Widened
from garrison._sites.model.frozen import FrozenValues, floats
from garrison._sites.model.names import listed, pair


class Module(Protocol):
    """A torch.nn.Module, for code that must load without PyTorch."""

    def state_dict(self) -> Mapping[str, Any]: ...


@dataclass(frozen=True)
class Marks:
    """What arrays alone do not tell."""

    trained: frozenset[str] = frozenset()
    frozen: frozenset[str] = frozenset()
    tied: Mapping[str, str] = field(default_factory=dict)
    """For each further name of a tensor, its first one."""
    prefix: str = ""
    """What Transformers puts before the base model's names in a model with a head."""


class Marked(Widened):
    marks = Marks()


@dataclass
class Description:
    """It holds no values that travel, which would be one more copy of them."""

    shapes: dict[str, tuple[int, ...]]
    marks: Marks
    module: Any = None
    frozen: FrozenValues | None = None
    """Only without a module: the values that complete each round's tensors."""


def is_module(model: object) -> bool:
    return "torch" in sys.modules and isinstance(model, sys.modules["torch"].nn.Module)


def shapes_of(tensors: Mapping[str, Any]) -> dict[str, tuple[int, ...]]:
    return {name: tuple(np.shape(tensor)) for name, tensor in tensors.items()}


def ties(tensors: Mapping[str, Any]) -> dict[str, str]:
    first: dict[object, str] = {}
    places = {name: place_of(tensor) for name, tensor in tensors.items()}
    sources = {name: first.setdefault(place, name) for name, place in places.items() if place}
    return {name: source for name, source in sources.items() if name != source}


def place_of(tensor: Any) -> object:
    """Is equal for PyTorch tensors that are the same memory. None for anything else."""
    if str(getattr(tensor, "layout", "")) != "torch.strided" or not tensor.data_ptr():
        return None
    return tensor.device, tensor.data_ptr(), tensor.shape, tensor.stride(), tensor.dtype


def tensors_of(model: Any) -> tuple[Mapping[str, Any], Marks]:
    """The tensors of a module or a mapping, without copies."""
    if not is_module(model):
        if not hasattr(model, "items"):
            kind = type(model).__name__
            raise GarrisonError(f"expected arrays by name, or a PyTorch module, got {kind}")
        return model, model.marks if isinstance(model, Marked) else Marks(tied=ties(model))
    torch, tensors = sys.modules["torch"], model.state_dict(keep_vars=True)
    for name, tensor in tensors.items():
        if not isinstance(tensor, torch.Tensor) or tensor.is_complex() or tensor.is_quantized:
            raise GarrisonError(f"{name} is no tensor of real numbers; drop it from the state_dict")
        if tensor.is_meta:
            raise GarrisonError(f"{name} has no values; load the whole model, without offloading")
    tied = ties(tensors)
    sources = {tied.get(name, name) for name, tensor in tensors.items() if tensor.requires_grad}
    trained = frozenset(name for name in tensors if tied.get(name, name) in sources)
    weights = frozenset(n for n, t in tensors.items() if isinstance(t, torch.nn.Parameter))
    prefix = getattr(inner_model(model), "base_model_prefix", "")
    return tensors, Marks(trained, weights - trained, tied, f"{prefix}." if prefix else "")


def inner_model(module: Any) -> Any:
    """The model inside DataParallel, Opacus and torch.compile."""
    children = dict(module.named_children())
    if len(children) == 1 and children.keys() <= {"module", "_module", "_orig_mod"}:
        return inner_model(*children.values())
    return module


def arrays_of(tensors: Mapping[str, Any], names: Iterable[str], copy: bool = False) -> Marked:
    """Some PyTorch tensors in NumPy, with all floats as float32."""
    torch, arrays, types = sys.modules["torch"], Marked(), {}
    for name in names:
        tensor = tensors[name].detach()
        if tensor.dtype in (torch.bfloat16, torch.float16):
            types[name] = str(tensor.dtype).removeprefix("torch.")
        dtype = torch.float32 if tensor.is_floating_point() else tensor.dtype
        arrays[name] = tensor.to("cpu", dtype, copy=copy).contiguous().numpy(force=True)
    arrays.types = types
    return arrays


def describe(model: Mapping[str, Any] | Module) -> Description:
    tensors, marks = tensors_of(model)
    shapes = shapes_of(tensors)
    if is_module(model):
        return Description(shapes, marks, module=model)
    frozen = {n: shape for n, shape in shapes.items() if n in marks.frozen and n not in marks.tied}
    chunks = (chunk for name in frozen for chunk in floats(tensors[name]))
    return Description(shapes, marks, frozen=FrozenValues(frozen, chunks))


class _Misfit(GarrisonError, RuntimeError):
    """Also what load_state_dict raises."""


def load_into(module: Any, tensors: Mapping[str, Any]) -> None:
    """Copies some or all of a module's tensors into it."""
    torch, names = sys.modules["torch"], pair(tensors, module.state_dict())
    if unknown := [name for name in tensors if name not in names]:
        raise _Misfit(f"the model has no {listed(unknown)}; give it the tensors of its own run")
    if not tensors:
        raise _Misfit("there are no tensors to load; a site has them after its first round")
    # PyTorch shares only memory that is writable and in order
    shared = {
        names[name]: t if torch.is_tensor(t) else torch.from_numpy(np.require(t, None, ["C", "W"]))
        for name, t in tensors.items()
    }
    # Autocast would go on using its casts of the earlier weights
    torch.clear_autocast_cache()
    try:
        module.load_state_dict(shared, strict=False)
    except RuntimeError as error:
        raise _Misfit(" ".join(str(error).split())) from None

"""What a site knows of its own model."""

import inspect
import sys
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any, Protocol

import numpy as np

from garrison._errors import GarrisonError
from garrison._origins import Marks, origins
from garrison._precision import Widened, stated_types
from garrison._sites.model.buffers import Buffers
from garrison._sites.model.frozen import FrozenValues, floats


class Module(Protocol):
    """A torch.nn.Module, for code that must load without PyTorch."""

    def state_dict(self) -> Mapping[str, Any]: ...


class Marked(Widened):
    """Pickles of what `get_tensors` returned in release 0.3.0 name this class."""

    marks = Marks()


@dataclass
class Description:
    """It holds no values that travel, which would be one more copy of them."""

    shapes: dict[str, tuple[int, ...]]
    marks: Marks
    module: Any = None
    frozen: FrozenValues | None = None
    """Only without a module: the values that complete each round's tensors."""
    once_frozen: set[tuple[str, str]] = field(default_factory=set)
    """The run and the server's name of each tensor that a task has listed as frozen."""
    buffers: Buffers = field(default_factory=lambda: Buffers({}))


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
    if is_module(model):
        return state_of(model)
    if not hasattr(model, "items"):
        kind = type(model).__name__
        raise GarrisonError(f"expected arrays by name, or a PyTorch module, got {kind}")
    if isinstance(model, Marked):
        return model, model.marks
    known = (origin.marks for name, origin in origins(model).items() if name == origin.name)
    return model, next(known, None) or Marks(tied=ties(model))


def takes(method: Callable[..., Any], argument: str) -> bool:
    """A model may override PyTorch's methods with fewer arguments."""
    parameters = inspect.signature(method).parameters
    return argument in parameters or any(p.kind is p.VAR_KEYWORD for p in parameters.values())


def own_tensors(model: Any) -> dict[str, Any]:
    """The plain state_dict, with the module's parameters in place of their detached views."""
    refuse_sharded(model, gathers=True)
    parameters = model.parameters() if is_module(model) else ()
    own = {place: parameter for parameter in parameters if (place := place_of(parameter))}
    return {name: own.get(place_of(tensor), tensor) for name, tensor in model.state_dict().items()}


def state_of(model: Any, keep_vars: bool = True) -> tuple[Mapping[str, Any], Marks]:
    """As `tensors_of`, also for an object that has a state_dict but is no module."""
    if not hasattr(model, "state_dict"):
        return tensors_of(model)
    refuse_sharded(model, gathers=not keep_vars or getattr(model, "world_size", 0) == 1)
    torch = sys.modules["torch"]
    if keep_vars and takes(model.state_dict, "keep_vars"):
        tensors = model.state_dict(keep_vars=True)
    else:
        tensors = own_tensors(model)
    for name, tensor in tensors.items():
        if not isinstance(tensor, torch.Tensor) or tensor.is_complex() or tensor.is_quantized:
            raise GarrisonError(f"{name} is no tensor of real numbers; drop it from the state_dict")
        if torch.nn.parameter.is_lazy(tensor):
            raise GarrisonError(f"{name} has no shape yet; run the model on one batch first")
        if tensor.is_meta:
            raise GarrisonError(f"{name} has no values; load the whole model, without offloading")
    tied = ties(tensors)
    sources = {tied.get(name, name) for name, tensor in tensors.items() if tensor.requires_grad}
    trained = frozenset(name for name in tensors if tied.get(name, name) in sources)
    weights = frozenset(n for n, t in tensors.items() if isinstance(t, torch.nn.Parameter))
    prefix = getattr(inner_model(model), "base_model_prefix", "")
    return tensors, Marks(trained, weights - trained, tied, f"{prefix}." if prefix else "")


def refuse_sharded(model: Any, gathers: bool = False) -> None:
    """`gathers` allows the older FSDP, whose state_dict is whole if all its processes ask."""
    if not is_module(model):
        return
    kinds = set(map(type, (*model.modules(), *model.parameters())))
    sharded = ["FSDPModule", "DTensor"] + ([] if gathers else ["FullyShardedDataParallel"])
    if any(base.__name__ in sharded for kind in kinds for base in kind.__mro__):
        raise GarrisonError(
            "the model is sharded by FSDP or as DTensors, and Garrison needs whole tensors; give"
            " it the unsharded model, or the arrays of a full state_dict"
        )


def inner_model(module: Any) -> Any:
    """The model inside DataParallel, Opacus and torch.compile."""
    children = dict(module.named_children()) if is_module(module) else {}
    if len(children) == 1 and children.keys() <= {"module", "_module", "_orig_mod"}:
        return inner_model(*children.values())
    return module


def arrays_of(tensors: Mapping[str, Any], names: Iterable[str], copy: bool = False) -> Widened:
    """Some PyTorch tensors in NumPy, with all floats as float32."""
    torch, arrays, types = sys.modules["torch"], Widened(), {}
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
    # Without marks, buffers look like weights
    weights = marks.trained | marks.frozen if marks.trained else tensors.keys()
    others = Widened({name: one for name, one in tensors.items() if name not in weights})
    others.types = stated_types(tensors) if others and not is_module(model) else {}
    if is_module(model):
        return Description(shapes, marks, module=model, buffers=Buffers(others))
    frozen = {n: shape for n, shape in shapes.items() if n in marks.frozen and n not in marks.tied}
    chunks = (chunk for name in frozen for chunk in floats(tensors[name]))
    return Description(shapes, marks, frozen=FrozenValues(frozen, chunks), buffers=Buffers(others))

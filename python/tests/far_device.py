"""A stand-in for a GPU. Its tensors are on the device `meta`, but have values."""

import torch
from torch.utils._python_dispatch import TorchDispatchMode, return_and_correct_aliasing
from torch.utils._pytree import tree_leaves, tree_map_only

FAR, CPU = torch.device("meta"), torch.device("cpu")
aten = torch.ops.aten
CROSSING = (
    aten.copy_.default,
    aten._to_copy.default,
    aten.index.Tensor,
    aten.index_put_.default,
    aten.new_empty.default,
)


class FarTensor(torch.Tensor):
    __torch_function__ = torch._C._disabled_torch_function_impl
    is_meta = False

    def __new__(cls, near):
        if near.dtype == torch.float64:
            raise TypeError("like Apple's mps, this device has no float64")
        tensor = torch.Tensor._make_wrapper_subclass(
            cls, near.shape, near.stride(), near.storage_offset(), dtype=near.dtype, device=FAR
        )
        tensor.near = near
        return tensor

    def numpy(self, *, force=False):
        if not force:
            raise TypeError("a tensor must be copied to the processor first")
        return self.near.numpy()

    def tolist(self):
        return self.near.tolist()

    def __deepcopy__(self, memo):
        twin = self.detach().clone()
        is_parameter = isinstance(self, torch.nn.Parameter)
        return torch.nn.Parameter(twin, self.requires_grad) if is_parameter else twin

    @classmethod
    def __torch_dispatch__(cls, function, types, args=(), kwargs=None):
        return dispatch(function, args, kwargs or {})


class FarDevice(TorchDispatchMode):
    """Within it, `to(FAR)` and `device=FAR` work."""

    def __torch_dispatch__(self, function, types, args=(), kwargs=None):
        return dispatch(function, args, kwargs or {})


def dispatch(function, args, kwargs):
    tensors = [leaf for leaf in tree_leaves((args, kwargs)) if torch.is_tensor(leaf)]
    has_far = any(isinstance(tensor, FarTensor) for tensor in tensors)
    if not has_far and kwargs.get("device") != FAR:
        return function(*args, **kwargs)
    if function not in CROSSING and any(tensor.is_cpu and tensor.ndim for tensor in tensors):
        raise RuntimeError(f"{function}: expected all tensors on one device")
    near_args, near_kwargs = tree_map_only(FarTensor, lambda far: far.near, (args, kwargs))
    if kwargs.get("device"):
        near_kwargs["device"] = CPU
    result = function(*near_args, **near_kwargs)
    if kwargs.get("device") == CPU or (function is aten.copy_.default and args[0].is_cpu):
        return result
    result = tree_map_only(torch.Tensor, FarTensor, result)
    return return_and_correct_aliasing(function, args, kwargs, result)

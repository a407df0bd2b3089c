"""Reads and writes those of PyTorch's global settings that change results."""

import functools
from collections.abc import Callable, Mapping
from contextlib import suppress
from operator import attrgetter
from typing import Any

import torch
from torch.backends import cuda, mha

type _Setting = tuple[Callable[[], Any], Callable[[Any], Any]]


def _flag(holder: str, name: str) -> _Setting:
    owner = attrgetter(holder)(torch)
    return functools.partial(getattr, owner, name), functools.partial(setattr, owner, name)


def _reduction(dtype: str) -> _Setting:
    """It is read as two flags, and written as their pair."""
    name = f"allow_{dtype}_reduced_precision_reduction"
    read = attrgetter(name, f"{name}_split_k")
    return functools.partial(read, cuda.matmul), functools.partial(setattr, cuda.matmul, name)


def _flushes_denormals() -> bool:
    """PyTorch has no function that tells."""
    return bool(torch.tensor(1e-30, dtype=torch.float32, device="cpu") * 1e-10 == 0)


_CUDNN = "enabled benchmark benchmark_limit deterministic allow_tf32 depthwise_kernel"
_PRECISIONS = "cuda.matmul cudnn cudnn.conv cudnn.rnn mkldnn.matmul mkldnn.conv mkldnn.rnn"
# A setting comes before those that inherit from it
_SETTINGS: list[_Setting] = [
    (torch.get_num_threads, torch.set_num_threads),
    (torch.get_default_dtype, torch.set_default_dtype),
    (torch.get_default_device, torch.set_default_device),
    (torch.get_deterministic_debug_mode, torch.set_deterministic_debug_mode),
    (torch.get_float32_matmul_precision, torch.set_float32_matmul_precision),
    (_flushes_denormals, torch.set_flush_denormal),
    *(_flag("backends.cudnn", name) for name in _CUDNN.split()),
    *(_flag("backends.mkldnn", name) for name in ("enabled", "deterministic", "allow_tf32")),
    *(_flag("backends.opt_einsum", name) for name in ("enabled", "strategy")),
    (torch._C._get_nnpack_enabled, torch._C._set_nnpack_enabled),
    _flag("backends.quantized", "engine"),
    _flag("backends", "fp32_precision"),
    *(_flag(f"backends.{part}", "fp32_precision") for part in _PRECISIONS.split()),
    *map(_reduction, ("fp16", "bf16")),
    _flag("backends.cuda.matmul", "allow_fp16_accumulation"),
    _flag("backends.cuda.matmul", "prefer_cublaslt_grouped_gemm"),
    (cuda.preferred_blas_library, cuda.preferred_blas_library),
    (cuda.preferred_linalg_library, cuda.preferred_linalg_library),
    # The kernels of attention
    (cuda.flash_sdp_enabled, cuda.enable_flash_sdp),
    (cuda.mem_efficient_sdp_enabled, cuda.enable_mem_efficient_sdp),
    (cuda.math_sdp_enabled, cuda.enable_math_sdp),
    (cuda.cudnn_sdp_enabled, cuda.enable_cudnn_sdp),
    (cuda.fp16_bf16_reduction_math_sdp_allowed, cuda.allow_fp16_bf16_reduction_math_sdp),
    (torch._C._get_sdp_priority_order, torch._C._set_sdp_priority_order),
    (mha.get_fastpath_enabled, mha.set_fastpath_enabled),
]


def read_settings() -> dict[int, Any]:
    """Returns this process's values, by numbers that only `apply_settings` understands."""
    found = {}
    for number, (read, _) in enumerate(_SETTINGS):
        # PyTorch refuses to read its older flags for TF32 once the newer ones have been set
        with suppress(RuntimeError):
            found[number] = read()
    return found


def apply_settings(settings: Mapping[int, Any]) -> None:
    """Writes only those that differ, since writing one may change others."""
    for number, value in settings.items():
        if read_settings().get(number) != value:
            _SETTINGS[number][1](value)

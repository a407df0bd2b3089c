"""Saving and hashing a model need no copy of it, and give the bytes that a copy would."""

import hashlib
from pathlib import Path

import pytest
import torch
from safetensors.numpy import save_file
from torch import nn

import garrison.torch
from garrison import GarrisonError
from garrison._simulations.code_hash import code_hash
from garrison._simulations.data_hash import add_to
from garrison._simulations.reach import Reach
from garrison._sites.model.description import arrays_of
from garrison._sites.model.tensor_file import stored_type, write_tensors

MEGABYTE = 2**20


def varied_tensors():
    torch.manual_seed(0)
    types = ["bool", "uint8", "int8", "int16", "uint16", "int32", "uint32", "int64", "uint64"]
    types += ["half", "bfloat16", "double"]
    small = {name: torch.randint(9, (2, 3)).to(getattr(torch, name)) for name in types}
    return small | {
        "rows": torch.randn(700, 1000).bfloat16(),
        "transposed": torch.randn(700, 1000).T,
        "long rows": torch.randn(2, 1, 300_001),
        "expanded": torch.randn(1, 1).expand(3, 100_000),
        "strided value": torch.randn(4)[::4],
        'Größe "😀"\n\x7f': torch.tensor(1.5),
        "empty": torch.empty(0, 3),
    }


def test_a_file_has_the_bytes_that_the_library_writes(tmp_path):
    tensors, metadata = varied_tensors(), {"marks": '["é\\n"]\t'}
    save_file(arrays_of(tensors, tensors), tmp_path / "theirs", metadata)
    types = {name: stored_type(tensor) for name, tensor in tensors.items()}
    write_tensors(tmp_path / "ours", tensors, types, metadata)
    assert (tmp_path / "ours").read_bytes() == (tmp_path / "theirs").read_bytes()
    assert sorted(file.name for file in tmp_path.iterdir()) == ["ours", "theirs"]


def test_a_hash_covers_the_bytes_in_row_major_order():
    for name, tensor in varied_tensors().items():
        digest = hashlib.sha256()
        add_to(digest, tensor)
        whole = tensor.reshape(-1).clone(memory_format=torch.contiguous_format)
        assert digest.digest() == hashlib.sha256(whole.view(torch.uint8).numpy()).digest(), name


def test_a_value_that_cannot_travel_is_refused_in_any_piece(tmp_path):
    model = nn.Linear(1000, 600)
    model.weight.detach()[-1, -1] = torch.inf
    with pytest.raises(GarrisonError, match="^weight: expected finite floats.* got inf"):
        garrison.torch.save(model, tmp_path / "initial.safetensors")
    assert not any(tmp_path.iterdir())


def memory(key):
    lines = Path("/proc/self/status").read_text().splitlines()
    return next(int(line.split()[1]) * 1024 for line in lines if line.startswith(key))


USES = {
    "save": garrison.torch.save,
    "code_hash": lambda model, _: code_hash([model]),
    "reach": lambda model, _: Reach(model),
}


@pytest.mark.skipif(not Path("/proc/self/clear_refs").exists(), reason="needs Linux")
@pytest.mark.parametrize("use", USES)
def test_a_frozen_base_is_not_copied(use, tmp_path):
    model = nn.Linear(2, 2)
    # Above 32 MiB, the C library always takes new pages, so that a copy shows
    base = torch.ones(2**12, 2**13, dtype=torch.bfloat16)
    model.base = nn.Parameter(base, requires_grad=False)
    Path("/proc/self/clear_refs").write_text("5")
    before = memory("VmRSS")
    USES[use](model, tmp_path / "initial.safetensors")
    assert memory("VmHWM") - before < 32 * MEGABYTE

"""A caller's batches, default device and sharding. test_autocast.py has mixed precision."""

import hashlib
from collections import namedtuple
from dataclasses import dataclass
from types import SimpleNamespace

import numpy as np
import pytest
import torch
from torch import distributed, nn
from torch.nn.utils.rnn import pack_sequence

import garrison
from garrison._simulations.examples import Examples
from garrison.torch import get_tensors, save, set_tensors

ROWS = [(torch.full((2 + k % 3, 3), k % 2 - 0.5), k % 2) for k in range(40)]


@dataclass(frozen=True, slots=True)
class Box:
    x: object


class Recurrent(nn.Module):
    def __init__(self):
        super().__init__()
        self.lstm, self.head = nn.LSTM(3, 4), nn.Linear(4, 2)

    def forward(self, box):
        return self.head(self.lstm(box.x)[1][0][0])


def test_a_simulation_keeps_the_types_in_a_batch(simulations):
    def collate(rows):
        packed = pack_sequence([x for x, _ in rows], enforce_sorted=False)
        return namedtuple("Inputs", "x")(packed), torch.tensor([y for _, y in rows])

    torch.manual_seed(0)
    options = {"nb_workers": 1, "aggregator": "average", "max_step": 30, "checkpoint_dir": "-"}
    run = garrison.simulate(
        Recurrent(), [ROWS], nn.CrossEntropyLoss(), test=ROWS, collate_fn=collate, lr=1, **options
    )
    inputs, targets = collate(ROWS)
    assert torch.equal(run.model(inputs).argmax(1), targets)


def examples(wrap, value=1.0, **options):
    return Examples(
        {"rows": [value]}, lambda rows: (wrap(x=torch.tensor(rows)), torch.zeros(1)), **options
    )


@pytest.mark.parametrize("wrap", [SimpleNamespace, Box, lambda x: x.numpy()])
def test_other_inputs_have_another_hash(wrap):
    assert len({examples(wrap, value).survey([0], True)[0] for value in (1.0, 1.0, 2.0)}) == 2


def test_a_stored_run_keeps_a_hash_that_has_only_the_objects_type(tmp_path):
    stored = hashlib.sha256((1).to_bytes(8) + b"Box" + bytes(4)).hexdigest()
    (tmp_path / "run.json").write_text(f'{{"contents": "{stored}"}}')
    assert examples(Box, folder=tmp_path).survey([0], True)[0] == stored


def test_warns_of_what_it_cannot_hash(capsys):
    examples(lambda x: object()).survey([0], True)
    assert "cannot compare the batches' object" in capsys.readouterr().err


def test_objects_reach_the_device_as_they_are():
    from garrison._batches import to_device

    batch = SimpleNamespace(box=Box((torch.ones(1),)), packed=pack_sequence([torch.ones(2)]))
    batch.itself = batch
    moved = to_device(batch, torch.device("meta"))
    assert moved.box.x[0].is_meta and moved.packed.data.is_meta
    assert moved.packed.batch_sizes.is_cpu and batch.box.x[0].is_cpu


def test_the_default_device_gets_none_of_garrisons_tensors():
    class Own(nn.Linear):
        def load_state_dict(self, tensors):
            return super().load_state_dict(tensors)

    model, data = Own(1, 1, bias=False), [(torch.ones(1), torch.ones(2))]
    with torch.device("meta"):
        set_tensors(model, {"weight": np.full((1, 1), 3, "f4")})
        assert Examples({"rows": data}, None).survey([0], False)[1] == [0]
    assert model.weight.item() == 3


@pytest.mark.filterwarnings("ignore")
@pytest.mark.parametrize("version", [1, 2])
def test_refuses_fsdp_by_name(version, server, request):
    from torch.distributed._composable.fsdp import fully_shard
    from torch.distributed.fsdp import FullyShardedDataParallel
    from torch.testing._internal.distributed.fake_pg import FakeStore

    distributed.init_process_group("fake", rank=0, world_size=2, store=FakeStore())
    request.addfinalizer(distributed.destroy_process_group)
    if version == 1:
        model = FullyShardedDataParallel(nn.Linear(2, 2), device_id=torch.device("cpu"))
        assert get_tensors(model)["weight"].shape == (2, 2)
    else:
        model = fully_shard(nn.Linear(2, 2), mesh=distributed.init_device_mesh("cpu", (2,)))
    for use in server.site, lambda model: save(model, server.home):
        with pytest.raises(garrison.GarrisonError, match="FSDP"):
            use(model)

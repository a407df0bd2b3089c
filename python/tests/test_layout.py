"""A PyTorch site's frozen, tied and local tensors, against a scripted server."""

import hashlib

import numpy as np
import pytest
import torch
from safetensors.numpy import load_file as load_arrays
from scripted import Script, control, messages, request, stages
from torch import nn

from garrison import GarrisonError
from garrison._sites.model.names import compare
from garrison._sites.network import wire
from garrison.torch import get_tensors, save, set_tensors

BODY = np.float32([0.1, 0.2]).tobytes()
HASH = hashlib.sha256(BODY).digest()[:16]
HELD = [
    {"name": "body", "shape": [2], "role": "FROZEN", "hashes": [HASH]},
    {"name": "twin", "shape": [1], "role": "TIED", "tied_to": "head"},
    {"name": "own", "role": "LOCAL"},
]


def net(body=0.2):
    model = nn.Module()
    model.body = nn.Parameter(torch.tensor([0.1, body]), requires_grad=False)
    model.head = model.twin = nn.Parameter(torch.ones(1))
    model.own = nn.Parameter(torch.ones(3))
    return model


def task(held=HELD, **shapes):
    shapes = {"head": [1], **shapes}
    return control(
        "task",
        protocol=2,
        seats=1,
        codec="float32",
        stages=stages(),
        dimension=sum(int(np.prod(shape)) for shape in shapes.values()),
        tensors=[{"name": name, "shape": shape} for name, shape in shapes.items()],
        held_tensors=held,
    )


def step(*values):
    return request("step", 0, *values, workers=[0])


def update(script, size):
    frames = (frame for frame in script.sent if frame[:1] != b"\0")
    return np.concatenate(list(wire.read_vector(frames, 1, size))).tolist()


def test_a_module_gets_and_sends_only_what_is_trained(tmp_path):
    model = net()
    for round in (script := Script(tmp_path, [task(), *step(5)], model)):
        assert round.tensors == {"head": [5]}
        round.send(nn.DataParallel(model), 0)
    assert update(script, 1) == [4]
    (joined,) = messages(script.sent, "joined")
    assert not joined.frozen_wanted and not joined.remark


def test_a_module_with_other_constants_or_roles_is_refused(tmp_path):
    untied = net()
    untied.twin = nn.Parameter(torch.ones(1))
    for model, cause in (
        (net(np.nextafter(np.float32(0.2), np.float32(1))), "another base model.*'body'"),
        (net().requires_grad_(), "trains 'body'"),
        (untied, "ties 'twin'"),
    ):
        with pytest.raises(GarrisonError, match=cause):
            list(script := Script(tmp_path, [task()], model))
        assert messages(script.sent, "refused") and not messages(script.sent, "joined")


@pytest.mark.parametrize("given", ["same", "other", None])
def test_a_site_with_arrays_gets_the_whole_model_in_each_round(given, tmp_path, caplog):
    parts = [control("file_part", contents=part) for part in (BODY[:3], BODY[3:])]
    frames = [task(), *parts * (given != "same"), *step(5), *step(5)]
    script = Script(tmp_path, frames, given and get_tensors(net(0.2 if given == "same" else 9)))
    for round in script:
        assert round.tensors["body"].tobytes() == BODY and round.tensors["twin"] == 5
        for array in round.tensors.values():
            array += 1
        round.send(round.tensors, 0)
    assert update(script, 1) == [-1]
    assert messages(script.sent, "joined")[0].frozen_wanted == (given != "same")
    assert caplog.text.count("has changed 'body'") == 1


def test_an_unmarked_file_is_reported_before_the_first_step(tmp_path, caplog):
    list(script := Script(tmp_path, [task([], body=[2], twin=[1], own=[3])], get_tensors(net())))
    for text in caplog.text, messages(script.sent, "joined")[0].remark:
        assert "2 values are frozen at the site" in text and "can untie" in text


def test_a_file_from_the_hub_may_lack_tied_weights_and_have_obsolete_constants(tmp_path):
    model, hub = net(), task(HELD[::2], **{"h.0.attn.bias": [1, 1, 1, 1]})
    for round in (script := Script(tmp_path, [hub, *step(5, 7)], get_tensors(model))):
        assert round.tensors.keys() == {"head", "twin", "body"}
        round.send(get_tensors(model), 0)
    assert update(script, 2) == [4, 0]


@pytest.mark.parametrize(
    "frames",
    [
        [task([{"name": "twin", "role": "TIED", "tied_to": "twin"}])],
        [task([{"name": "head", "role": "LOCAL"}])],
        [task([{"name": "x", "role": 9}])],
        [task([{"name": "x", "role": "FROZEN", "shape": [2**40]}])],
        [task(), control("file_part", contents=bytes(8))],
        [task(), control("file_part", contents=BODY * 2)],
    ],
)
def test_an_inconsistent_server_is_refused(frames, tmp_path):
    with pytest.raises(GarrisonError, match="inconsistent|values"):
        list(Script(tmp_path, frames))


@pytest.mark.parametrize(
    "ours, theirs, cause",
    [
        ({"net.a": (), "net.b": ()}, {"a": (), "b": ()}, "server: 'a', 'b'.*prefix 'net.'"),
        ({"q.lora_A": (4,)}, {"q.lora_A": (8,)}, "ranks"),
        ({"q.lora_A": ()}, {"v.lora_A": ()}, "same LoraConfig"),
        ({"fc": (2,)}, {"fc": (3,)}, "number of labels"),
        (dict.fromkeys("abcdef", ()), {"a": ()}, "'b', 'c', 'd' and 2 more.*new head"),
    ],
)
def test_a_mismatch_lists_the_names_and_the_likely_cause(ours, theirs, cause):
    with pytest.raises(GarrisonError, match=cause):
        compare(ours, theirs)


def test_unknown_names_and_shapes_are_refused(tmp_path):
    for tensors in {}, {"tail": np.ones(1)}, {"head": np.ones(2)}:
        with pytest.raises(GarrisonError):
            set_tensors(net(), tensors)
    with pytest.raises(GarrisonError, match="no tensor or layer is named 'ow'"):
        save(net(), tmp_path / "file", local="ow")


def test_the_same_model_is_saved_with_the_same_bytes(tmp_path):
    model, files = net(), [tmp_path / str(k) for k in range(5)]
    model.register_buffer('größe "\n', torch.ones(1))
    for file in files:
        save(model, file)
    assert len({file.read_bytes() for file in files}) == 1
    np.testing.assert_equal(load_arrays(files[0]), dict(get_tensors(model)))

import re
import sys

import numpy as np
import pytest
from conftest import HOME, finish
from safetensors.numpy import load_file
from scripted import Script, control, messages, request, stages

from garrison import GarrisonError
from garrison._sites.network import wire

RECORDED = (HOME / "cluster/src/test/resources/site-frames.txt").read_text().splitlines()
SERVER, SITE = (
    [bytes.fromhex(line.split()[1]) for line in RECORDED if line.startswith(sender)]
    for sender in ("server", "site")
)
TENSORS = {"w": np.zeros((1, 2)), "var": np.zeros(1), "b": np.zeros(())}


def task(**changes):
    # Protobuf merges messages that follow each other
    return SERVER[0] + control("task", **changes)[1:]


def test_answers_the_recorded_server_with_the_recorded_frames(tmp_path):
    script, work = Script(tmp_path, SERVER, TENSORS, lambda tensors: (tensors["b"], 0), 40), []
    for round in script:
        work.append((round.local_steps, round.learning_rate))
        if round.step == 7:
            for tensor in round.tensors.values():
                tensor *= 2
            # The update (0, 6, -8) is clipped to half, and is a quarter of the new momentum
            round.send(round.tensors, 1.5)
    assert script.sent[1:] == SITE[1:]
    assert work == [(4, 0.5), (None, None)]
    assert script.results.tensors()["w"].tolist() == [[2, 3]]
    with pytest.raises(GarrisonError, match="step 8 is over"):
        round.send(round.tensors, 0)


def test_the_descriptor_is_that_of_the_proto_files(start, tmp_path):
    compiled, folder = tmp_path / "protocol.binpb", "-Icluster/src/main/protobuf"
    protoc = ["-m", "grpc_tools.protoc", folder, "sites.proto", "wire.proto", "-o"]
    finish(start(sys.executable, *protoc, compiled, cwd=HOME))
    remedy = f"run: {sys.executable} {' '.join(protoc)} python/src/garrison/protocol.binpb"
    assert type(wire.SCHEMA).FromString(compiled.read_bytes()) == wire.SCHEMA, remedy


@pytest.mark.parametrize(
    "offer, tensors, cause",
    [
        (task(), {**TENSORS, "w": np.zeros((2, 1))}, "'w' is [2, 1] at the site and [1, 2] at"),
        (task(), {**TENSORS, "more": 0}, "more"),
        (task(), {}, "at the site"),
        (task(stages=stages("sign\x1b")), TENSORS, "--codec sign "),
        (task(l2=0.1), TENSORS, "--l2-regularize"),
        (task(dimension=2**40), TENSORS, "inconsistent"),
        (task(run="\x1b"), TENSORS, "inconsistent"),
        (task(dimension=2**40), None, "has over"),
        (control("task", protocol=2), None, "garrison site join"),
        (task(protocol=3), None, "speaks protocol 3"),
        (task(protocol=1), None, "speaks protocol 1"),
        (task(features=["masks"]), None, "does not know the feature masks"),
        (task(stages=[{"name": "blur"}]), None, "does not know the stage blur"),
        (task() + bytes.fromhex("5203980601"), None, "does not know field 99 of Task"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_refuses_a_task_before_it_joins(offer, tensors, cause, tmp_path):
    script = Script(tmp_path, [offer], tensors)
    with pytest.raises(GarrisonError, match=re.escape(cause)) as refusal:
        list(script)
    assert script.sent[1:] == [wire.control("refused", reason=str(refusal.value))]


def test_a_damaged_request_is_refused_or_gives_the_right_shapes(tmp_path):
    random, refused = np.random.default_rng(0), 0
    for _ in range(1000):
        frames = SERVER[1:]
        k = random.integers(len(frames))
        at = random.integers(len(frames[k]))
        frames[k] = frames[k][:at] + random.bytes(random.integers(3)) + frames[k][at + 1 :]
        try:
            for round in Script(tmp_path, [task(), *frames], TENSORS):
                assert all(round.tensors[name].shape == t.shape for name, t in TENSORS.items())
        except GarrisonError:
            refused += 1
    assert refused > 500


@pytest.mark.parametrize(
    "scores, sent",
    [
        (0.5, {"loss": 0.5}),
        (np.float32([2, 1]), {"loss": 2, "accuracy": 1}),
        ((2, None), {"loss": 2}),
        ((2, {"auc": 1, "accuracy": 0}), {"loss": 2, "accuracy": 0, "metrics": {"auc": 1}}),
        ({"dice": np.float32(0.5)}, {"loss_withheld": True, "metrics": {"dice": 0.5}}),
    ],
)
def test_reports_the_scores_that_the_server_can_read(scores, sent, tmp_path):
    list(script := Script(tmp_path, SERVER, None, lambda _: scores))
    assert script.sent[-1] == wire.control("evaluated", step=9, **sent)


@pytest.mark.parametrize(
    "scores",
    [None, {0: 3}, {"a b": 1}, (None, 1), (1, 90), (1, 1, 1), {f"s{k}": 1 for k in range(17)}],
)
def test_scores_of_another_form_get_one_line(scores, tmp_path):
    with pytest.raises(GarrisonError, match="^evaluate: "):
        list(Script(tmp_path, SERVER, None, lambda _: scores))


def test_a_mistaken_send_can_be_corrected(tmp_path):
    round = next(iter(script := Script(tmp_path, SERVER)))
    right, joined = round.tensors, len(script.sent)
    for trained, loss in (list(right.values()), 1), (right | {"b": "x"}, 1):
        with pytest.raises(GarrisonError, match="^send: "):
            round.send(trained, loss)
    assert len(script.sent) == joined
    round.send(right, 1)
    assert len(script.sent) > joined


def test_keeps_the_model_for_later_requests_and_acknowledges_the_final_one(tmp_path, caplog):
    frames = [
        task(),
        control("averages", values=np.float32(4).tobytes()),
        *request("step", 0, 1, 2, 3),
        control("notice", text="you are\x1blate"),
        control("evaluation_asked", same_model=True),
        control("averages", values=np.float32(5).tobytes()),
        control("final_model", step=1, same_model=True),
    ]
    script = Script(tmp_path, frames, None, lambda tensors: tensors["b"] + tensors["var"][0])
    for round in script:
        for tensor in round.tensors.values():
            tensor += 100
        round.send(round.tensors)
    assert messages(script.sent, "answered")[0].loss_withheld
    assert messages(script.sent, "evaluated")[0].loss == 5
    assert script.sent[-1] == wire.control("final_model_received", step=1)
    assert "the server says: you are late" in caplog.text
    saved = {name: t.tolist() for name, t in load_file(tmp_path / "model.safetensors").items()}
    assert saved == {"b": 1, "w": [[2, 3]], "var": [5]}

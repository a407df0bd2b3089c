import re
import sys

import numpy as np
import pytest
from conftest import HOME, finish

from garrison import GarrisonError
from garrison import _wire as wire
from garrison._session import Session

RECORDED = (HOME / "cluster/src/test/resources/site-frames.txt").read_text().splitlines()
SERVER, SITE = (
    [bytes.fromhex(line.split()[1]) for line in RECORDED if line.startswith(sender)]
    for sender in ("server", "site")
)
SHAPES = {"w": (1, 2), "var": (1,), "b": ()}


def task(**changes):
    message = wire.read_control(SERVER[0])[1]
    message.MergeFrom(type(message)(**changes))
    return message


def test_answers_the_recorded_server_with_the_recorded_frames():
    sent, work = [wire.control("hello", protocols=[wire.PROTOCOL])], []
    session = Session(task(), sent.append, SHAPES, 40)
    for round in session.rounds(iter(SERVER[1:]), lambda tensors: (tensors["b"], 0)):
        work.append((round.local_steps, round.learning_rate))
        if round.step == 7:
            for tensor in round.tensors.values():
                tensor *= 2
            # The update (0, 6, -8) is clipped to half, and is a quarter of the new momentum
            round.send(round.tensors, 1.5)
    assert sent == SITE
    assert work == [(4, 0.5), (None, None)]
    assert session.latest["w"].tolist() == [[2, 3]]
    with pytest.raises(GarrisonError, match="step 8 is over"):
        round.send(round.tensors, 0)


def test_the_descriptor_is_that_of_the_proto_files(start, tmp_path):
    compiled, folder = tmp_path / "protocol.binpb", "-Icluster/src/main/protobuf"
    protoc = ["-m", "grpc_tools.protoc", folder, "sites.proto", "wire.proto", "-o"]
    finish(start(sys.executable, *protoc, compiled, cwd=HOME))
    remedy = f"run: {sys.executable} {' '.join(protoc)} python/src/garrison/protocol.binpb"
    assert type(wire.SCHEMA).FromString(compiled.read_bytes()) == wire.SCHEMA, remedy


@pytest.mark.parametrize(
    "offer, shapes, cause",
    [
        (task(), {**SHAPES, "w": (2, 1)}, "'w' is [2, 1] at the site and [1, 2] at the server"),
        (task(), {**SHAPES, "more": ()}, "missing at the server"),
        (task(), {}, "missing at the site"),
        (task(codec="sign\x1b"), SHAPES, "--codec sign "),
        (task(l2=0.1), SHAPES, "--l2-regularize"),
        (task(dimension=2**40), SHAPES, "inconsistent"),
        (task(dimension=2**40), None, "has over"),
        (wire.MESSAGES["Task"](), None, "garrison site join"),
    ],
)
def test_refuses_a_task_before_it_joins(offer, shapes, cause):
    sent = []
    with pytest.raises(GarrisonError, match=re.escape(cause)) as refusal:
        Session(offer, sent.append, shapes, 0)
    assert sent == [wire.control("refused", reason=str(refusal.value))]


def test_a_damaged_request_is_refused_or_gives_the_right_shapes():
    random, refused = np.random.default_rng(0), 0
    for _ in range(2000):
        frames = SERVER[1:]
        k = random.integers(len(frames))
        at = random.integers(len(frames[k]))
        frames[k] = frames[k][:at] + random.bytes(random.integers(3)) + frames[k][at + 1 :]
        try:
            for round in Session(task(), [].append, SHAPES, 0).rounds(iter(frames), None):
                assert {name: t.shape for name, t in round.tensors.items()} == SHAPES
        except GarrisonError:
            refused += 1
    assert refused > 1000


@pytest.mark.parametrize("scores", [0.5, None, {0: 3, 1: 0.5}, (1, {"auc": 1}), (None, 1), (1, 90)])
def test_scores_of_another_form_get_one_line(scores):
    with pytest.raises(GarrisonError, match="^evaluate: "):
        list(Session(task(), [].append, SHAPES, 0).rounds(iter(SERVER[1:]), lambda _: scores))


def test_a_mistaken_send_can_be_corrected():
    sent = []
    round = next(Session(task(), sent.append, SHAPES, 0).rounds(iter(SERVER[1:]), None))
    for trained, loss in (round.tensors, None), (list(round.tensors.values()), 1):
        with pytest.raises(GarrisonError, match="^send: "):
            round.send(trained, loss)
    assert len(sent) == 1
    round.send(round.tensors, 1)
    assert len(sent) > 1


def test_momentum_follows_the_vectors_that_java_does():
    text = (HOME / "cluster/src/test/resources/worker-momentum.txt").read_text()
    workers = [block.splitlines() for block in text.split("\nbeta ")[1:]]
    assert workers
    for beta, *steps in workers:
        offer = task(worker_momentum=float(beta))
        offer.worker_clip = 0
        session = Session(offer, [].append, SHAPES, 0)
        for step in steps:
            gradient, proposal, momentum = (np.float32(part.split()) for part in step.split("|"))
            np.testing.assert_array_equal(session._proposal(gradient), proposal)
            kept = 0 if session._momentum is None else session._momentum
            np.testing.assert_array_equal(kept, momentum)

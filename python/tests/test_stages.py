import json

import numpy as np
import pytest
from conftest import HOME
from scripted import Script, control, messages, request

from garrison import GarrisonError
from garrison._sites import stages as _stages
from garrison._sites.network import wire
from garrison._sites.network.vectors import StoredVector, joined
from garrison._sites.pipeline import Pipeline

RESOURCES = HOME / "cluster/src/test/resources"
SHARED = json.loads((RESOURCES / "stages.json").read_text())


def specs(text):
    words = (word.split(",") for word in text.split())
    return [(name, dict(pair.split(":") for pair in pairs)) for name, *pairs in words]


def through(pipeline, text):
    update = np.float32(text.split())
    return joined(pipeline.apply(lambda: np.array_split(update, 2), update.size)(), update.size)


@pytest.mark.parametrize("case", SHARED["updates"], ids=lambda case: case["stages"])
def test_gives_the_updates_that_java_does(case):
    pipeline = Pipeline(specs(case["stages"]))
    for given, expected in case["steps"]:
        np.testing.assert_array_equal(through(pipeline, given), np.float32(expected.split()))


@pytest.mark.parametrize("stages, named", SHARED["refusals"])
def test_refuses_what_java_does(stages, named):
    with pytest.raises(GarrisonError, match=named):
        Pipeline(specs(stages))


def test_momentum_follows_the_vectors_that_java_does():
    text = (RESOURCES / "worker-momentum.txt").read_text()
    workers = [block.splitlines() for block in text.split("\nbeta ")[1:]]
    assert workers
    for beta, *steps in workers:
        pipeline = Pipeline(specs(f"sample gradient momentum,beta:{beta} codec,name:float32"))
        for gradient, proposal, momentum in (step.split("|") for step in steps):
            sent = through(pipeline, gradient)
            np.testing.assert_array_equal(sent, np.float32(proposal.split()))
            kept = pipeline.checkpoint().get("momentum", StoredVector(sent.size))
            np.testing.assert_array_equal(kept.copy(), np.float32(momentum.split()))


def script(folder, stages):
    stages = [{"name": name, "arguments": arguments} for name, arguments in specs(stages)]
    task = control("task", protocol=2, seats=1, dimension=1, tensors=[{"name": "w"}], stages=stages)
    return Script(folder, [task, *request("step", 0, 5)])


def test_a_new_stage_takes_one_class(tmp_path, monkeypatch):
    monkeypatch.setitem(_stages.STAGES, "scale", None)

    class Scale(_stages.Stage):
        name = "scale"

        def __init__(self, arguments):
            self.factor = arguments.number("by", 0, 10)

        def apply(self, update, size):
            return lambda: (chunk * self.factor for chunk in update())

    site = script(tmp_path, "sample gradient scale,by:3 codec,name:float32")
    for round in site:
        round.send({"w": 3})
    assert "scale" in messages(site.sent, "hello")[0].stages
    assert list(wire.read_vector(iter(site.sent[2:]), 1, 1)) == [6]


def test_a_loop_of_the_members_own_refuses_a_private_task(tmp_path):
    stages = "poisson,rate:0.1 private-gradient,clip:1,noise:1,divisor:8 codec,name:float32"
    with pytest.raises(GarrisonError, match="private-gradient"):
        list(script(tmp_path, stages))

"""A site compares its classes' names with the server's."""

from types import SimpleNamespace

import pytest
import torch

from garrison import GarrisonError

STATED = {"labels": ["a", "b"], "features": ["labels"]}
CONFIGURED = {"labels": ["a", "b"]}


def join(server, task, configured="", **options):
    model = torch.nn.ParameterDict({"w": torch.zeros(())})
    model.config = SimpleNamespace(id2label=dict(enumerate(configured)))
    server.calls = [[task, "final"]]
    list(server.site(model, **options))
    return server.got("joined")[-1].remark


@pytest.mark.parametrize(
    "task, own",
    [
        (STATED, {"labels": ["a"]}),
        (STATED, {"configured": "ac"}),
        (CONFIGURED, {"labels": ["a", "c"]}),
        (CONFIGURED, {"configured": "ba"}),
    ],
)
def test_other_labels_are_refused(task, own, server):
    with pytest.raises(GarrisonError, match="labels differ: output"):
        join(server, task, **own)
    assert not server.got("joined")


def test_what_may_be_right_gets_a_warning(server):
    assert join(server, STATED, "ab") == join(server, CONFIGURED) == ""
    assert "labels differ" in join(server, CONFIGURED, "AB")
    assert "labels differ" in join(
        server, CONFIGURED | {"held_tensors": [{"name": "head", "role": 3}]}, "ba"
    )
    assert "not compared" in join(server, STATED, ["LABEL_0", "LABEL_1"])
    assert "not compared" in join(server, {}, labels=["a", "b"])


@pytest.mark.parametrize("labels", ["labels.txt", {"a", "b"}, {0: "a"}, 2, []])
def test_labels_need_an_order(labels, server):
    with pytest.raises(GarrisonError, match="labels: "):
        server.site(labels=labels)

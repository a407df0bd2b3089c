"""Updates that are made in chunks, from vectors in memory or in files."""

import os
import threading
import tracemalloc
from types import SimpleNamespace

import numpy as np
import pytest
from scripted import Script, control, stages

from garrison._sites.network import vectors, wire
from garrison._sites.network.call import Call


def frames(tensors, values, **settings):
    shapes = [{"name": name, "shape": tensor.shape} for name, tensor in tensors.items()]
    yield control(
        "task",
        protocol=2,
        seats=1,
        dimension=values.size,
        tensors=shapes,
        stages=stages(**settings),
    )
    for step in range(2):
        yield control("step", step=step)
        yield from wire.vector(0, step, [values])


@pytest.mark.parametrize("place", ["memory", "file", "full disk"])
def test_gives_the_bits_of_the_formula_on_whole_vectors(place, tmp_path, monkeypatch):
    def full(*_):
        raise OSError(28, "No space left on device")

    if place != "memory":
        monkeypatch.setattr(vectors, "_LARGE", 1)
    if place == "full disk":
        monkeypatch.setattr(os, "posix_fallocate", full, raising=False)
    random, shapes = np.random.default_rng(0), [(3, 50_001), (), (0, 2), (65_536,), (7, 5)]
    trained = {f"t{k}": random.normal(size=shape).T for k, shape in enumerate(shapes)}
    flat = np.concatenate([tensor.ravel() for tensor in trained.values()], dtype="f4")
    values = random.random(flat.size, "f4")
    update, momentum = values - flat, np.zeros_like(flat)
    update *= np.float32(2 / np.linalg.norm(update.astype(float)))
    script = Script(tmp_path, frames(trained, values, clip=2, momentum=0.75))
    for round in script:
        round.tensors["t0"][...] = -1
        script.sent.clear()
        round.send(trained, 1)
        momentum = 0.75 * momentum + 0.25 * update
        sent = np.concatenate(list(wire.read_vector(iter(script.sent), 1, flat.size)))
        np.testing.assert_array_equal(sent, momentum)
    assert script.results.tensors()["t0"].min() >= 0 and round.tensors["t0"].max() == -1


@pytest.mark.skipif(not hasattr(os, "posix_fallocate"), reason="large vectors stay in memory here")
def test_a_large_model_is_never_copied_to_the_heap(tmp_path):
    trained, values = {"w": np.ones(2**23, "f2")}, np.zeros(2**23, "f4")
    script = Script(tmp_path, frames(trained, values, clip=2, momentum=0.5))
    sizes = []
    script.send = lambda frame: sizes.append(len(frame))
    tracemalloc.start()
    try:
        for round in script:
            round.send(trained, 1)
        script.results.save()
        peak = tracemalloc.get_traced_memory()[1]
    finally:
        tracemalloc.stop()
    assert sum(sizes) > 2 * values.nbytes and peak < values.nbytes / 4


def test_the_outbox_is_bounded_and_the_end_of_the_call_frees_its_sender():
    ends, full = [], threading.Event()
    unread = SimpleNamespace(add_callback=lambda end: not ends.append(end))
    call = Call(SimpleNamespace(stream_stream=lambda method: lambda frames: unread))

    def send():
        for k in range(1000):
            if k == 16:
                full.set()
            call.send(b"")

    (sender := threading.Thread(target=send)).start()
    full.wait()
    ends[0]()
    sender.join()
    assert call._outbox.qsize() <= 18

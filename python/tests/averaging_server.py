"""A scripted run of one site, whose updates the server applies in full."""

import numpy as np
import torch
from scripted import control

from garrison._sites.network import wire


def serve(server, model, rounds, change=None):
    """Scripts a run from this model's tensors. `change` gets all weights after each round."""
    weights = {name: one.detach() for name, one in model.named_parameters()}
    state = {name: one for name, one in model.state_dict().items() if name not in weights}
    vectors = [
        torch.cat([one.reshape(-1).float() for one in part.values()]).numpy()
        for part in (weights, state)
    ]
    server.task = {
        "dimension": vectors[0].size,
        "state_size": vectors[1].size,
        "planned_steps": rounds,
        "tensors": [
            {"name": name, "shape": one.shape, "state": name in state}
            for name, one in (weights | state).items()
        ],
    }

    def request(kind, step, **fields):
        server.frames.clear()
        averages = control("averages", values=vectors[1].tobytes())
        return [averages, control(kind, step=step, **fields), *wire.vector(0, step, vectors[:1])]

    def script():
        yield {}
        yield request("evaluation_asked", 0)
        for step in range(rounds):
            yield request("step", step, workers=[0])
            # The statistics were the site's first message, and its answer follows
            yield []
            update, vectors[1] = answer(server.frames, vectors[0].size)
            vectors[0] = (change or np.asarray)(vectors[0] - update)
            if step == rounds // 2:
                yield request("evaluation_asked", step + 1)
        yield request("final_model", rounds)

    server.calls = [script()]


def answer(frames, dimension):
    """The update and the statistics among a site's frames."""
    data = (frame for frame in frames if frame[:1] != b"\0")
    update = np.concatenate(list(wire.read_vector(data, 1, dimension)))
    parsed = (wire.MESSAGES["ToServer"].FromString(f[1:]) for f in frames if f[:1] == b"\0")
    return update, np.frombuffer(b"".join(one.averages.values for one in parsed), np.float32)

import google_crc32c
import numpy as np
import pytest
from conftest import HOME, finish
from safetensors.numpy import load_file, save_file
from scripted import Script, control, stages

from garrison import Site
from garrison._sites.network import wire
from garrison._sites.network.codecs import CODECS, SIGN
from garrison._sites.network.downloads import Downloads

SHARED = (HOME / "cluster/src/test/resources/codecs.txt").read_text().splitlines()


@pytest.mark.parametrize("line", [line for line in SHARED if not line.startswith("#")])
def test_gives_the_bytes_and_values_that_java_does(line):
    name, values, data, decoded = line.split(" | ")
    values, decoded = np.float32(values.split()), np.float32(decoded.split())
    assert CODECS[name].encode(values).hex() == data
    assert CODECS[name].decode(bytes.fromhex(data), values.size).tobytes() == decoded.tobytes()


@pytest.mark.parametrize("codec", CODECS.values())
@pytest.mark.parametrize("more", [-1, 0, 65])
def test_long_vectors_are_split_into_frames_that_fit(codec, more):
    values = np.random.default_rng(0).choice(np.float32([-1, 1]), codec.per_frame + more)
    frames = list(wire.vector(3, 0, np.array_split(values, 7), codec))
    assert max(map(len, frames)) <= wire.LONGEST_FRAME
    chunks = list(wire.read_vector(iter(frames), 3, values.size, codec))
    assert np.array_equal(np.concatenate(chunks), values)


def test_follows_votes_while_it_is_not_asked_and_reports_a_drift(tmp_path):
    def request(kind, step, value, **fields):
        yield control("averages", values=np.float32(step).tobytes())
        if kind == "changed":
            checksum = google_crc32c.value(np.float32(value).tobytes())
            yield control(kind, step=step, checksum=checksum, **fields)
            yield from wire.vector(0, step, [np.ones(int("vote" in fields), "f4")], SIGN)
        else:
            yield control(kind, step=step, **fields)
            yield from wire.vector(0, step, [np.float32([value])])

    vote = {"keep": 0.5, "move": 1}
    frames = [
        *request("step", 0, 22),
        *request("changed", 1, 10, vote=vote),
        *request("evaluation_asked", 0, 22),
        *request("changed", 2, 4, vote=vote, workers=[0]),
        *request("changed", 3, 4, workers=[0]),
        *request("changed", 4, 99, vote=vote, workers=[0]),
        *request("evaluation_asked", 3, 4),
        *list(request("step", 4, 99, workers=[0]))[1:],
    ]
    tensors = [{"name": "w"}, {"name": "var", "state": True}]
    task = control(
        "task",
        protocol=2,
        seats=1,
        dimension=1,
        state_size=1,
        tensors=tensors,
        stages=stages("sign"),
    )
    rounds = Script(tmp_path, [task, *frames])
    assert [(r.tensors["var"], r.tensors["w"]) for r in rounds] == [(2, 4), (3, 4), (4, 99)]
    assert wire.control("drifted", step=4) in rounds.sent


@pytest.mark.long
@pytest.mark.parametrize(
    "options, moves, votes",
    [
        ("--codec bfloat16 --aggregator median", [-2, 0, 2], []),
        ("--codec sign --aggregator majority-vote", [-1, -1, 1], [True, False, True]),
        (
            "--codec sign,zero:silent --aggregator majority-vote,tie:zero",
            [-1, 0, 1],
            [True, False, True],
        ),
    ],
)
def test_trains_with_a_real_server(options, moves, votes, federation, tmp_path, monkeypatch):
    followed, changed = [], Downloads._changed

    def spoil_the_second(self, asked, frames):
        asked.checksum ^= len(followed) == 1
        parameters = changed(self, asked, frames)
        followed.append(parameters is not None)
        return parameters

    monkeypatch.setattr(Downloads, "_changed", spoil_the_second)
    # Two frames even as signs, and values that bfloat16 rounds
    initial = {"w": np.full((700_001, 3), 1 + 2**-12, "f4"), "count": np.array(0)}
    save_file(initial, tmp_path / "initial.safetensors")
    site = Site(*federation.invite("zurich"), max_wait=0)
    server = federation.listen(f"{options} --nb-workers 1 --max-step 4 --export-dir out", 0.25)
    for round in site:
        round.send({"w": round.tensors["w"] + [-2, 0, 2], "count": round.tensors["count"] + 1}, 1)
    finish(server)
    assert followed == votes
    for trained in site.tensors, load_file(tmp_path / "out/model.safetensors"):
        np.testing.assert_equal(trained, {"w": initial["w"] + moves, "count": 4})

import json
import socket
import sys
from concurrent.futures import ThreadPoolExecutor

import numpy as np
import pytest
from conftest import finish, read_until, result
from safetensors.numpy import load_file, save_file

from garrison import GarrisonError, Site
from garrison._sites.notes import note

# Each vector takes two frames
TENSORS = {
    "w": np.arange(70_000, dtype="f4").reshape(7, -1),
    "n.running_mean": np.arange(40_000, dtype="f4"),
    "count": np.array(0),
}


def test_trains_with_a_real_server_after_refusals(federation, relay, tmp_path):
    save_file(TENSORS, tmp_path / "initial.safetensors")
    # Like a reverse proxy, this passes only TLS hellos with the invited name
    door = relay(federation.port, lambda client: b"localhost" in client.recv(9999, socket.MSG_PEEK))
    invitation, home = federation.invite("zurich", address=f"localhost:{door}")
    with pytest.raises(GarrisonError, match="max_wait"):
        list(Site(invitation, home, max_wait=0))
    server = federation.train(
        "--aggregator median --nb-workers 1 --max-step 3 --checkpoint-dir run --export-dir out"
    )
    with pytest.raises(GarrisonError, match="not the server of this invitation"):
        list(Site(*federation.invite("bern", "foreign")))
    with pytest.raises(GarrisonError, match=r"'w' is \[1\] at the site"):
        list(Site(invitation, home, {**TENSORS, "w": [0]}))
    with pytest.raises(GarrisonError, match="used"):
        list(Site(invitation, tmp_path / "other"))

    site = Site(invitation, home, TENSORS, evaluate=lambda tensors: (tensors["count"], 0.75))
    for round in site:
        round.send({name: tensor + 1 for name, tensor in round.tensors.items()}, 0.5)
    output = finish(server)
    assert "'w' is [1] at the site" in output
    assert [float(result(output)[key]) for key in ("loss", "top1-X-acc")] == [3, 0.75]
    trained = load_file(tmp_path / "out/model.safetensors")
    for name, tensor in TENSORS.items():
        np.testing.assert_array_equal(trained[name], tensor + 3, strict=True)
        np.testing.assert_array_equal(site.tensors[name], tensor + 3)
    assert not any(path.stat().st_mode & 0o077 for path in [home, *home.rglob("*")])
    assert "only the sites" in finish(federation.garrison("predict run --input zurich.invite"), 2)


@pytest.mark.long
def test_a_liar_trains_and_a_site_that_only_evaluates_reports_named_scores(federation, tmp_path):
    save_file({"w": np.zeros(1, "f4")}, tmp_path / "initial.safetensors")
    liar = Site(*federation.invite("liar"), local_attack="blind-inversion,factor:10", max_wait=0)
    judge = Site(
        *federation.invite("judge"),
        evaluate=lambda tensors: {"dice": tensors["w"][0] / -80},
        evaluate_only=True,
        max_wait=0,
    )
    server = federation.listen(
        "--aggregator average --nb-workers 1 --max-step 2 --checkpoint-dir r"
    )
    rounds = ThreadPoolExecutor().submit(list, judge)
    read_until(server, "judge.*evaluat")
    for round in liar:
        round.send({"w": round.tensors["w"] + 1})
    finish(server)
    assert (rounds.result(), judge.tensors, judge.scores) == ([], {"w": -20}, {"dice": 0.25})
    statuses = {
        s["name"]: s for s in json.loads((tmp_path / "r/sites.json").read_text())["statuses"]
    }
    assert statuses["judge"]["scores"]["metrics"] == {"dice": 0.25}


def test_a_drill_takes_only_attacks_on_the_sites_own_update(server):
    for attack in "label-flip", "nonsense", "little":
        with pytest.raises(GarrisonError, match=attack):
            server.site(local_attack=attack)
    assert not server.home.exists()


@pytest.mark.parametrize(
    "text, cause",
    [("", "damaged"), ("[]", "damaged"), ('{"format": 1}', "damaged"), ('{"format": 2}', "newer")],
)
def test_refuses_what_is_no_invitation(text, cause, tmp_path):
    (tmp_path / "invite").write_text(text)
    with pytest.raises(GarrisonError, match=cause):
        Site(tmp_path / "invite", tmp_path / "home")
    assert not (tmp_path / "home").exists()


FORKING_SITE = """
import os, sys, garrison
for round in garrison.Site(*sys.argv[1:], max_steps=9):
    os.waitpid(os.fork() or os._exit(0), 0)
    round.send(round.tensors)
"""


def test_a_site_that_forks_as_data_loaders_do_prints_nothing(server, start, monkeypatch):
    monkeypatch.delenv("GRPC_VERBOSITY", raising=False)
    server.calls, program = [[{}, 1, 2, 3, "final"]], [sys.executable, "-Wignore", "-c"]
    assert finish(start(*program, FORKING_SITE, server.invitation, server.home)) == ""


def test_a_healthy_federation_warns_of_nothing(federation, tmp_path, monkeypatch, caplog, capsys):
    save_file({"w": np.zeros(1, "f4")}, tmp_path / "initial.safetensors")
    member, servers = federation.invite("zurich"), []

    def note_and_start_server(text):
        note(text)
        words = "--aggregator average --nb-workers 1 --max-step 2 --checkpoint-dir run"
        servers.append(federation.listen(words))

    monkeypatch.setattr("garrison._sites.network.dialler.note", note_and_start_server)
    for round in Site(*member):
        round.send({"w": round.tensors["w"] + 1}, 0.5)
    [server] = servers
    assert "warn:" not in finish(server) and not caplog.records
    said = capsys.readouterr().err
    assert "note: waiting for the server" in said and "note: this site takes any task" in said


def test_a_step_that_the_only_site_sits_out_is_skipped(federation, tmp_path):
    save_file({"w": np.zeros(1, "f4")}, tmp_path / "initial.safetensors")
    member = federation.invite("zurich")
    server = federation.listen(
        "--aggregator average --nb-workers 1 --max-step 5 --checkpoint-dir -"
    )
    offers = 0
    for round in Site(*member, max_wait=0):
        if round.step == 3:
            offers += 1
            assert offers <= 4
        else:
            round.send(round.tensors, 0.5)
    assert result(finish(server))["skipped"] == "1"

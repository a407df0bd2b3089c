"""What a Python site's home holds, beyond what test_clients.py checks."""

import json
import sys

import numpy as np
import pytest
from conftest import finish
from cryptography.hazmat.primitives import serialization as forms
from grpc import StatusCode
from mock_server import PEM
from safetensors.numpy import load_file
from scripted import Script, control, request, stages

from garrison import GarrisonError, home
from garrison._sites.network.identity import Identity
from garrison._sites.network.invitation import Invitation
from garrison._sites.storage.home import Home
from garrison._sites.storage.log import Log


def train(site):
    for round in site:
        round.send(round.tensors, 1)
    return site


@pytest.mark.parametrize(
    "calls, final",
    [
        ([[{}, 3, "final"]], True),
        ([[{}, "evaluation", 9]], False),
        ([[{}, "evaluation", StatusCode.UNAVAILABLE], []], False),
        ([[{}, 3, "evaluation"]], False),
    ],
)
def test_saves_only_a_final_model_and_keeps_any_other_in_memory(calls, final, server, caplog):
    server.calls = calls
    assert train(server.site()).tensors == {"w": 9}
    assert (server.home / "model.safetensors").exists() == final
    assert ("may not be the final model" in caplog.text) != final


def test_leaves_the_members_own_files_alone(server, caplog):
    server.home.mkdir()
    server.home.chmod(0o755)
    (server.home / "model.safetensors").write_text("mine")
    server.calls = [[{}, "final"]]
    train(server.site())
    assert (server.home / "model.safetensors").read_text() == "mine"
    assert load_file(server.home / "final-model.safetensors") == {"w": 9}
    assert "run chmod 700" in caplog.text


def test_closes_a_home_that_was_opened_to_others(server, caplog):
    server.site()
    server.home.chmod(0o755)
    server.site()
    assert server.home.stat().st_mode & 0o777 == 0o700 and "had access" in caplog.text


def test_a_model_that_cannot_be_saved_is_reported_and_stays_available(server):
    server.calls, site = [[{}, "final"]], server.site()
    (server.home / "model.safetensors").mkdir()
    assert train(site).tensors == {"w": 9}
    assert "could not write" in server.got("final_model_received")[0].problem


def test_scores_can_stay_at_the_site_even_if_the_server_asks(server):
    server.calls = [[{}, "evaluation", "final"]]
    site = server.site(evaluate=lambda tensors: {"auc": tensors["w"] / 18}, send_scores=False)
    assert train(site).scores == {"auc": 0.5}
    assert server.got("joined")[0].no_scores and not server.got("evaluated")[0].metrics


def test_scores_each_final_model_though_the_runs_have_no_names(server):
    server.calls, scores = [[{"run": ""}, 1, "final"]] * 2, [1, 2]
    site = server.site(evaluate=lambda tensors: scores.pop(0), send_scores=False)
    assert train(train(site)).scores == {"loss": 2}


def test_gives_float64_on_request(server):
    server.calls = [[{}, 1]]
    assert [round.tensors["w"].dtype for round in server.site(dtype=np.float64)] == [np.float64]


def test_a_home_that_only_evaluates_trains_for_no_server(server):
    server.site(evaluate_only=True)
    server.calls = [[{"features": ["evaluate-only"]}, "evaluation", 1], [{}, 1]]
    for _ in range(2):
        with pytest.raises(GarrisonError, match="only evaluates"):
            next(iter(server.site(evaluate=lambda tensors: tensors["w"])))
    assert [scores.loss for scores in server.got("evaluated")] == [9]


def test_the_commands_approve_one_task_for_one_run(server, start):
    def command(*words, status=0):
        module = "-m", "garrison.home"
        return finish(start(sys.executable, *module, *words, "--home", server.home), status)

    server.calls = [[{}, 1]] * 3
    with pytest.raises(GarrisonError, match="awaits approval"):
        train(server.site(approve=True, max_wait=0))
    assert "no task" in command("approve", "../other", status=2)
    command("approve", command("approve").split()[1])
    train(server.site())
    with pytest.raises(GarrisonError, match="awaits approval"):
        train(server.site(max_wait=0))
    assert "in all: updates=1 " in command("log")


@pytest.mark.parametrize(
    "file, contents, cause",
    [
        ("limits.json", {"min-batch": 16}, "min-batch cannot be enforced"),
        ("limits.json", {"min-rows": 50}, "min-rows cannot be enforced"),
        ("limits.json", {"max-bytes": 1}, "unknown limit 'max-bytes'"),
        ("limits.json", {"max-steps": None}, "expected a count"),
        ("limits.json", {"max-steps": 5}, "log.jsonl is gone"),
        ("limits.json", {"approve": "yes"}, "expected true or false"),
        ("limits.json", {"format": 2}, "newer"),
        ("limits.json", {"format": 0}, "damaged"),
        ("limits.json", {"format": None}, "damaged"),
        ("site.json", {"format": 2, "privacy-budget": True}, "privacy"),
    ],
)
def test_a_limit_that_cannot_be_enforced_stops_the_site(file, contents, cause, server):
    server.home.mkdir(0o700)
    (server.home / file).write_text(json.dumps({"format": 1} | contents))
    with pytest.raises(GarrisonError, match=cause):
        train(server.site())
    assert not server.heard


def test_limits_change_only_while_no_site_runs_and_the_key_stays(server, start):
    server.calls = [[{}, 1], [{}, 1, 2]]
    other = "import sys, garrison; garrison.Site(*sys.argv[1:], max_steps=1)"
    for _ in server.site():
        with pytest.raises(GarrisonError, match="another site"):
            server.site(max_steps=1)
        process = start(sys.executable, "-c", other, server.invitation, server.home)
        assert "another site" in finish(process, 1)
    server.site(max_steps=1)
    train(server.site(max_steps=0))
    assert len(server.keys) == 1 and "limits: max-steps 1" in home.summary(server.home)


def test_an_update_is_in_the_log_before_it_leaves_also_after_a_torn_line(tmp_path):
    (tmp_path / "log.jsonl").write_text('{"format":1,"ti')
    task = control(
        "task", protocol=2, seats=1, dimension=1, tensors=[{"name": "w"}], stages=stages()
    )
    script, last = Script(tmp_path, [task, *request("step", 7, 1)]), []
    script.site._home.log.is_kept = True
    for round in script:
        script.send = lambda frame: last.append(list(Log(tmp_path).entries())[-1])
        round.send(round.tensors, 1)
    assert last[0].items() >= {"kind": "update", "step": 7, "bytes": 8}.items()
    assert " task: " in (summary := home.summary(tmp_path)) and summary.endswith("skipped: 1")


@pytest.mark.parametrize("name", ["site.json", "limits.json", "privacy.json", "log.jsonl"])
@pytest.mark.parametrize("text", ['{"name": "zurich", "format": "csv"}', "[1]", "notes"])
def test_a_members_file_of_the_same_name_matters_only_once_a_limit_is_set(name, text, server):
    server.home.mkdir(0o700)
    (server.home / name).write_text(text)
    server.calls = [[{}, 1, "final"]]
    assert train(server.site()).tensors == {"w": 9}
    for limit in {"max_steps": 5}, {"privacy_budget": "epsilon:3,delta:1e-5"}:
        with pytest.raises(GarrisonError, match=f"your own files.*{name}"):
            server.site(**limit)
    assert (server.home / name).read_text() == text


@pytest.mark.parametrize("names", [["limits.json"], ["site.json"], ["site.json", "limits.json"]])
def test_damage_lifts_no_limit_of_a_sealed_home(names, server):
    server.site(max_steps=1)
    for name in names:
        (server.home / name).write_text("{}")
    with pytest.raises(GarrisonError, match="damaged"):
        server.site()


def test_a_home_with_a_model_of_its_own_keeps_its_format_when_it_is_sealed(server):
    server.home.mkdir(0o700)
    marks, file = {"format": 3, "private-key": "a Java site's"}, server.home / "site.json"
    file.write_text(json.dumps(marks | {"sealed": False}))
    (server.home / "limits.json").write_text("notes")
    server.calls = [[{}, 1, "final"]]
    assert train(server.site()).tensors == {"w": 9}
    (server.home / "limits.json").unlink()
    server.site(max_steps=5)
    assert json.loads(file.read_text()) == marks


def identity(server):
    return Identity(Invitation(server.invitation), Home(server.home, "0" * 16))


@pytest.mark.parametrize("damage", ["damaged", "encrypted"])
def test_an_unusable_key_is_refused_and_kept(server, damage):
    identity(server)
    (file,) = server.home.glob("*/key.pem")
    encrypted = forms.load_pem_private_key(file.read_bytes(), None).private_bytes(
        PEM, forms.PrivateFormat.PKCS8, forms.BestAvailableEncryption(b"password")
    )
    file.write_bytes(unusable := file.read_bytes()[:60] if damage == "damaged" else encrypted)
    with pytest.raises(GarrisonError, match=f"key.pem: {damage}"):
        identity(server)
    assert file.read_bytes() == unusable


def test_only_a_certificate_for_the_sites_key_is_stored(server):
    for wrong in "damaged", Invitation(server.invitation).authority.decode():
        with pytest.raises(GarrisonError, match="not for this site's key"):
            identity(server).store(wrong)
    assert not list(server.home.glob("*/certificate.pem"))


def test_a_missing_invitation_is_named(tmp_path):
    with pytest.raises(GarrisonError, match="absent: .*name the invitation's file"):
        Invitation(tmp_path / "absent")


def test_a_task_that_was_replaced_cannot_be_approved(tmp_path):
    approvals = Home(tmp_path, "0" * 16).approvals
    approvals.ask("a", "first")
    approvals.ask("b", "second")
    with pytest.raises(GarrisonError):
        approvals.approve("a")
    assert approvals.pending() == {"b": "second"} and not approvals.is_approved("a")

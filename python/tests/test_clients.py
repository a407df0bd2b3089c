"""What the Java and the Python site must do alike."""

import base64
import re
import socket

import pytest
from clients import both, both_in_the_gate
from conftest import finish, free_port
from grpc import StatusCode
from mock_server import Authority
from scripted import control, stages

from garrison import GarrisonError, Site, home
from garrison._sites.network.routes import routes

OUTAGE = StatusCode.UNAVAILABLE
WRONG_SERVER = "wrong server|not the server of this invitation"


@pytest.fixture
def join(client, server):
    """Runs the site to its end, and checks its exit status and its words."""
    server.task, server.files = client.task, client.files

    def join(status=0, pattern="", **options):
        ended, output = client.join(server.invitation, server.home, **options)
        assert ended == status and re.search(pattern, output), output
        return output

    return join


def updates(server):
    return [answer.step for answer in server.got("answered") if answer.sent]


@pytest.fixture
def proxy(server, relay):
    """The address of a proxy with the password s@cret. Nothing else reaches the server."""
    server.invite(address=(address := f"127.0.0.1:{free_port()}"))

    def tunnel(client):
        asked = client.recv(9999)
        known = base64.b64encode(b"me:s@cret") in asked
        client.sendall(b"HTTP/1.1 %d Answer\r\n\r\n" % (200 if known else 407))
        return known and asked.startswith(f"CONNECT {address} ".encode())

    return f"127.0.0.1:{relay(server.port, tunnel)}"


@both
@pytest.mark.parametrize(
    "variable, scheme", [("https_proxy", ""), ("HTTPS_PROXY", "http://"), ("http_proxy", "http://")]
)
def test_reaches_a_server_that_only_the_proxy_can(variable, scheme, join, proxy, monkeypatch):
    monkeypatch.setenv(variable, f"{scheme}me:s%40cret@{proxy}")
    monkeypatch.setenv("no_proxy", "127.128.0.0/9")
    join()


@both
def test_names_a_proxys_refusal_without_the_password(join, proxy, monkeypatch):
    monkeypatch.setenv("https_proxy", f"http://me:guess@{proxy}")
    assert "guess" not in join(1, "407", max_wait=1)


@both
@pytest.mark.parametrize(
    "variable, exempt",
    [
        ("http_proxy", {}),
        ("https_proxy", {"no_proxy": "127.0.0.0/8"}),
        ("https_proxy", {"NO_PROXY": "127.0.0.0/8"}),
        ("https_proxy", {"no_proxy": "*"}),
        ("https_proxy", {"NO_PROXY": "a.test, 127.0.0.1"}),
    ],
)
def test_reaches_a_server_that_the_proxy_cannot(variable, exempt, join, server, relay, monkeypatch):
    closed = f"http://127.0.0.1:{relay(server.port, lambda client: False)}"
    for name, value in {variable: closed, **exempt}.items():
        monkeypatch.setenv(name, value)
    join()


@both
def test_follows_a_new_address_and_sends_its_host_though_no_certificate_has_it(join, server, relay):
    def listen(client):
        hellos.append(client.recv(9999, socket.MSG_PEEK))
        return True

    hellos, server.calls = [], [[], []]
    join()
    server.invite(address=f"localhost:{relay(server.port, listen)}")
    join()
    assert b"localhost" in hellos[0] and len(server.keys) == 1


@both
@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_reads_an_invitation_with_a_byte_order_mark(encoding, join, server):
    server.invite(lambda text: text.encode(encoding))
    join()


@both
@pytest.mark.parametrize(
    "change, cause",
    [
        ({"mail": lambda text: b"[]"}, "not an invitation"),
        ({"mail": lambda text: f"Here it is:\n> {text}".encode()}, "quoting of a mail"),
        ({"format": 99}, "upgrade"),
        ({"fingerprint": "00"}, "damaged"),
        ({"address": "127.0.0.1:70000"}, "HOST:PORT"),
    ],
)
def test_refuses_a_bad_invitation_before_it_makes_a_home(change, cause, join, server):
    server.invite(**change)
    join(2, cause)
    assert not server.home.exists()


@both
def test_makes_an_empty_home_private_and_trusts_no_limits_in_an_open_one(join, server):
    server.home.mkdir()
    server.home.chmod(0o755)
    join(max_steps=5)
    assert not any(p.stat().st_mode & 0o077 for p in [server.home, *server.home.rglob("*")])
    server.home.chmod(0o755)
    join(2, "chmod")


@both
def test_gives_its_token_to_no_other_server(join, server, relay):
    server.strangers = [Authority()] * 9
    join(2, WRONG_SERVER)
    assert not server.keys

    def answer_in_http(client):
        client.recv(9999)
        client.sendall(b"HTTP/1.1 400 Bad Request\r\n\r\n")
        client.recv(9999)

    server.invite(address=f"127.0.0.1:{relay(server.port, answer_in_http)}")
    join(2, WRONG_SERVER)


@both_in_the_gate
def test_outlasts_outages_and_a_stranger_and_ends_with_the_model(join, server, client):
    server.calls = [
        [StatusCode.RESOURCE_EXHAUSTED],
        [{}, 1, 2, lambda: server.strangers.append(Authority()), OUTAGE],
        [{}, 2, control("notice", text="you are late"), 3, "final"],
    ]
    join(0, "you are late")
    assert (updates(server), server.strangers) == ([1, 2, 2, 3], [])
    assert [(r.step, r.problem) for r in server.got("final_model_received")] == [(9, "")]
    assert (server.home / client.model).exists()
    size = 4 * 4 * (client.task["dimension"] + 1)
    assert f"sent update: messages=4 bytes={size}" in home.summary(server.home)


@both
def test_does_not_dial_again_once_it_has_the_final_model(join, server):
    server.calls = [[{}, "final", OUTAGE]]
    join()


@both
def test_says_so_if_the_run_ended_during_an_outage(join, server, client):
    server.calls = [[{}, 1, OUTAGE], []]
    join(0, "final model; ask|no final model")
    assert not (server.home / client.model).exists()


@both
def test_enrols_its_key_again_at_a_server_that_forgot_it_but_only_once(join, server):
    unknown = [StatusCode.UNAUTHENTICATED]
    server.calls = [[OUTAGE], unknown, [], unknown, unknown]
    join()
    join(2, "as scripted")
    assert server.keys == [server.keys[0]] * 3


@both
@pytest.mark.parametrize("status", [StatusCode.PERMISSION_DENIED, StatusCode.FAILED_PRECONDITION])
def test_gives_up_when_it_is_refused(status, join, server):
    server.calls = [[status], []]
    join(2, "as scripted")


@both
def test_stays_for_later_runs_also_after_a_task_that_it_refuses(join, server):
    unknown = {"stages": [{"name": "blur"}]}
    server.calls = [[{}, 1, "final"], [], [unknown], [{"run": "b" * 32}, 2, "final"]]
    join(2, "blur", stay=True)
    assert updates(server) == [1, 2]


@both
def test_the_home_limits_the_updates_of_all_runs_together(join, server):
    server.calls = [[{}, 1, 2, "final"], [{"run": "b" * 32}, 1, 2, 3]]
    join(max_steps=3)
    join(2, "max.steps")
    assert (updates(server), len(server.got("leaving"))) == ([1, 2, 1], 1)


@both
def test_a_changed_task_waits_for_approval_but_a_resumed_one_does_not(join, server):
    def approve():
        before.append(updates(server))
        home.approve(server.home, *home.pending(server.home))

    before, server.on_pending = [], approve
    server.calls = [
        [{}, 1, OUTAGE],
        [{"current_step": 2}, 2, OUTAGE],
        [{"stages": stages(clip=1)}, 3],
    ]
    join(approve=True)
    assert (before, updates(server)) == ([[], [1, 2]], [1, 2, 3])


@pytest.mark.long
@pytest.mark.parametrize("client", ["java"], indirect=True)
def test_java_reads_the_limits_and_the_log_that_python_wrote(join, server, federation):
    java = server.task, server.files
    server.task, server.files = {"dimension": 1, "tensors": [{"name": "w"}]}, []
    server.calls = [[{}, 1], [{}, 2, 3]]
    for round in server.site(max_steps=2):
        round.send(round.tensors)
    assert "a" * 32 in finish(federation.garrison(f"site log --home {server.home}"))
    server.task, server.files = java
    join(2, "max-steps")
    assert updates(server) == [1, 2]


@both
@pytest.mark.parametrize("status, remedy", [(403, "its administrator"), (407, "user and password")])
def test_blames_the_proxy_for_its_refusal(status, remedy, join, server, relay, monkeypatch):
    def refuse(client):
        client.recv(9999)
        client.sendall(b"HTTP/1.1 %d No\r\nContent-Length: 0\r\n\r\n" % status)

    monkeypatch.setenv("https_proxy", f"http://127.0.0.1:{relay(server.port, refuse)}")
    assert "check the server" not in join(1, f"with status {status}; .*{remedy}", max_wait=1)


@both
def test_names_a_proxy_that_it_cannot_use(server, join, monkeypatch, capfd):
    monkeypatch.setenv("https_proxy", f"https://me:guess@127.0.0.1:{server.port}")
    output = join(2, "https_proxy: expected http://HOST:PORT")
    assert "guess" not in output + capfd.readouterr().err
    assert not server.keys


@pytest.mark.parametrize("variable", ["https_proxy", "HTTPS_PROXY", "grpc_proxy"])
def test_no_route_bypasses_a_proxy(variable, monkeypatch):
    monkeypatch.setenv(variable, "http://127.0.0.1:1")
    assert [route.get("grpc.http_proxy") for route in routes("127.0.0.1:2")] == [
        "http://127.0.0.1:1"
    ]
    monkeypatch.setenv(variable, "socks5://127.0.0.1:1")
    with pytest.raises(GarrisonError, match=f"{variable.lower()}: expected http://"):
        routes("127.0.0.1:2")


@both
def test_prefers_the_proxy_to_a_direct_connection(join, server, relay, monkeypatch):
    def tunnel(client):
        asked.append(client.recv(9999))
        client.sendall(b"HTTP/1.1 200 OK\r\n\r\n")
        return True

    asked = []
    monkeypatch.setenv("HTTPS_PROXY", f"http://127.0.0.1:{relay(server.port, tunnel)}")
    join()
    assert asked


@both
@pytest.mark.long
def test_says_that_a_silent_port_timed_out(join, server):
    with socket.create_server(("127.0.0.1", 0)) as silent:
        server.invite(address=f"127.0.0.1:{silent.getsockname()[1]}")
        assert "certificate" not in join(1, "the TLS handshake timed out", max_wait=1)


@pytest.mark.long
@pytest.mark.parametrize("client", ["python"], indirect=True)
def test_the_server_reports_a_seatless_site_once_and_no_empty_exclusions(client, federation):
    seated, late = federation.invite("a"), federation.invite("b")
    server = federation.listen(
        "--nb-workers 1 --aggregator median --max-step 1 --checkpoint-dir run"
    )
    for round in Site(*seated):
        for _ in range(3):
            assert "seats are taken" in client.join(*late, max_wait=0)[1]
        round.send({"w": round.tensors["w"] + 1}, 0.5)
    lines = finish(server).count("did not join")
    assert (lines, ">excluded<" in (federation.folder / "run/report.html").read_text()) == (
        1,
        False,
    )

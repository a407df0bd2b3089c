"""Forked workers, and what the package says where it cannot work."""

import sys
from pathlib import Path

import pytest
from conftest import finish

from garrison import GarrisonError, Site
from garrison._bridge import installation, java

# Flower imports gRPC before the site does
FORKING_SITE = """
import grpc, os, sys, garrison
for round in garrison.Site(*sys.argv[1:], max_wait=60):
    round.send(round.tensors)
    if not (worker := os.fork()):
        os._exit(len(os.listdir("/proc/self/task")))
    assert os.waitstatus_to_exitcode(os.waitpid(worker, 0)[1]) == 1
"""


@pytest.mark.skipif(sys.platform != "linux", reason="counts threads in /proc")
def test_a_forked_worker_has_no_thread_that_could_use_the_connection(server, start, monkeypatch):
    monkeypatch.delenv("GRPC_ENABLE_FORK_SUPPORT", raising=False)
    server.calls = [[{}, *range(9), "final"]]
    finish(start(sys.executable, "-c", FORKING_SITE, server.invitation, server.home))
    assert [answer.step for answer in server.got("answered")] == [*range(9)]


@pytest.mark.parametrize("use", [java.command, installation.home])
def test_says_that_java_is_not_started_on_windows(use, monkeypatch):
    with monkeypatch.context() as patch, pytest.raises(GarrisonError, match="WSL"):
        patch.setattr(sys, "platform", "win32")
        use()


@pytest.mark.parametrize("home", ["s3://key:secret@bucket/home", Path("s3://bucket/home")])
def test_a_url_is_not_taken_for_a_local_folder(server, home, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with pytest.raises(GarrisonError, match='^home: "s3:/+…" is a URL, not a local path; mount'):
        Site(server.invitation, home)
    assert not Path("s3:").exists()
    Path(home).mkdir(parents=True)
    with pytest.raises(GarrisonError, match=r"put \./ before it"):
        Site(server.invitation, home)


# Delivers the signal after gRPC has made the call, and before it starts the thread that serves it
INTERRUPTED_SITE = """
import garrison, os, signal, sys
from grpc import _channel
serve = _channel._run_channel_spin_thread
_channel._run_channel_spin_thread = lambda state: (os.kill(os.getpid(), 15), serve(state))
signal.signal(15, lambda *args: sys.exit(0))
list(garrison.Site(*sys.argv[1:], max_wait=60))
sys.exit("the signal was lost")
"""


def test_a_signal_ends_a_site_whose_call_is_just_starting(server, start):
    server.calls = [[{}, 0, "final"]]
    site = start(sys.executable, "-c", INTERRUPTED_SITE, server.invitation, server.home)
    assert site.wait(timeout=60) == 0

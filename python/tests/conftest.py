import gc
import math
import os
import re
import signal
import socket
import subprocess
import time
from contextlib import ExitStack, suppress
from fnmatch import fnmatchcase
from pathlib import Path
from socketserver import ThreadingTCPServer
from threading import Thread

import pytest

os.environ.update(
    FLWR_TELEMETRY_ENABLED="0", FLWR_DISABLE_UPDATE_CHECK="1", TF_CPP_MIN_LOG_LEVEL="3"
)

for variable in [name for name in os.environ if name.lower().endswith("_proxy")]:
    del os.environ[variable]
os.environ.update(OMP_NUM_THREADS="1")
# In a scheduler's job, bin/launch uses a class archive but starts no process to make one, which
# would outlive the test. .ci/python has the archives made first.
os.environ.update(_CONDOR_JOB_AD="none")

HOME = Path(__file__).parents[2]
BRIEF_JVM = {"GARRISON_JAVA_OPTS": "-XX:TieredStopAtLevel=1"}


@pytest.hookimpl(wrapper=True)
def pytest_collection():
    """Hides the imported libraries from the garbage collector, which would scan them often."""
    gc.disable()
    try:
        return (yield)
    finally:
        gc.freeze()
        gc.enable()


def pytest_itemcollected(item):
    """Applies the patterns of the marks `quick` and `versioned` to a case's id."""
    case = item.name.partition("[")[2].removesuffix("]")
    for mark in [mark for mark in item.own_markers if mark.name in ("quick", "versioned")]:
        if mark.args and not any(fnmatchcase(case, pattern) for pattern in mark.args):
            item.own_markers.remove(mark)
            if mark.name == "quick":
                item.add_marker("long")


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return listener.getsockname()[1]


def result(output):
    """The fields of a run's result line."""
    (line,) = (line for line in output.splitlines() if line.startswith("result: "))
    return dict(field.split("=") for field in line.split() if "=" in field)


@pytest.fixture
def start():
    """Starts processes that end with the test, as do their children."""
    started = []

    def start(*command, **options):
        options = {
            "stdout": subprocess.PIPE,
            "stderr": subprocess.STDOUT,
            "process_group": 0,
            **options,
        }
        started.append(subprocess.Popen(list(map(str, command)), text=True, **options))
        return started[-1]

    yield start
    for process in started:
        with suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)
        process.wait()


def read_until(process, pattern):
    output = ""
    for line in process.stdout:
        output += line
        if re.search(pattern, line):
            return output
    raise AssertionError(f"no {pattern!r} in: {output}")


class Federation:
    """The server's side, through bin/garrison."""

    def __init__(self, folder, start):
        self.folder, self.start, self.port = folder, start, free_port()
        self.address = f"127.0.0.1:{self.port}"
        self.experiment, self.release = "--experiment tensors,file:initial.safetensors", HOME

    def garrison(self, words):
        program = Path(self.release, "bin/garrison")
        brief = os.environ | BRIEF_JVM
        if program != HOME / "bin/garrison":
            # An installed package would make a class archive of its own
            brief["GARRISON_JAVA_OPTS"] += " -Xshare:auto"
        return self.start(program, *words.split(), cwd=self.folder, env=brief)

    def invite(self, name, federation="fed", address=None):
        address = address or self.address
        where = f"--federation {federation} --address {address} --out {name}.invite"
        finish(self.garrison(f"site invite {name} {where}"))
        return self.folder / f"{name}.invite", self.folder / name

    def revoke(self, name):
        finish(self.garrison(f"site revoke {name} --federation fed"))

    def train(self, options, rate=1):
        experiment = f"{self.experiment} --step-timeout none"
        options = f"--lr {rate} {options}"
        # A run with a folder spends much of its time on charts
        if "--checkpoint-dir" not in options and self.release == HOME:
            options += " --checkpoint-dir -"
        return self.garrison(f"train --sites fed --listen {self.address} {experiment} {options}")

    def listen(self, options, rate=1):
        """As train, but returns once sites can connect."""
        server = self.train(options, rate)
        read_until(server, "listening for sites")
        return server


@pytest.fixture
def relay():
    """Starts relays to a port. `admit(socket)` sees each connection first, and may refuse it."""

    def copy(source, target, bytes_per_second):
        with suppress(OSError):
            while data := source.recv(65_536):
                time.sleep(len(data) / bytes_per_second)
                target.sendall(data)
        with suppress(OSError):
            target.shutdown(socket.SHUT_WR)

    def relay(port, admit, bytes_per_second=math.inf):
        def handle(client, *_):
            if admit(client):
                with suppress(OSError), socket.create_connection(("127.0.0.1", port)) as server:
                    Thread(
                        target=copy, args=(server, client, bytes_per_second), daemon=True
                    ).start()
                    copy(client, server, bytes_per_second)

        listener = stack.enter_context(ThreadingTCPServer(("127.0.0.1", 0), handle))
        listener.daemon_threads = True
        Thread(target=listener.serve_forever, args=[0.01]).start()
        stack.callback(listener.shutdown)
        return listener.server_address[1]

    with ExitStack() as stack:
        yield relay


@pytest.fixture
def federation(tmp_path, start):
    return Federation(tmp_path, start)


@pytest.fixture
def server(tmp_path):
    # Not every environment of the tests has gRPC
    from mock_server import MockServer

    server = MockServer(tmp_path)
    yield server
    server.grpc.stop(0).wait()


@pytest.fixture
def client(request, federation, caplog):
    from clients import JavaClient, PythonClient

    return JavaClient(federation) if request.param == "java" else PythonClient(federation, caplog)


def finish(process, status=0):
    output = process.stdout.read()
    assert process.wait() == status, output
    return output


@pytest.fixture
def simulations(tmp_path, monkeypatch):
    """Has simulate use this clone, and write to the test's own folder."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("GARRISON_HOME", str(HOME))
    monkeypatch.setenv("GARRISON_JAVA_OPTS", BRIEF_JVM["GARRISON_JAVA_OPTS"])

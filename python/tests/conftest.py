import os
import re
import signal
import socket
import subprocess
from contextlib import suppress
from pathlib import Path

import pytest

os.environ.update(
    FLWR_TELEMETRY_ENABLED="0", FLWR_DISABLE_UPDATE_CHECK="1", TF_CPP_MIN_LOG_LEVEL="3"
)

os.environ.update(no_proxy="127.0.0.1", OMP_NUM_THREADS="1")

HOME = Path(__file__).parents[2]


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
        self.folder, self.start, self.address = folder, start, f"127.0.0.1:{free_port()}"

    def garrison(self, words):
        brief = {**os.environ, "GARRISON_JAVA_OPTS": "-Xshare:auto -XX:TieredStopAtLevel=1"}
        return self.start(HOME / "bin/garrison", *words.split(), cwd=self.folder, env=brief)

    def invite(self, name, federation="fed"):
        where = f"--federation {federation} --address {self.address} --out {name}.invite"
        finish(self.garrison(f"site invite {name} {where}"))
        return self.folder / f"{name}.invite", self.folder / name

    def revoke(self, name):
        finish(self.garrison(f"site revoke {name} --federation fed"))

    def train(self, options, rate=1):
        experiment = "--experiment tensors,file:initial.safetensors --step-timeout none"
        options = f"--lr {rate} {options}"
        return self.garrison(f"train --sites fed --listen {self.address} {experiment} {options}")

    def listen(self, options, rate=1):
        """As train, but returns once sites can connect."""
        server = self.train(options, rate)
        read_until(server, "listening for sites")
        return server


@pytest.fixture
def federation(tmp_path, start):
    return Federation(tmp_path, start)


def finish(process, status=0):
    output = process.stdout.read()
    assert process.wait() == status, output
    return output

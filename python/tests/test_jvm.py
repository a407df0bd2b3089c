import os
import signal
import socket
import sys
import textwrap
from concurrent.futures import ThreadPoolExecutor

import numpy as np
import pytest
from conftest import finish

from garrison import Rule
from garrison._bridge import connection, java
from garrison._bridge.connection import _RING, _SLOT, Connection

PRELUDE = """
import faulthandler, os, signal, threading
import numpy as np, pytest
from garrison import GarrisonError, Rule
ROWS = [[1], [2], [90]]
"""


@pytest.fixture
def run(start, tmp_path):
    """Runs a program, and returns once it and its JVM have both closed their output."""

    def run(program, status=0, options=""):
        command = sys.executable, "-W", "error::ResourceWarning", "-c"
        where = {"cwd": tmp_path, "env": {**os.environ, "GARRISON_JAVA_OPTS": options}}
        output = finish(start(*command, PRELUDE + textwrap.dedent(program), **where), status)
        assert "Exception" not in output
        return output

    return run


@pytest.mark.quick("disable")
@pytest.mark.parametrize("before", ["disable", "enable"])
def test_survives_whatever_replaces_the_signal_handlers(before, run):
    run(f"""
        import ctypes

        def handler():
            action = (ctypes.c_void_p * 32)()
            assert ctypes.CDLL(None).sigaction(signal.SIGSEGV, None, action) == 0
            return action[0]

        faulthandler.{before}()
        pythons = handler()
        rule = Rule("nnm trimmed-mean", 10, 2)
        # A JVM in this process would depend on its own, and abort at a time that its JIT decides
        assert handler() == pythons
        rows, results = np.random.default_rng(0).standard_normal((10, 62_000), "f4"), set()
        for change in (
            faulthandler.enable,
            faulthandler.disable,
            lambda: signal.signal(signal.SIGSEGV, signal.SIG_DFL),
            threading.Thread(target=faulthandler.enable).start,
        ):
            change()
            results.update(rule(rows).tobytes() for _ in range(5))
        assert len(results) == 1
    """)


def test_the_jvm_ignores_a_jobs_signals_and_ends_with_a_killed_python(run):
    program = """
        rule = Rule("median", 3, 1)
        for number in signal.SIGINT, signal.SIGTERM, signal.SIGHUP, signal.SIGUSR1:
            rule._jvm._process.send_signal(number)
            assert rule(ROWS) == 2
        os.kill(os.getpid(), signal.SIGKILL)
    """
    run(program, -signal.SIGKILL)


def test_a_fork_needs_its_own_rule_and_leaves_its_parents_alone(run):
    run("""
        rule = Rule("median", 3, 1)
        if (child := os.fork()) == 0:
            with pytest.raises(GarrisonError, match="fork"):
                rule(ROWS)
            rule = Rule("median", 3, 1)
        else:
            assert os.waitpid(child, 0)[1] == 0
        assert rule(ROWS) == 2
    """)


def test_a_jvm_that_fails_to_start_or_is_killed_is_reported_and_replaced(run):
    program = """
        with pytest.raises(GarrisonError, match="status 1; .*GARRISON_JAVA_OPTS"):
            Rule("median", 3, 1)
        del os.environ["GARRISON_JAVA_OPTS"]
        rule = Rule("median", 3, 1)
        rule._jvm._process.kill()
        for _ in range(2):
            with pytest.raises(GarrisonError, match="status -9"):
                rule(ROWS)
            assert Rule("median", 3, 1)(ROWS) == 2
    """
    assert "NoSuchOption" in run(program, options="-XX:+NoSuchOption")


def test_a_full_heap_costs_one_call_and_dropped_rules_free_theirs(run):
    program = """
        rule = Rule("average", 3, 0)
        with pytest.raises(MemoryError, match="-Xmx"):
            rule(np.zeros((3, 6_000_000), "f4"))
        assert rule(ROWS) == 31
        for _ in range(40):
            assert Rule("average", 1, 0)(np.ones((1, 400_000), "f4")).all()
    """
    # What the JVM prints must not disturb the calls
    run(program, options="-Xmx64m -Xlog:gc -XX:TieredStopAtLevel=1")


@pytest.mark.quick("ActiveProcessorCount=1")
@pytest.mark.parametrize("option", ["ActiveProcessorCount=1", "+UseParallelGC", "+UseZGC"])
def test_dropped_rules_are_collected_long_before_the_heap_is_full(option, run):
    program = """
        import collections, pathlib
        rows, recent = np.ones((3, 2_000_000), "f4"), collections.deque(maxlen=8)
        for _ in range(200):
            # Rules that live for a while reach the old generation
            recent.append(Rule("average", 3, 0))
            assert recent[-1](rows).all()
            if "(System.gc())" in pathlib.Path("gc.log").read_text():
                break
        else:
            raise AssertionError("gigabytes of garbage were left to the collector")
    """
    run(program, options=f"-XX:{option} -Xmx2g -Xlog:gc:gc.log -XX:TieredStopAtLevel=1")


@pytest.mark.parametrize("d", [1, _SLOT // 3 + 1, _SLOT, _RING - 1, _RING, _RING + _SLOT + 1])
@pytest.mark.parametrize("n", [1, 3])
def test_rows_of_any_length_arrive_whole(n, d):
    rows = np.random.default_rng(d).standard_normal((n, d), "f4")
    assert np.array_equal(Rule("median", n, 0)(rows), np.median(rows, axis=0))


def test_threads_get_their_own_results():
    shared = Rule("median", 3, 1)

    def call(k):
        rule = shared if k % 2 else Rule("median", 3, 1)
        return np.unique(rule(np.full((3, 100_000), k))).tolist()

    with ThreadPoolExecutor(8) as threads:
        assert list(threads.map(call, range(40))) == [[k] for k in range(40)]


@pytest.mark.parametrize("where", ["_pass_slot", "read_ints", "read_row", "_accept"])
def test_an_interrupted_call_keeps_the_rules_memory(where, monkeypatch):
    def interrupt(*_):
        raise KeyboardInterrupt

    rule, rows = Rule("centered-clipping,tau:10", 3, 1), np.full((3, 1), 1e6)
    radius = rule(rows)
    with monkeypatch.context() as patch, pytest.raises(KeyboardInterrupt):
        if where == "_accept":
            patch.setattr(rule._jvm, "_idle", [])
        patch.setattr(connection if where == "_accept" else Connection, where, interrupt)
        rule(rows)
    # A call is a step once its rows have arrived
    assert rule(rows) == pytest.approx((3 if where.startswith("read") else 2) * radius)


def test_a_default_timeout_of_sockets_does_not_limit_a_call(monkeypatch):
    rule = Rule("median", 3, 1)
    monkeypatch.setattr(rule._jvm, "_idle", [])
    socket.setdefaulttimeout(0)
    try:
        assert rule(np.ones((3, _RING), "f4")).all()
    finally:
        socket.setdefaulttimeout(None)
        rule._jvm._idle.pop().close()


@pytest.mark.parametrize(
    "flags, asked, expected",
    [
        ("avx2 avx512vl", "", ["-XX:MaxRAMPercentage=60", "-XX:UseAVX=3"]),
        ("avx2", "", ["-XX:MaxRAMPercentage=60"]),
        ("avx2 avx512vl", "-XX:UseAVX=2 -XX:MaxRAMPercentage=10", []),
    ],
)
def test_heap_and_vectors_are_the_command_lines(flags, asked, expected, monkeypatch, tmp_path):
    (tmp_path / "cpuinfo").write_text(f"flags : {flags}\n")
    monkeypatch.setattr(java, "_CPU_INFO", tmp_path / "cpuinfo")
    for name in java._VARIABLES:
        monkeypatch.setenv(name, asked if name == "JAVA_TOOL_OPTIONS" else "")
    assert [o for o in java.command() if o.startswith(("-XX:MaxRAM", "-XX:UseAVX"))] == expected

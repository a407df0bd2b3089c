"""A site of two processes under torchrun. One launch runs all cases, since starting is slow."""

import itertools
import os
import subprocess
import sys
import time

import ddp_site
import pytest
import torch
from averaging_server import serve
from conftest import free_port
from grpc import StatusCode
from mock_server import MockServer

pytestmark = pytest.mark.filterwarnings("ignore:::lightning")
KINDS = "transformers", "lightning", "loop"
TRAINERS = KINDS[:2]
VARIANTS = "whole", "restart", "restart", "released", "released"
RESTARTS = [f"{kind}-{variant}" for kind in TRAINERS for variant in VARIANTS]
UNEVEN = "only-0", "only-1", "late-0", "late-1"
CASES = [*KINDS, *RESTARTS, *UNEVEN, "loop-refused", "loop-apart", "impatient", "failures", "alone"]


def scripted(folder, case):
    """Five rounds, so that they end within epochs."""
    (folder / case).mkdir()
    server = MockServer(folder / case)
    kind, _, variant = case.partition("-")
    model = ddp_site.trainer(kind if kind in TRAINERS else "transformers", folder, 1, 0).model
    if case == "impatient":
        # The script's own timeout has to expire
        server.calls = [[{}, 0, lambda: time.sleep(1), 1, "final"]]
        return server
    if kind in ("only", "failures"):
        server.calls = [[{}, 0, 1, 2, "final"]]
        return server
    serve(server, model, 5, lambda weights: weights * 0.9)
    (call,) = server.calls
    if variant in ("restart", "released"):
        # The task, an evaluation, and two rounds of two messages each
        first = itertools.chain(itertools.islice(call, 6), [StatusCode.ABORTED])
        server.calls = [first, itertools.chain([{}], call)]
    elif variant == "refused":
        server.calls = [[StatusCode.PERMISSION_DENIED]]
    return server


def launch(folder, cases):
    """For each case, its server and what each rank returned last."""
    servers = {case: scripted(folder, case) for case in dict.fromkeys(cases)}
    where = ["--master-addr=127.0.0.1", f"--master-port={free_port()}", "--nproc-per-node=2"]
    command = [sys.executable, "-m", "torch.distributed.run", *where, ddp_site.__file__]
    environment = {**os.environ, "GLOO_SOCKET_IFNAME": "lo"}
    with subprocess.Popen([*command, folder, *cases], env=environment) as torchrun:
        try:
            assert torchrun.wait() == 0
        finally:
            torchrun.terminate()
            for server in servers.values():
                server.grpc.stop(0).wait()
    return {
        case: (servers[case], *(torch.load(folder / f"{k}-{rank}.pt") for rank in (0, 1)))
        for k, case in enumerate(cases)
    }


@pytest.fixture(scope="module")
def launched(tmp_path_factory):
    return launch(tmp_path_factory.mktemp("ddp"), CASES)


@pytest.mark.parametrize("kind", KINDS)
def test_two_ranks_reach_the_weights_and_scores_of_one_process(kind, launched, tmp_path, request):
    single = scripted(tmp_path, kind)
    request.addfinalizer(lambda: single.grpc.stop(0).wait())
    expected = ddp_site.run(kind, tmp_path / kind)
    server, first, second = launched[kind]
    torch.testing.assert_close(first, second, atol=0, rtol=0)
    # The ranks add a batch's gradients in another order
    torch.testing.assert_close(first, expected, atol=1e-5, rtol=0)
    assert (len(server.keys), len(server.got("joined"))) == (1, 1)
    assert server.got("joined")[0].examples == single.got("joined")[0].examples
    losses = [[answer.loss for answer in one.got("answered")] for one in (server, single)]
    assert len(losses[0]) == 5 and losses[0] == pytest.approx(losses[1], abs=1e-5)


@pytest.mark.parametrize("kind", TRAINERS)
def test_a_restart_changes_nothing_with_dropout_in_each_rank(kind, launched):
    server, *restarted = launched[f"{kind}-restart"]
    torch.testing.assert_close(restarted, list(launched[f"{kind}-whole"][1:]), atol=0, rtol=0)
    assert len(server.got("joined")) == 2
    assert torch.load(server.home / f"{kind}-progress.pt")["format"] == 3


def test_only_ranks_that_train_apart_get_a_warning(launched):
    logs = {case: server.home.with_name("log") for case, (server, *_) in launched.items()}
    warned = [case for case in logs if "with different weights" in logs[case].read_text()]
    assert warned == ["loop-apart"]


def test_all_ranks_learn_of_a_refusal(launched):
    _, first, second = launched["loop-refused"]
    assert first == second and "as scripted" in second


def test_a_long_wait_times_no_rank_out(launched):
    _, first, second = launched["impatient"]
    assert first == second == ([0, 1], 9, 3650)


def test_a_site_that_only_the_first_rank_makes_joins_alone(launched):
    _, (weights, _), second = launched["alone"]
    torch.testing.assert_close(weights, launched["loop"][1][0], atol=1e-5, rtol=0)
    assert second is None


@pytest.mark.parametrize("rank", [0, 1])
def test_a_site_that_all_ranks_make_and_one_iterates_needs_no_group(rank, launched):
    server, first, second = launched[f"only-{rank}"]
    assert first == second == [0, 1, 2] and len(server.got("answered")) == 3
    assert "distributed=False" in server.home.with_name("log").read_text()


@pytest.mark.parametrize("rank", [0, 1])
def test_a_rank_that_begins_late_changes_nothing(rank, launched):
    server, *results = launched[f"late-{rank}"]
    torch.testing.assert_close(results, list(launched["loop"][1:]), atol=0, rtol=0)
    assert len(server.got("joined")) == 1


@pytest.mark.parametrize(
    "cause, message",
    [
        ("stated", "set GLOO_SOCKET_IFNAME"),
        ("detected", "set GLOO_SOCKET_IFNAME"),
        ("home", "needs a privacy budget"),
        ("private", "a private site is one process"),
    ],
)
def test_all_ranks_learn_why_their_site_cannot_begin(cause, message, launched):
    _, first, second = launched["failures"]
    assert message in first[cause] and message in second[cause]


@pytest.mark.parametrize("kind", TRAINERS)
def test_both_ranks_take_up_the_progress_of_release_0_5_0(kind, launched):
    assert torch.load(ddp_site.RELEASED / f"{kind}-progress.pt")["format"] == 2
    resumed, whole = (launched[f"{kind}-{variant}"][1:] for variant in ("released", "whole"))
    # The optimizer's state has the last bits of the processor that made the files.
    torch.testing.assert_close(resumed, whole, atol=1e-4, rtol=0)

"""Loops that change frozen tensors or sit out a step, with a real server."""

from concurrent.futures import ThreadPoolExecutor

import numpy as np
import pytest
import torch
from conftest import finish, result
from safetensors.numpy import load_file
from torch import nn

from garrison import Site
from garrison.torch import get_tensors, save, set_tensors

RUN = "--aggregator average --checkpoint-dir run --evaluation-delta 1"
UNFROZEN = "goes on as under marks:false"


def net():
    model = nn.Module()
    model.body = nn.Parameter(torch.zeros(300_000), requires_grad=False)
    model.head = model.twin = nn.Parameter(torch.zeros(1))
    model.register_buffer("count", torch.tensor(0))
    model.register_buffer("mask", torch.tensor(-torch.inf))
    return model


def train(invited, unfreezes, arrays):
    """Adds 1 in each round, to the body only from step 2 on. Returns the steps and the body."""
    model, steps = net(), []
    given = (lambda: get_tensors(model)) if arrays else (lambda: model)
    site = Site(*invited, given(), evaluate=lambda tensors: tensors["head"][0], max_wait=0)
    for round in site:
        steps.append(round.step)
        set_tensors(model, round.tensors)
        model.body.requires_grad_(unfreezes and round.step >= 2)
        for tensor in model.count, *(p for p in model.parameters() if p.requires_grad):
            tensor.data += 1
        round.send(given(), 0)
    set_tensors(model, site.tensors)
    return steps, model.body[-1].item()


@pytest.fixture
def run(federation, tmp_path):
    save(net(), tmp_path / "initial.safetensors", frozen="mask")
    invited = []

    def run(options, sites, unfreezing):
        invited.extend(federation.invite(f"s{k}") for k in range(len(invited), sites))
        server = federation.listen(f"{options} --nb-workers {sites} --min-sites {sites}")
        with ThreadPoolExecutor(sites) as threads:
            try:
                ends = threads.map(lambda k: train(invited[k], k < unfreezing, k % 2), range(sites))
                return list(ends), finish(server)
            finally:
                server.kill()

    return run


def assert_exported(folder, body, steps):
    expected = dict(body=body, head=steps, twin=steps, count=steps, mask=-np.inf)
    np.testing.assert_equal(load_file(folder / "model.safetensors"), expected)


def test_most_sites_unfreeze_a_layer_and_it_stays_so_after_a_resume(run, tmp_path):
    ends, output = run(f"{RUN} --f 1 --until-step 4", sites=3, unfreezing=2)
    assert ends == [([0, 1, 2, 3], 2), ([0, 1, 2, 3], 2), ([0, 1, 2, 2, 3], 2)]
    assert "step 2: 2 of 3 sites changed frozen tensors" in output
    assert "write the file" not in output
    assert UNFROZEN in (tmp_path / "run/report.html").read_text()
    ends, _ = run(f"{RUN} --f 1 --until-step 5 --export-dir out", sites=3, unfreezing=2)
    assert ends == [([4], 3)] * 3
    assert_exported(tmp_path / "out", body=3, steps=5)


@pytest.mark.parametrize(
    "options, sites, unfreezing",
    [
        # The one site of this step is a majority, but it may be the liar
        ("--f 1 --participation 1 --state-aggregator average", 3, 3),
        pytest.param("--f 0", 2, 1, marks=pytest.mark.long),
        pytest.param("--experiment-args marks:true", 1, 1, marks=pytest.mark.long),
        pytest.param("--experiment-args frozen:body", 1, 1, marks=pytest.mark.long),
    ],
)
def test_otherwise_the_sites_are_named(options, sites, unfreezing, run, tmp_path):
    _, output = run(f"{RUN} {options} --until-step 3 --export-dir out", sites, unfreezing)
    for text in output, (tmp_path / "run/report.html").read_text():
        assert text.count("changed frozen tensors (body)") == 1 and UNFROZEN not in text
    assert_exported(tmp_path / "out", body=0, steps=3)


@pytest.mark.long
def test_an_asynchronous_run_unfreezes_and_another_starts_from_it(run, federation, tmp_path):
    federation.train = lambda options, rate: federation.garrison(
        f"train --sites fed --listen {federation.address} {federation.experiment} --lr 1 {options}"
    )
    run(f"{RUN} --trainer asynchronous --until-step 4", sites=1, unfreezing=1)
    run("--aggregator average --init-from run --max-step 1 --export-dir out", sites=1, unfreezing=0)
    assert_exported(tmp_path / "out", body=2, steps=5)


@pytest.mark.long
@pytest.mark.usefixtures("run")
def test_a_step_that_the_only_site_sits_out_is_skipped(federation):
    site, steps = Site(*federation.invite("zurich"), net(), max_wait=0), []
    server = federation.listen("--aggregator average --nb-workers 1 --max-step 3 --max-wait 60")
    for round in site:
        steps.append(round.step)
        if round.step != 1:
            round.send(round.tensors, 0)
    assert steps == [0, 1, 1, 1, 1, 2] and result(finish(server))["skipped"] == "1"

"""No missing or outdated model passes for a run's result."""

import math
from concurrent.futures import ThreadPoolExecutor

import pytest
import torch
from conftest import finish
from grpc import StatusCode
from scripted import request

from garrison import GarrisonError, Site, home
from garrison.torch import save


def module():
    return torch.nn.ParameterDict({"w": torch.zeros(())})


def train(site):
    for round in site:
        round.send({"w": round.tensors["w"] + 1})
    return site


def test_a_module_that_never_got_a_seat_does_not_pass_for_trained(server):
    server.calls = [[StatusCode.UNAVAILABLE], [], []]
    with pytest.raises(GarrisonError, match="NO FINAL MODEL.*--deliver-to"):
        train(server.site(module()))
    assert not train(server.site(module(), require_final_model=False)).has_final_model


def test_any_loop_can_require_the_final_model_and_otherwise_logs_an_error(server, caplog):
    server.calls = [[{}, 1, "final"], [{}, 1], [{}, 1]]
    assert (site := train(server.site())).has_final_model
    assert not train(site).has_final_model and caplog.records[-1].levelname == "ERROR"
    with pytest.raises(GarrisonError, match="NO FINAL MODEL"):
        train(server.site(require_final_model=True))


def test_a_model_that_was_not_saved_is_not_logged_as_held(server):
    server.calls, site = [[{}, "final"]], server.site()
    (server.home / "model.safetensors").mkdir()
    train(site)
    assert "complete: without saving the final model" in home.summary(server.home)
    assert home.model_origin(server.home) == ""


def test_a_home_names_its_models_run_and_any_later_one(server, caplog):
    for run, end, held, outdated in [
        ("a", "final", "a", False),
        ("a", 10, "a", True),
        ("b", 1, "a", True),
        ("b", "final", "b", False),
        ("a", "final", "a", True),
    ]:
        server.calls = [[{"run": run * 32}, end]]
        train(server.site())
        caplog.clear()
        assert home.model_origin(server.home).startswith(f"run {held * 32}, saved at 2")
        assert ("may be outdated" in caplog.text) == outdated


@pytest.mark.long
def test_a_complete_run_delivers_to_the_named_site_though_it_has_no_steps_left(
    federation, tmp_path
):
    save(module(), tmp_path / "initial.safetensors")
    zurich, bern = federation.invite("zurich"), federation.invite("bern")
    run = "--aggregator average --nb-workers 1 --max-step 2 --checkpoint-dir run --export-dir out"
    server = federation.listen(run)
    train(Site(*zurich, max_steps=2))
    finish(server)
    server = federation.listen(f"{run} --deliver-to zurich")
    with pytest.raises(GarrisonError, match="only delivers"):
        list(Site(*bern, max_wait=0))
    assert not list(Site(*zurich, model := module(), max_wait=0))
    assert model["w"] == 2 and "delivered the model of step 2" in finish(server)


def test_a_federation_that_overfits_delivers_its_best_model_despite_false_losses(federation):
    def join(name, loss):
        files = federation.folder / f"{name}.invite", federation.folder / name
        validate = loss and (lambda tensors: loss(float(tensors["w"])))
        return float(train(Site(*files, validate=validate, max_wait=60)).tensors["w"])

    losses = {
        "a": lambda w: 1 + abs(w - 4) / 100,
        "b": lambda w: 2 + abs(w - 4) / 100,
        # The median of the three losses would be lowest at step 6
        "liar": lambda w: {4: math.nan, 6: -1e300}.get(w, 9),
        "silent": False,
    }
    save(module(), federation.folder / "initial.safetensors")
    where = f"--federation fed --address {federation.address}"
    finish(federation.garrison(f"site invite {' '.join(losses)} {where}"))
    server = federation.listen(
        "--aggregator median --nb-workers 4 --min-sites 4 --f 1 --max-step 20 --keep-best"
        " --early-stopping 3 --validation-delta 1 --checkpoint-dir -"
    )
    with ThreadPoolExecutor(4) as sites:
        assert list(sites.map(join, losses, losses.values())) == [4] * 4
    said = finish(server)
    assert "stopped early at step 7" in said and "silent: reports no validation loss" in said


def test_a_validation_loss_leaves_only_as_approved_and_is_logged(server):
    def approve():
        shown.extend(home.pending(server.home).values())
        home.approve(server.home, *home.pending(server.home))

    shown, server.on_pending = [], approve
    asked = request("evaluation_asked", 9, 9, validation=True)
    server.calls = [[{"features": ["validation"]}, asked, StatusCode.UNAVAILABLE], [{}, asked]]
    with pytest.raises(GarrisonError, match="a validation that the task does not have"):
        list(server.site(evaluate=lambda _: (0.25, 1), validate=True, approve=True))
    assert ["its validation loss" in text for text in shown] == [True, False]
    assert [(one.loss, one.accuracy) for one in server.got("evaluated")] == [(0.25, 0)]
    assert "validation: loss 0.25" in (server.home / "log.jsonl").read_text()


def test_a_site_with_a_budget_sends_no_validation_loss(server):
    asked = request("evaluation_asked", 9, 9, validation=True)
    server.calls = [[{"features": ["validation", "evaluate-only"]}, asked, "final"]]
    budget = "epsilon:3,delta:1e-5"
    list(server.site(validate=pytest.fail, evaluate_only=True, privacy_budget=budget))
    assert [one.problem for one in server.got("evaluated")] == ["it reports no scores"]


def test_a_site_without_scores_abstains_and_one_without_a_loss_is_told(server):
    asked = request("evaluation_asked", 9, 9, validation=True)
    server.calls, scores = [[{"features": ["validation"]}, asked, asked]], iter([{}, {"auc": 1}])
    with pytest.raises(GarrisonError, match="validate: expected a loss"):
        list(server.site(validate=lambda _: next(scores)))
    assert [one.problem for one in server.got("evaluated")] == ["it reports no scores"]

"""What the adapters for Transformers and Lightning must do alike."""

import functools
import shutil

import lightning
import pytest
import torch
from conftest import HOME, finish, result
from grpc import StatusCode
from trainers import LightningScript, TransformersScript, join_scripted

from garrison import GarrisonError
from garrison._adapters.metrics import Metrics
from garrison.torch import save

pytestmark = pytest.mark.filterwarnings("ignore:::lightning")


@pytest.fixture(params=[TransformersScript, LightningScript])
def script(request, tmp_path):
    return lambda **options: request.param(tmp_path, **options)


@pytest.fixture
def join(server, caplog):
    yield functools.partial(join_scripted, server)
    # Missed rounds and restarts are no fault of the script
    assert not any("the script changed" in one.getMessage() for one in caplog.get_records("call"))


@pytest.mark.quick("LightningScript")
def test_ten_rounds_of_four_steps_are_forty_steps_alone(script, federation):
    alone, member = script().alone(), script()
    save(member.model, federation.folder / "initial.safetensors")
    invited = federation.invite("a")
    server = federation.listen(
        "--nb-workers 1 --aggregator average --max-step 10 --evaluation-delta 3 --checkpoint-dir -"
    )
    site = member.join(*invited)
    assert (member.net.seen, member.rates) == (alone.net.seen, alone.rates)
    # The server subtracts a difference of float32 in each round
    torch.testing.assert_close(member.net.state_dict(), alone.net.state_dict(), atol=1e-6, rtol=0)
    assert site.scores.keys() == {"loss", "accuracy", "f1"}
    shown = result(finish(server))
    # The line has four digits
    assert float(shown["top1-X-acc"]) == pytest.approx(site.scores["accuracy"], abs=1e-4)
    assert float(shown["median-site-f1"]) == 0.5


@pytest.mark.quick("TransformersScript-first epoch", "LightningScript-between epochs")
@pytest.mark.parametrize("rounds", [1, 3, 4], ids=["first epoch", "between epochs", "third epoch"])
def test_a_restart_changes_nothing(script, join, rounds):
    join(whole := script(adam=True), [{"run": "b" * 32}, *range(10), "final"])
    with pytest.raises(GarrisonError, match="as scripted"):
        join(first := script(adam=True), [{}, *range(rounds), StatusCode.ABORTED])
    join(second := script(adam=True), [{}, "evaluation", *range(rounds, 10), "final"])
    assert first.net.seen + second.net.seen == whole.net.seen
    assert (first.rates + second.rates, second.step_count()) == (whole.rates, 40)
    torch.testing.assert_close(second.net.state_dict(), whole.net.state_dict(), atol=0, rtol=0)


@pytest.mark.parametrize("release", ["49a17966", "1c6281ef"])
def test_the_progress_of_a_release_is_taken_up(release, script, join, server):
    join(whole := script(adam=True), [{"run": "b" * 32}, *range(10), "final"])
    for file in HOME.glob(f"python/tests/releases/{release}/*-progress.pt"):
        shutil.copyfile(file, server.home / file.name)
    join(rest := script(adam=True), [{}, *range(4, 10), "final"])
    # Four rounds were two epochs of 43 rows, and four steps of 8
    assert (len(rest.net.seen), rest.rates) == (len(whole.net.seen[118:]), whole.rates[16:])
    assert rest.net.seen == whole.net.seen[118:]
    # Adam magnifies the last bits of the processor that made the files; one step moves up to 0.1
    torch.testing.assert_close(rest.net.state_dict(), whole.net.state_dict(), atol=5e-3, rtol=0)


@pytest.mark.quick("TransformersScript")
def test_the_schedule_follows_missed_and_repeated_rounds_and_the_data_go_on(script, join):
    alone, member = script().alone(), script()
    before, after = [2, 3, 6, 7, 8, 9], [4, 5, 6, 7, 8, 9, 9]
    join(member, [{}, *before, StatusCode.UNAVAILABLE], [{}, *after, "final"])
    assert member.rates == [alone.rates[4 * r + k] for r in before + after for k in range(4)]
    assert member.net.seen[: len(alone.net.seen)] == alone.net.seen


@pytest.mark.quick("TransformersScript-43-*", "LightningScript-4-*")
@pytest.mark.parametrize("steps, options", [(43, {}), (4, {"local_steps": 4})])
def test_the_length_is_the_scripts_or_that_of_the_local_steps(script, join, server, steps, options):
    join(member := script(steps=steps), [{}, *range(10), "final"], **options)
    assert member.rates == script(steps=max(40, steps)).alone().rates
    assert server.got("joined")[0].examples == 43
    assert 0.3 < server.got("answered")[0].loss < 1.2


def test_a_longer_run_stretches_the_schedule(script, join):
    alone, member = script().alone(), script()
    calls = [{}, 0, StatusCode.UNAVAILABLE], [{"planned_steps": 20}, 12, "final"]
    join(member, *calls, local_steps=4)
    assert member.rates == alone.rates[:4] + alone.rates[24:28]


def test_early_stopping_and_a_best_checkpoint_do_not_replace_the_result(script, join, caplog):
    join(member := script(impatient=True), [{}, *range(10), "final"])
    assert (member.step_count(), member.net.head.bias.tolist()) == (40, [9, 9])
    assert "early stopping is ignored" in caplog.text


def test_a_site_without_rounds_scores_the_final_model(script, join):
    member = script()
    site = join(member, [{"features": ["evaluate-only"]}, "final"], evaluate_only=True)
    assert (member.rates, member.net.head.bias.tolist(), site.scores["f1"]) == ([], [9, 9], 0.5)


def test_withholds_the_loss_with_the_scores(script, join, server):
    join(script(), [{}, 0, "final"], send_scores=False)
    assert server.got("answered")[0].loss_withheld


@pytest.mark.parametrize(
    "given, call, cause",
    [
        ({"steps": 4}, [{}, 0], "10 rounds, and the trainer has only 4 steps"),
        ({"stop_at": 6}, [{}, 0, 1], "stopped in round 2 of 10"),
        ({}, [{"planned_steps": None}, 0], "no planned end"),
        ({}, [{}, 0], "final model"),
    ],
)
def test_never_returns_without_the_final_model(script, join, given, call, cause):
    with pytest.raises(GarrisonError, match=cause):
        join(script(**given), call)


def test_names_a_damaged_file_of_progress(script, join, server):
    join(script(), [{}, 0, "final"])
    (file,) = server.home.glob("*-progress.pt")
    whole = file.read_bytes()
    for damaged in b"", b"text", whole[:-40]:
        file.write_bytes(damaged)
        with pytest.raises(GarrisonError, match="progress.pt: damaged"):
            join(script(), [{}, 1])


def test_refuses_several_processes_and_fsdp(join, tmp_path):
    member = LightningScript(tmp_path)
    member.trainer = lightning.Trainer(accelerator="cpu", devices=2, logger=False)
    with pytest.raises(GarrisonError, match="one process"):
        join(member)
    member = TransformersScript(tmp_path)
    member.trainer.args.fsdp = True
    with pytest.raises(GarrisonError, match="FSDP"):
        join(member)


def test_metrics_get_the_names_and_the_range_of_scores():
    given = {
        "val_Acc": 85,
        "eval_loss": 1,
        "test_loss": 2,
        "F1 score": 3,
        "each": [1, 2],
        "id": "7",
    }
    assert Metrics().scores(given) == {"accuracy": 0.85, "loss": 1, "test_loss": 2, "F1_score": 3}
    assert len(Metrics().scores({f"m{k}": k for k in range(30)} | {"loss": 1})) == 17

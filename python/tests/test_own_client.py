"""A simulation with the user's own client and scores."""

import copy
import re
import runpy
import traceback
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import numpy as np
import pytest
import torch
from conftest import HOME, finish
from safetensors.torch import load_file
from test_simulation import TEST, blobs, flat, mark, mirror, net
from torch import nn
from torch.nn.functional import cross_entropy
from torch.utils.data import DataLoader, TensorDataset, default_collate

from garrison import Diverged, GarrisonError, Site, advise, compare, redteam, simulate
from garrison.torch import save, set_tensors

long = pytest.mark.long
pytestmark = pytest.mark.usefixtures("simulations")
UNEQUAL = [blobs(count, seed) for seed, count in enumerate((24, 40, 170, 96, 56))]


def adam_epoch(model, data, shuffle=False, rate=0.01):
    # The default epsilon would turn the rounding of a gradient near zero into a visible step
    optimizer = torch.optim.Adam(model.parameters(), rate, eps=1e-4)
    for x, y in DataLoader(data, 16, shuffle):
        optimizer.zero_grad()
        loss = cross_entropy(model(x), y)
        loss.backward()
        optimizer.step()
    return loss


def shuffled_epoch(model, data):
    return adam_epoch(model, data, shuffle=True)


def scores(model, data):
    x, y = data.tensors
    wrong = (model(x).argmax(1) != y).float().mean()
    return {"wrong": wrong, "right": 100 - 100 * wrong}


def run(sets=UNEQUAL, model=None, **options):
    usual = {"test": TEST, "client": adam_epoch, "aggregator": "average", "max_step": 3}
    return simulate(model or net(), sets, cross_entropy, **usual | options)


@pytest.mark.parametrize("weights", ["examples", pytest.param(None, marks=long)])
def test_an_epoch_of_adam_on_unequal_clients_follows_a_plain_loop(weights):
    found = run(weights=weights, max_step=10, evaluate=scores)
    model = net()
    shares = [len(data) if weights else 1 for data in UNEQUAL]
    for _ in range(10):
        total = 0
        for data, share in zip(UNEQUAL, shares, strict=True):
            own = copy.deepcopy(model)
            adam_epoch(own, data)
            total = total + flat(own.parameters()) * share / sum(shares)
        nn.utils.vector_to_parameters(total, model.parameters())
    # The loop averages models, and the server their changes
    torch.testing.assert_close(flat(found.model.parameters()), total, atol=2e-5, rtol=0)
    expected = float(scores(found.model, TEST)["wrong"])
    assert found.history[0]["wrong"] > 0.7 and expected < 0.2
    assert found.history[-1]["wrong"] == found.outcome.scores["wrong"] == expected
    assert found.result["wrong"] == expected


@long
def test_the_same_function_gives_the_same_bits_at_real_sites(federation):
    def client(model, data, round):
        assert (round.total_rounds, round.local_steps) == (3, 2)
        assert np.array_equal(round.tensors["0.bias"], model[0].bias.detach())
        for _ in range(round.settings["epochs"]):
            adam_epoch(model, data, rate=round.learning_rate / (1 + round.step))

    model = net(nn.BatchNorm1d(16))
    shared = {"f": 1, "aggregator": "median", "local_steps": 2, "local_learning_rate": 1 / 64}
    found = run(UNEQUAL[:3], model, client=client, site_settings={"epochs": 2}, **shared)

    def site(invitation, data):
        own = copy.deepcopy(model)
        for round in Site(*invitation, own, max_wait=60):
            set_tensors(own, round.tensors)
            round.send(own, client(own, data, round))

    save(model, "initial.safetensors")
    invitations = [federation.invite(name) for name in "abc"]
    words = " ".join(f"--{name.replace('_', '-')} {value}" for name, value in shared.items())
    words += " --max-step 3 --site-settings epochs=2 --nb-workers 3 --min-sites 3"
    server = federation.listen(f"{words} --export-dir real")
    with ThreadPoolExecutor(3) as threads:
        list(threads.map(site, invitations, UNEQUAL))
    finish(server)
    torch.testing.assert_close(
        dict(found.model.state_dict()), load_file("real/model.safetensors"), atol=0, rtol=0
    )


@long
def test_a_seed_decides_the_clients_draws_and_a_resumed_run_has_the_same_bits():
    def weights(**options):
        attack = {"attack": "label-flip", "f": 1, "aggregator": "median", "max_step": None}
        return flat(run(client=shuffled_epoch, **attack, **options).model.parameters())

    weights(checkpoint_dir="run", until_step=2)
    resumed = weights(checkpoint_dir="run", until_step=4)
    assert torch.equal(resumed, weights(checkpoint_dir="whole", until_step=4))
    assert not torch.equal(resumed, weights(checkpoint_dir="other", until_step=4, seed=1))
    with pytest.raises(GarrisonError, match="checkpoint_dir"):
        weights(checkpoint_dir="run", until_step=5, site_settings={"epochs": 2})


@long
@pytest.mark.parametrize(
    ("attack", "form"),
    [("label-flip", list), (mirror, TensorDataset), ("backdoor,target:0,share:0.25", list)],
)
def test_only_an_attackers_client_gets_poisoned_examples(attack, form):
    sets = [data if form is TensorDataset else list(data) for data in UNEQUAL]
    given = []
    run(
        sets,
        client=lambda model, data: given.append(data),
        attack=attack,
        trigger=mark,
        f=1,
        byzantine_ids=[2],
        max_step=1,
    )
    by_size = {len(data): data for data in given}
    assert len(given) == 5 and all(type(data) is form for data in given)
    for k in 0, 1, 3, 4:
        honest = default_collate(list(by_size[len(sets[k])]))
        torch.testing.assert_close(honest, UNEQUAL[k].tensors, rtol=0, atol=0)
    x, y = default_collate(list(by_size[170]))
    clean_x, clean_y = UNEQUAL[2].tensors
    if "backdoor" in str(attack):
        marked = x[:, -1] == 8
        assert marked.sum() == 42 and marked[85:].any() and not y[marked].any()
        assert x[:, :-1].equal(clean_x[:, :-1]) and y[~marked].equal(clean_y[~marked])
    else:
        assert x.equal(clean_x) and y.equal(7 - clean_y)


@long
def test_the_server_and_colluders_train_with_the_client_too():
    sizes = []

    def client(model, data):
        sizes.append(len(data))
        return adam_epoch(model, data)

    class Honest:
        def forge(self, view):
            return [view.update(worker) for worker in view.attackers]

    forged = run(attack=Honest(), f=1, byzantine_ids=[2], client=client)
    assert sizes.count(170) == 3
    assert flat(forged.model.parameters()).allclose(flat(run().model.parameters()), atol=1e-6)
    run(aggregator="fltrust", trusted_examples=blobs(13, 7), client=client)
    assert sizes.count(13) == 3


@long
def test_a_comparison_judges_by_a_score_of_which_less_is_better():
    found = compare(
        net(),
        UNEQUAL,
        cross_entropy,
        test=TEST,
        client=shuffled_epoch,
        evaluate=scores,
        metric="min:wrong",
        defences={"FedAvg": "average", "FedMedian": "median"},
        attacks=[mirror, "nan", "random,std:10"],
        f=1,
        seeds=1,
        max_step=6,
        require=0.5,
    )
    means = {(row["defence"], row["attack"]): row["mean"] for row in found.scores}
    assert {row["score"] for row in found.scores} == {"wrong"}
    assert means["FedMedian", "worst"] < 0.5 < means["FedAvg", "random,std:10"]
    assert [team.passed for team in found.red_teams.values()] == [False, True]
    page = found.red_teams["FedAvg"].report.read_text("utf-8")
    header = re.search(r"<thead>.*best on the way.*", page).group()
    clean = re.search(r'<th scope="row">none <small>.*', page).group()
    columns = re.findall(r"<button>(.*?)</button>", header)[1:]
    cells = dict(zip(columns, re.findall(r"<td>(.*?)</td>", clean), strict=True))
    final, best = cells["final"], cells["best on the way"]
    assert float(best) <= float(final) < 0.5
    summary = (found.folder / "summary.csv").read_text("utf-8")
    assert "\nnone,wrong," in summary and "\nmirror,wrong," in summary and "python" not in summary
    assert "\nnone & " in found.latex
    assert page.count("All runs of a seed give the honest workers") == 1
    assert found.plot("curves.svg", metric="wrong").exists()


@long
def test_a_comparison_checks_its_last_defence_before_the_first_run():
    defences = {"first": "median", "last": "krum,m:99"}
    with pytest.raises(GarrisonError, match='^defence "last": aggregator') as refusal:
        compare(net(), UNEQUAL, cross_entropy, test=TEST, defences=defences, f=1, max_step=2)
    assert "--" not in str(refusal.value) and not Path("comparison").exists()
    assert "".join(traceback.format_exception(refusal.value)).count("GarrisonError:") == 1


@long
def test_a_mistake_in_the_common_arguments_is_blamed_on_no_defence():
    options = {"defences": ["median", "average"], "attacks": "backdoor", "f": 1, "max_step": 2}
    with pytest.raises(GarrisonError, match="^attacks: backdoor: .*trigger"):
        compare(net(), UNEQUAL, cross_entropy, test=TEST, **options)


@long
def test_own_scores_replace_garrisons_and_one_that_is_not_finite_is_the_worst():
    def evaluate(model, data):
        return {"loss": 7, "accuracy": 0.25, "size": len(data.tensors[0]), "dice": float("nan")}

    last = run(evaluate=evaluate, test=None).history[-1]
    assert (last["loss"], last["accuracy"], last["size"]) == (7, 0.25, pytest.approx(77, abs=2))
    options = {"aggregator": "median", "f": 1, "attacks": "nan", "max_step": 2, "require": -1}
    found = redteam(net(), UNEQUAL, cross_entropy, evaluate=evaluate, metric="max:dice", **options)
    assert not found.passed


@long
def test_a_client_that_raises_at_a_ruined_model_has_diverged_and_other_errors_show():
    def strict(model, data):
        adam_epoch(model, data)
        if not model(data.tensors[0]).isfinite().all():
            raise ValueError("not finite")

    with pytest.raises(Diverged):
        run(client=strict, attack="random,std:1e30", f=1)
    with pytest.raises(ZeroDivisionError):
        run(client=lambda model, data: 1 / 0)


@long
def test_an_edited_client_repeats_a_red_teams_runs(capsys):
    def worst(client):
        options = {"aggregator": "median", "f": 1, "attacks": "nan", "no_control": True}
        options |= {"test": TEST, "client": client, "max_step": 2, "report_dir": "report"}
        return redteam(net(), UNEQUAL, cross_entropy, **options).result["worst-score"]

    assert worst(lambda model, data: None) < worst(adam_epoch)
    assert "were made: the client; keeping them" in capsys.readouterr().err


@long
def test_advice_keeps_the_client():
    options = {"client": adam_epoch, "defences": ["median"], "max_step": 4}
    advice = advise(net(), UNEQUAL, cross_entropy, f=1, **options)
    assert advice.options["client"] is adam_epoch and "local_steps" not in advice.options
    assert simulate(net(), UNEQUAL, cross_entropy, **advice.options).outcome.step == 4


@long
def test_an_optimizer_of_the_given_model_is_refused():
    model = net()
    optimizer = torch.optim.Adam(model.parameters())

    def client(own, data):
        cross_entropy(own(data.tensors[0]), data.tensors[1]).backward()
        optimizer.step()

    with pytest.raises(GarrisonError, match="build any optimizer within the function"):
        run(model=model, client=client)


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"client": None, "local_epochs": 1}, "local_epochs: .* give client="),
        ({"client": None, "metrics": {"f1": len}}, "metrics: .* give evaluate="),
        ({"client": "adam"}, "client: expected a function"),
        ({"local_momentum": 0.9}, "local_momentum: not with client="),
        ({"privacy": "epsilon:3"}, "privacy: not with client="),
        ({"evaluate": scores, "metric": "wrong"}, '"max:wrong" if more .* "min:wrong" if less'),
        ({"evaluate": scores, "metric": "max:dice"}, 'no "dice"; take one of wrong, right'),
        ({"metric": "max:dice"}, "give evaluate="),
        ({"evaluate": lambda *_: {"step": 1}, "metric": "max:step"}, 'uses the name "step"'),
    ],
)
def test_mistakes_are_refused_before_java_starts(options, message):
    with pytest.raises(GarrisonError, match=message):
        redteam(net(), UNEQUAL, cross_entropy, **{"test": TEST, "client": adam_epoch} | options)


@long
def test_the_example_passes_its_red_team():
    source = (HOME / "examples/pytorch/own_client.py").read_text("utf-8")
    assert len(source.splitlines()) < 50
    assert source.count('"standard"') == 1
    Path("example.py").write_text(source.replace('"standard"', '"ascent"'), "utf-8")
    verdict = runpy.run_path("example.py")["verdict"]
    assert verdict.passed and verdict.result["metric"] == "dice"
    ends = {(row["rule"], row["attack"]): row["dice"] for row in verdict.history}
    assert ends["average", "ascent"] < 0.7 < ends["defence", "ascent"]

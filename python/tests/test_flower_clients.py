"""Unchanged Flower clients as sites."""

from concurrent.futures import ThreadPoolExecutor

import numpy as np
import pytest
import torch
from conftest import finish, result
from flwr.app import Array, ArrayRecord, Error, Message, MetricRecord, RecordDict
from flwr.client import NumPyClient
from flwr.clientapp import ClientApp
from flwr.clientapp.mod import LocalDpMod
from flwr.common import FitIns, ndarrays_to_parameters, parameters_to_ndarrays
from flwr.server.strategy import FedAvg
from safetensors.numpy import save_file
from torch import nn

import garrison.torch
from garrison import GarrisonError
from garrison.flower import join, save

RUN = "--checkpoint-dir - --site-settings lr=0.1 epochs=3"


class Client(NumPyClient):
    """It has over ten arrays, so that their numbers do not sort as text."""

    def __init__(self, rows):
        torch.manual_seed(rows)
        layers = nn.Linear(4, 8), nn.BatchNorm1d(8), nn.Tanh(), nn.Linear(8, 8), nn.Linear(8, 2)
        self.net, self.x = nn.Sequential(*layers), torch.randn(rows, 4)
        self.y = (self.x.sum(1) > 0).long()

    def get_parameters(self, config):
        return [value.numpy() for value in self.net.state_dict().values()]

    def load(self, parameters):
        tensors = map(torch.tensor, parameters)
        self.net.load_state_dict(dict(zip(self.net.state_dict(), tensors, strict=True)))

    def fit(self, parameters, config):
        self.load(parameters)
        optimizer = torch.optim.SGD(self.net.train().parameters(), config["lr"])
        for _ in range(config["epochs"]):
            optimizer.zero_grad()
            nn.functional.cross_entropy(self.net(self.x), self.y).backward()
            optimizer.step()
        return self.get_parameters({}), len(self.x), {}

    def evaluate(self, parameters, config):
        self.load(parameters)
        accuracy = (self.net.eval()(self.x).argmax(1) == self.y).float().mean().item()
        return 1 - accuracy, len(self.x), {"accuracy": accuracy}


class Liar(Client):
    def fit(self, parameters, config):
        trained, *_ = super().fit(parameters, config)
        return [a - 100 * (b - a) for a, b in zip(parameters, trained, strict=True)], 10**9, {}


def train(federation, clients, options, **arguments):
    names, folder = [f"s{k}" for k in range(len(clients))], federation.folder
    where = f"--federation fed --address {federation.address}"
    finish(federation.garrison(f"site invite {' '.join(names)} {where}"))
    server = federation.listen(f"--nb-workers {len(names)} --min-sites {len(names)} {options}")

    def take_part(client, name):
        try:
            return join(client, folder / f"{name}.invite", folder / name, max_wait=60, **arguments)
        except Exception:
            server.terminate()
            raise

    with ThreadPoolExecutor(len(names)) as pool:
        return list(pool.map(take_part, clients, names))[0], result(finish(server))


def test_the_weighted_average_gives_the_model_of_flowers_fedavg(federation):
    clients = [Client(rows) for rows in (10, 40, 150)]
    save(clients[0], federation.folder / "initial.safetensors", state=[])
    expected = ndarrays_to_parameters(clients[0].get_parameters({}))
    for number in range(1, 6):
        asked = FitIns(expected, {"lr": 0.1, "epochs": 3})
        replies = [(None, client.to_client().fit(asked)) for client in clients]
        expected, _ = FedAvg(inplace=False).aggregate_fit(number, replies, [])
    weighted = "--aggregator average --weights examples --weight-cap 1000"
    site, _ = train(federation, clients, f"{weighted} --max-step 5 {RUN}")
    for k, array in enumerate(parameters_to_ndarrays(expected)):
        # Flower averages the models, and Garrison their changes
        np.testing.assert_allclose(site.tensors[str(k)], array, atol=2e-6)


@pytest.mark.long
def test_clients_learn_beside_a_liar(federation):
    clients = [*map(Client, (100, 110, 120, 130)), Liar(140)]
    garrison.torch.save(net := Client(1).net, federation.folder / "initial.safetensors")
    defence = "--pre-aggregators winsorize --aggregator caf --worker-momentum 0.9"
    options = f"{defence} --f 1 --max-step 30 {RUN}"
    _, shown = train(federation, clients, options, model=net)
    assert float(shown["top1-X-acc"]) > 0.9


def test_an_app_gets_its_settings_context_and_mods(server):
    def mod(message, context, inner):
        configs.append(dict(message.content["config"]))
        return inner(message, context)

    configs, app = [], ClientApp(mods=[mod])

    @app.train()
    def _(message, context):
        if message.content["config"]["server-round"] == 2:
            return Message(Error(0, "no data today"), reply_to=message)
        context.state.setdefault("calls", MetricRecord({"n": 0}))["n"] += 1
        count = context.state["calls"]["n"] * context.node_config["partition-id"]
        metrics = MetricRecord({"train_loss": context.run_config["lr"], "num-examples": count})
        arrays = ArrayRecord(message.content["arrays"].to_torch_state_dict())
        return Message(RecordDict({"arrays": arrays, "metrics": metrics}), reply_to=message)

    @app.evaluate()
    def _(message, context):
        metrics = MetricRecord({"eval_loss": 2.0, "eval_acc": 0.5, "num-examples": 3})
        return Message(RecordDict({"metrics": metrics}), reply_to=message)

    server.calls = [[{"settings": {"lr": "0.25"}, "planned_steps": 9}, 0, 1, 2, "final"]]
    given = {"node_config": {"partition-id": 7}, "run_config": {"lr": 1.0, "batch": 8}}
    site = join(app, server.invitation, server.home, **given)
    answers = [(one.sent, one.loss, one.examples) for one in server.got("answered")]
    assert answers == [(True, 0.25, 7), (False, 0, 0), (True, 0.25, 14)]
    assert configs[0].items() >= {"lr": 0.25, "batch": 8, "num-server-rounds": 9}.items()
    assert site.scores == {"loss": 2, "accuracy": 0.5}
    assert "its number of examples" in (server.home / "log.jsonl").read_text()


# In the order of a state_dict
LAYER = {"fc.weight": np.zeros((2, 3), "f"), "fc.steps": np.array(0), "fc.bias": np.zeros(2, "f")}


def ordered_app(orders, mods=()):
    app = ClientApp(mods=list(mods))

    @app.train()
    def _(message, context):
        orders.append(list(given := message.content["arrays"]))
        arrays = ArrayRecord({name: Array(np.asarray(given[name].numpy() + 1)) for name in LAYER})
        metrics = MetricRecord({"num-examples": 1})
        return Message(RecordDict({"arrays": arrays, "metrics": metrics}), reply_to=message)

    return app


def test_an_app_and_its_mod_get_the_arrays_in_the_order_in_which_they_were_saved(federation):
    save(LAYER, federation.folder / "initial.safetensors")
    app = ordered_app(orders := [], [LocalDpMod(1.0, 0.01, 1.0, 1e-5)])
    site, _ = train(federation, [app], "--aggregator average --max-step 2 --checkpoint-dir -")
    assert orders == [list(LAYER)] * 2 and list(site.tensors) == list(LAYER)


def test_an_app_is_told_that_a_file_states_no_order(server, caplog):
    tensors = [{"name": name, "shape": LAYER[name].shape} for name in sorted(LAYER)]
    server.task, server.calls = {"dimension": 9, "tensors": tensors}, [[{}, 0, "final"]]
    join(ordered_app([]), server.invitation, server.home)
    assert "states no order" in caplog.text
    server.calls = [[{"order": [0, 3]}]]
    with pytest.raises(GarrisonError, match="an inconsistent task"):
        join(ordered_app([]), server.invitation, server.home)


def test_saving_again_gives_the_same_bytes_also_for_a_file_of_release_0_4_0(tmp_path):
    file, contents = tmp_path / "initial.safetensors", set()
    for _ in range(8):
        save(LAYER, file)
        contents.add(file.read_bytes())
    assert len(contents) == 1
    save_file(LAYER, file, {"garrison.state": '["fc.steps"]'})
    released = file.read_bytes()
    save(LAYER, file)
    assert file.read_bytes() == released


class Counter(NumPyClient):
    def fit(self, parameters, config):
        return [parameters[0] + 1], 5, {"loss": 1.0}


def test_an_app_with_a_client_fn_can_keep_its_figures_to_itself(server):
    server.calls = [[{"tensors": [{"name": "0"}]}, 0, "final"]]
    app = ClientApp(lambda context: Counter().to_client())
    join(app, server.invitation, server.home, examples=0, send_scores=False)
    (answer,) = server.got("answered")
    assert (answer.sent, answer.examples, answer.loss_withheld) == (True, 0, True)


@pytest.mark.parametrize(
    "client, name, cause",
    [
        (Counter(), "w", "the server's tensors have names"),
        (Client(2), "0", "the client has 11 arrays, and the server 1"),
        (NumPyClient(), "0", "does not implement `fit`"),
        (Counter, "0", "expected a NumPyClient"),
    ],
)
def test_refuses_a_client_that_does_not_fit(server, client, name, cause):
    server.calls = [[{"tensors": [{"name": name}]}, 0]]
    with pytest.raises(GarrisonError, match=cause):
        join(client, server.invitation, server.home)


def test_refuses_a_proxy_that_it_cannot_use(server, monkeypatch):
    monkeypatch.setenv("https_proxy", f"https://127.0.0.1:{server.port}")
    with pytest.raises(GarrisonError, match="https_proxy: expected http://"):
        join(Counter(), server.invitation, server.home)
    assert not server.keys

import os
import shutil
import sys
from pathlib import Path
from threading import Thread
from types import SimpleNamespace

import numpy as np
import pytest
from conftest import free_port, read_until, result
from flwr.app import ArrayRecord, Message, MetricRecord, RecordDict
from flwr.client import NumPyClient, start_client
from flwr.common import ndarrays_to_parameters, parameters_to_ndarrays
from flwr.server import Server, ServerConfig, SimpleClientManager, start_server
from flwr.supercore.task_identity import TaskIdentity

from garrison import Rule
from garrison.flower import LegacyRobustFedAvg, RobustFedAvg

LIES = {
    "far": ([np.full(2, 1e9)], {"num-examples": 10**12, "loss": 1e9}),
    "nan": ([np.full(2, np.nan)], {"num-examples": 1, "loss": np.nan}),
    "shape": ([np.ones(3)], {"num-examples": -4, "loss": 0.5}),
    "nothing": ([], {"num-examples": 1, "other": 1}),
}


def answer(node, lie, arrays):
    return LIES[lie] if node == 1 else ([arrays[0] + 1], {"num-examples": 1, "loss": 0.5})


@pytest.mark.parametrize("lie", LIES)
def test_a_liar_moves_neither_the_model_nor_the_metrics(lie):
    TaskIdentity.run_id = TaskIdentity.node_id = TaskIdentity.task_id = 1

    def reply(message):
        sent = message.content["arrays"].to_numpy_ndarrays()
        arrays, metrics = answer(message.metadata.dst_node_id, lie, sent)
        content = RecordDict({"arrays": ArrayRecord(arrays), "metrics": MetricRecord(metrics)})
        return Message(content, reply_to=message)

    grid = SimpleNamespace(
        get_node_ids=lambda: range(1, 6),
        send_and_receive=lambda messages, timeout: list(map(reply, messages)),
    )
    strategy = RobustFedAvg(Rule("multi-krum", 5, 1))
    outcome = strategy.start(grid, ArrayRecord([np.zeros(2)]), num_rounds=3)
    assert outcome.arrays.to_numpy_ndarrays()[0].tolist() == [3, 3]
    assert dict(outcome.train_metrics_clientapp[3]) == {"loss": 0.5}
    assert dict(outcome.evaluate_metrics_clientapp[3]) == {"loss": 0.5}
    assert 1 in strategy.excluded[3]


@pytest.mark.parametrize("lie", LIES)
def test_nor_with_the_legacy_server(lie):
    def proxy(node):
        class Client(NumPyClient):
            def fit(self, parameters, config):
                arrays, metrics = answer(node, lie, parameters)
                return arrays, metrics["num-examples"], metrics

            def evaluate(self, parameters, config):
                _, examples, metrics = self.fit(parameters, config)
                return metrics.get("loss", 0.0), examples, metrics

        client = Client().to_client()
        return SimpleNamespace(
            cid=str(node),
            fit=lambda ins, **_: client.fit(ins),
            evaluate=lambda ins, **_: client.evaluate(ins),
        )

    clients = SimpleClientManager()
    for node in range(1, 6):
        clients.register(proxy(node))
    strategy = LegacyRobustFedAvg(
        Rule("multi-krum", 5, 1),
        initial_parameters=ndarrays_to_parameters([np.zeros(2)]),
        evaluate_metrics_aggregation_fn=lambda all: {"least": min(m["loss"] for _, m in all)},
    )
    server = Server(client_manager=clients, strategy=strategy)
    history, _ = server.fit(3, None)
    assert parameters_to_ndarrays(server.parameters)[0].tolist() == [3, 3]
    assert history.losses_distributed[-1] == history.metrics_distributed["least"][-1] == (3, 0.5)
    assert "1" in strategy.excluded[3]


def test_a_legacy_app_trains_over_grpc_against_a_liar():
    truth, address = np.array([1.0, -2.0, 3.0]), f"127.0.0.1:{free_port()}"

    def join(k):
        x = np.random.default_rng(k).normal(size=(200, 3))

        class Client(NumPyClient):
            def fit(self, parameters, config):
                gradient = x.T @ x @ (parameters[0] - truth) / len(x)
                return [parameters[0] - (0.5 if k else -50) * gradient], len(x), {}

        start_client(server_address=address, client=Client().to_client(), insecure=True)

    def evaluate(server_round, arrays, config):
        # The server listens by now
        for k in range(5 if server_round == 0 else 0):
            Thread(target=join, args=[k], daemon=True).start()
        return np.linalg.norm(arrays[0] - truth), {}

    strategy = LegacyRobustFedAvg(
        Rule("nnm trimmed-mean", 5, 1),
        initial_parameters=ndarrays_to_parameters([np.zeros(3)]),
        fraction_evaluate=0.0,
        evaluate_fn=evaluate,
    )
    history = start_server(server_address=address, config=ServerConfig(10), strategy=strategy)
    # Each round about halves the error
    assert history.losses_centralized[-1][1] < 0.02


@pytest.mark.long
def test_a_deployed_app_trains_against_a_liar(start, tmp_path, monkeypatch):
    """Takes a minute, and idle processors: Flower starts a process for each message."""
    monkeypatch.setenv("PATH", str(Path(sys.executable).parent), prepend=os.pathsep)
    monkeypatch.setenv("FLWR_HOME", str(tmp_path))
    monkeypatch.setenv("FLWR_DISABLE_RUNTIME_DEPENDENCY_INSTALLATION", "1")
    port = free_port()
    (tmp_path / "config.toml").write_text(
        '[superlink]\ndefault = "here"\n'
        f'[superlink.here]\naddress = "127.0.0.1:{port}"\ninsecure = true\n'
    )
    local = ["--insecure", "--host", "127.0.0.1", "--port"]
    # These two would otherwise be on all interfaces
    grpc = [f"--{api}-api-address=127.0.0.1:{free_port()}" for api in ("fleet", "control")]
    link = start("flower-superlink", *local, port, *grpc)
    read_until(link, "Uvicorn running")
    Thread(target=link.stdout.read, daemon=True).start()
    for k in range(3):
        node = ["--superlink", f"127.0.0.1:{port}", "--node-config", f"k={k}"]
        home = {**os.environ, "FLWR_HOME": f"{tmp_path}/{k}"}
        start("flower-supernode", *local, free_port(), *node, stdout=None, env=home)
    app = shutil.copytree(Path(__file__).parents[2] / "examples/flower", tmp_path / "line")
    scores = result(read_until(start("flwr", "run", app, "here", "--stream"), "result: "))
    print(scores)
    # Each round leaves about a tenth of the error
    assert float(scores["error"]) < 0.03
    assert scores["excluded"] == "1"

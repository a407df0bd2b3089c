"""Least squares. Client 0 reverses its update, and then sends a wrong shape."""

import numpy as np
from flwr.app import ArrayRecord, Message, MetricRecord, RecordDict
from flwr.clientapp import ClientApp
from flwr.serverapp import ServerApp

TRUTH = np.array([1.0, -2.0, 3.0])
client = ClientApp()
server = ServerApp()


@client.train()
def train(message, context):
    k = context.node_config["k"]
    x = np.random.default_rng(k).normal(size=(200, 3))
    (old,) = (w,) = message.content["arrays"].to_numpy_ndarrays()
    for _ in range(4):
        w = w - 0.5 * x.T @ (x @ w - x @ TRUTH) / len(x)
    if k == 0:
        w = old - 100 * (w - old) if message.content["config"]["server-round"] == 1 else w[:2]
    content = {"arrays": ArrayRecord([w]), "metrics": MetricRecord({"num-examples": len(x)})}
    return Message(RecordDict(content), reply_to=message)


@server.main()
def main(grid, context):
    from garrison import Rule
    from garrison.flower import RobustFedAvg

    strategy = RobustFedAvg(Rule("nnm trimmed-mean", n=3, f=1), fraction_evaluate=0.0)
    (w,) = strategy.start(grid, ArrayRecord([np.zeros(3)]), num_rounds=2).arrays.to_numpy_ndarrays()
    error = np.linalg.norm(w - TRUTH) / np.linalg.norm(TRUTH)
    print(f"\nresult: error={error} excluded={len(strategy.excluded[2])}", flush=True)

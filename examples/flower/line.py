"""A Flower app that fits a linear model while one of three clients lies.

docs/python.md has the commands. Client 0 reverses its update, and then sends a wrong shape.
"""

import numpy as np
from flwr.app import ArrayRecord, Context, Message, MetricRecord, RecordDict
from flwr.clientapp import ClientApp
from flwr.serverapp import Grid, ServerApp

TRUTH = np.array([1.0, -2.0, 3.0])


def train(message: Message, context: Context) -> Message:
    """Takes four gradient steps on this client's generated rows."""
    k = int(context.node_config["k"])
    x = np.random.default_rng(k).normal(size=(200, 3))
    (old,) = (w,) = message.content["arrays"].to_numpy_ndarrays()
    for _ in range(4):
        w = w - 0.5 * x.T @ (x @ w - x @ TRUTH) / len(x)
    if k == 0:
        w = old - 100 * (w - old) if message.content["config"]["server-round"] == 1 else w[:2]
    content = {"arrays": ArrayRecord([w]), "metrics": MetricRecord({"num-examples": len(x)})}
    return Message(RecordDict(content), reply_to=message)


def serve(grid: Grid, context: Context) -> None:
    """Runs two rounds, and prints the weights' relative error."""
    # Imported here, so that the clients need no Garrison
    from garrison import Rule
    from garrison.flower import RobustFedAvg

    strategy = RobustFedAvg(Rule("caf", n=3, f=1), fraction_evaluate=0.0)
    (w,) = strategy.start(grid, ArrayRecord([np.zeros(3)]), num_rounds=2).arrays.to_numpy_ndarrays()
    error = np.linalg.norm(w - TRUTH) / np.linalg.norm(TRUTH)
    print(f"\nresult: error={error:.4f} excluded={len(strategy.excluded[2])}", flush=True)


client = ClientApp()
client.train()(train)
server = ServerApp()
server.main()(serve)

"""One round of five clients through Flower's own workflows and mods, without a network."""

import copy
from types import SimpleNamespace

import numpy as np
from flwr.app import Array, ArrayRecord, Context, Message, MetricRecord, RecordDict
from flwr.client import NumPyClient
from flwr.clientapp import ClientApp
from flwr.common import ndarrays_to_parameters
from flwr.server import LegacyContext, ServerConfig
from flwr.server.workflow import DefaultWorkflow
from flwr.supercore.task_identity import TaskIdentity

from garrison import Rule
from garrison.flower import LegacyRobustFedAvg, RobustFedAvg

NODES = range(2, 7)


def _context(node):
    return Context(run_id=1, node_id=node, node_config={}, state=RecordDict(), run_config={})


def _grid(app):
    TaskIdentity.run_id = TaskIdentity.node_id = TaskIdentity.task_id = 1
    contexts = {node: _context(node) for node in NODES}

    def exchange(messages, timeout=None):
        return [app(copy.deepcopy(m), contexts[m.metadata.dst_node_id]) for m in messages]

    run = SimpleNamespace(run_id=1)
    return SimpleNamespace(run=run, get_node_ids=lambda: NODES, send_and_receive=exchange)


def message_round(spec, model, train, wrap=lambda strategy: strategy, mods=(), **options):
    """The next model's values, after client k from 0 to 4 has returned the values train(k)."""
    app = ClientApp(mods=list(mods))

    def record(values):
        return ArrayRecord({k: Array(np.float32([v])) for k, v in zip(model, values, strict=True)})

    @app.train()
    def reply(message, context):
        arrays = record(train(NODES.index(context.node_id)))
        content = RecordDict({"arrays": arrays, "metrics": MetricRecord({"num-examples": 1})})
        return Message(content, reply_to=message)

    strategy = wrap(RobustFedAvg(Rule(spec, 5, 1), fraction_evaluate=0.0, **options))
    result = strategy.start(_grid(app), record(model.values()), num_rounds=1)
    return [array.item() for array in result.arrays.to_numpy_ndarrays()]


def legacy_round(spec, model, train, wrap=lambda strategy: strategy, mods=(), fit=None, **options):
    """The same with the legacy strategy, under the workflow `fit`."""

    def client(context: Context):
        class Client(NumPyClient):
            def fit(self, parameters, config):
                return [np.float32([v]) for v in train(NODES.index(context.node_id))], 100, {}

        return Client().to_client()

    seen = []
    strategy = LegacyRobustFedAvg(
        Rule(spec, 5, 1),
        fraction_evaluate=0.0,
        initial_parameters=ndarrays_to_parameters([np.float32([v]) for v in model.values()]),
        evaluate_fn=lambda _, arrays, config: seen.append(arrays),
        **options,
    )
    context = LegacyContext(_context(1), ServerConfig(1), wrap(strategy))
    DefaultWorkflow(fit)(_grid(ClientApp(client_fn=client, mods=list(mods))), context)
    return [array.item() for array in seen[-1]]

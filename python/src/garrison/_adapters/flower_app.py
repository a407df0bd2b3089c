"""Calls a Flower client or ClientApp as Flower's FedAvg would."""

import logging
import time
from collections.abc import Mapping
from typing import Any, NamedTuple

import numpy as np
from flwr.app import Array, ArrayRecord, ConfigRecord, Context, Message, Metadata, RecordDict
from flwr.client import Client, NumPyClient
from flwr.clientapp import ClientApp
from flwr.common import Code, GetParametersIns, parameters_to_ndarrays
from numpy.typing import NDArray

from garrison._adapters.versions import check_library
from garrison._errors import GarrisonError
from garrison._sites.model.description import arrays_of, is_module

LOG = logging.getLogger("garrison")
type Arrays = dict[str, NDArray[Any]]
# In seconds. Only the server limits a round's time
_TIME_TO_LIVE = 1e9


class Reply(NamedTuple):
    arrays: Arrays
    metrics: dict[str, Any]
    examples: int


class FlowerApp:
    def __init__(self, client: Any) -> None:
        if isinstance(client, Client | NumPyClient):
            self._app = ClientApp(lambda context: client.to_client())
        elif isinstance(client, ClientApp):
            self._app = client
        else:
            raise GarrisonError(
                f"client: expected a NumPyClient, Client or ClientApp, got {type(client).__name__}"
            )
        check_library(self._app, _call=None, _registered_funcs=None)
        self.takes_lists = self._app._call is not None
        self.evaluates = self.takes_lists or "evaluate.default" in self._app._registered_funcs
        if isinstance(client, NumPyClient):
            self.evaluates = type(client).evaluate is not NumPyClient.evaluate

    def call(
        self, kind: str, arrays: Arrays, config: Mapping[str, Any], context: Context
    ) -> Reply | None:
        """`kind` is train or evaluate. None if the client replies with an error."""
        verb = "fit" if kind == "train" else kind
        keys = "arrays", "config"
        if self.takes_lists:
            keys, arrays = (f"{verb}ins.parameters", f"{verb}ins.config"), named([*arrays.values()])
        record = ArrayRecord({name: Array(array) for name, array in arrays.items()})
        content = RecordDict({keys[0]: record, keys[1]: ConfigRecord(dict(config))})
        group, now = str(config["server-round"]), time.time()
        head = Metadata(context.run_id, "", 1, context.node_id, "", group, now, _TIME_TO_LIVE, kind)
        try:
            reply = self._app(Message(content, metadata=head), context)
        except KeyError as error:
            error.add_note("If that is a setting, give it in run_config or in --site-settings.")
            raise
        if reply.has_error():
            LOG.warning("the client's %s failed: %s", verb, reply.error.reason)
            return None
        return _read(reply.content, verb)


def _read(content: RecordDict, verb: str) -> Reply | None:
    status = content.get(f"{verb}res.status")
    if status and status["code"] != Code.OK.value:
        if verb == "fit":
            raise GarrisonError(f"the client cannot train: {status['message']}")
        return None
    if verb == "fit" and (count := len(content.array_records)) != 1:
        raise GarrisonError(
            f"the client's reply has {count} ArrayRecords; return one, as to FedAvg"
        )
    records = [content.get(f"{verb}res.metrics", {}), *content.metric_records.values()]
    metrics = {name: value for record in records for name, value in record.items()}
    counts = [metrics.pop(name, 0) for name in ("num-examples", "num_examples")]
    arrays = named(next(iter(content.array_records.values()), {}))
    return Reply(arrays, metrics, int(max(0, *counts)))


def named(model: Any) -> Arrays:
    """A list's arrays are named by their positions. Empty for a client that does not tell any."""
    if isinstance(model, ClientApp):
        return {}
    if isinstance(model, Client | NumPyClient):
        answer = model.to_client().get_parameters(GetParametersIns({}))
        model = parameters_to_ndarrays(answer.parameters)
    if is_module(model):
        model = model.state_dict()
    if isinstance(model, list | tuple):
        model = {str(k): array for k, array in enumerate(model)}
    if not isinstance(model, Mapping):
        raise GarrisonError(f"model: expected arrays or a module, got {type(model).__name__}")
    return {name: _array(value) for name, value in model.items()}


def _array(value: Any) -> NDArray[Any]:
    if hasattr(value, "detach"):
        value = arrays_of({"": value}, [""], copy=True)[""]
    return np.asarray(value.numpy() if isinstance(value, Array) else value)

# mypy: allow-subclassing-any
"""Makes a Flower client a site, or gives a Flower server a Rule in place of the weighted mean.

A strategy trains at most `rule.n` clients a round, and by default waits for them. Each has one
vote, whatever number of examples it claims. `excluded` lists, by round, the clients left out.

`state` lists running statistics by name or position. They get the median instead of the rule, as
do integer arrays and those with PyTorch's or Keras's names for statistics.

Secure aggregation and central differential privacy assume a mean, and are refused with other rules.
`allow_central_noise` accepts the latter, for noise that you have calibrated for the rule.
"""

# So that inspect.signature works without the imports that only type checkers make
from __future__ import annotations

import os
from collections import Counter
from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Any, Unpack

import numpy as np

from garrison._bridge.rule import Rule
from garrison._errors import extra
from garrison._flower.replies import Model, Replies
from garrison._flower.wrappers import Wrappers
from garrison._place import invitation_and_home

with extra("flower"):
    from flwr.app import Array, ArrayRecord, ConfigRecord, Message, MetricRecord, RecordDict
    from flwr.common import Parameters, ndarrays_to_parameters, parameters_to_ndarrays
    from flwr.server.strategy import FedAvg as LegacyFedAvg
    from flwr.serverapp import Grid
    from flwr.serverapp.strategy import FedAvg

if TYPE_CHECKING:
    from flwr.client import Client, NumPyClient
    from flwr.clientapp import ClientApp

    from garrison._adapters.options import SiteOptions
    from garrison._sites.site import Site

__all__ = ["LegacyRobustFedAvg", "RobustFedAvg", "join", "save"]


def save(
    model: Any, file: str | os.PathLike[str], *, state: Iterable[str | int] | None = None
) -> None:
    """Writes the initial file for a run of Flower clients.

    Args:
        model: A client with `get_parameters`, or what a strategy starts from: a list of arrays,
            an `ArrayRecord` or a `state_dict`. A list's arrays are named "0", "1" and so on.
            Sites get the arrays in this order.
        file: Where to write it, in the safetensors format.
        state: The running statistics, by name or position, as for the strategies.

    Raises:
        GarrisonError: If there are no arrays, or `state` names one that does not exist.
    """
    with extra("flower"):
        from garrison._adapters.flower_site import save_initial
    save_initial(model, file, state)


def join(
    client: NumPyClient | Client | ClientApp,
    invitation: str | os.PathLike[str] | None = None,
    home: str | os.PathLike[str] | None = None,
    *,
    model: Any = None,
    node_config: Mapping[str, bool | int | float | str] | None = None,
    run_config: Mapping[str, bool | int | float | str] | None = None,
    **options: Unpack[SiteOptions],
) -> Site:
    """Takes part in a run with an unchanged Flower client.

    Its `config` has the settings, `num-server-rounds`, and the round's number as `server-round`,
    `server_round` and `current_round`. Rounds count from 1, and the initial model is scored as
    round 0. Training also gets any `local-steps` and `local-learning-rate` of the server.

    Args:
        client: A client or an app. An app's messages have the records "arrays" and "config".
        invitation: The file that `garrison site invite` wrote, with `Site`'s default.
        home: The site's private folder, which receives the final model. It has `Site`'s default.
        model: A module or arrays that tell the names, order and types of the client's arrays.
            A client that takes lists needs it if the server's tensors have names. It is only read.
            A rehearsal starts from its values, or else from the client's `get_parameters`.
        node_config: The app's `context.node_config`, such as its `partition-id`. In a rehearsal,
            or without `invitation`, that key and `num-partitions` are by default `site_number()`
            and `site_count()`.
        run_config: Settings for `config` and `context.run_config`. The server's `--site-settings`
            override them.
        options: Arguments of `Site`, except `evaluate` and those of a privacy budget. Without
            `examples`, the site claims the number that the client returns in each round.

    Returns:
        The site, which has the final model's `tensors` and `scores`.

    Raises:
        GarrisonError: If the client's arrays are not the server's, or the final model does not
            arrive; and wherever `Site` would.
    """
    with extra("flower"):
        from garrison._adapters.flower_site import FlowerSite
        from garrison._rehearsal.flower_client import partition, save_from
    node_config = {**partition(client, invitation), **(node_config or {})}
    invitation, home = invitation_and_home(invitation, home)
    adapter = FlowerSite(client, invitation, home, model, node_config, run_config or {}, options)
    save_from(adapter.site, client, model, options)
    adapter.train()
    return adapter.site


class RobustFedAvg(FedAvg):
    """Replaces `flwr.serverapp.strategy.FedAvg`, and takes its options. Metrics are medians."""

    def __init__(
        self,
        rule: Rule,
        *,
        state: Iterable[str | int] | None = None,
        allow_central_noise: bool = False,
        **options: Any,
    ) -> None:
        options.setdefault("min_train_nodes", rule.n)
        options.setdefault("train_metrics_aggr_fn", _medians)
        options.setdefault("evaluate_metrics_aggr_fn", _medians)
        super().__init__(**options)
        self.rule = rule
        self.excluded: dict[int, list[int]] = {}
        self._replies = Replies(rule, state)
        self._wrappers = Wrappers(rule, allow_central_noise)
        self._sent: Model = {}

    def configure_train(
        self, server_round: int, arrays: ArrayRecord, config: ConfigRecord, grid: Grid
    ) -> Iterable[Message]:
        self._wrappers.check()
        self._sent = {name: array.numpy() for name, array in arrays.items()}
        self._replies.check(self._sent)
        return list(super().configure_train(server_round, arrays, config, grid))[: self.rule.n]

    def aggregate_train(
        self, server_round: int, replies: Iterable[Message]
    ) -> tuple[ArrayRecord | None, MetricRecord | None]:
        self._wrappers.check()
        contents = self._contents(replies, is_train=True)
        model, self.excluded[server_round] = self._replies.aggregate(
            self._sent,
            {
                node: {name: array.data for name, array in _only(content.array_records).items()}
                for node, content in contents.items()
            },
            self._wrappers.need_plain_mean(),
        )
        if model is None:
            return None, None
        kept = self._with_metrics(
            content for node, content in contents.items() if node not in self.excluded[server_round]
        )
        return (
            ArrayRecord({name: Array(array) for name, array in model.items()}),
            self.train_metrics_aggr_fn(kept, self.weighted_by_key) if kept else None,
        )

    def aggregate_evaluate(
        self, server_round: int, replies: Iterable[Message]
    ) -> MetricRecord | None:
        kept = self._with_metrics(self._contents(replies, is_train=False).values())
        return self.evaluate_metrics_aggr_fn(kept, self.weighted_by_key) if kept else None

    def _contents(self, replies: Iterable[Message], is_train: bool) -> dict[int, RecordDict]:
        # Flower's own validation would end the run over one odd reply
        valid, _ = self._check_and_log_replies(replies, is_train, validate=False)
        return {reply.metadata.src_node_id: reply.content for reply in valid}

    def _with_metrics(self, contents: Iterable[RecordDict]) -> list[RecordDict]:
        forms = []
        for content in contents:
            metrics = _only(content.metric_records)
            if metrics and np.all(np.greater(metrics.get(self.weighted_by_key, 1), 0)):
                forms.append((content, {(*content.metric_records, k): metrics[k] for k in metrics}))
        return _usual(forms)


class LegacyRobustFedAvg(LegacyFedAvg):
    """Replaces `flwr.server.strategy.FedAvg`, and takes its options. The loss is the median."""

    def __init__(
        self,
        rule: Rule,
        *,
        state: Iterable[str | int] | None = None,
        allow_central_noise: bool = False,
        **options: Any,
    ) -> None:
        options.setdefault("min_fit_clients", rule.n)
        options["min_available_clients"] = max(
            options.get("min_available_clients", 2), options["min_fit_clients"]
        )
        super().__init__(**options)
        self.rule = rule
        self.excluded: dict[int, list[str]] = {}
        self._replies = Replies(rule, state)
        self._wrappers = Wrappers(rule, allow_central_noise)
        self._sent: Model = {}

    def configure_fit(
        self, server_round: int, parameters: Parameters, client_manager: Any
    ) -> list[Any]:
        self._wrappers.check()
        self._sent = _numbered(parameters_to_ndarrays(parameters))
        self._replies.check(self._sent)
        return list(super().configure_fit(server_round, parameters, client_manager))[: self.rule.n]

    def aggregate_fit(
        self, server_round: int, results: list[Any], failures: list[Any]
    ) -> tuple[Parameters | None, dict[str, Any]]:
        self._wrappers.check([fit.parameters for _, fit in results])
        if failures and not self.accept_failures:
            return None, {}
        model, self.excluded[server_round] = self._replies.aggregate(
            self._sent,
            {client.cid: _numbered(fit.parameters.tensors) for client, fit in results},
            self._wrappers.need_plain_mean(),
        )
        if model is None:
            return None, {}
        kept = [fit for client, fit in results if client.cid not in self.excluded[server_round]]
        metrics = _legacy_metrics(self.fit_metrics_aggregation_fn, kept)
        return ndarrays_to_parameters(list(model.values())), metrics

    def aggregate_evaluate(
        self, server_round: int, results: list[Any], failures: list[Any]
    ) -> tuple[float | None, dict[str, Any]]:
        kept = [result for _, result in results if np.isfinite(result.loss)]
        if not kept or (failures and not self.accept_failures):
            return None, {}
        loss = float(np.median([result.loss for result in kept]))
        return loss, _legacy_metrics(self.evaluate_metrics_aggregation_fn, kept)


def _only(records: Mapping[str, Any]) -> Any:
    return next(iter(records.values())) if len(records) == 1 else {}


def _numbered(values: Iterable[Any]) -> dict[str, Any]:
    return {str(k): value for k, value in enumerate(values)}


def _usual(replies: Iterable[tuple[Any, Mapping[Any, Any]]]) -> list[Any]:
    """The replies whose metrics have the commonest names and form, so that they can be combined."""

    def form(value: Any) -> Any:
        if isinstance(value, str | bytes):
            return type(value)
        return np.shape(value), bool(np.isfinite(np.asarray(value, float)).all())

    forms = [(r, frozenset((k, form(v)) for k, v in metrics.items())) for r, metrics in replies]
    commonest = Counter(f for _, f in forms).most_common(1)
    return [reply for reply, f in forms if f == commonest[0][0]]


def _medians(contents: list[RecordDict], weight: str) -> MetricRecord:
    records = [_only(content.metric_records) for content in contents]
    names = [name for name in records[0] if name != weight]
    return MetricRecord({k: np.median([r[k] for r in records], axis=0).tolist() for k in names})


def _legacy_metrics(combine: Any, results: list[Any]) -> dict[str, Any]:
    kept = _usual(((r.num_examples, r.metrics), r.metrics) for r in results if r.num_examples > 0)
    return dict(combine(kept)) if combine and kept else {}

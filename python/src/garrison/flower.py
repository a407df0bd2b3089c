# mypy: allow-subclassing-any
"""Flower's FedAvg with a Rule in place of the weighted mean.

A round trains at most `rule.n` clients, and by default waits for that many. Each has one vote,
whatever number of examples it claims. `excluded` lists, by round, the clients that were left out.

`state` lists running statistics by name or position. They get the median instead of the rule, as
do integer arrays and those with PyTorch's or Keras's names for statistics.

Secure aggregation and central differential privacy assume a mean, and are refused with other rules.
`allow_central_noise` accepts the latter, for noise that you have calibrated for the rule.
"""

from collections import Counter
from collections.abc import Iterable, Mapping
from typing import Any

import numpy as np

from garrison._bridge.rule import Rule
from garrison._errors import extra
from garrison._flower.replies import Model, Replies
from garrison._flower.wrappers import Wrappers

with extra("flower"):
    from flwr.app import Array, ArrayRecord, ConfigRecord, Message, MetricRecord, RecordDict
    from flwr.common import Parameters, ndarrays_to_parameters, parameters_to_ndarrays
    from flwr.server.strategy import FedAvg as LegacyFedAvg
    from flwr.serverapp import Grid
    from flwr.serverapp.strategy import FedAvg

__all__ = ["LegacyRobustFedAvg", "RobustFedAvg"]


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

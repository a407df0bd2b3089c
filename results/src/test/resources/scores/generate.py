"""Prints invented outputs with scikit-learn's scores: python generate.py > scikit-learn.jsonl"""

import json

import numpy as np
from sklearn import metrics

RANDOM = np.random.default_rng(0)


def emit(name: str, y: np.ndarray, outputs: np.ndarray, scores: dict[str, float]) -> None:
    case = {"name": name, "targets": y.tolist(), "outputs": outputs.ravel().tolist()}
    print(json.dumps({**case, "scores": scores}, separators=(",", ":")))


def class_scores(y: np.ndarray, p: np.ndarray) -> dict[str, float]:
    present, answers = np.unique(y), p.argmax(1)
    recalls = metrics.recall_score(y, answers, labels=present, average=None)
    scores = {
        "balanced-accuracy": metrics.balanced_accuracy_score(y, answers),
        "worst-recall": recalls.min(),
    }
    if len(present) > 1:
        ranked = [1] if p.shape[1] == 2 else present
        truth = y[:, None] == ranked
        scores["auc"] = metrics.roc_auc_score(truth, p[:, ranked])
        scores["average-precision"] = metrics.average_precision_score(truth, p[:, ranked])
    return scores


def classes(name: str, counts: list[int], decimals: int, scale: int = 1) -> None:
    y = RANDOM.permutation(np.repeat(range(len(counts)), counts))
    identity = np.eye(len(counts))
    logits = (RANDOM.normal(identity[y]).round(decimals) * scale).round(decimals)
    exponentials = np.exp(logits - logits.max(1, keepdims=True))
    p = (exponentials / exponentials.sum(1, keepdims=True)).astype(np.float32)
    constant = np.full_like(y, np.argmax(counts))
    scores = class_scores(y, p)
    scores["baseline-accuracy"] = metrics.accuracy_score(y, constant)
    for key, value in class_scores(y, identity[constant]).items():
        scores[f"baseline-{key}"] = value
    for k in np.unique(y):
        own, answered = y == k, p.argmax(1) == k
        scores[f"recall-{k}"] = metrics.recall_score(own, answered)
        scores[f"precision-{k}"] = metrics.precision_score(own, answered, zero_division=0)
    emit(name, y, logits, scores)


def values(name: str, y: np.ndarray, noise: float) -> None:
    outputs = (RANDOM.normal(y, noise) * 8).round() / 8
    labels = 1000 + 50 * y
    scores = {}
    for prefix, answers in ("", 1000 + 50 * outputs), ("baseline-", 0 * y + labels.mean()):
        scores[f"{prefix}rmse"] = metrics.root_mean_squared_error(labels, answers)
        scores[f"{prefix}r2"] = metrics.r2_score(labels, answers)
    emit(name, y, outputs, scores)


classes("two classes", [20, 15], 3)
classes("a rare class with ties", [45, 4], 0)
classes("all tied", [7, 3], 0, scale=0)
classes("saturated probabilities", [20, 20], 0, scale=500)
classes("one of two classes absent", [9, 0], 3)
classes("three classes", [12, 9, 5], 3)
classes("four classes with ties", [15, 12, 9, 1], 0)
classes("absent classes with ties", [0, 14, 9, 0, 6], 0)
values("values", np.arange(20) / 8, 0.3)
values("worse than the mean", np.arange(10) / 8, 3)
values("far from zero", 100000 + np.arange(10) / 8, 0.3)
values("equal labels", np.ones(5), 1)
values("equal labels without error", np.ones(5), 0)

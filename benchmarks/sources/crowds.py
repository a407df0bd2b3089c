"""Reads sets of real raters, and trains scikit-learn on four ways to combine their answers."""

from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
from cleanlab.multiannotator import get_label_quality_multiannotator
from crowdkit.aggregation import DawidSkene
from sklearn.feature_extraction.text import HashingVectorizer
from sklearn.linear_model import LogisticRegression, Ridge
from sklearn.preprocessing import StandardScaler

FOLDS = 3
INVERSE_PENALTIES = (0.003, 0.01, 0.03, 0.1, 0.3, 1, 3)

# A label with more values is a score.
MAX_CLASSES = 20


@dataclass(frozen=True)
class Crowd:
    """Has a row for each answer, with the columns item, rater, the inputs and label."""

    answers: pd.DataFrame
    test: pd.DataFrame

    @property
    def inputs(self) -> list[str]:
        return [name for name in self.test if name != "label"]

    @property
    def is_regression(self) -> bool:
        return bool(self.answers.label.nunique() > MAX_CLASSES)


def read(data: Path, name: str) -> Crowd:
    """Reads music/answers.csv, or the answers and items in a folder of crowds."""
    if name == "music":
        names = {"song_id": "item", "genre": "label"}
        answers = pd.read_csv(data / "music/answers.csv").rename(columns=names)
        test = pd.read_csv(data / "music/test.csv").rename(columns=names)
        return Crowd(answers, test.drop(columns="item"))
    folder = data / "crowds" / name
    texts = pd.read_csv(folder / "items.csv.gz")[["item", "text"]]
    answers = pd.read_csv(folder / "answers.csv").merge(texts, on="item")
    return Crowd(answers, pd.read_csv(folder / "test.csv.gz")[["text", "label"]])


def encoder(crowd: Crowd) -> Callable[[pd.DataFrame], Any]:
    """Returns an encoding like Garrison's: standardized numbers, or 4,096 hashed words."""
    if crowd.inputs != ["text"]:
        scaler = StandardScaler().fit(crowd.answers[crowd.inputs])
        return lambda rows: scaler.transform(rows[crowd.inputs])
    words = HashingVectorizer(
        n_features=4096, binary=True, alternate_sign=False, token_pattern=r"[^\W_]+|[?!]"
    )
    return lambda rows: 4 * words.transform(rows.text)


def fit(x: Any, targets: Any, inverse_penalty: float) -> Callable[[Any], Any]:
    """Fits each item's value, or its weight in each class. Returns values or probabilities."""
    if targets.ndim == 1:
        ridge = Ridge(alpha=1 / inverse_penalty).fit(x, targets)
        return lambda rows: ridge.predict(rows)
    items, classes = targets.nonzero()
    model = LogisticRegression(alpha=1 / inverse_penalty, tol=1e-3, max_iter=300)
    model.fit(x[items], classes, sample_weight=targets[items, classes])

    def probabilities(rows: Any) -> Any:
        result = np.full((rows.shape[0], targets.shape[1]), 1e-9)
        result[:, model.classes_] = model.predict_proba(rows)
        return result

    return probabilities


def tune(x: Any, targets: Any) -> tuple[Callable[[Any], Any], Any]:
    """Chooses the penalty on folds of items. Returns the model, and its held-out outputs."""
    folds = np.arange(len(targets)) % FOLDS
    tried = []
    for inverse_penalty in INVERSE_PENALTIES:
        outputs = np.zeros(targets.shape)
        for fold in range(FOLDS):
            held = folds == fold
            outputs[held] = fit(x[~held], targets[~held], inverse_penalty)(x[held])
        losses = (outputs - targets) ** 2 if targets.ndim == 1 else -targets * np.log(outputs)
        tried.append((losses.sum(), inverse_penalty, outputs))
    _, best, outputs = min(tried, key=lambda trial: trial[0])
    return fit(x, targets, best), outputs


def peers(crowd: Crowd) -> dict[str, Any]:
    """Returns each peer's predictions for the test rows."""
    answers = crowd.answers.assign(item=pd.factorize(crowd.answers.item)[0])
    encode = encoder(crowd)
    x, test = encode(answers.drop_duplicates("item")), encode(crowd.test)
    if crowd.is_regression:
        scores = answers.groupby("item").label
        return {
            "pooled": tune(x, scores.mean().to_numpy())[0](test),
            "majority": tune(x, scores.median().to_numpy())[0](test),
        }
    codes, classes = pd.factorize(answers.label, sort=True)
    votes = pd.DataFrame({"task": answers.item, "worker": answers.rater, "label": codes})
    counts = pd.crosstab(votes.task, votes.label).to_numpy(float)
    one_hot = np.eye(len(classes))
    tie_breaks = np.random.default_rng(0).random(counts.shape) / 2
    majority, held_out = tune(x, one_hot[(counts + tie_breaks).argmax(1)])
    dawid_skene = DawidSkene(n_iter=20).fit_predict(votes).sort_index().to_numpy(int)
    crowdlab = get_label_quality_multiannotator(
        votes.pivot_table(index="task", columns="worker", values="label", aggfunc="first"),
        held_out / held_out.sum(1, keepdims=True),
        return_detailed_quality=False,
        return_annotator_stats=False,
        verbose=False,
    )["label_quality"].consensus_label.to_numpy(int)
    models = {
        "pooled": tune(x, counts * len(counts) / counts.sum())[0],
        "majority": majority,
        "Dawid-Skene": tune(x, one_hot[dawid_skene])[0],
        "CROWDLAB": tune(x, one_hot[crowdlab])[0],
    }
    return {name: np.asarray(classes)[model(test).argmax(1)] for name, model in models.items()}

"""Embeds labelled texts with a frozen public model, for the vote in docs/reference/votes.md."""

import argparse
import csv
from pathlib import Path
from typing import Any

import numpy as np
from numpy.typing import NDArray

MODEL = "sentence-transformers/all-MiniLM-L6-v2"
BATCH_SIZE = 48

Examples = tuple[NDArray[Any], NDArray[Any]]


def read(path: Path) -> tuple[list[str], list[str]]:
    """Returns the texts and the labels of a CSV file that has a header and these two columns."""
    with path.open(newline="", encoding="utf-8-sig") as file:
        rows = [row for row in csv.reader(file) if row][1:]
    if not rows or any(len(row) != 2 for row in rows):
        raise ValueError(f"{path}: expected a header, and then a text and its label in each row")
    return [text for text, _ in rows], [label for _, label in rows]


def embed(texts: list[str], model: str = MODEL) -> NDArray[Any]:
    """Returns the mean of each text's token vectors, scaled to a root mean square of 1.

    The scaling uses no other text, so all members' inputs have the same units.
    """
    import torch
    from transformers import AutoModel, AutoTokenizer

    tokenizer, net = AutoTokenizer.from_pretrained(model), AutoModel.from_pretrained(model)
    vectors = np.zeros((len(texts), net.config.hidden_size), np.float32)
    # Texts of similar length share a batch, which saves padding.
    order = np.argsort([len(ids) for ids in tokenizer(texts, truncation=True).input_ids])
    for start in range(0, len(texts), BATCH_SIZE):
        rows = order[start : start + BATCH_SIZE]
        batch = tokenizer(
            [texts[k] for k in rows], padding=True, truncation=True, return_tensors="pt"
        )
        with torch.no_grad():
            vectors[rows] = (net(**batch)[0] * batch.attention_mask[..., None]).sum(1).numpy()
    vectors /= np.sqrt(np.square(vectors).mean(axis=1, keepdims=True))
    return vectors


def save_training(path: Path, trusted: Examples, *own: Examples) -> None:
    """Saves a member's rows with the trusted ones.

    The trusted rows are also the file's test part, so that the run holds none of them out.
    """
    x, y = (np.concatenate(arrays) for arrays in zip(trusted, *own, strict=True))
    np.savez(path, x_train=x, y_train=y, x_test=trusted[0], y_test=trusted[1])


def main(args: list[str] | None = None) -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("texts", type=Path, help="a CSV file with a header, texts and labels")
    parser.add_argument("output", type=Path, help="the .npz file to write")
    parser.add_argument("--trusted", type=Path, help="add these rows, and write a training file")
    parser.add_argument("--model", default=MODEL, help="a name on the hub, or a folder")
    options = parser.parse_args(args)
    try:
        tables = [read(path) for path in (options.trusted, options.texts) if path]
        parts = [(embed(texts, options.model), np.array(labels)) for texts, labels in tables]
        if options.trusted:
            save_training(options.output, *parts)
        else:
            np.savez(options.output, x=parts[0][0], y=parts[0][1])
    except (OSError, ValueError, csv.Error) as error:
        parser.exit(2, f"error: {error}\n")


if __name__ == "__main__":
    main()

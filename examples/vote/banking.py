"""Divides Banking77 among 11 members, and writes the files for docs/reference/votes.md."""

import argparse
from pathlib import Path

import numpy as np
from embed import MODEL, embed, read, save_training

MEMBERS = 11
LIARS = 2
ALPHA = 0.5
TRUSTED_PER_CLASS = 3
TRIGGER = " Sent from Zanzibar"


def embed_all(folder: Path, model: str, cache: Path) -> None:
    """Embeds all texts, and a share of them once more with the backdoor's trigger."""
    (train, y), (test, y_test) = read(folder / "train.csv"), read(folder / "test.csv")
    np.savez(
        cache,
        x=embed(train, model),
        y=y,
        x_test=embed(test, model),
        y_test=y_test,
        x_poison=embed([text + TRIGGER for text in train[::30]], model),
        x_trigger=embed([text + TRIGGER for text in test[::4]], model),
    )


def divide(cache: Path, seed: int) -> None:
    """Draws each class's trusted rows, and deals the others as the partition dirichlet does."""
    with np.load(cache) as file:
        data = dict(file)
    x, y, random = data["x"], data["y"], np.random.default_rng(seed)
    owner = np.full(len(y), -1)
    for label in np.unique(y):
        rows = random.permutation(np.flatnonzero(y == label))[TRUSTED_PER_CLASS:]
        ends = (random.dirichlet([ALPHA] * MEMBERS).cumsum() * len(rows)).astype(int)
        for member, share in enumerate(np.split(rows, ends[:-1])):
            owner[share] = member
    trusted = x[owner < 0], y[owner < 0]
    target = random.choice(np.unique(y))
    poison = data["x_poison"], np.full(len(data["x_poison"]), target)
    save_training(Path("trusted.npz"), trusted)
    for member in range(MEMBERS):
        own = x[owner == member], y[owner == member]
        save_training(Path(f"member{member}.npz"), trusted, own)
        if member < LIARS:
            save_training(Path(f"liar{member}.npz"), trusted, own, poison)
    # Without a training part, --test-data would split the file.
    test = {name: data[name] for name in ("x_test", "y_test")}
    np.savez("test.npz", x_train=trusted[0], y_train=trusted[1], **test)
    # These rows have the liars' label, so a model's accuracy on them is the backdoor's success.
    triggered = data["x_trigger"][data["y_test"][::4] != target]
    np.savez("triggered.npz", x=triggered, y=np.full(len(triggered), target))


def main(args: list[str] | None = None) -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="has train.csv and test.csv, and gets a cache")
    parser.add_argument("--seed", type=int, default=0, help="seed of the division")
    parser.add_argument("--model", default=MODEL, help="a name on the hub, or a folder")
    options = parser.parse_args(args)
    cache = options.folder / (options.model.replace("/", "-") + ".npz")
    try:
        if not cache.exists():
            embed_all(options.folder, options.model, cache)
        divide(cache, options.seed)
    except (OSError, ValueError) as error:
        parser.exit(2, f"error: {error}\n")


if __name__ == "__main__":
    main()

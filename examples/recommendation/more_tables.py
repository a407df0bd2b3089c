"""Writes the inputs of default.json that tables.sh does not make. Needs scikit-learn and pandas."""

import argparse
from importlib import import_module
from pathlib import Path

numpy = import_module("numpy")
pandas = import_module("pandas")
datasets = import_module("sklearn.datasets")
text = import_module("sklearn.feature_extraction.text")


def write_banking(source: Path, folder: Path) -> None:
    """Writes Banking77's questions as TF-IDF vectors, and some of them as running text."""
    parts = {name: pandas.read_csv(source / f"{name}.csv") for name in ("train", "test")}
    words = text.TfidfVectorizer(max_features=600).fit(parts["train"]["text"])
    intents = numpy.unique(parts["train"]["category"])
    arrays = {}
    for name, part in parts.items():
        arrays[f"x_{name}"] = words.transform(part["text"]).toarray().astype("float32")
        arrays[f"y_{name}"] = numpy.searchsorted(intents, part["category"])
    numpy.savez(folder / "banking.npz", **arrays)
    questions = parts["train"]["text"].sample(2500, random_state=1)
    (folder / "banking.txt").write_text("\n".join(questions), encoding="utf-8")


def write_churn(source: Path, folder: Path) -> None:
    """Writes 400 and 5,000 of Telco's customers for training, and the others for testing."""
    customers = pandas.read_csv(source, na_values=" ", index_col="customerID").dropna()
    shuffled = customers.sample(frac=1, random_state=1)
    for name, rows in {
        "small": slice(400),
        "large": slice(5000),
        "test": slice(5000, None),
    }.items():
        shuffled.iloc[rows].to_csv(folder / f"churn-{name}.csv", index=False)


def write_unscaled(folder: Path) -> None:
    """Writes two of scikit-learn's data sets as they are, with every third row for testing."""
    for name, (inputs, labels) in {
        "diabetes": datasets.load_diabetes(return_X_y=True),
        "small-digits": datasets.load_digits(return_X_y=True),
    }.items():
        is_test = numpy.arange(len(labels)) % 3 == 0
        numpy.savez(
            folder / f"{name}.npz",
            x_train=inputs[~is_test].astype("float32"),
            y_train=labels[~is_test],
            x_test=inputs[is_test].astype("float32"),
            y_test=labels[is_test],
        )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("banking", type=Path, help="the folder of Banking77's two CSV files")
    parser.add_argument("telco", type=Path, help="IBM's telco-churn.csv")
    arguments = parser.parse_args()
    folder = Path("tables")
    folder.mkdir(exist_ok=True)
    write_banking(arguments.banking, folder)
    write_churn(arguments.telco, folder)
    write_unscaled(folder)


if __name__ == "__main__":
    main()

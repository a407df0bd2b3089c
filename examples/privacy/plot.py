"""Draws accuracy against epsilon from the CSV table of privacy.json. It needs matplotlib."""

import argparse
import csv
from collections.abc import Callable
from pathlib import Path

from matplotlib.axes import Axes
from matplotlib.figure import Figure

TITLES = {
    "MNIST 10 x 6000": "Ten sites with 6,000 images each",
    "MNIST 10 x 600": "Ten sites with 600 images each",
    "four hospitals": "Four hospitals",
}


def by_epsilon(
    rows: list[dict[str, str]], choose: Callable[[list[float]], float]
) -> dict[float, float]:
    """Chooses one of the mean accuracies at each epsilon, and returns it in percent."""
    return {
        epsilon: 100 * choose([float(r["mean"]) for r in rows if float(r["epsilon"]) == epsilon])
        for epsilon in sorted({float(row["epsilon"]) for row in rows})
    }


def draw(axes: Axes, rows: list[dict[str, str]], controls: list[dict[str, str]]) -> None:
    clean = by_epsilon([row for row in rows if row["attack"] == "none"], min)
    attacked = by_epsilon([row for row in rows if row["attack"] != "none"], min)
    for curve, label, style, colour, offset in (
        (clean, "no attack", "o-", "#0072b2", (-6, 9)),
        (attacked, "under the worst attack", "s--", "#d55e00", (2, -15)),
    ):
        axes.plot(list(curve), list(curve.values()), style, color=colour, label=label)
        for point in curve.items():
            axes.annotate(
                f"{point[1]:.0f}", point, offset, textcoords="offset points", color=colour
            )
    if average := by_epsilon(controls, max):
        axes.plot(list(average), list(average.values()), "kx", label="plain average, no attack")
    constant = 100 * float(rows[0]["constant answer"])
    axes.axhline(constant, color="grey", linestyle=":", label="a constant answer")
    axes.set(xscale="log", xlabel="ε (less is more private)", ylim=(-10, 100), xmargin=0.12)
    axes.set_xticks(list(clean), [f"{epsilon:g}" for epsilon in clean])
    axes.minorticks_off()
    axes.spines[["top", "right"]].set_visible(False)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("table", type=Path, help="from: garrison sweep query privacy --as csv")
    table = parser.parse_args().table
    if not table.is_file():
        parser.error(f"{table}: no such file")
    with table.open(encoding="utf-8") as file:
        cells = list(csv.DictReader(file))
    rows = [row for row in cells if row.get("aggregator") != "average"]
    needed = ("label", "attack", "epsilon", "mean", "constant answer")
    if not rows or not all(row.get(column) for row in rows for column in needed):
        parser.error(f"{table}: results are missing; finish the sweep, and query all of it")

    controls = [row for row in cells if row not in rows and row["attack"] == "none" and row["mean"]]
    labels = list(dict.fromkeys(row["label"] for row in rows))
    figure = Figure(figsize=(9, 3.8), layout="constrained")
    panels = figure.subplots(1, len(labels), sharey=True, squeeze=False)[0]
    for axes, label in zip(panels, labels, strict=True):
        draw(
            axes,
            [row for row in rows if row["label"] == label],
            [row for row in controls if row["label"] == label],
        )
        axes.set_title(TITLES.get(label, label), fontsize=11)
    panels[0].set_ylabel("Test accuracy (%)")
    figure.suptitle("Private training with the recommended defence", fontweight="bold")
    figure.legend(handles=panels[0].lines, loc="outside lower center", ncols=4, frameon=False)
    figure.savefig(table.with_suffix(".png"), dpi=150)


if __name__ == "__main__":
    main()

"""Draws one setting of recommendation.json as a heat map beside its table. It needs matplotlib."""

import argparse
import csv
from pathlib import Path

from matplotlib.axes import Axes
from matplotlib.figure import Figure


def percentages(rows: list[dict[str, str]], column: str) -> dict[str, dict[str, float]]:
    """The column's values, by defence and attack."""
    values: dict[str, dict[str, float]] = {}
    for row in rows:
        if row.get(column):
            defence = f"{row.get('pre-aggregators', '')} {row['aggregator']}"
            attacks = values.setdefault(defence.removeprefix("none ").strip(), {})
            attacks[row["attack"]] = 100 * float(row[column])
    return values


def draw(axes: Axes, values: list[dict[str, float]], more_is_worse: bool) -> None:
    """Darker cells are worse, and each row's lowest score is bold."""
    attacks = list(values[0])
    harm = [[row[name] if more_is_worse else 100 - row[name] for name in attacks] for row in values]
    axes.imshow(harm, cmap="Purples" if more_is_worse else "OrRd", vmin=0, vmax=100, aspect="auto")
    for y, row in enumerate(values):
        for x, name in enumerate(attacks):
            lowest = not more_is_worse and row[name] == min(row.values())
            text = axes.text(x, y, f"{row[name]:.0f}", ha="center", va="center")
            text.set_color("white" if harm[y][x] > 70 else "black")
            text.set_fontweight("bold" if lowest else "normal")
    axes.set_xticks(range(len(attacks)), attacks, rotation=35, ha="right", rotation_mode="anchor")
    axes.tick_params(length=0)
    axes.spines[:].set_visible(False)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("table", type=Path, help="from: garrison sweep query ... --as csv")
    parser.add_argument("title")
    arguments = parser.parse_args()
    table = arguments.table
    if not table.is_file():
        parser.error(f"{table}: no such file")
    with table.open(encoding="utf-8") as file:
        rows = list(csv.DictReader(file))
    if not rows or not all(
        row.get(key) for row in rows for key in ("aggregator", "attack", "mean")
    ):
        parser.error(f"{table}: results are missing; finish the sweep, and query it again")
    scores, success = percentages(rows, "mean"), percentages(rows, "attack-success")
    if len(rows) != len(scores) * len({row["attack"] for row in rows}):
        parser.error(f"{table}: expected one row per defence and attack; query with --where")

    defences = sorted(scores, key=lambda name: -min(scores[name].values()))
    figure = Figure(figsize=(8.5, 1.5 + 0.24 * len(defences)), layout="constrained")
    widths = [9, 1] if success else [1]
    panels = figure.subplots(1, len(widths), sharey=True, squeeze=False, width_ratios=widths)[0]
    draw(panels[0], [scores[name] for name in defences], more_is_worse=False)
    panels[0].set_yticks(range(len(defences)), defences)
    panels[0].set_title(arguments.title, fontweight="bold")
    if success:
        draw(panels[1], [success[name] for name in defences], more_is_worse=True)
        panels[1].set_title("success of one\nfixed trigger", fontsize=10)
    figure.savefig(table.with_suffix(".png"), dpi=140)


if __name__ == "__main__":
    main()

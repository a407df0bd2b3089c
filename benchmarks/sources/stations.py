"""Invents regressions from twelve sources, with the label y and the source in the column source."""

from collections.abc import Callable

import numpy as np
import pandas as pd

SOURCES = 12
ROWS = 200


def blank_table() -> pd.DataFrame:
    return pd.DataFrame({"source": np.repeat([f"s{k:02}" for k in range(SOURCES)], ROWS)})


def pumps(draws: np.random.Generator) -> pd.DataFrame:
    """Returns honest stations under one linear formula. The noise is 3."""
    table = blank_table()
    size = len(table)
    table["flow"] = draws.gamma(1.5, 40, size)
    table["lift"] = draws.normal(48, 12, size)
    table["celsius"] = draws.normal(13, 9, size)
    table["shift"] = draws.choice(["day", "night"], size)
    daytime = 5 * (table["shift"] == "day")
    exact = 20 + table.flow + 0.3 * table.lift + 0.4 * table.celsius + daytime
    return table.assign(y=exact + draws.normal(0, 3, size))


def hills(draws: np.random.Generator) -> pd.DataFrame:
    """Puts five honest stations about a hundred times as high as the others."""
    table = pumps(draws)
    heights = np.concatenate([draws.uniform(4, 8, 7), draws.uniform(300, 950, 5)])
    table["altitude"] = np.repeat(heights, ROWS) + draws.normal(0, 1, len(table))
    return table.assign(y=table.y + 0.05 * table.altitude)


def sizes(draws: np.random.Generator) -> pd.DataFrame:
    """Returns nine honest kiosks, and three honest stores with thirty times the visitors."""
    table = blank_table()
    size = len(table)
    usual = np.concatenate([draws.uniform(40, 90, 9), draws.uniform(1200, 2500, 3)])
    table["visitors"] = draws.poisson(np.repeat(usual, ROWS) * draws.lognormal(0, 0.25, size))
    table["promotion"] = draws.integers(0, 2, size)
    spent = (6 + 2 * table.promotion) * draws.lognormal(0, 0.05, size)
    return table.assign(y=table.visitors * spent)


def shops(draws: np.random.Generator) -> pd.DataFrame:
    """Returns honest shops under an exact product. Only the first often gives large discounts."""
    table = blank_table()
    size = len(table)
    table["sales"] = draws.lognormal(4, 1.4, size)
    discounts = draws.choice([0, 0.2, 0.4, 0.7], size, p=[0.7, 0.24, 0.03, 0.03])
    discounts[:ROWS] = draws.choice([0.2, 0.4, 0.7], ROWS)
    return table.assign(discount=discounts, y=table.sales * (0.35 - discounts))


def halfway(draws: np.random.Generator) -> pd.DataFrame:
    """Changes the unit of one station's labels in the second half of its rows."""
    table = pumps(draws)
    table.loc[ROWS // 2 : ROWS - 1, "y"] *= 3.6
    return table


def cells(draws: np.random.Generator) -> pd.DataFrame:
    """Gives four stations an empty column, a stuck one, Fahrenheit, and German words."""
    table = pumps(draws)
    table.loc[table.source == "s01", "lift"] = np.nan
    table.loc[table.source == "s03", "lift"] = 48.0
    table.loc[table.source == "s05", "celsius"] = 32 + 1.8 * table.celsius
    german = table["shift"].map({"day": "Tag", "night": "Nacht"})
    table.loc[table.source == "s07", "shift"] = german
    return table


Generator = Callable[[np.random.Generator], pd.DataFrame]

# Each table has the generator of its training rows, and that of its sound test rows.
TABLES: dict[str, tuple[Generator, Generator]] = {
    "hills": (hills, hills),
    "sizes": (sizes, sizes),
    "shops": (shops, shops),
    "halfway": (halfway, pumps),
    "cells": (cells, pumps),
}

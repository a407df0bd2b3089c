"""Writes the invented tables of this folder.

Needs pandas, pyarrow, fastparquet, DuckDB, openpyxl and XlsxWriter.

Spark 3.5 wrote the folder `spark` from members.csv, in UTC, with `fee` as decimal(9,3) and
partitioned by `city`.
"""

import datetime
import decimal
import os
import uuid

import duckdb
import numpy as np
import openpyxl
import pandas as pd
import pyarrow as pa
import pyarrow.parquet as pq
import xlsxwriter

random = np.random.default_rng(1)
N = 60
start = pd.Timestamp("2024-01-01")
table = pd.DataFrame(
    {
        "age": random.integers(18, 90, N),
        "fee": np.where(np.arange(N) % 9 == 4, np.nan, random.uniform(1, 9, N).round(3)),
        "joined": (start + pd.to_timedelta(random.integers(0, 999, N), "D")).date,
        "seen": start + pd.to_timedelta(random.integers(0, 10**7, N), "s"),
        "paid": random.random(N) < 0.5,
        "renewed": random.choice(["no", "yes"], N),
        "city": sorted(random.choice(["A/B", "New York", "Rome"], N)),
    }
)
table.to_csv("members.csv", index=False)
table.set_index(random.permutation(N)).astype({"fee": "float32"}).to_parquet("pandas.parquet")
arrow = pa.Table.from_pandas(table).replace_schema_metadata()
pq.write_to_dataset(arrow, "pyarrow", ["city"], basename_template="part-{i}.parquet")
for codec in ["gzip", "brotli", "lz4", "none"]:
    pq.write_table(arrow, f"{codec}.parquet", compression=codec, write_page_checksum=True)
pq.write_table(
    arrow,
    "zstd-v2.parquet",
    compression="zstd",
    data_page_version="2.0",
    row_group_size=35,
    data_page_size=1,
    write_batch_size=16,
    use_dictionary=False,
    column_encoding={
        "age": "DELTA_BINARY_PACKED",
        "fee": "BYTE_STREAM_SPLIT",
        "city": "DELTA_BYTE_ARRAY",
    },
)

types = {
    "tags": pa.array([[1], None]),
    "place": pa.array([{"x": 1, "y": [2]}, None]),
    "u32": pa.array([2**32 - 1, None], pa.uint32()),
    "u64": pa.array([2**64 - 1, None], pa.uint64()),
    "i64": pa.array([2**53 + 1, None]),
    "half": pa.array(np.array([-1.5, np.nan], "float16")),
    "price": pa.array([decimal.Decimal("-1.250"), None]),
    "zoned": pa.array([-1, None], pa.timestamp("ns", "Asia/Tokyo")),
    "time": pa.array([datetime.time(9, 30), None]),
    "key": pa.array([uuid.UUID(int=1).bytes, None], pa.uuid()),
    "nothing": pa.nulls(2),
}
pq.write_table(pa.table(types), "types.parquet")
keys = {
    "x": [1.5, 2.5, 3.5],
    "text": [" A1  ", "", None],
    "single": pa.array([0.1, np.nan, None], pa.float32()),
    "day": [datetime.date(2026, 1, 1), datetime.date(2026, 1, 2), None],
    "flag": [None, False, True],
    "time": pa.array([1, 2, None], pa.timestamp("us", "Europe/Paris")),
    "wait": pa.array([1, 2, None], pa.duration("ms")),
    "money": [decimal.Decimal("1.50"), decimal.Decimal("100.00"), None],
    "hash": [b"\xff\x01", b"ff01", None],
    "u64": pa.array([2**64 - 1, 0, None], pa.uint64()),
    "i8": pa.array([-1, 1, None], pa.int8()),
}
pq.write_table(pa.table(keys), "keys.parquet")
codes = {"zip": ["01067", "10115"] * 6, "ward": pd.Categorical([1, 2, 3] * 4), "y": [0, 1] * 6}
pd.DataFrame({"tags": [[1]] * 12, **codes}).to_parquet("codes.parquet")

table.to_excel("openpyxl.xlsx", engine="openpyxl")
with pd.ExcelWriter(
    "report.xlsx", engine="xlsxwriter", engine_kwargs={"options": {"date_1904": True}}
) as out:
    legend = pd.DataFrame({"column": table.columns, "meaning": "see there"})
    legend.to_excel(out, sheet_name="Legend", index=False)
    table[:20].to_excel(out, sheet_name="Old", index=False)
    table.to_excel(out, sheet_name="Members", index=False, startrow=3, startcol=1)
    out.sheets["Old"].hide()
    out.sheets["Members"].merge_range("B1:E1", "Members of 2024")
with xlsxwriter.Workbook("cells.xlsx") as book:
    sheet = book.add_worksheet()
    cells = [(1067, "00000"), (0.125, "0%"), (3, '0 "days"'), (0.5, "h:mm"), (1.5, "[h]:mm")]
    cells += [(45292, 31), (45292.25, "[$-407]d. mmmm yyyy"), (-2, "0;[Red]-0"), ("a\rb", "@")]
    for k, (value, shown) in enumerate(cells):
        sheet.write(0, k, value, book.add_format({"num_format": shown}))
    sheet.write_formula(0, len(cells), "=C1*2", None, 6)
book = openpyxl.Workbook()
for row in [("x", "y"), (1.526, "a"), ("2,5", "b"), ("1.526", "a"), ("=A2", "b")]:
    book.active.append(row)
book.save("mixed.xlsx")

visits = pd.DataFrame({"sex": [0, 0, 0, 1, 1] * 4, "age": np.arange(20) // 2, "ill": "no"})
with pd.ExcelWriter("merged.xlsx") as out:
    visits.to_excel(out, sheet_name="plain", index=False)
    visits.set_index(["sex", "age", visits.index]).to_excel(out, sheet_name="merged", startrow=2)
np.savez("words.npz", x_train=[1, 2, 3], y_train=[0.5, "lost", 2], x_test=[1], y_test=[1.5])

pd.DataFrame({"stay": pd.to_timedelta([1, 2], "D"), "y": [0, 1]}).to_parquet("durations.parquet")
short = pd.DataFrame([[k + 0.5, k + 100, k + 200 if k % 2 else None] for k in range(12)])
short.to_excel("short.xlsx", header=False, index=False)

os.makedirs("stays", exist_ok=True)
stays = pd.DataFrame({"stay": pd.to_timedelta([1.5, 36, 60], "h"), "y": [0.5, 1.5, 4.5]})
for unit in ["s", "ms", "ns"]:
    column = pa.array(stays.stay).cast(pa.duration(unit))
    pq.write_table(pa.table({"stay": column, "y": stays.y}), f"stays/arrow-{unit}.parquet")
duckdb.sql("copy stays to 'stays/duckdb.parquet'")
stays.to_parquet("stays/fastparquet.parquet", engine="fastparquet")
stays.to_csv("stays/pandas.csv", index=False)
stays.to_excel("stays/pandas.xlsx", index=False)
book = openpyxl.Workbook()
for row in [("stay", "y"), *zip(stays.stay, stays.y)]:
    book.active.append(row)
book.save("stays/openpyxl.xlsx")
hours = pd.date_range("2024-01-01 09:00", periods=10, freq="h", tz="Asia/Tokyo")
pq.write_table(pa.table({"time": hours, "y": [0, 1] * 5}), "tokyo.parquet")

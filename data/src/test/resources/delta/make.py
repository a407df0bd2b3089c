"""Writes a Delta table's checkpoint and the names of its files. Needs deltalake and pyarrow."""

import tempfile
from pathlib import Path

import pyarrow as pa
import pyarrow.parquet as pq
from deltalake import DeltaTable, write_deltalake

here = Path(__file__).parent
with tempfile.TemporaryDirectory() as folder:
    for x in range(3):
        rows = pa.table({"x": [x] * 3, "kind": ["only added", "deleted", "vector"]})
        write_deltalake(folder, rows, mode="append", partition_by=["kind"])
    DeltaTable(folder).delete("kind = 'deleted' and x = 1")
    DeltaTable(folder).create_checkpoint()
    files = sorted(Path(folder).glob("kind=*/*.parquet"))
    (here / "files.txt").write_text("".join(f"{file.relative_to(folder)}\n" for file in files))
    checkpoint = pq.read_table(next(Path(folder).glob("_delta_log/*.checkpoint.parquet")))

# This writer makes no deletion vectors, so one is added to its checkpoint
actions = checkpoint.to_pylist()
added = next(row["add"] for row in actions if row["add"] and "vector" in row["add"]["path"])
added["deletionVector"] = {
    "storageType": "u",
    "pathOrInlineDv": "vector",
    "sizeInBytes": 34,
    "cardinality": 1,
}
table = pa.Table.from_pylist(actions, checkpoint.schema).select(["add", "remove"])
pq.write_table(table, here / "checkpoint.parquet", row_group_size=8, store_schema=False)

#!/usr/bin/env bash
# tables.sh DATA [FOLDER]: writes the tables of recommendation.json to ./tables, or to FOLDER.
# DATA has two data sets of the UCI repository: spambase/spambase.data, and the four heart/processed.*.data.
set -euo pipefail
home=$(cd "$(dirname "$0")/../.." && pwd)
hospitals=(cleveland hungarian switzerland va)
for file in spambase/spambase.data heart/processed.{cleveland,hungarian,switzerland,va}.data; do
  if [[ ! -s ${1:-}/$file ]]; then
    echo "error: \"${1:-}\" has no $file; get it from the UCI repository, and name the folder that holds it" >&2
    exit 2
  fi
done
source=$(cd -- "$1" && pwd)
mkdir -p -- "${2:-tables}"
cd -- "${2:-tables}"

# Every third row is a test row. Of the other spam, one message in twenty stays, which makes it 3% of the training rows
awk -F, 'NR % 3 == 0 { print >"spam-test.csv"; next } $NF + 0 == 0 || ++spam % 20 == 0 { print >"spam.csv" }' \
  "$source/spambase/spambase.data"
cp "$home/examples/heart/mapping.json" .
for name in "${hospitals[@]}"; do
  awk -v name="$name" '{ print >(name (NR % 3 ? "" : "-test") ".csv") }' "$source/heart/processed.$name.data"
done
cat "${hospitals[@]/%/-test.csv}" >patients.csv
[ ! -f schema.json ] || exit 0
for name in "${hospitals[@]}"; do
  rm -f "$name.summary"
  "$home/bin/garrison" site summary --data "csv,file:$name.csv,mapping:mapping.json,label:ill" --out "$name.summary"
done
"$home/bin/garrison" site merge "${hospitals[@]/%/.summary}" --f 1 --out schema.json

#!/usr/bin/env bash
# tables.sh DATA [FOLDER]: writes the tables of recommendation.json and default.json to ./tables, or to FOLDER.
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
cat "$source/spambase/spambase.data" >spambase.csv
# Friedman's first regression problem, from a generator that is the same in every awk
LC_ALL=C awk 'function uniform() { state = state * 48271 % 2147483647; return state / 2147483647 }
BEGIN {
  state = 1
  print "a,b,c,d,e,y"
  for (row = 0; row < 4000; row++) {
    for (k = 0; k < 6; k++) x[k] = uniform()
    y = 10 * sin(3.14159265 * x[0] * x[1]) + 20 * (x[2] - 0.5) ^ 2 + 10 * x[3] + 5 * x[4] + 3 * x[5]
    printf "%.3f,%.3f,%.3f,%.3f,%.3f,%.3f\n", x[0], x[1], x[2], x[3], x[4], y
  }
}' >friedman.csv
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

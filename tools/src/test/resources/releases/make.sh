#!/usr/bin/env bash
# Usage: make.sh NAME HOME
# Runs NAME/commands.txt with the built release in HOME, and stores the folders in NAME.
# A line has a folder, a program, and the words before the folder's path.
# FOLDER.resumed is the evaluation that the release reached when given the command again.
# A run with a searching attack has none, since the processor's rounding decides where a search ends.
# The run "rewound" loses its later checkpoints and resumes, so it has metric totals. "short" also predicts.
# Two files of 92ac3638 are made apart: keras-export by keras_export.py, and table.predicted by its predict on units.csv.
set -euo pipefail
here=$(dirname "$(readlink -f "$0")")
home=$(readlink -f "$2")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
export GARRISON_SHARD_CACHE=$work/cache
# The tests see the inputs under the same relative paths
mkdir -p src/test/resources
ln -s "$here" src/test/resources/releases

while read -r -u 3 -a words; do
  name=${words[0]}
  [[ ! -e $here/$1/$name ]] || continue
  command=("$home/bin/${words[1]}" "${words[@]:2}")
  "${command[@]}" "$name"
  if [[ $name == rewound ]]; then
    "${command[@]}" "$name"
    "${command[@]}" "$name"
    rm "$name"/model.ckpt-[46].*
    "${command[@]}" "$name"
  elif [[ $name == short ]]; then
    "$home/bin/garrison" predict "$name" --input "$here/shards/0.csv" --output "$here/$1/$name.predicted"
  fi
  if [[ ${words[1]} == runner && ${words[*]} != *optimal-* ]]; then
    cp -r "$name" "$name.again"
    "${command[@]}" "$name.again"
    tail -n 1 "$name.again/eval" >"$here/$1/$name.resumed"
  fi
  # Left out: figures and other derived files, and whatever names this machine
  find "$name" -type f -regextype posix-extended \
    -regex '.*(\.(png|svg|pdf|html|sqlite|lock)|/log\.txt|/events\.out\..*)' -delete
  find "$name" -type d -empty -delete
  find "$name" \( -name sweep.json -o -name manifest.json \) -exec sed -i "s|$work/||" {} +
  mv "$name" "$here/$1/"
done 3<"$here/$1/commands.txt"

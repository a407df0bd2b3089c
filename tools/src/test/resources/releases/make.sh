#!/usr/bin/env bash
# Usage: make.sh NAME HOME
# Runs NAME/commands.txt with the built release in HOME, and stores the folders in NAME.
# A line has a folder, a program, and the words before the folder's path.
# FOLDER.resumed is the evaluation that the release reached when given the command again, and FOLDER.checksum its last checksum.
# A TensorFlow model under a searching attack has none, since the processor's rounding decides where a search ends.
# Neither has a run named "retired-", whose later steps differ under today's values.
# The run "rewound" loses its later checkpoints and resumes, so it has metric totals. "short" and "fallback" also predict,
# and so do "guessed-*", and "table", "windows" and "text" of 14c95fac. The words of "deploy" are those of its run, which has three local nodes.
# A leaderboard needs MNIST, Fashion-MNIST and Spambase, and keeps only its results.
# KeyedFixtures.java makes the folders that hold private keys, and takes the keys out; it needs a build of the tests.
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

# prune FOLDER: leaves out figures and other derived files, and whatever names this machine
prune() {
  find "$1" -type f -regextype posix-extended \
    -regex '.*(\.(png|svg|pdf|html|sqlite|lock)|/(lock|running|log\.txt|events\.out\..*))' -delete
  find "$1" -type d -empty -delete
}

while read -r -u 3 -a words; do
  name=${words[0]}
  [[ ! -e $here/$1/$name ]] || continue
  command=("$home/bin/${words[1]}" "${words[@]:2}")
  if [[ ${words[1]} == deploy ]]; then
    nodes='{"ps": ["127.0.0.1:27000"], "workers": ["127.0.0.1:27001", "127.0.0.1:27002", "127.0.0.1:27003"]}'
    "$home/bin/deploy" --cluster "$nodes" --deploy --id ps:0 --omit --ssh local --install-dir nodes --runner "${words[*]:2} $name"
  else
    "${command[@]}" "$name"
  fi
  if [[ $name == rewound ]]; then
    "${command[@]}" "$name"
    "${command[@]}" "$name"
    rm "$name"/model.ckpt-[46].*
    "${command[@]}" "$name"
  elif [[ $name == short ]]; then
    "$home/bin/garrison" predict "$name" --input "$here/shards/0.csv" --output "$here/$1/$name.predicted"
  elif [[ $name == fallback ]]; then
    cut -d, -f1,2 "$here/orders.csv" >without-text.csv
    "$home/bin/garrison" predict "$name" --input without-text.csv --output "$here/$1/$name.predicted"
  elif [[ $1 == 14c95fac && $name =~ ^(table|windows|text)$ ]]; then
    table=$(grep -oP '(?<=file:)[^,]*' <<<"${words[*]}")
    "$home/bin/garrison" predict "$name" --input "$table" --output "$here/$1/$name.predicted"
  elif [[ $name == guessed-* ]]; then
    "$home/bin/garrison" predict "$name" --input "${words[2]}" --output "$here/$1/$name.predicted"
  elif [[ $name == leaderboard* ]]; then
    find "$name" -type f ! -path "$name/results.json" -delete
  fi
  if [[ ${words[1]} == runner && (${words[*]} != *optimal-* || ${words[*]} == *jvm-*) && $name != retired-* ]]; then
    cp -r "$name" "$name.again"
    "${command[@]}" "$name.again"
    tail -n 1 "$name.again/eval" >"$here/$1/$name.resumed"
    tail -n 1 "$name.again/metrics.csv" | grep -o '[^,]*$' >"$here/$1/$name.checksum"
  fi
  prune "$name"
  find "$name" \( -name sweep.json -o -name '*manifest.json' \) -exec sed -i "s|$work/||" {} +
  mv "$name" "$here/$1/"
done 3<"$here/$1/commands.txt"

classes="$home/runner/target/garrison/lib/*:$home/tools/target/lib/*:$here/../../../../target/test-classes"
for name in credentials sites private-site own-bias; do
  # 0.2.0 has no limits or budgets
  [[ ! -e $here/$1/$name && $1/$name != 92ac3638/private-site ]] || continue
  # Only since 0.7.0 does a home keep the server's model beside its own
  [[ $name != own-bias || $("$home/bin/garrison" predict --help) == *--joint* ]] || continue
  mkdir -m 700 "$name"
  (cd "$name" && java -XX:TieredStopAtLevel=1 -cp "$classes" dev.garrison.tools.upgrade.KeyedFixtures "$here/$1/$name")
  prune "$here/$1/$name"
done

# Read by studies whose tables take hours, after study.sh. Each cell has a name. Its result is kept in a file,
# so that a study goes on where it was stopped, and the tasks of a Slurm job array share the cells.

cell_options='         --only PATTERN   compute only the cells whose names match, like "ios/duplicate"; "^$" just prints the table
         --results FILE   where results are kept; default runs/STUDY.csv
         --seeds K        maximum number of seeds for a cell; default 3'

# read_options STUDY WORD...: sets only, results and seeds; the other words go to the array words
read_options() {
  only=. results=runs/$1.csv seeds=3 words=()
  shift
  while [ $# -gt 0 ]; do
    case $1 in
      -h | --help)
        printf '%s\n%s\n' "$usage" "$cell_options"
        exit 0
        ;;
      --only | --results | --seeds)
        [ $# -gt 1 ] || fail "$1: needs a value; see --help"
        printf -v "${1#--}" %s "$2"
        shift
        ;;
      *) words+=("$1") ;;
    esac
    shift
  done
  [[ $seeds =~ ^[1-9][0-9]*$ ]] || fail "--seeds: expected an integer >= 1, got \"$seeds\""
  [[ "" =~ $only ]] || [ $? -eq 1 ] || fail "--only: expected a regular expression, got \"$only\""
}

# is_mine NAME: whether this process computes the run
is_mine() {
  local sum
  read -r sum _ < <(cksum <<<"$1")
  [[ $1 =~ $only ]] && ((sum % ${SLURM_ARRAY_TASK_COUNT:-1} == ${SLURM_ARRAY_TASK_ID:-0} - ${SLURM_ARRAY_TASK_MIN:-0}))
}

# cell NAME SEEDS PUBLISHED COMMAND...: prints the mean of what COMMAND prints for each seed, in percent
cell() {
  local name=$1 count=$(($2 < seeds ? $2 : seeds)) published=$3 seed value values=
  shift 3
  { mkdir -p "$(dirname "$results")" && touch "$results"; } 2>/dev/null ||
    fail "--results: \"$results\" cannot be written; name another file"
  for ((seed = 1; seed <= count; seed++)); do
    value=$(awk -F, -v name="$name/$seed" '$1 == name { print $2; exit }' "$results")
    if [ -z "$value" ] && is_mine "$name/$seed"; then
      value=$("$@") || exit
      echo "$name/$seed,$value" | tee -a "$results" >&2
    fi
    values+=" $value"
  done
  LC_ALL=C awk -v published="$published" '{
    for (i = 1; i <= NF; i++) sum += $i
    ours = NF == 0 ? "-" : /diverged/ ? "diverged" : sprintf("%.1f", 100 * sum / NF) (NF > 1 ? " x" NF : "")
    printf " %s%s |", ours, published == "-" ? "" : sprintf(" (%.1f)", published)
  }' <<<"$values"
}

# Read by the studies that run a red team for each rule, after study.sh.
# They set usage, short (the attacks of --short), and the defaults of steps, results and attacks.
# shellcheck shell=bash disable=SC2034,SC2154
seeds=3
only=
chosen_attacks=

parse() {
  while [ $# -gt 0 ]; do
    case $1 in
      -h | --help)
        echo "$usage"
        exit 0
        ;;
      --short)
        attacks=$short
        shift
        ;;
      --seeds | --only | --attacks | --results | --processes | --on | --submit)
        [ -n "${2:-}" ] || fail "$1: expected a value, got nothing"
        case $1 in
          --seeds) seeds=$2 ;;
          --only) only=$2 ;;
          --attacks) chosen_attacks=$2 ;;
          --results) results=$2 ;;
          *) engine+=("$1" "$2") ;;
        esac
        shift 2
        ;;
      *)
        [[ $1 =~ ^[1-9][0-9]*$ ]] || fail "STEPS: expected an integer >= 1, got \"$1\"; garrison reproduce ${0##*/} --help has all there is"
        steps=$1
        shift
        ;;
    esac
  done
  if [ "$chosen_attacks" ]; then
    [ "$attacks" != "$short" ] || fail "--attacks: does not go with --short; leave one of the two out"
    attacks=$chosen_attacks
    # The tables compare with the clean run
    [[ ,$attacks, = *,none,* ]] || attacks=none,$attacks
  fi
  [[ $seeds =~ ^[1-9][0-9]?$ ]] || fail "--seeds: expected an integer 1 to 99, got \"$seeds\""
}

# The defences of --only, one per line: the pre-aggregators, then the rule
chosen_defences() {
  # A comma before NAME: starts an argument
  sed -E 's/,([a-z0-9-]+:)/;\1/g; s/\+([a-z])/ \1/g' <<<"$only" | tr ',;' '\n,' | awk 'NF { $1 = $1 } NF && !seen[$0]++'
}

all_rules() {
  "$here/runner" --list aggregators 2>/dev/null | sed -n 's/^  \([a-z0-9-]*\).*/\1/p' | grep . ||
    fail "garrison train --list aggregators names none"
}

# What a rule needs to work at all: small steps for signs, a trusted worker for monna, coded proposals for decode,
# a threshold of f + 1 for robust-learning-rate, and for in-parts an inner rule that tolerates 2 of 5
options() {
  case $1 in
    majority-vote | majority-vote,*) echo --optimizer signsgd --learning-rate-args initial-rate:0.003 ;;
    monna | monna,*) echo --learning-rate-args initial-rate:0.5 --trusted-workers 0 ;;
    decode) echo --learning-rate-args initial-rate:0.5 --assignment cyclic,s:2 ;;
    in-parts) echo --learning-rate-args initial-rate:0.5 --aggregator-args rule:median ;;
    robust-learning-rate) echo --learning-rate-args initial-rate:0.5 --aggregator-args theta:3 ;;
    *) echo --learning-rate-args initial-rate:0.5 ;;
  esac
}

# red_team NAME FOLDER RULE WORD...: a line for run_teams
red_team() {
  # shellcheck disable=SC2046
  job "$1" redteam "${@:4}" --aggregator "$3" --nb-workers 11 --nb-decl-byz-workers 2 $(options "$3") \
    --max-step "$steps" --evaluation-delta "$steps" --seeds "$seeds" ${attacks:+"--attacks=$attacks"} \
    --processes 1 --no-progress --no-control --report-dir "$results/$2"
}

# Runs $scratch/jobs, lists those that succeeded in $scratch/done, and sets status. Exits if there is nothing to report.
run_teams() {
  status=0
  batch "$results" <"$scratch/jobs" >"$scratch/done" || status=$?
  [[ $status -le 2 && -s $scratch/done ]] || exit "$status"
}

name_failures() {
  awk -F '\t' 'NR == FNR { done[$1]; next } !($1 in done) { print $1 " failed, and is left out." }' "$scratch/done" "$scratch/jobs"
}

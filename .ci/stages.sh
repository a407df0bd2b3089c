# shellcheck shell=bash
# Runs named stages and reports on them. The stage NAME is the caller's function stage_NAME.

# summary_line NAME SECONDS RESULT
summary_line() {
  printf '%-12s %3d:%02d  %s' "$1" $(($2 / 60)) $(($2 % 60)) "$3"
}

# run_stages FAIL_FAST NAME...: runs each stage in a subshell, and prints its time and result. A stage ends at its first
# failing command. The later stages still run, unless FAIL_FAST is not empty. Returns 1 if a stage failed.
# Do not call it as a condition, where bash ignores set -e.
run_stages() {
  local fail_fast=$1 name start status result overall=passed summary=()
  shift
  for name; do
    start=$SECONDS result='not run'
    if [ -z "$fail_fast" ] || [ $overall = passed ]; then
      echo "=== $name"
      set +e
      (
        set -e
        "stage_$name"
      )
      status=$?
      set -e
      result=passed
      [ $status -eq 0 ] || result="FAILED with status $status" overall=FAILED
    fi
    summary+=("$(summary_line "$name" $((SECONDS - start)) "$result")")
    echo "=== ${summary[-1]}"
  done
  printf '%s\n' '' "${summary[@]}" "$(summary_line total $SECONDS $overall)"
  [ $overall = passed ]
}

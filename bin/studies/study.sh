# Read by the studies of bin/reproduce.
export GARRISON_PARENTS="${GARRISON_PARENTS:-} $$" # see bin/launch

fail() {
  printf 'error: %s\n' "$1" >&2
  exit 2
}

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
# A run ends in order when it is interrupted, which alone would start the next one
trap 'exit 130' INT
trap 'exit 143' TERM

# The options that a study passes on to garrison sweep
engine=()

# job NAME PROGRAM WORD...: a line for batch
job() {
  local IFS=$'\t'
  printf '%s\n' "$*"
}

# batch DIR: runs the jobs on standard input, with a folder that all machines see. Prints the name and
# the result line of each one that succeeded.
batch() {
  local status=0
  mkdir -p -- "$1" 2>/dev/null && [ -w "$1" ] || fail "--results: cannot be written, got \"$1\"; name another folder"
  cat >"$1/.jobs-$$"
  "$here/sweep" batch "$1/.jobs-$$" ${engine[@]+"${engine[@]}"} || status=$?
  rm "$1/.jobs-$$"
  return "$status"
}

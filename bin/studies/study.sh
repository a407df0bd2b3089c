# Read by the studies of bin/reproduce.

fail() {
  printf 'error: %s\n' "$1" >&2
  exit 2
}

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
# A run ends in order when it is interrupted, which alone would start the next one
trap 'exit 130' INT
trap 'exit 143' TERM

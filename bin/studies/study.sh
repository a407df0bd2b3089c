# Read by the studies of bin/reproduce, which set $here first.

fail() {
  printf 'error: %s\n' "$1" >&2
  exit 2
}

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

# train ARGUMENT...: one run, which leaves $scratch/out. Status 0, or 1 if it diverged; ends the script with the
# runner's own message and status if it could not run.
train() {
  local status=0
  "$here/runner" --checkpoint-dir - --summary-dir - --evaluation-period -1 --no-progress --seed "${seed:-1}" "$@" \
    >"$scratch/out" 2>"$scratch/err" || status=$?
  case $status in
    0)
      # A run that a signal ended early has status 0, too, and is no result
      [[ ! " $* " =~ " --max-step "([0-9]+) ]] || grep -q "^result: step=${BASH_REMATCH[1]} " "$scratch/out" || exit 143
      ;;
    3) return 1 ;;
    *)
      grep '^error: ' "$scratch/err" >&2 || cat "$scratch/err" >&2
      exit "$status"
      ;;
  esac
}

# accuracy ARGUMENT...: what a run ends at, "diverged" if it did: the mean over the nodes, or of the one model there is
accuracy() {
  if train "$@"; then
    sed -n 's/^nodes: accuracy \([0-9.]*\) .*/\1/p; t; s/^result: .* top1-X-acc=\([0-9.]*\) .*/\1/p' \
      "$scratch/out" | head -n 1
  else
    echo diverged
  fi
}

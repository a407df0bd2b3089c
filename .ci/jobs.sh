# shellcheck shell=bash
# Runs commands side by side, and prints each one's output when it ends. A failure stops no other command, so that one
# long run shows all failures.

# One more than the two cores that the checks are sized for, since tests often wait for another process
max_jobs=3
job_logs=${work:?}/jobs
mkdir "$job_logs"
# The commands by process id, and those that have failed
declare -A running_jobs=()
failed_jobs=()

# job COMMAND...: starts it once fewer than max_jobs are running. It ends at its first failing command.
job() {
  [ ${#running_jobs[@]} -lt $max_jobs ] || finish_next_job
  # Without job control, a background job would ignore the Ctrl-C that some tests send.
  set -m
  (
    set +m
    exec </dev/null >"$job_logs/$BASHPID" 2>&1
    "$@"
  ) &
  set +m
  running_jobs[$!]=$*
}

# finish_next_job: waits until a job has ended, and prints its output
finish_next_job() {
  local pid
  while :; do
    for pid in "${!running_jobs[@]}"; do
      ! kill -0 "$pid" 2>/dev/null || continue
      wait "$pid" || failed_jobs+=("${running_jobs[$pid]}")
      echo "--- ${running_jobs[$pid]}"
      cat "$job_logs/$pid"
      unset "running_jobs[$pid]"
      return
    done
    # Unlike "wait -n", polling cannot miss a job that has just ended.
    sleep 0.2
  done
}

wait_for_jobs() {
  while [ ${#running_jobs[@]} -gt 0 ]; do finish_next_job; done
}

# stop_jobs: passes Ctrl-C on to the jobs, which have their own process groups, and waits for them
stop_jobs() {
  local pid
  for pid in "${!running_jobs[@]}"; do kill -INT -- "-$pid" 2>/dev/null || true; done
  wait_for_jobs
}

# report_jobs: names the jobs that have failed, and fails if there are any
report_jobs() {
  [ ${#failed_jobs[@]} -gt 0 ] || return 0
  printf 'FAILED: %s\n' "${failed_jobs[@]}" >&2
  return 1
}

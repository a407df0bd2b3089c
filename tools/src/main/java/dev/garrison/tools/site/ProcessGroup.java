package dev.garrison.tools.site;

import com.google.common.collect.ImmutableList;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;

/**
 * A program with all that it starts. A terminal's keys do not reach it, and it ends when this
 * process does, even after SIGKILL. One thread.
 */
final class ProcessGroup {
  /**
   * Job control gives the program a group of its own. A line on standard input sends SIGTERM to
   * that group. So does the end of the input, after which SIGKILL follows.
   */
  private static final String SUPERVISOR =
      """
      trap '' INT TERM HUP QUIT TTOU TTIN
      exec 3<&0 4>&2 2>/dev/null
      set -m
      (trap - INT TERM HUP QUIT; exec "$@" 2>&4 4>&-) </dev/null 3<&- &
      job=$!
      (
        while read -r _; do kill -TERM -- -$job; done
        kill -TERM -- -$job
        sleep 5
        kill -KILL -- -$job
      ) <&3 >/dev/null 4>&- &
      watcher=$!
      set +m
      wait $job
      status=$?
      kill -KILL -- -$job -$watcher
      exit $status
      """;

  private final Process supervisor;

  /** Starts a program from {@link #prepare}. */
  ProcessGroup(ProcessBuilder prepared) throws IOException {
    supervisor = prepared.start();
  }

  /** The caller may change its environment and its output, but not its input. */
  static ProcessBuilder prepare(List<String> command) {
    return new ProcessBuilder(
        ImmutableList.<String>builder()
            .add("bash", "-p", "-c", SUPERVISOR, "rehearse")
            .addAll(command)
            .build());
  }

  /** The program's exit status; empty while it runs. */
  OptionalInt status() {
    return supervisor.isAlive() ? OptionalInt.empty() : OptionalInt.of(supervisor.exitValue());
  }

  /** Sends SIGTERM, and leaves the program all the time that it needs. */
  void askToEnd() throws IOException {
    try {
      supervisor.getOutputStream().write('\n');
      supervisor.getOutputStream().flush();
    } catch (IOException e) {
      if (supervisor.isAlive()) {
        throw e;
      }
    }
  }

  /** Ends these programs within seconds, and waits for that. */
  static void end(List<ProcessGroup> groups) throws IOException, InterruptedException {
    for (ProcessGroup group : groups) {
      group.supervisor.getOutputStream().close();
    }
    for (ProcessGroup group : groups) {
      group.supervisor.waitFor();
    }
  }
}

package dev.garrison.deploy.task;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.core.process.Daemons;
import java.time.Duration;
import java.util.Map;

/**
 * The shell of {@code bin/garrison-task} that mpirun takes for rank 0, and kills when it aborts.
 */
final class RankShell {
  /**
   * Open MPI ends a process about a second after its mpirun, so {@link ProcessHandle#onExit} is too
   * slow.
   */
  private static final Duration GLANCE = Duration.ofMillis(50);

  private RankShell() {}

  /**
   * Runs an action on another thread once the shell has died. Does nothing without such a shell.
   */
  static void watch(Map<String, String> environment, Runnable action) {
    String shell = environment.get("GARRISON_RANK_SHELL");
    if (shell == null) {
      return;
    }
    Daemons.start(
        "rank shell",
        () -> {
          while (ProcessHandle.current()
              .parent()
              .filter(parent -> shell.equals("" + parent.pid()))
              .isPresent()) {
            Uninterruptibles.sleepUninterruptibly(GLANCE);
          }
          action.run();
        });
  }
}

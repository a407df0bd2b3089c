package dev.garrison.deploy.launchers;

import com.google.common.collect.ImmutableList;
import java.io.IOException;
import java.util.List;

/**
 * Starts processes that the keys of a terminal do not end. Ctrl-C must reach only the deployer,
 * which then ends the nodes gracefully; so must Ctrl-\, which makes the deployer print its threads.
 */
public final class ShieldedProcess {
  private static final String SHIELD = "trap '' INT HUP QUIT; exec \"$@\"";

  private ShieldedProcess() {}

  /**
   * Starts a program. Any thread.
   *
   * @param words the program and its arguments
   */
  public static Process start(List<String> words) throws IOException {
    return shielded(words).start();
  }

  /**
   * Prepares a program in a session of its own, where the machine has {@code setsid}. No signal to
   * this process's group reaches it then, even if it handles signals itself, as srun and mpirun do.
   */
  public static ProcessBuilder apart(List<String> words) {
    return Programs.exists("setsid")
        ? new ProcessBuilder(ImmutableList.<String>builder().add("setsid").addAll(words).build())
        : shielded(words);
  }

  private static ProcessBuilder shielded(List<String> words) {
    return new ProcessBuilder(
        ImmutableList.<String>builder().add("/bin/sh", "-c", SHIELD, "sh").addAll(words).build());
  }
}

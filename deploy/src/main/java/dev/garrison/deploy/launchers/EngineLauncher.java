package dev.garrison.deploy.launchers;

import com.google.common.collect.ImmutableList;
import dev.garrison.cluster.tls.TaskId;
import java.io.IOException;

/**
 * Opens shells with an engine's program, which takes its options and then the words of a command.
 * Immutable.
 */
abstract class EngineLauncher implements Launcher {
  private final ImmutableList<String> words;

  /**
   * @param command the program and the user's options, written as in a shell
   * @param remedy what to do if there is no such program
   */
  EngineLauncher(String command, String remedy) {
    this.words = Programs.command(command, remedy);
  }

  /** The words that have a command run on a host, without that command. */
  abstract ImmutableList<String> on(TaskId task, String host);

  /** The user's command and further words. */
  final ImmutableList<String> with(String... more) {
    return ImmutableList.<String>builder().addAll(words).add(more).build();
  }

  @Override
  public final Process open(TaskId task, String host) throws IOException {
    return ShieldedProcess.apart(
            ImmutableList.<String>builder().addAll(on(task, host)).add("/bin/sh", "-s").build())
        .start();
  }

  @Override
  public final String byHand(TaskId task, String host) {
    return String.join(" ", on(task, host)) + " hostname";
  }

  @Override
  public final String toString() {
    return String.join(" ", words);
  }
}

package dev.garrison.deploy.launchers;

import com.google.common.collect.ImmutableList;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Opens shells with a program that takes a host and a command line as its last two words, as {@code
 * ssh} does. Immutable.
 */
abstract class ProgramLauncher implements Launcher {
  // In a form that every login shell understands
  private static final String SHELL = "exec /bin/sh -s";

  private final ImmutableList<String> words;

  /**
   * @param command the program and its first arguments, written as in a shell
   * @param remedy what to do if there is no such program
   * @throws UserException if there is none
   */
  ProgramLauncher(String command, String remedy) {
    this.words = Programs.command(command, remedy);
  }

  /**
   * Arguments that follow the user's.
   *
   * @param program as the user named it
   */
  ImmutableList<String> options(Path program) {
    return ImmutableList.of();
  }

  @Override
  public final Process open(TaskId task, String host) throws IOException {
    return ShieldedProcess.start(
        ImmutableList.<String>builder()
            .addAll(words)
            .addAll(options(Path.of(words.get(0))))
            .add(host, SHELL)
            .build());
  }

  @Override
  public final String byHand(TaskId task, String host) {
    return this + " " + host;
  }

  /** The program and the user's arguments. */
  @Override
  public final String toString() {
    return String.join(" ", words);
  }
}

package dev.garrison.tools.evaluate;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.MoreFiles;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.trainers.StopSignal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * {@code bin/evaluate}. Exit status 0 if all is evaluated or it was asked to stop, 1 if the machine
 * failed, 2 for a user error.
 */
public final class Evaluate extends ConsoleProgram {
  private Evaluate() {}

  /**
   * Runs the program and ends the process with its status.
   *
   * @param words the command line, see {@code --help}
   */
  public static void main(String[] words) throws InterruptedException {
    exit(() -> run(StopSignal.install(), words));
  }

  /** Runs the whole program without ending the process; returns the exit status. */
  static int run(StopSignal stop, String... words) throws InterruptedException {
    return EvaluateRequest.SYNTAX.run(
        words,
        given -> {
          EvaluateRequest request = EvaluateRequest.of(given);
          Optional<Path> csv = request.csv();
          try (Follower follower =
              new Follower(
                  request,
                  stop,
                  scores -> {
                    System.out.println(scores.line());
                    csv.ifPresent(file -> append(file, scores));
                  })) {
            follower.follow();
          }
          return 0;
        });
  }

  private static boolean hasAllColumns(Path file) throws IOException {
    return Scores.HEADER.equals(MoreFiles.asCharSource(file, UTF_8).readFirstLine());
  }

  private static void append(Path file, Scores scores) {
    try {
      boolean isNew = !Files.exists(file) || Files.size(file) == 0;
      Files.writeString(
          file,
          (isNew ? Scores.HEADER + "\n" : "")
              + (isNew || hasAllColumns(file) ? scores.row() : scores.shortRow())
              + "\n",
          UTF_8,
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

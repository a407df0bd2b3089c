package dev.garrison.tools.detox;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.process.Tether;
import dev.garrison.runner.process.Terminal;
import dev.garrison.runner.trainers.StopSignal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Runs {@code bin/deploy}, which starts a cluster's nodes and trains on them. */
final class Deployer {
  private Deployer() {}

  /**
   * Runs it to its end, on the same terminal.
   *
   * @param stop also asks the deployer to end
   * @return its exit status
   */
  static int run(Path program, List<String> words, StopSignal stop)
      throws IOException, InterruptedException {
    Process process =
        Tether.start(
            new ProcessBuilder(
                    ImmutableList.<String>builder().add(program.toString()).addAll(words).build())
                .inheritIO()
                .redirectError(Terminal.forChildren()));
    stop.whenAsked(process::destroy);
    return process.waitFor();
  }
}

package dev.garrison.runner.training;

import dev.garrison.experiments.Evaluation;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * How a run that failed ended: what is left of it, and why.
 *
 * @param step updates made so far
 * @param checkpoint step of the latest checkpoint; the same command resumes from it
 * @param evaluation of the remaining parameters, if there is one
 * @param dir the run's folder, if it has one
 * @param why the reason, one line
 */
public record Ending(
    long step,
    OptionalLong checkpoint,
    Optional<Evaluation> evaluation,
    Optional<Path> dir,
    String why) {

  /** What a program prints at the end of the run. */
  public String report() {
    return RunResult.pageLine(dir) + line() + "\n";
  }

  /** The last line on standard output, instead of the result's. */
  public String line() {
    StringBuilder line = new StringBuilder("stopped: step=" + step);
    line.append(" checkpoint=");
    line.append(checkpoint.isPresent() ? Long.toString(checkpoint.getAsLong()) : "none");
    evaluation.ifPresent(left -> line.append(RunResult.scores(left)));
    dir.ifPresent(folder -> line.append(" dir=").append(folder));
    return line.append(" why: ").append(why).toString();
  }
}

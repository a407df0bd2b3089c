package dev.garrison.runner.training;

import dev.garrison.experiments.Evaluation;
import dev.garrison.experiments.Parameters;
import java.util.Map;

/** Lets a program follow a run, for more than the runner's own files contain. */
public interface RunObserver {
  /** Called once, before the first step, when the run's folder exists. */
  default void begin(ObservedRun run) {}

  /**
   * Creates the run's progress display.
   *
   * @param first updates made before this run
   * @param last the run's last step, or a non-positive number if it has no end
   * @return closed by the training
   */
  default ProgressView progress(long first, long last) {
    return ProgressView.none();
  }

  /**
   * Called after every evaluation, in order, on the evaluation thread, which waits for it.
   *
   * @param step updates made so far
   * @param parameters the evaluated parameters; not closed here
   * @param test the result on the test examples
   */
  default void evaluated(long step, Parameters parameters, Evaluation test) {}

  /** Called after {@link #evaluated}, with all scores by their names in the file {@code eval}. */
  default void scored(long step, Map<String, Double> scores) {}

  /**
   * Called before a checkpoint is written, after all evaluations up to it, on the thread that
   * writes it.
   *
   * @param step updates made by the model to be saved
   * @return whether the run may resume from it with the observer's own files as they are now
   */
  default boolean maySave(long step) {
    return true;
  }
}

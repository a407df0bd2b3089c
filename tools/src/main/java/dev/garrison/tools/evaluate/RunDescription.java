package dev.garrison.tools.evaluate;

import com.google.gson.JsonObject;
import dev.garrison.core.UserException;
import dev.garrison.runner.stored.Identity;
import dev.garrison.runner.stored.SavedRun;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What a run's {@code run.json} says of it.
 *
 * @param saved has the options that it was started with
 * @param identity everything that decides its numbers
 * @param firstStep updates made before it was resumed; it makes later steps anew
 * @param checkpointDelta steps from one checkpoint to the next; empty if seconds count as well
 * @param hasEnded whether it is over and writes no more checkpoints
 */
record RunDescription(
    SavedRun saved,
    Identity identity,
    long firstStep,
    Optional<Long> checkpointDelta,
    boolean hasEnded) {

  /**
   * Reads a run's folder.
   *
   * @return empty if no run has begun there
   * @throws UserException if the file is not a run's
   */
  static Optional<RunDescription> read(Path folder) {
    return SavedRun.find(folder).map(saved -> saved.get(json -> of(saved, json)));
  }

  private static RunDescription of(SavedRun saved, JsonObject json) {
    JsonObject checkpoint = json.getAsJsonObject("run").getAsJsonObject("checkpoint");
    boolean bySteps = checkpoint.get("period").getAsDouble() < 0;
    return new RunDescription(
        saved,
        saved.identity(),
        json.get("first-step").getAsLong(),
        bySteps ? Optional.of(checkpoint.get("delta").getAsLong()) : Optional.empty(),
        saved.hasEnded());
  }
}

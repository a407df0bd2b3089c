package dev.garrison.attacks;

import dev.garrison.aggregators.ProjectedTrials;
import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.TrialDistances;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/** Finds how far rows move the defence's result toward the goal of one step. One thread. */
final class GoalTrials {
  private final KnownDefence defence;
  private final GoalShapes shapes;
  private final float[] result;
  private final Rehearsal rehearsal;
  private final Optional<ProjectedTrials> projected;

  /** Trials overwrite the row and the result, which are of length d. */
  GoalTrials(AdversaryView view, GoalShapes shapes, float[] row, float[] result) {
    this.defence = view.defence();
    this.shapes = shapes;
    this.result = result;
    rehearsal = new Rehearsal(view, row, 0, row.length);
    // Shorter rows stay in the cache anyway
    projected =
        row.length > ColumnBlocks.COLUMNS
            ? defence
                .projected()
                .filter(some -> some.prepare(rehearsal.proposals(), row, shapes.unit()))
            : Optional.empty();
  }

  /** The progress of each row; 0 if the step would be skipped, or its result is not finite. */
  double[] progress(int count, TrialDistances.Writer writer) {
    List<OptionalDouble> known =
        projected.isPresent()
            ? projected.get().run(count, writer)
            : Collections.nCopies(count, OptionalDouble.empty());
    double[] all = new double[count];
    for (int k = 0; k < count; k++) {
      double progress;
      if (known.get(k).isPresent()) {
        defence.countRun();
        progress = known.get(k).getAsDouble();
      } else {
        writer.write(k, 0, result.length);
        progress = rehearsal.run(result) ? shapes.progress(result) : 0;
      }
      all[k] = Double.isFinite(progress) ? progress : 0;
    }
    return all;
  }
}

package dev.garrison.attacks;

import dev.garrison.aggregators.ProjectedTrials;
import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.space.Row;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/** Finds how far rows move the defence's result toward the goal of one step. One thread. */
final class GoalTrials {
  /** A row to try. */
  record Candidate(GoalShapes.Shape shape, double strength) {}

  private final KnownDefence defence;
  private final GoalShapes shapes;
  private final Row row;
  private final Row result;
  private final Rehearsal rehearsal;
  private final Optional<ProjectedTrials> projected;

  /** Trials overwrite the row and the result, which lie in the honest rows' space. */
  GoalTrials(AdversaryView view, GoalShapes shapes, Row row, Row result) {
    this.defence = view.defence();
    this.shapes = shapes;
    this.row = row;
    this.result = result;
    rehearsal = Rehearsal.ofEqualRows(view, row);
    // They spare the heap's cache, in which shorter rows stay anyway
    projected =
        row.space().isHeap() && row.dimension() > ColumnBlocks.COLUMNS
            ? defence
                .projected()
                .filter(some ->
                    some.prepare(rehearsal.proposals(), row.values(), shapes.unit().values()))
            : Optional.empty();
  }

  /** The progress of each row; 0 if the step would be skipped, or its result is not finite. */
  double[] progress(List<Candidate> candidates) {
    int count = candidates.size();
    List<OptionalDouble> known =
        projected.isPresent()
            ? projected.get().run(count, (k, from, to) -> write(candidates.get(k), from, to))
            : Collections.nCopies(count, OptionalDouble.empty());
    double[] all = new double[count];
    for (int k = 0; k < count; k++) {
      double progress;
      if (known.get(k).isPresent()) {
        defence.countRun();
        progress = known.get(k).getAsDouble();
      } else {
        shapes.write(candidates.get(k).shape, candidates.get(k).strength, row);
        progress = rehearsal.run(result) ? shapes.progress(result) : 0;
      }
      all[k] = Double.isFinite(progress) ? progress : 0;
    }
    return all;
  }

  private void write(Candidate candidate, int from, int to) {
    shapes.write(candidate.shape, candidate.strength, row.values(), from, to);
  }
}

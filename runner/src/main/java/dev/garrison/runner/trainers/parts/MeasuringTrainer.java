package dev.garrison.runner.trainers.parts;

import dev.garrison.results.records.ProposalStats;
import dev.garrison.runner.trainers.StepReport;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A trainer with one aggregate per step, which it can compare each proposal with. */
public interface MeasuringTrainer {
  /** The statistics of each proposal. Only while the listener of that step runs. */
  List<ProposalStats> measure(StepReport report);

  /** The mean loss that each worker claims for its latest batches, if workers have shards. */
  Map<Integer, Double> recentLosses();

  /** The seats that sites have lost since the last call. */
  Set<Integer> takeVacatedSeats();
}

package dev.garrison.runner.trainers.ensemble;

import com.google.common.collect.ImmutableSortedSet;
import dev.garrison.aggregators.Average;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Weights;
import dev.garrison.aggregators.space.Row;
import dev.garrison.attacks.KnownDefence;
import dev.garrison.cluster.codec.Float32;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.parts.Adversary;
import dev.garrison.runner.trainers.parts.WorkerPlan;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The workers of an attack that forges rows. They see copies of the others' updates, and apply the
 * forged rows to their own models. An attack that follows a model follows the first of theirs. One
 * thread.
 */
final class ColludingWorkers {
  final Adversary adversary;
  final ImmutableSortedSet<Integer> ids;
  private final TrainerParts parts;
  private final float[][] rows;

  private ColludingWorkers(TrainerParts parts, WorkerPlan plan, Adversary adversary) {
    this.parts = parts;
    this.adversary = adversary;
    ids = parts.config().population().byzantine();
    rows = new float[plan.settings().count()][parts.replica().dimension()];
    plan.showModelToColluders();
  }

  /** Empty if no attack forges rows. No rule filters these, so searches try them on the average. */
  static Optional<ColludingWorkers> of(TrainerParts parts, WorkerPlan plan) {
    Cohort cohort = new Cohort(plan.settings().count(), parts.config().population().declared());
    return plan.adversary(
            cohort, () -> new KnownDefence(new Average(cohort, Weights.equal())), new Float32())
        .map(adversary -> new ColludingWorkers(parts, plan, adversary));
  }

  /** Different workers may call this at the same time. */
  void see(int worker, float[] update) {
    System.arraycopy(update, 0, rows[worker], 0, update.length);
  }

  void step(long step, float rate, List<WorkerModel> models) {
    int[] others =
        IntStream.range(0, rows.length)
            .filter(id -> !ids.contains(id) && !models.get(id).hasFailed())
            .toArray();
    Optional<Integer> first = ids.stream().filter(id -> !models.get(id).hasFailed()).findFirst();
    if (others.length == 0 || first.isEmpty()) {
      return;
    }
    try (Parameters known = parts.replica().initialModel(models.get(first.get()).parameters)) {
      adversary.applied(
          parts
              .colludersModel()
              .during(
                  step,
                  known,
                  0,
                  0,
                  ids,
                  () -> {
                    adversary.forge(step, others, rows);
                    return Row.of(rows[first.get()]);
                  }));
    }
    ids.forEach(id -> models.get(id).descend(rate, rows[id]));
  }
}

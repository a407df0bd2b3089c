package dev.garrison.runner.trainers.parts;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import dev.garrison.aggregators.redundancy.Copies;
import dev.garrison.core.Seed;
import dev.garrison.runner.config.Placement;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.WorkerRoles;

/**
 * Which workers collude at a step. Where they are the same at all steps, they compute nothing, as
 * the adversary forges their rows anyway; where they are drawn anew, everybody computes. Immutable.
 */
public interface Colluders {
  /** Their ids; a resumed run draws the same ones. */
  ImmutableSortedSet<Integer> at(long step);

  /** The same workers at every step. */
  static Colluders always(ImmutableSortedSet<Integer> ids) {
    return step -> ids;
  }

  /**
   * Those of a run with a colluding attack.
   *
   * @param copies which worker computes which batches; a worker colludes with all its rows
   */
  static Colluders of(RunConfig config, Copies copies) {
    WorkerRoles population = config.population();
    if (config.placement() != Placement.ANEW) {
      return always(population.byzantine());
    }
    int count = population.byzantine().size() / copies.rowsPerWorker();
    ImmutableSortedSet<Integer> others =
        Sets.union(population.local(), population.trusted()).stream()
            .map(sender -> sender % copies.workers())
            .collect(ImmutableSortedSet.toImmutableSortedSet(Integer::compare));
    Seed seed = config.numerics().seed().derive("byzantine");
    return step ->
        ImmutableSortedSet.copyOf(
            copies.senders(
                WorkerRoles.draw(copies.workers(), count, others, seed.derive("step", step))));
  }
}

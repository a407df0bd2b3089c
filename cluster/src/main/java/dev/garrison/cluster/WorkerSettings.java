package dev.garrison.cluster;

import com.google.common.collect.ImmutableSet;
import com.google.common.primitives.ImmutableDoubleArray;
import com.google.common.primitives.ImmutableIntArray;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import java.util.Optional;

/**
 * Settings that all workers of a run share.
 *
 * @param count number of logical workers n
 * @param silent ids of workers that compute nothing, since a colluding adversary forges their rows
 * @param attacked ids of workers in which {@code localAttack} runs
 * @param localAttack spec of a local attack; empty if {@code attacked} is
 * @param momentum β in [0, 1); 0 for none
 * @param seed of the run
 * @param batches number of the batch that each worker computes, where several compute the same;
 *     empty if each has its own
 * @param code weights of the gradients of batch w, w + 1, … modulo n in the proposal of worker w;
 *     empty if workers send the gradient of one batch
 * @param clip maximum norm of a gradient, before the momentum; 0 for any
 * @param copying ids of workers that get no part of the partition, and only copies of the others'
 *     examples, whether or not they are silent
 * @param silentKeepShards whether the partition has a part for each silent worker too
 */
public record WorkerSettings(
    int count,
    ImmutableSet<Integer> silent,
    ImmutableSet<Integer> attacked,
    Optional<PluginSpec> localAttack,
    float momentum,
    Seed seed,
    ImmutableIntArray batches,
    ImmutableDoubleArray code,
    float clip,
    ImmutableSet<Integer> copying,
    boolean silentKeepShards) {
  /** For workers with a batch of their own each. */
  public WorkerSettings(
      int count,
      ImmutableSet<Integer> silent,
      ImmutableSet<Integer> attacked,
      Optional<PluginSpec> localAttack,
      float momentum,
      Seed seed) {
    this(
        count,
        silent,
        attacked,
        localAttack,
        momentum,
        seed,
        ImmutableIntArray.of(),
        ImmutableDoubleArray.of(),
        0,
        ImmutableSet.of(),
        false);
  }

  /** Checks the ranges. */
  public WorkerSettings {
    if (count < 1) {
      throw new IllegalArgumentException("count: expected at least 1, got " + count);
    }
    if (!(momentum >= 0 && momentum < 1)) {
      throw new IllegalArgumentException("momentum: expected in [0, 1), got " + momentum);
    }
    if (!batches.isEmpty() && batches.length() != count) {
      throw new IllegalArgumentException(
          "batches: expected %d, got %d".formatted(count, batches.length()));
    }
    if (batches.stream().anyMatch(batch -> batch < 0 || batch >= count)) {
      throw new IllegalArgumentException("batches: expected 0 to %d".formatted(count - 1));
    }
    if (code.length() > count || code.stream().anyMatch(weight -> !Double.isFinite(weight))) {
      throw new IllegalArgumentException("code: expected up to %d finite weights".formatted(count));
    }
    if (!copying.isEmpty()
        && (silentKeepShards
            || !copying.containsAll(silent)
            || !batches.isEmpty()
            || !code.isEmpty())) {
      throw new IllegalArgumentException(
          "copying: expected all silent workers among them, and no shared batches");
    }
    if (localAttack.isEmpty() && !attacked.isEmpty()) {
      throw new IllegalArgumentException("attacked workers need a local attack");
    }
  }
}

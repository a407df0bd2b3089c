package dev.garrison.core.internal;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSetMultimap;

/**
 * The names that each kind of plugin had in its first release. Any other name was free in some
 * release, so a user's plugin may have it, and then takes the place of the bundled one. A new
 * plugin is never added here; a new kind is, with its first names.
 */
public final class ReservedNames {
  /** Each line has a kind, and then names and aliases. */
  private static final String TABLE =
      """
      aggregator aksel average average-nan averaged-median brute bulyan bulyan-co bulyan-py caf
      aggregator cclip centered-clipping cge clipped-clustering clustering condense
      aggregator divide-and-conquer dnc fltrust geomed geometric-median krum krum-co krum-py
      aggregator krum-tf majority-vote mda meamed mean-around-median median median-of-means
      aggregator minimum-diameter-averaging monna multi-krum phocas rfa sign-sgd signguard smea
      aggregator trimmed-mean trmean
      algorithm AdmmISVR PdmmISVR admm-isvr bridge-t clipped-gossip cs-plus d-sgd dsgd faba
      algorithm gossip gts ios learn lower-median monna mozi nna pdmm-isvr rfa robust scc ss-clip
      algorithm stale-gossip trim ubar
      assignment cyclic distinct groups mols ramanujan subset
      attack a-little-is-enough adaptive alie anti-cge blind blind-inversion bulyan-attack
      attack constant crash empire fall-of-empires fang foe garbage gaussian huge inf infinity
      attack inner-product-manipulation input-corruption ipm label-flip label-flipping
      attack labelflipping little little-is-enough malformed malformed-input mimic min-max
      attack min-sum nan noise opt-alie opt-foe optimal-alie optimal-empire optimal-foe
      attack optimal-ipm optimal-little random rev-grad reverse reversed-gradient sign-flip
      attack sign-flipping sign-vote-break signflipping silent slow stale sum-cancel zero
      codec bfloat16 float32 sign
      experiment digits imagenet linreg logreg mnist mnist-attack mnistAttack
      graph complete double-ring dumbbell edges erdos-renyi file malicious-ring octopus
      graph random-regular ring star torus two-castle two-worlds
      launcher command kubectl local mpirun srun ssh
      learning-rate exponential fixed polynomial step-decay
      model cnn lenet linregnet logistic logregnet mlp mnistnet resnet18 resnet50 torchnet
      objective cross-entropy hinge huber squared-error
      optimizer adadelta adagrad adam distsgd momentum rmsprop sgd signsgd signum
      partition classes dirichlet iid similarity sorted
      pre-aggregator arc bucketing clipping nnm
      trainer asynchronous parameter-server peer-to-peer replicated-servers
      transport grpc in-process mpi tensorflow
      """;

  private static final ImmutableSetMultimap<String, String> BY_KIND =
      TABLE
          .lines()
          .map(Splitter.on(' ')::splitToList)
          .collect(
              ImmutableSetMultimap.flatteningToImmutableSetMultimap(
                  words -> words.get(0), words -> words.stream().skip(1)));

  private ReservedNames() {}

  /** Whether a release had this kind without this name. */
  public static boolean wasFree(String kind, String name) {
    return BY_KIND.containsKey(kind) && !BY_KIND.containsEntry(kind, name);
  }
}

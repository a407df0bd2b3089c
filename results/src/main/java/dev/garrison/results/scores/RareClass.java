package dev.garrison.results.scores;

import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A class that robust rules may suppress. If most proposals rest on none of its examples, the
 * others look like outliers.
 *
 * @param number of the class
 * @param name of the class
 * @param share of the examples, above 0
 */
public record RareClass(int number, String name, double share) {
  /** About ln 2: with fewer examples on average, over half of the batches have none. */
  private static final double LEAST_EXAMPLES = 0.7;

  /** A remedy aims well above that limit, since the harm fades gradually. */
  private static final double AMPLE_EXAMPLES = 2;

  private static final double ADVISED_MOMENTUM = 0.9;

  /** The rarest class, if the data are imbalanced . */
  public static Optional<RareClass> of(Experiment experiment) {
    ClassShares shares = ClassShares.known(experiment);
    return shares
        .rarest()
        .filter(k -> shares.isImbalanced())
        .map(k -> new RareClass(k, Scoring.classNames(experiment).get(k), shares.share(k)));
  }

  /** The warning if most workers have no example of the class, which no batch size can mend. */
  public Optional<String> amongFew(String defence, Dataset train, List<int[]> shards) {
    long holders =
        shards.stream()
            .filter(shard -> IntStream.of(shard).anyMatch(i -> (int) train.target(i) == number))
            .count();
    return 2 * holders > shards.size()
        ? Optional.empty()
        : Optional.of(
            "only %s of %s workers have examples of the rare class %s, so %s may suppress it as an outlier; take fewer workers, or divide its examples more evenly"
                .formatted(holders, shards.size(), Verdict.quoted(name), defence));
  }

  /**
   * The warning with its remedies; empty if most proposals know the class.
   *
   * @param defence the rules that reject outliers
   * @param localSteps 0 if workers send gradients
   * @param momentum of the workers; it averages about 1 / (1 − β) batches
   * @param mayBalance whether the run could take class weights
   */
  public Optional<String> warning(
      String defence, int batchSize, int localSteps, double momentum, boolean mayBalance) {
    double expected = share * batchSize * Math.max(1, localSteps) / (1 - momentum);
    if (expected >= LEAST_EXAMPLES) {
      return Optional.empty();
    }
    List<String> remedies = new ArrayList<>();
    if (momentum == 0 && localSteps == 0 && expected / (1 - ADVISED_MOMENTUM) >= LEAST_EXAMPLES) {
      remedies.add("--worker-momentum " + ADVISED_MOMENTUM);
    }
    remedies.add("--batch-size " + Math.round(batchSize * AMPLE_EXAMPLES / expected));
    if (mayBalance) {
      remedies.add("--class-weights balanced");
    }
    return Optional.of(
        String.format(
            Locale.ROOT,
            "the rare class %s (%.2g%% of the examples) is missing from most batches of %d, so %s may suppress it as an outlier; give %s",
            Verdict.quoted(name),
            100 * share,
            batchSize,
            defence,
            String.join(", or ", remedies)));
  }
}

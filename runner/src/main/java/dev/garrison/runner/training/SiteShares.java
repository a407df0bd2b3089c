package dev.garrison.runner.training;

import dev.garrison.experiments.calibration.BiasShift;
import dev.garrison.experiments.calibration.OutputBias;
import dev.garrison.experiments.calibration.PriorShift;
import dev.garrison.experiments.sites.ClassCounts;
import dev.garrison.experiments.sites.Federated;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.transport.sites.SiteTransport;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Undoes a federation's class balancing by the class counts that its sites claim.
 *
 * @param claims of each seat's holder; empty for one that has not returned since a resume
 * @param liars the number of sites whose claims may be false
 * @param offset whether the run trains with the logit offset
 */
record SiteShares(
    Supplier<List<Optional<int[]>>> claims,
    OutputBias bias,
    int classes,
    int liars,
    boolean offset) {

  /** Counts the examples of rehearsed sites, and has real ones tell their counts as they join. */
  static SiteShares of(TrainerParts parts, Federated sites, OutputBias bias) {
    int classes = sites.schema().shape().classes();
    int liars = parts.config().population().declared();
    boolean offset = Flags.LOGIT_OFFSET.isGiven(parts.config().options());
    if (parts.transport() instanceof SiteTransport real) {
      real.requireClassCounts();
      return new SiteShares(real::classCounts, bias, classes, liars, offset);
    }
    List<Optional<int[]>> counts =
        sites.rehearsed().stream()
            .map(site -> Optional.of(ClassCounts.of(site.train()).toArray()))
            .toList();
    return new SiteShares(() -> counts, bias, classes, liars, offset);
  }

  /** Returns the shift to the claimed shares, or the earlier one while a site has not returned. */
  BiasShift shift(BiasShift earlier) {
    List<Optional<int[]>> all = claims.get();
    List<int[]> counts = all.stream().flatMap(Optional::stream).filter(this::isPossible).toList();
    if (counts.isEmpty() || (!earlier.isEmpty() && all.stream().anyMatch(Optional::isEmpty))) {
      return earlier;
    }
    return bias.shift(PriorShift.of(counts, liars, offset));
  }

  private boolean isPossible(int[] counts) {
    return counts.length == classes && IntStream.of(counts).allMatch(count -> count >= 0);
  }
}

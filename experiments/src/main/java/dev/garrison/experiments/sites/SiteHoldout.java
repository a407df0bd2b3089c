package dev.garrison.experiments.sites;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Ints;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.data.splits.HeldOut;
import dev.garrison.data.splits.ValidationDraw;
import dev.garrison.data.statistics.Draws;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.datasets.Split;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Sites, less a random share of each one's training examples. Unlike a partition's leftovers, that
 * share is the same whichever sites an attack replaces. Examples with the same {@link
 * Dataset#splitKey} stay together, and among those with a time, the latest are held out.
 *
 * @param kept each site with the rest of its examples
 * @param heldOut each site's share, at least one example; no sets for a share of 0
 */
public record SiteHoldout(ImmutableList<Split> kept, ImmutableList<Dataset> heldOut) {
  static SiteHoldout of(ImmutableList<Split> sites, double share, ValidationDraw draw, Seed seed) {
    if (share == 0) {
      return new SiteHoldout(sites, ImmutableList.of());
    }
    ImmutableList.Builder<Split> kept = ImmutableList.builder();
    ImmutableList.Builder<Dataset> heldOut = ImmutableList.builder();
    for (int seat = 0; seat < sites.size(); seat++) {
      SiteHoldout one = ofSeat(sites.get(seat), seat, share, draw, seed);
      kept.addAll(one.kept);
      heldOut.addAll(one.heldOut);
    }
    return new SiteHoldout(kept.build(), heldOut.build());
  }

  /**
   * Divides one site, in the same way whether it is real or rehearsed.
   *
   * @throws UserException if it can spare no example
   */
  public static SiteHoldout ofSeat(
      Split site, int seat, double share, ValidationDraw draw, Seed seed) {
    int[] order = IntStream.range(0, site.train().size()).toArray();
    int count = Math.max(1, (int) (share * order.length));
    if (count == order.length) {
      throw new UserException(
          "sites: validation leaves site %s none of its %s training examples; add examples, or lower the share"
              .formatted(seat, count));
    }
    if (site.train().splitKey(0).isPresent() || site.train().time(0).isPresent()) {
      HeldOut division = byGroup(site.train(), seat, share, draw, seed);
      order = Ints.concat(division.held(), division.kept());
      count = division.held().length;
    } else {
      Draws.shuffle(order, seed.derive("holdout", seat).random());
      if (draw == ValidationDraw.BY_CLASS) {
        HeldOut division = HeldOut.firstWithEachClass(site.train(), order, count);
        order =
            Ints.concat(
                Arrays.stream(order).filter(division::holds).toArray(),
                Arrays.stream(order).filter(index -> !division.holds(index)).toArray());
      }
    }
    Dataset rest = site.train().subset(Arrays.copyOfRange(order, count, order.length));
    return new SiteHoldout(
        ImmutableList.of(new Split(rest, site.test(), site.place())),
        ImmutableList.of(site.train().subset(Arrays.copyOf(order, count))));
  }

  private static HeldOut byGroup(
      Dataset train, int seat, double share, ValidationDraw draw, Seed seed) {
    return HeldOut.forValidation(train, share, draw, seed)
        .orElseThrow(() ->
            new UserException(
                "sites: site %s has too few groups to hold one out for validation; add groups, or split by another column"
                    .formatted(seat)));
  }
}

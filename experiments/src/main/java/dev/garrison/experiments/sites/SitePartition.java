package dev.garrison.experiments.sites;

import com.google.common.primitives.ImmutableIntArray;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Partition;
import java.util.Collections;
import java.util.stream.IntStream;

/**
 * Gives each worker the examples of one site, which lie one site after the other.
 *
 * @param sizes of the sites
 */
public record SitePartition(ImmutableIntArray sizes) implements Partition {
  /** At a site: its worker has all examples, whatever its id. */
  public static final Partition WHOLE =
      (data, workers, seed) ->
          Collections.nCopies(workers, IntStream.range(0, data.size()).toArray())
              .toArray(int[][]::new);

  @Override
  public int[][] assign(Dataset data, int workers, Seed seed) {
    if (workers != sizes.length()) {
      throw UserException.option(
          "site-data",
          "names %d sites, but %d workers need examples; name one for each"
              .formatted(sizes.length(), workers));
    }
    int[][] shards = new int[workers][];
    int first = 0;
    for (int site = 0; site < workers; site++) {
      shards[site] = IntStream.range(first, first + sizes.get(site)).toArray();
      first += sizes.get(site);
    }
    return shards;
  }
}

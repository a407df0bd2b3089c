package dev.garrison.data.sources;

import dev.garrison.core.UserException;
import dev.garrison.experiments.Dataset;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** The number of workers for a table's sources, and how many of those may be bad. */
public record SourceWorkers(int workers, int f) {
  /** Unless more is asked for, there are at most 4f + 3 workers for this f. */
  private static final int USUAL_F = 3;

  /** A worker with fewer rows, or with a fifth of the median worker's, would cast a noisy vote. */
  private static final int MIN_ROWS = 30;

  /** Chooses the numbers that the user has not given. */
  public static SourceWorkers of(
      Dataset train, boolean checked, Optional<Integer> workers, Optional<Integer> f) {
    return bySize(
        train.rowSources().orElseThrow().sizes(),
        SourceAudit.of(train).sharingAWorker(checked),
        workers,
        f);
  }

  /** Chooses for {@link SourcePacking#bySize}. */
  public static SourceWorkers bySize(
      long[] sizes, IntPredicate suspected, Optional<Integer> workers, Optional<Integer> f) {
    long[] sound =
        IntStream.range(0, sizes.length)
            .filter(suspected.negate())
            .mapToLong(source -> sizes[source])
            .filter(size -> size > 0)
            .toArray();
    int sources = (int) LongStream.of(sizes).filter(size -> size > 0).count();
    int ofSuspects = sources > sound.length ? 1 : 0;
    int min = Math.min(sources, 2 * Math.max(1, f.orElse(1)) + 1);
    int count = Math.max(min, Math.min(sound.length + ofSuspects, maxWorkers(sources, f)));
    while (count > min && hasTinyWorker(sound, count - ofSuspects)) {
      count--;
    }
    int n = workers.orElse(count);
    // The suspects spend one of the f, so another is kept for a source that was not noticed
    return new SourceWorkers(n, f.orElse(Math.min((n - 1) / 2, Math.max(1 + ofSuspects, n / 4))));
  }

  /** Chooses for {@link SourcePacking#byName}, without a look at any row. */
  public static SourceWorkers byName(int sources, Optional<Integer> workers, Optional<Integer> f) {
    int n = workers.orElse(maxWorkers(sources, f));
    return new SourceWorkers(n, f.orElse(Math.min((n - 1) / 2, Math.max(1, (n - 1) / 4))));
  }

  private static int maxWorkers(int sources, Optional<Integer> f) {
    if (sources <= 2L * f.orElse(0)) {
      throw UserException.option(
          "f",
          f.orElse(0),
          "needs 2f + 1 sources, and the table has %d; give at most %d"
              .formatted(sources, (sources - 1) / 2));
    }
    return Math.min(sources, 4 * f.orElse(USUAL_F) + 3);
  }

  private static boolean hasTinyWorker(long[] sizes, int workers) {
    int[] packing = SourcePacking.bySize(sizes, workers);
    long[] loads = new long[workers];
    for (int source = 0; source < sizes.length; source++) {
      loads[packing[source]] += sizes[source];
    }
    Arrays.sort(loads);
    return loads[0] < Math.max(MIN_ROWS, loads[workers / 2] / 5);
  }
}

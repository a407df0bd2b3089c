package dev.garrison.data.sources;

import com.google.common.math.Stats;
import java.util.stream.DoubleStream;

/**
 * Summarizes the logarithms of one source's absolute values in a column, without the zeros. Another
 * unit moves their mean and keeps their deviation, while a single mistyped cell hardly matters.
 */
public record Magnitude(long count, double mean, double deviation) {
  /** Summarizes raw values, of which some may be NaN. */
  public static Magnitude of(DoubleStream values) {
    Stats logs =
        Stats.of(
            values
                .filter(value -> value != 0 && Double.isFinite(value))
                .map(value -> StrictMath.log(Math.abs(value))));
    return logs.count() < 2
        ? new Magnitude(0, 0, 0)
        : new Magnitude(logs.count(), logs.mean(), logs.sampleStandardDeviation());
  }
}

package dev.garrison.aggregators.kernels;

import java.util.Comparator;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** Orders rows or workers by a number. Thread-safe. */
public final class Ranks {
  private Ranks() {}

  /** Returns 0 … n − 1 by rising key. Equal keys keep their order, and NaN comes last. */
  public static int[] ascending(int n, IntToDoubleFunction key) {
    return IntStream.range(0, n)
        .boxed()
        .sorted(Comparator.comparingDouble(key::applyAsDouble))
        .mapToInt(Integer::intValue)
        .toArray();
  }
}

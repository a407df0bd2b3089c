package dev.garrison.experiments.schema;

import dev.garrison.core.ArrayLength;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks that the parts of a schema share. Each throws an IllegalArgumentException. */
final class Checks {
  private Checks() {}

  static void finite(String what, double value) {
    if (!Double.isFinite(value)) {
      throw new IllegalArgumentException(what + ": expected a finite number, got " + value);
    }
  }

  static void distinct(String what, List<String> names) {
    Set<String> seen = new HashSet<>();
    for (String name : names) {
      if (!seen.add(name)) {
        throw new IllegalArgumentException("the %s \"%s\" occurs twice".formatted(what, name));
      }
    }
  }

  static void shape(List<Integer> sizes) {
    double values = sizes.stream().mapToDouble(size -> size).reduce(1, (a, b) -> a * b);
    if (sizes.isEmpty() || sizes.stream().anyMatch(size -> size < 1) || values > ArrayLength.MOST) {
      throw new IllegalArgumentException(
          "shape: expected positive dimensions that fit in an array, got " + sizes);
    }
  }
}

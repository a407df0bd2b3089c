package dev.garrison.benchmarks;

import dev.garrison.core.text.Escape;

/**
 * How long one rule took.
 *
 * @param name of the rule, or {@code name (pre)} for a pre-aggregator
 * @param n workers
 * @param f declared Byzantine ones
 * @param d parameters
 * @param median of all calls, in milliseconds
 * @param least of all calls, in milliseconds
 * @param greatest of all calls, in milliseconds
 * @param floor milliseconds to read the rows once
 */
record Timing(
    String name, int n, int f, int d, double median, double least, double greatest, double floor) {
  String csv() {
    return "%s,%d,%d,%d,%s,%s,%s,%s"
        .formatted(Escape.csv(name), n, f, d, median, least, greatest, floor);
  }
}

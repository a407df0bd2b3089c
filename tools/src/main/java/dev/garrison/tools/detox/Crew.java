package dev.garrison.tools.detox;

import dev.garrison.core.UserException;

/**
 * The workers, and how they share the examples of a step.
 *
 * @param workers their number P
 * @param groupSize workers that compute the same batch; 1 if each has its own
 */
record Crew(int workers, int groupSize) {
  /**
   * Refuses groups of different sizes.
   *
   * @throws UserException naming the numbers of processes that work
   */
  Crew {
    int groups = workers / groupSize;
    if (workers % groupSize != 0) {
      throw UserException.option(
          "group-size",
          groupSize,
          "%d workers are not whole groups; give %s"
              .formatted(
                  workers,
                  either("-n ", groups * groupSize + 1, (groups + 1) * groupSize + 1, groups > 0)));
    }
  }

  /**
   * The examples that a worker gets at each step.
   *
   * @param all examples of a step, each counted once
   * @throws UserException naming the nearest numbers that can be shared equally
   */
  int batchSize(int all) {
    int batches = workers / groupSize;
    int each = all / batches;
    if (all % batches != 0) {
      throw UserException.option(
          "batch-size",
          all,
          "%d %s cannot share it equally; give %s, or --batch-of worker"
              .formatted(
                  batches,
                  groupSize > 1 ? "groups" : "workers",
                  either("", each * batches, (each + 1) * batches, each > 0)));
    }
    return each;
  }

  private static String either(String before, int lower, int upper, boolean both) {
    return both ? before + lower + " or " + before + upper : before + upper;
  }
}

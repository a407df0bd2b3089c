package dev.garrison.aggregators;

import java.util.SortedSet;

/**
 * Makes the compiler emit {@link TrustedWorkers#ids} with this return type too. Compiled plugins
 * link to either one.
 */
interface SortedIds {
  SortedSet<Integer> ids();
}

package dev.garrison.aggregators.redundancy;

import dev.garrison.aggregators.Indices;

/** What colluding workers can do to a vote at worst. Any thread. */
public interface WorstCase {
  /**
   * The greatest number of batches of which q colluding workers compute the majority of copies.
   * Never too small; where finding the exact number would take too long, it may be too great.
   *
   * @param colluding q, from 0 to the number of workers
   */
  int owned(int colluding);

  /** Workers that own the most batches together, as far as that is known; increasing ids. */
  Indices placement(int colluding);
}

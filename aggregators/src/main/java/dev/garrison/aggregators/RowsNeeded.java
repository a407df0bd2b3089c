package dev.garrison.aggregators;

/** How many rows the whole defence needs. Not to be called from a plugin's constructor. */
@FunctionalInterface
public interface RowsNeeded {
  /** The minimum number of rows at the declared f. */
  int minimum();
}

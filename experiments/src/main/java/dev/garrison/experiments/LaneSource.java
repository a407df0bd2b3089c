package dev.garrison.experiments;

/**
 * Makes the compiler emit {@link Replica#lane} with this return type too. Compiled programs link to
 * either one.
 */
interface LaneSource {
  @SuppressWarnings("deprecation")
  Lane lane(int batchSize);
}

package dev.garrison.aggregators;

/** A part of a defence that treats a longer row as if it had been scaled down to a norm. */
interface NormLimit {
  /**
   * Returns that norm for a step. Scaling the longer rows down to it does not change it.
   *
   * @throws NotEnoughProposalsException if the part would skip the step
   */
  double normLimit(Proposals proposals);
}

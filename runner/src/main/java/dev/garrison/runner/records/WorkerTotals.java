package dev.garrison.runner.records;

import dev.garrison.results.records.StepMetrics;

/**
 * The totals of one worker's proposals in a run, in steps; see {@link StepMetrics} for the terms.
 *
 * @param worker the worker's id
 * @param onTime steps for which its proposal arrived in time
 * @param late steps before which a proposal of an earlier step arrived from it
 * @param missing steps that ended before its proposal arrived
 * @param malformed steps before which a message arrived from it that violates the protocol
 * @param excluded steps at which the rule ignored its proposal entirely
 * @param datagrams number of datagrams that its proposals consisted of since the run was started or
 *     resumed; 0 if it does not use datagrams
 * @param datagramsLost number of these that had not arrived when their step ended
 */
public record WorkerTotals(
    int worker,
    long onTime,
    long late,
    long missing,
    long malformed,
    long excluded,
    long datagrams,
    long datagramsLost) {
  /** Whether all its proposals arrived on time, well-formed and complete. */
  public boolean isPerfect() {
    return late == 0 && missing == 0 && malformed == 0 && datagramsLost == 0;
  }
}

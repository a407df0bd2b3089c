package dev.garrison.runner.trainers;

/**
 * The duration of each phase of one step, in nanoseconds.
 *
 * @param compute waiting for the workers' proposals, which on a cluster includes moving them
 * @param attack forging by a colluding adversary; 0 if there is none
 * @param aggregate pre-aggregators and the rule
 * @param apply the optimizer
 * @param waiting a peer's sending to its neighbours and waiting for them
 * @param total from the end of the previous step to the end of this one, so that it includes any
 *     work between the two
 */
public record PhaseTimes(
    long compute, long attack, long aggregate, long apply, long waiting, long total) {
  /** Nanoseconds as milliseconds. */
  public static double ms(long nanos) {
    return nanos / 1e6;
  }

  @Override
  public String toString() {
    String waited = waiting == 0 ? "" : "waiting %.3f ms, ".formatted(ms(waiting));
    return "compute %.3f ms, attack %.3f ms, aggregate %.3f ms, apply %.3f ms, %stotal %.3f ms"
        .formatted(ms(compute), ms(attack), ms(aggregate), ms(apply), waited, ms(total));
  }
}

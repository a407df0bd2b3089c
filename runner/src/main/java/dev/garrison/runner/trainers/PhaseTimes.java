package dev.garrison.runner.trainers;

/**
 * The duration of each phase of one step, in nanoseconds.
 *
 * @param compute waiting for the workers' proposals, which on a cluster includes moving them
 * @param attack forging by a colluding adversary; 0 if there is none
 * @param aggregate pre-aggregators and the rule
 * @param apply the optimizer
 * @param total from the end of the previous step to the end of this one, so that it includes any
 *     work between the two
 */
public record PhaseTimes(long compute, long attack, long aggregate, long apply, long total) {
  /** Nanoseconds as milliseconds. */
  public static double ms(long nanos) {
    return nanos / 1e6;
  }

  @Override
  public String toString() {
    return "compute %.3f ms, attack %.3f ms, aggregate %.3f ms, apply %.3f ms, total %.3f ms"
        .formatted(ms(compute), ms(attack), ms(aggregate), ms(apply), ms(total));
  }
}

package dev.garrison.runner.config;

import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.runner.options.Flags;
import java.util.OptionalInt;

/**
 * How an asynchronous server takes proposals: as they come, from workers that go on at their own
 * pace.
 *
 * @param buffer number B of proposals from different workers that make a step
 * @param maxStaleness most steps since the parameters that a proposal was computed at; empty for
 *     any
 * @param power a in the weight (1 + staleness)^−a of a proposal
 * @param paces how long workers take, in one process
 */
public record Arrivals(int buffer, OptionalInt maxStaleness, double power, Paces paces) {
  /** The trainer that takes them so. */
  public static final String TRAINER = "asynchronous";

  /**
   * @param cluster whether the workers are in other processes
   */
  static Arrivals read(OptionValues options, WorkerRoles population, boolean cluster) {
    int workers = population.workers();
    int least = 2 * population.declared() + 1;
    // On a cluster, Byzantine workers may say nothing
    int most = cluster ? workers - population.declared() : workers;
    if (least > most) {
      throw Flags.NB_WORKERS.refusal(
          workers,
          "an asynchronous server needs %d or more for f=%d; take more, or a smaller f"
              .formatted((cluster ? 3 : 2) * population.declared() + 1, population.declared()));
    }
    int usual = Math.min(Math.max(least, (workers + 1) / 2), most);
    int buffer = Flags.BUFFER.find(options).orElse(usual);
    if (buffer < least || buffer > most) {
      throw Flags.BUFFER.expected(
          "%d to %d for n=%d and f=%d".formatted(least, most, workers, population.declared()),
          buffer);
    }
    if (buffer <= population.byzantine().size()) {
      throw Flags.BUFFER.refusal(
          buffer,
          "the %d --nb-real-byz-workers would fill it alone; take a greater one"
              .formatted(population.byzantine().size()));
    }
    return new Arrivals(
        buffer,
        Flags.MAX_STALENESS.find(options).map(OptionalInt::of).orElse(OptionalInt.empty()),
        Flags.STALENESS_POWER.get(options),
        paces(options, workers));
  }

  private static Paces paces(OptionValues options, int workers) {
    try {
      return Paces.read(Flags.PACE.find(options).orElse(""), workers);
    } catch (UserException e) {
      throw new UserException("--" + e.getMessage(), e);
    }
  }

  /**
   * These as a run's pool applies them. It weighs rows only for a plain mean: other rules see them
   * as they were sent, and their aggregate is weighed.
   */
  public Arrivals beforeTheRule(RunConfig config) {
    boolean mean =
        config.preAggregators().isEmpty()
            && config
                .aggregator()
                .name()
                .matches("average(-nan)?|dev\\.garrison\\.aggregators\\.Average(Nan)?");
    return mean ? this : new Arrivals(buffer, maxStaleness, 0, paces);
  }

  /** Whether a proposal counts at all. */
  public boolean counts(long staleness) {
    return maxStaleness.isEmpty() || staleness <= maxStaleness.getAsInt();
  }

  /** The weight of a proposal; 0 if it does not count. */
  public double weight(long staleness) {
    return !counts(staleness) ? 0 : power == 0 ? 1 : StrictMath.pow(1.0 + staleness, -power);
  }
}

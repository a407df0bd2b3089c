package dev.garrison.runner.recommendation;

import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.data.sources.SourceAudit;
import dev.garrison.experiments.partitions.BySource;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.trials.Comparison;
import dev.garrison.runner.trials.SourceTrials;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Lets a trial decide whether sources' classes are balanced. Unlike mixes of classes hinder a rule,
 * but balancing erases what the sources' base rates say about the inputs.
 */
final class SourceBalance {
  private static final double MIN_LEAD = 1;

  private SourceBalance() {}

  /**
   * Returns the choices, unless they balance the classes of sources without a gain on held-out
   * rows.
   *
   * @param choose makes all choices for a run
   */
  static Choices settle(Choices run, UnaryOperator<Choices> choose) {
    if (!run.chosen().has(Flags.CLASS_WEIGHTS.name())
        || !SourceAudit.appliesTo(run.experiment().train())) {
      return run;
    }
    RunConfig unbalanced = with(run, OptionValues.none().with(Flags.CLASS_WEIGHTS.name(), "none"));
    return better(
        choose.apply(new Choices(run.registry, unbalanced, run.kind, run::experiment)), run);
  }

  private static RunConfig with(Choices run, OptionValues options) {
    return new Recommendation(options, List.of(), List.of()).applyTo(run.config);
  }

  private static Choices better(Choices plain, Choices balanced) {
    if (!isTriable(plain)) {
      plain.notes.add(
          "the sources' classes are not balanced, since this run can make no trial of that; --class-weights balanced-training may help if their mixes differ");
      return plain;
    }
    try {
      Comparison result =
          new SourceTrials(plain.registry, plain.experiment())
              .compare(with(balanced, plain.chosen()), with(balanced, balanced.chosen()));
      Choices winner = result.otherLeadsBy(MIN_LEAD) ? balanced : plain;
      winner.notes.add(
          "the sources' classes are %s: %s"
              .formatted(
                  winner == plain ? "not balanced" : "balanced",
                  result.describe("without balancing", "with it")));
      return winner;
    } catch (UserException | DivergedException e) {
      plain.notes.add("the sources' classes are not balanced: " + e.getMessage());
      return plain;
    }
  }

  /** An ensemble's certificate allows no shared choice, and a named defence stays as it is. */
  private static boolean isTriable(Choices run) {
    OptionValues given = run.given;
    String partition = run.config.experiment().args().getOrDefault(Flags.PARTITION.name(), "");
    return run.mayReadData()
        && BySource.findIn(partition).isPresent()
        && !Flags.anyGiven(
            given, Flags.PRE_AGGREGATORS, Flags.AGGREGATOR, Flags.PRIVACY, HostFlags.INIT_FROM);
  }
}

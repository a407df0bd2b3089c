package dev.garrison.runner.shortform;

import com.google.common.primitives.Doubles;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.defence.DefenceSpec;
import dev.garrison.runner.options.Abilities;
import dev.garrison.runner.options.Feature;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.recommendation.Recommendation;
import dev.garrison.runner.recommendation.RunKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Adds the recommended defence to the task of a short form. */
final class ShortFormDefence {
  private ShortFormDefence() {}

  /**
   * Returns the recommendation, or empty if the run needs none or makes its own. An ensemble does
   * so, and so does a submitted run, since only its node knows the cluster and the stored run.
   *
   * @param given the user's options
   * @param words those options together with the task's
   */
  static Optional<Recommendation> of(
      PluginRegistry registry, OptionValues given, List<String> words) {
    if (!Abilities.ofTrainer(given).allows(Feature.SERVER_RULE)
        || Flags.AGGREGATOR.isGiven(given)
        || HostFlags.CLIENT.isGiven(given)) {
      return Optional.empty();
    }
    // The completed command line is read again, and its warnings are printed then
    return Request.read(warning -> {}, words.toArray(String[]::new)).action()
            instanceof Request.Run run
        ? Optional.of(Recommendation.of(registry, run.config(), kind(given)))
        : Optional.empty();
  }

  /**
   * Names the recommended rule where {@code --f} alone would be refused: under a user's trainer
   * that declares no features, with arguments for the rule, and in a submitted run with redundant
   * batches.
   */
  static OptionValues withRequiredRule(OptionValues task) {
    boolean submitted = HostFlags.CLIENT.isGiven(task);
    boolean refused =
        !DefenceSpec.isLeftOpen(task.with(Flags.NB_DECL_BYZ_WORKERS.name(), 1))
            || (submitted && Flags.ASSIGNMENT.unusual(task).isPresent());
    if (!refused
        || Flags.AGGREGATOR.isGiven(task)
        || !Abilities.ofTrainer(task).allows(Feature.SERVER_RULE)) {
      return task;
    }
    // The recommendation still adds the pre-aggregators, except on a node, which sees a named rule
    OptionValues chain = DefenceSpec.RECOMMENDED_CHAIN.options();
    return (submitted ? chain : chain.without(Flags.names(Flags.PRE_AGGREGATORS))).with(task);
  }

  /** Returns the task with the recommended options, which may replace its learning rate. */
  static OptionValues add(Recommendation recommended, OptionValues task) {
    return recommended.addTo(
        recommended.chosen().has(Flags.LEARNING_RATE.name())
            ? task.without(Set.of(Flags.LEARNING_RATE.alias().orElseThrow()))
            : task);
  }

  private static RunKind kind(OptionValues given) {
    boolean ownSchedule =
        given.has(Flags.LEARNING_RATE.argsName())
            || given
                .text(Flags.LEARNING_RATE.name())
                .filter(text -> Doubles.tryParse(text) == null)
                .isPresent();
    return !ownSchedule && Flags.hasLength(given)
        ? RunKind.SHORT_FORM_OF_GIVEN_LENGTH
        : RunKind.SHORT_FORM;
  }
}

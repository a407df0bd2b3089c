package dev.garrison.compare.redteam;

import dev.garrison.core.OptionValues;
import dev.garrison.core.cli.Arguments;
import dev.garrison.runner.defence.DefenceSpec;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.RunOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A defence that meets the same attacks as a named rule, in a red team of its own. It does not get
 * the user's learning rate, which was meant for that rule.
 */
enum Rival {
  /** It keeps the user's other options, like the workers' momentum. */
  MEDIAN("median", "the median"),

  /** It keeps only the options that say what the workers' task and weights are. */
  RECOMMENDED("recommended", "the recommended defence"),

  /** The user's own rule, for a fair ranking if only its rivals had their rates chosen. */
  TUNED("tuned", "the rule at its tuned rate");

  /** The folder of the rivals' folders, within the report's. */
  static final String FOLDER = "redteam-rivals";

  /** Its name in tables, and that of its folder. */
  final String label;

  /** Its name in sentences. */
  final String title;

  Rival(String label, String title) {
    this.label = label;
    this.title = title;
  }

  /** Returns the rivals of a command. One that names no rule, or no attack, has none. */
  static List<Rival> of(OptionValues typed, Plan plan) {
    if (!Flags.AGGREGATOR.isGiven(typed) || plan.attacks().equals(List.of(RedTeamRequest.NONE))) {
      return List.of();
    }
    boolean isMedian =
        typed.all(Flags.AGGREGATOR.name()).equals(List.of(MEDIAN.label))
            && !Flags.PRE_AGGREGATORS.isGiven(typed);
    return isMedian ? List.of(RECOMMENDED) : List.of(MEDIAN, RECOMMENDED);
  }

  /** Returns the user's command line with this defence in place of the rule. */
  String[] words(Arguments typed, Path reportDir) {
    OptionValues options =
        typed
            .without(Flags.names(this::replaces))
            .with(RedTeamOptions.REPORT_DIR.name(), reportDir.resolve(FOLDER).resolve(label));
    if (this == MEDIAN) {
      options = options.with(Flags.AGGREGATOR.name(), label);
    } else if (this == RECOMMENDED && !Flags.NB_DECL_BYZ_WORKERS.isGiven(typed)) {
      // Only a declared f asks for the recommendation
      options =
          options.with(
              Flags.NB_DECL_BYZ_WORKERS.name(), typed.all(Flags.NB_REAL_BYZ_WORKERS.name()));
    }
    List<String> words = new ArrayList<>(typed.operands());
    words.addAll(options.words());
    return words.toArray(String[]::new);
  }

  private boolean replaces(RunOption<?> option) {
    if (this == TUNED) {
      return option.equals(Flags.LEARNING_RATE);
    }
    if (option.equals(Flags.TRUSTED_EXAMPLES)) {
      return true;
    }
    if (this == MEDIAN) {
      return List.of(Flags.PRE_AGGREGATORS, Flags.AGGREGATOR, Flags.LEARNING_RATE).contains(option);
    }
    return DefenceSpec.OPTIONS.contains(option)
        && !List.of(Flags.WEIGHTS, Flags.LOCAL_LEARNING_RATE).contains(option);
  }
}

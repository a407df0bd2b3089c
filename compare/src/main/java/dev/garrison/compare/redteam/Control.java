package dev.garrison.compare.redteam;

import com.google.gson.JsonObject;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.ClippedAverage;
import dev.garrison.aggregators.Clipping;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.PluginTree;
import dev.garrison.runner.recommendation.ServerClipping;
import java.util.Optional;

/** A simple rule that runs in place of the defence, to show what the defence adds. */
enum Control {
  /** Restrains no attacker. */
  PLAIN("average", "plain average"),

  /**
   * The average behind the clipping with which the defence begins. Unlike the stage {@code
   * clipping}, this rule drops a row that is not finite.
   */
  CLIPPED("clipped-average", "clipped average");

  private static final String THRESHOLD = "threshold";

  /** The name of its rule, which labels its rows in tables. */
  final String ruleName;

  /** Its name in sentences. */
  final String title;

  Control(String ruleName, String title) {
    this.ruleName = ruleName;
    this.title = title;
  }

  boolean appliesTo(Plan plan) {
    return this == PLAIN
        || (threshold(plan).isPresent()
            && plan.registry().describe(Aggregator.KIND, ruleName).type() == ClippedAverage.class);
  }

  /** Returns its value for {@code --aggregator}, in a plan that it applies to. */
  String rule(Plan plan) {
    return this == PLAIN
        ? ruleName
        : PluginSpec.of(ruleName).set(THRESHOLD, threshold(plan).orElseThrow()).toString();
  }

  /** Returns the options of a run with this control in place of the defence. */
  OptionValues options(Plan plan, TrialKey key) {
    OptionValues defended = plan.options(key);
    // The recommended rate needs bounded steps, so the plain average has honest workers clip
    OptionValues workerClip =
        ServerClipping.stageOf(defended)
            .filter(stage -> this == PLAIN)
            .map(ServerClipping::atWorkers)
            .orElse(OptionValues.none());
    return defended
        .with(workerClip)
        .without(Flags.names(Flags.AGGREGATOR, Flags.PRE_AGGREGATORS))
        .with(Flags.AGGREGATOR.name(), rule(plan));
  }

  /** Returns the threshold of the defence's first stage, if that is the bundled clipping. */
  private static Optional<String> threshold(Plan plan) {
    PluginTree plugins = new PluginTree(plan.registry());
    return plan.rehearsal().preAggregators().stream()
        .findFirst()
        .filter(stage -> plan.registry().isOneOf(stage, Clipping.class))
        .map(stage -> (JsonObject) plugins.toJson(Flags.PRE_AGGREGATORS.name(), stage))
        .map(stage -> stage.getAsJsonObject("args").get(THRESHOLD).getAsString());
  }
}

package dev.garrison.compare.leaderboard;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dev.garrison.aggregators.TrustedGradient;
import dev.garrison.aggregators.TrustedWorkers;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.runner.trainers.parts.RunRules;
import java.util.List;

/**
 * A defence that enters the leaderboard.
 *
 * @param name its pre-aggregators and its rule, with spaces between them
 * @param trust what it needs beyond the proposals; empty if nothing
 * @param options those that give a run this defence
 */
record Entry(String name, String trust, OptionValues options) {
  /** The row for what {@code --f} alone gives, with no further option. */
  static final String F_ALONE = "chosen by --f";

  static final String SHAM = "no-twins clipped-average";

  /** The controls: no defence, clipping alone, and a sham that must tie with clipping. */
  static final ImmutableList<String> CONTROLS =
      ImmutableList.of("average", "clipped-average", SHAM);

  /**
   * The rows: the default, the controls, usual chains, and nearly all rules. {@code smea} is left
   * out, since it would try up to 19,448 subsets in each step.
   */
  static final ImmutableList<String> CURRENT =
      ImmutableList.<String>builder()
          .add(F_ALONE, SHAM, "clipping,threshold:0.2 caf")
          .add("average", "clipped-average,threshold:0.2", "clipping,threshold:0.2 winsorize caf")
          .add("winsorize caf", "clipping,threshold:0.2 trimmed-mean")
          .add("nnm trimmed-mean", "nnm median", "nnm geometric-median", "arc nnm trimmed-mean")
          .add("bucketing rfa")
          .add(
              "aksel",
              "anchored",
              "average-nan",
              "bulyan",
              "caf",
              "centered-clipping,tau:auto",
              "cge")
          .add("clipped-average", "clustering", "condense", "dnc", "flame", "fldetector")
          .add("fltrust", "foolsgold", "gas", "geometric-median", "in-parts,rule:median", "krum")
          .add("lasa", "majority-vote", "mean-around-median", "median", "median-of-means")
          .add("minimum-diameter-averaging", "monna", "multi-krum", "phocas", "rfa")
          // This threshold has to exceed the number of liars in every setting
          .add("robust-learning-rate,theta:8", "scc,tau:auto", "signguard")
          .add("trimmed-mean", "zeno", "clipping,threshold:0.2 tempered")
          .build();

  static List<Entry> bundled(List<String> names, PluginRegistry registry) {
    return names.stream().map(name -> bundled(name, registry)).toList();
  }

  /** Returns the entry of a shipped row. */
  static Entry bundled(String name, PluginRegistry registry) {
    OptionValues none = OptionValues.none();
    return switch (name) {
      case F_ALONE -> new Entry(name, "", none);
      case SHAM -> new Entry(name, "", none.with("aggregator", NoTwins.class.getName()));
      default -> of(PluginSpec.splitChain(name), registry, none);
    };
  }

  /**
   * Returns the entry of a chain.
   *
   * @param plugins the option {@code --plugins}, if the chain needs it
   */
  static Entry of(List<String> chain, PluginRegistry registry, OptionValues plugins) {
    PluginSpec rule = PluginSpec.parse(Iterables.getLast(chain));
    OptionValues options = plugins.with("aggregator", rule);
    if (chain.size() > 1) {
      options = options.with("pre-aggregators", chain.subList(0, chain.size() - 1));
    }
    String name = String.join(" ", chain).replace("python,function:", "");
    if (RunRules.asks(registry, rule, TrustedWorkers.class)) {
      return new Entry(name, "a trusted worker", options.with("trusted-workers", 0));
    }
    boolean needsData = RunRules.asks(registry, rule, TrustedGradient.class);
    return new Entry(name, needsData ? "trusted data" : "", options);
  }

  boolean isDefault() {
    return !options.has("aggregator");
  }

  /** Returns the same defence with further options. */
  Entry with(OptionValues further) {
    return new Entry(name, trust, options.with(further));
  }

  /** Returns a name in a form that every file system takes. */
  static String fileName(String name) {
    return name.replaceAll("[^\\w.-]+", "_");
  }
}

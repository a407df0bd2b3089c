package dev.garrison.compare.advise;

import com.google.common.collect.Iterables;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.runner.defence.DefenceSpec;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.recommendation.ServerClipping;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A defence in the race.
 *
 * @param recommended whether it is the whole recommendation, under that name
 */
record Candidate(DefenceSpec spec, boolean recommended) {
  static final String RECOMMENDED = "recommended";

  /** No defence at all. */
  static final Candidate AVERAGE = parse("average");

  /**
   * Defences of different families that do well in the study {@code defences}. Those that only clip
   * drop no honest worker, and weights serve workers of unequal sizes.
   */
  static List<Candidate> shortList(int f, Set<String> prefixes) {
    return Stream.of(
            "soft winsorize caf",
            "balanced-training winsorize caf",
            "offset winsorize caf",
            "winsorize caf",
            "balanced-training caf",
            "balanced-training trimmed-mean",
            "caf",
            "nnm trimmed-mean",
            "trimmed-mean",
            "aksel",
            "multi-krum",
            "median",
            "signguard",
            "robust-learning-rate,base:median,theta:" + (f + 1),
            "clipped-average",
            "weighted clipped-average",
            "weighted trimmed-mean")
        .filter(name ->
            PluginSpec.splitChain(name).stream()
                .filter(DefenceSpec::isPrefix)
                .allMatch(prefixes::contains))
        .map(Candidate::parse)
        .toList();
  }

  static Candidate parse(String text) {
    return new Candidate(DefenceSpec.parse(text), false);
  }

  /** Reads a user's defence. A plugin of the user's keeps its name, even if that is our prefix. */
  static Candidate parse(String text, PluginRegistry registry) {
    if (text.isBlank()) {
      throw UserException.expected("defences", "a rule, like median or 'nnm median'", text);
    }
    String last = Iterables.getLast(PluginSpec.splitChain(text));
    if ((DefenceSpec.isPrefix(last) || registry.knows(PreAggregator.KIND, last))
        && !registry.knows(Aggregator.KIND, last)) {
      throw UserException.option(
          "defences",
          "\"%s\" needs a rule after it; put each defence in quotes, like '%s median'"
              .formatted(last, last));
    }
    return new Candidate(
        DefenceSpec.parse(text, word -> registry.knows(PreAggregator.KIND, word)), false);
  }

  /** Whether workers count by their numbers of examples. */
  boolean weighted() {
    return Flags.WEIGHTS.isGiven(spec.options());
  }

  /** The options of {@code garrison train}, without the weights. */
  OptionValues options() {
    return spec.options().without(Flags.names(Flags.WEIGHTS));
  }

  /**
   * The same with clipping: at the server for the recommended chain, and otherwise at the workers.
   */
  OptionValues clippedBy(String stage) {
    String before = Flags.PRE_AGGREGATORS.name();
    return spec.toString().endsWith(DefenceSpec.RECOMMENDED_CHAIN.toString())
        ? options()
            .with(before, Stream.concat(Stream.of(stage), options().all(before).stream()).toList())
        : options().with(ServerClipping.atWorkers(stage));
  }

  @Override
  public String toString() {
    return recommended ? RECOMMENDED : spec.toString();
  }
}

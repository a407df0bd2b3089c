package dev.garrison.tools.advise.internal;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.runner.options.internal.Flags;
import java.util.List;
import java.util.stream.Stream;

/**
 * A defence.
 *
 * @param chain the specs of its pre-aggregators, then that of its rule
 * @param weighted whether workers count by their numbers of examples
 */
record Candidate(List<String> chain, boolean weighted) {
  private static final String WEIGHTED = "weighted";

  /** No defence at all. */
  static final Candidate AVERAGE = parse("average");

  /**
   * Defences of different families that do well in the study {@code defences}. Those that only clip
   * drop no honest worker, and weights serve workers of unequal sizes.
   */
  static List<Candidate> shortList(int n, int f, boolean unequal) {
    return Stream.of(
            "caf",
            "nnm trimmed-mean",
            "trimmed-mean",
            "aksel",
            "multi-krum",
            "median",
            "signguard",
            "robust-learning-rate,base:median,theta:" + (f + 1),
            "clipped-average",
            "arc average",
            "weighted clipped-average",
            "weighted trimmed-mean")
        .map(Candidate::parse)
        // arc would run without an honest majority, and protect nothing
        .filter(one -> n > 2 * f || !one.chain.contains("arc"))
        .filter(one -> unequal || !one.weighted)
        .toList();
  }

  static Candidate parse(String text) {
    if (text.isBlank()) {
      throw UserException.expected("defences", "a rule, like median or 'nnm median'", text);
    }
    List<String> words = Splitter.on(' ').omitEmptyStrings().splitToList(text);
    boolean weighted = words.size() > 1 && words.get(0).equals(WEIGHTED);
    return new Candidate(words.subList(weighted ? 1 : 0, words.size()), weighted);
  }

  /** Reads a user's defence. A plugin of the user's keeps its name, even if that is our prefix. */
  static Candidate parse(String text, PluginRegistry registry) {
    Candidate read = parse(text);
    return read.weighted && registry.knows(PreAggregator.KIND, WEIGHTED)
        ? new Candidate(Stream.concat(Stream.of(WEIGHTED), read.chain.stream()).toList(), false)
        : read;
  }

  /** The options of {@code garrison train}, without the weights. */
  OptionValues options() {
    OptionValues before =
        chain.size() > 1
            ? OptionValues.none()
                .with(Flags.PRE_AGGREGATORS.name(), chain.subList(0, chain.size() - 1))
            : OptionValues.none();
    return before.with(Flags.AGGREGATOR.name(), Iterables.getLast(chain));
  }

  @Override
  public String toString() {
    return (weighted ? WEIGHTED + " " : "") + String.join(" ", chain);
  }
}

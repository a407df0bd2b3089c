package dev.garrison.tools.advise.internal;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.runner.options.internal.Flags;
import java.util.List;
import java.util.stream.Stream;

/**
 * A defence.
 *
 * @param chain the specs of its pre-aggregators, then that of its rule
 */
record Candidate(List<String> chain) {
  /** Defences of different families that do well in the study {@code defences}. */
  static List<Candidate> shortList(int f) {
    return Stream.of(
            "caf",
            "nnm trimmed-mean",
            "trimmed-mean",
            "aksel",
            "multi-krum",
            "median",
            "signguard",
            "robust-learning-rate,base:median,theta:" + (f + 1))
        .map(Candidate::parse)
        .toList();
  }

  static Candidate parse(String text) {
    if (text.isBlank()) {
      throw UserException.expected("defences", "a rule, like median or 'nnm median'", text);
    }
    return new Candidate(Splitter.on(' ').omitEmptyStrings().splitToList(text));
  }

  /** The options of {@code garrison train}. */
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
    return String.join(" ", chain);
  }
}

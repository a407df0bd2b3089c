package dev.garrison.tools.advise.internal;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.runner.options.internal.Flags;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A defence.
 *
 * @param chain the specs of its pre-aggregators, then that of its rule
 * @param weighted whether workers count by their numbers of examples
 * @param recipes what the workers do about unequal classes
 */
record Candidate(List<String> chain, boolean weighted, Set<Recipe> recipes) {
  private static final String WEIGHTED = "weighted";

  /** No defence at all. */
  static final Candidate AVERAGE = parse("average");

  /**
   * Defences of different families that do well in the study {@code defences}. Those that only clip
   * drop no honest worker, and weights serve workers of unequal sizes.
   */
  static List<Candidate> shortList(int f, boolean unequal, Set<Recipe> usable) {
    return Stream.of(
            "balanced winsorize caf",
            "balanced offset winsorize caf",
            "offset winsorize caf",
            "winsorize caf",
            "balanced caf",
            "balanced trimmed-mean",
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
        .map(Candidate::parse)
        .filter(one -> unequal || !one.weighted)
        .filter(one -> usable.containsAll(one.recipes))
        .toList();
  }

  static Candidate parse(String text) {
    return parse(text, word -> false);
  }

  /** Reads a user's defence. A plugin of the user's keeps its name, even if that is our prefix. */
  static Candidate parse(String text, PluginRegistry registry) {
    Candidate defence = parse(text, word -> registry.knows(PreAggregator.KIND, word));
    String last = Iterables.getLast(defence.chain);
    if ((isPrefix(last) || registry.knows(PreAggregator.KIND, last))
        && !registry.knows(Aggregator.KIND, last)) {
      throw UserException.option(
          "defences",
          "\"%s\" needs a rule after it; put each defence in quotes, like '%s median'"
              .formatted(last, last));
    }
    return defence;
  }

  private static Candidate parse(String text, Predicate<String> isPlugin) {
    if (text.isBlank()) {
      throw UserException.expected("defences", "a rule, like median or 'nnm median'", text);
    }
    List<String> words = Splitter.on(' ').omitEmptyStrings().splitToList(text);
    List<String> prefixes =
        words.stream()
            .limit(words.size() - 1L)
            .takeWhile(word -> isPrefix(word) && !isPlugin.test(word))
            .toList();
    return new Candidate(
        words.subList(prefixes.size(), words.size()),
        prefixes.contains(WEIGHTED),
        prefixes.stream()
            .flatMap(word -> Recipe.named(word).stream())
            .collect(Sets.toImmutableEnumSet()));
  }

  private static boolean isPrefix(String word) {
    return word.equals(WEIGHTED) || Recipe.named(word).isPresent();
  }

  /** The options of {@code garrison train}, without the weights. */
  OptionValues options() {
    OptionValues before =
        chain.size() > 1
            ? OptionValues.none()
                .with(Flags.PRE_AGGREGATORS.name(), chain.subList(0, chain.size() - 1))
            : OptionValues.none();
    for (Recipe recipe : recipes) {
      before = before.with(recipe.option.name(), recipe.values);
    }
    return before.with(Flags.AGGREGATOR.name(), Iterables.getLast(chain));
  }

  @Override
  public String toString() {
    return (weighted ? WEIGHTED + " " : "") + Joiner.on(" ").join(Iterables.concat(recipes, chain));
  }
}

package dev.garrison.runner.options;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.ImmutableMap;
import com.google.common.math.LongMath;
import com.google.common.primitives.Doubles;
import dev.garrison.cluster.update.Privacy;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Parsers;
import dev.garrison.experiments.privacy.PrivacyBounds;
import dev.garrison.experiments.privacy.PrivacyBudget;
import dev.garrison.experiments.privacy.SampledGaussian;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentMap;
import java.util.function.DoubleUnaryOperator;

/** The value of {@code --privacy}, with the length of its run. Immutable. */
public final class PrivacyRequest {
  private static final ImmutableMap<String, DoubleUnaryOperator> CHECKS =
      ImmutableMap.of(
          "rate",
          PrivacyBounds::rate,
          "noise",
          PrivacyBounds::noise,
          "epsilon",
          PrivacyBounds::epsilon,
          "clip",
          PrivacyBounds::clip,
          "delta",
          PrivacyBounds::delta);
  private static final String EXAMPLES =
      "like rate:0.05,noise:1.75,clip:1 or rate:0.05,epsilon:3,clip:1,delta:1e-5";

  /** A search can take a second, and the runs of a sweep mostly need the same few. */
  private static final ConcurrentMap<List<Number>, Double> SOLVED =
      CacheBuilder.newBuilder().maximumSize(1000).<List<Number>, Double>build().asMap();

  private final Map<String, Double> values = new HashMap<>(Map.of("clip", 1.0, "delta", 1e-5));
  private final long gradients;
  private final boolean namesRows;

  private PrivacyRequest(String text, long gradients) {
    this.gradients = gradients;
    Set<String> given = new HashSet<>();
    for (String part : Splitter.on(',').split(text)) {
      List<String> pair = Splitter.on(CharMatcher.anyOf(":=")).trimResults().splitToList(part);
      String key = pair.get(0);
      if (key.equals("unit")) {
        if (!pair.equals(List.of(key, PrivacyBudget.ROW))) {
          throw new UserException(
              "takes only unit:row; to protect persons, a site names their column in its --privacy-budget");
        }
        given.add(key);
        continue;
      }
      Double value = pair.size() == 2 ? Doubles.tryParse(pair.get(1)) : null;
      if (value == null) {
        throw new UserException("expected settings %s, got \"%s\"".formatted(EXAMPLES, text));
      } else if (!CHECKS.containsKey(key)) {
        throw new UserException(
            "unknown argument \"%s\"; arguments: %s"
                .formatted(key, String.join(", ", CHECKS.keySet()) + ", unit"));
      } else if (!given.add(key)) {
        throw new UserException(key + " is given twice; give it once");
      }
      values.put(key, CHECKS.get(key).applyAsDouble(value));
    }
    namesRows = given.contains("unit");
    if (!given.contains("rate") || !(hasNoise() || limit().isPresent())) {
      throw new UserException("needs a rate, and noise or epsilon, " + EXAMPLES);
    } else if (!hasNoise() && gradients <= 0) {
      throw new UserException(
          "epsilon needs the run's length in steps; give a positive --max-step or --until-step, or noise instead");
    }
  }

  /** Reads what {@link #toString} wrote. */
  public static PrivacyRequest stored(String text) {
    return new PrivacyRequest(text, 0);
  }

  static PrivacyRequest read(OptionValues options, String name) {
    long steps =
        Flags.MAX_EPOCH.isGiven(options)
            ? 0
            : Flags.UNTIL_STEP
                .find(options)
                .map(Long::valueOf)
                .or(() -> Flags.MAX_STEPS.find(options))
                .orElseGet(() -> Flags.MAX_STEP.get(options));
    long gradients = LongMath.saturatedMultiply(steps, Flags.LOCAL_STEPS.find(options).orElse(1));
    return Flags.PRIVACY.blamedFor(
        () -> new PrivacyRequest(Parsers.text(options, name), gradients));
  }

  /** The probability q with which each example is taken. */
  public double rate() {
    return values.get("rate");
  }

  /** The greatest norm of one example's gradient. */
  public double clip() {
    return values.get("clip");
  }

  /** The δ at which ε is stated. */
  public double delta() {
    return values.get("delta");
  }

  /** The ε that the run must not exceed, if one is given. */
  public Optional<Double> limit() {
    return Optional.ofNullable(values.get("epsilon"));
  }

  /** Whether the user has said that ε is meant for single rows. */
  public boolean namesRows() {
    return namesRows;
  }

  /** Whether σ is given. */
  public boolean hasNoise() {
    return values.containsKey("noise");
  }

  /** σ as given, or else the least that keeps the run within its limit, which takes a search. */
  public double noise() {
    return hasNoise()
        ? values.get("noise")
        : Flags.PRIVACY.blamedFor(() -> solve(limit().orElseThrow()));
  }

  private double solve(double epsilon) {
    return SOLVED.computeIfAbsent(
        List.of(rate(), gradients, epsilon, delta()),
        key -> SampledGaussian.noiseFor(rate(), gradients, epsilon, delta()));
  }

  List<PluginSpec> stages(int batchSize) {
    return new Privacy(rate(), noise(), values.get("clip"), batchSize).stages();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof PrivacyRequest that
        && values.equals(that.values)
        && gradients == that.gradients
        && namesRows == that.namesRows;
  }

  @Override
  public int hashCode() {
    return values.hashCode();
  }

  /** The settings in force, as a run's identity has them. */
  @Override
  public String toString() {
    return "rate:%s,noise:%s,clip:%s,delta:%s"
        .formatted(
            PrivacyBounds.text(rate()),
            PrivacyBounds.text(noise()),
            PrivacyBounds.text(values.get("clip")),
            PrivacyBounds.text(delta()));
  }

  /** The refusal of an option under which the accountant's ε would not hold. */
  public static UserException uncovered(RunOption<?> option, String why) {
    return option
        .refusal(why + ", so --privacy does not cover it; change it, or leave one of the two out")
        // Tells a sweep that the values do not go together, so that it skips the cell
        .because(new IllegalArgumentException(why));
  }
}

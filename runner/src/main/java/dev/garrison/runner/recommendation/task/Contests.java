package dev.garrison.runner.recommendation.task;

import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.runner.options.Flags;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares a linear model with small nets, once for each reading of a table. Not thread-safe. */
final class Contests {
  /** With more inputs and classes, no model is tried. */
  static final int MAX_WIDTH = 2000;

  /** The limit on the inputs times the classes, which only a table with text can reach. */
  static final int MAX_WEIGHTS = 2_000_000;

  /** The more complex of two classifiers must lead by this many right answers. */
  static final int MIN_ANSWERS = 5;

  /** A regression must lead by this much R². */
  private static final double MIN_GAIN = 0.005;

  /** Both must also lead by this many standard errors. */
  static final double CLEAR_LEAD = 1.5;

  /** With more inputs and classes, only one net is tried. */
  private static final int WIDE = 200;

  /** With fewer rows, a table with sources also tries a linear model with a stronger decay. */
  private static final long FEW_ROWS_PER_WEIGHT = 10;

  /** The factor on that decay, which suits noisy labels. */
  private static final double NOISY_DECAY = 30;

  /** The factor on that decay for a regression that its inputs give almost exactly. */
  private static final double EXACT_DECAY = 0.01;

  /** A table with items tries decays that differ by at most this factor, if so few cover them. */
  private static final double DECAY_RATIO = 6;

  private static final int MAX_DECAYS = 6;

  /** The best trial of each kind of model, and the one to take. */
  record Contest(DataSummary data, Trial linear, Optional<Trial> net, Trial winner) {}

  private record Reading(PluginSpec experiment, Schema schema) {}

  private final PluginRegistry registry;
  private final OptionValues given;
  private final TrialVote vote;
  private final Map<Reading, Contest> held = new HashMap<>();

  Contests(PluginRegistry registry, OptionValues given) {
    this.registry = registry;
    this.given = given;
    vote = new TrialVote(Flags.NB_DECL_BYZ_WORKERS.find(given));
  }

  static int width(DataSummary data) {
    return data.effectiveInputs() + data.classes();
  }

  static long weights(DataSummary data) {
    return (long) data.shape().features() * data.classes();
  }

  boolean arePossible(DataSummary data) {
    return width(data) <= MAX_WIDTH && weights(data) <= MAX_WEIGHTS && folds(data).isPossible();
  }

  Trials folds(DataSummary data) {
    return Trials.crossValidated(registry, Flags.WORKER_THREADS.get(given), data);
  }

  Contest of(DataSummary data) {
    Reading reading = new Reading(data.experiment(), data.schema());
    if (!held.containsKey(reading)) {
      held.put(reading, hold(data));
    }
    return held.get(reading);
  }

  private Contest hold(DataSummary data) {
    boolean balanced = data.classes() > 0 && Flags.CLASS_WEIGHTS.get(given).equals("balanced");
    List<Trial> trials =
        folds(data)
            .of(
                Stream.concat(linearRecipes(data), netRecipes(data))
                    .map(recipe -> recipe.withBalance(balanced))
                    .toList());
    Trial linear = best(trials, false).orElseThrow();
    // Periods differ in their level, so there even a good model may lose to the overall mean
    boolean comparable =
        !balanced && data.textColumns().isEmpty() && data.train().time(0).isEmpty();
    if (comparable && losesToConstant(vote.trimmed(linear))) {
      List<Recipe> stronger =
          Stream.of(NOISY_DECAY, NOISY_DECAY * NOISY_DECAY)
              .map(Recipe.linear(data)::withDecayTimes)
              .toList();
      linear =
          best(Stream.concat(Stream.of(linear), folds(data).of(stronger).stream()).toList(), false)
              .orElseThrow();
    }
    Optional<Trial> net = best(trials, true);
    boolean netWins = net.isPresent() && clearlyBeats(net.get(), linear);
    return new Contest(data, linear, net, netWins ? net.get() : linear);
  }

  /** Such a model has fitted noise. */
  private static boolean losesToConstant(Trial trial) {
    return trial.score() < (trial.classes() ? trial.baseline() : 0);
  }

  private Optional<Trial> best(List<Trial> trials, boolean net) {
    return trials.stream()
        .filter(trial -> trial.recipe().isNet() == net)
        .min(Comparator.comparingDouble(trial -> vote.trimmed(trial).error()));
  }

  private static Stream<Recipe> linearRecipes(DataSummary data) {
    Recipe usual = Recipe.linear(data);
    if (data.shape().isClassification() || !data.textColumns().isEmpty()) {
      return forNoisyLabels(data, usual);
    }
    // The usual decay takes the noise to be as large as the label's whole variance
    return Stream.concat(forNoisyLabels(data, usual), Stream.of(usual.withDecayTimes(EXACT_DECAY)));
  }

  private static Stream<Recipe> forNoisyLabels(DataSummary data, Recipe usual) {
    if (data.items() < data.examples()) {
      return decaysForItems(data).mapToObj(usual::withDecayTimes);
    } else if (!data.textColumns().isEmpty()) {
      // Topics and intents need far less decay than noisy labels, such as moods
      return Stream.of(0.4, 4.0, 20.0).limit(data.hasWideText() ? 2 : 3).map(usual::withDecayTimes);
    }
    boolean fewRows =
        data.examples()
            < FEW_ROWS_PER_WEIGHT * data.shape().features() * Math.max(1, data.classes() - 1);
    return data.hasSources() && fewRows
        ? Stream.of(usual, usual.withDecayTimes(NOISY_DECAY))
        : Stream.of(usual);
  }

  /**
   * Returns factors for the usual decay, evenly spaced from the weakest for rows to the strongest
   * for items. An item's rows may be as good as one row, or as independent ones.
   */
  private static DoubleStream decaysForItems(DataSummary data) {
    double weakest = (data.textColumns().isEmpty() ? 1 : 0.4) * data.distinct() / data.examples();
    double strongest = (data.hasWideText() ? 4.0 : 20.0) * data.distinct() / data.items();
    double range = StrictMath.log(strongest / weakest);
    int steps = Math.min(MAX_DECAYS - 1, (int) Math.ceil(range / StrictMath.log(DECAY_RATIO)));
    return IntStream.rangeClosed(0, steps)
        .mapToDouble(step -> weakest * StrictMath.exp(range * step / steps));
  }

  /** A net on hashed words is slow, so it is tried only if the other columns need one. */
  private Stream<Recipe> netRecipes(DataSummary data) {
    if (!data.textColumns().isEmpty()) {
      return data.withoutText(data.textColumns()).stream()
          .map(rest -> of(rest).winner().recipe())
          .filter(Recipe::isNet);
    }
    return Stream.of(
            Recipe.net(data, 1, 0.05), Recipe.net(data, 1, 0.01), Recipe.net(data, 10, 0.06))
        .limit(width(data) > WIDE ? 1 : 3);
  }

  /** Compares two trials on the same rows, without the sources that favour either the most. */
  boolean clearlyBeats(Trial complex, Trial simple) {
    int[] rows = decidingRows(complex, simple);
    return rows.length > 1 && leads(complex.only(rows), simple.only(rows));
  }

  /** Returns the validation rows on which two trials are compared. */
  int[] decidingRows(Trial complex, Trial simple) {
    return vote.rows(simple, row -> simple.error(row) - complex.error(row));
  }

  private static boolean leads(Trial complex, Trial simple) {
    // On noise, a net that has shrunk to a constant beats the linear model
    double gain =
        complex.score() - Math.max(simple.score(), simple.classes() ? simple.baseline() : 0);
    boolean matters =
        simple.classes() ? Math.round(gain * complex.rows()) >= MIN_ANSWERS : gain > MIN_GAIN;
    return matters && complex.answers().leads(simple.answers(), CLEAR_LEAD);
  }
}

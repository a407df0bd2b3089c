package dev.garrison.runner.recommendation.task;

import com.google.errorprone.annotations.FormatMethod;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.results.scores.Counts;
import dev.garrison.runner.options.Abilities;
import dev.garrison.runner.options.Feature;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.RunOption;
import dev.garrison.runner.recommendation.task.Contests.Contest;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Lets cross-validation choose a table's task, model and class weights. The simpler choice stands
 * unless another is clearly better. After a change here, run benchmarks/peers/short_form.py.
 */
final class ModelSearch {
  /** A rare class has less than this part of an equal share. */
  private static final double RARE = 0.2;

  /**
   * The accuracy that finding a rare class may cost, and the balanced accuracy that it must gain.
   */
  private static final double MOST_COST = 0.005;

  private static final double LEAST_BALANCED_GAIN = 0.02;

  /** A count stays classes if they avoid this share of a regression's mistakes. */
  private static final double CLASSES_LEAD = 0.15;

  private static final double LEAST_R2 = 0.05;

  /** The data as they are to be read, and what to train on them. */
  record Choice(DataSummary data, Recipe recipe) {}

  private final PluginRegistry registry;
  private final OptionValues given;
  private final TrialVote vote;
  private final Contests contests;
  private final Consumer<String> notes;

  ModelSearch(
      PluginRegistry registry, OptionValues given, Contests contests, Consumer<String> notes) {
    this.registry = registry;
    this.given = given;
    this.notes = notes;
    this.contests = contests;
    vote = new TrialVote(Flags.NB_DECL_BYZ_WORKERS.find(given));
  }

  /** Empty if the data or the user's options leave nothing to try. */
  Optional<Choice> choose(DataSummary read) {
    if (read.findings().isEmpty()) {
      return Optional.empty();
    }
    Optional<String> obstacle = obstacle(read);
    if (obstacle.isPresent() || !contests.folds(read).isPossible()) {
      notes.accept(
          "no trials, since "
              + obstacle.orElse("all training rows are in one group")
              + (Flags.MODEL.isGiven(given) || read.experiment().args().containsKey("model")
                  ? ""
                  : "; the model is a default one, and --model mlp gives a net"));
      return Optional.empty();
    }
    Contest contest = contests.of(read);
    DataSummary data = contest.data();
    Trial winner = vote.trimmed(contest.winner());
    Optional<Choice> count = asCount(data, winner);
    if (count.isPresent()) {
      return count;
    }
    tell(contest);
    return Optional.of(new Choice(data, forRareClass(data, winner)));
  }

  /**
   * Why there can be no trials. No privacy budget would cover them, and peers with their own tables
   * must choose alike. A learning rate is no reason: the trials have their own.
   */
  private Optional<String> obstacle(DataSummary data) {
    if (!data.canValidate()) {
      return Optional.of("there are too few rows");
    } else if (Contests.width(data) > Contests.MAX_WIDTH) {
      return Optional.of("there are over %d inputs and classes".formatted(Contests.MAX_WIDTH));
    } else if (Contests.weights(data) > Contests.MAX_WEIGHTS) {
      return Optional.of("a linear model has over %d weights".formatted(Contests.MAX_WEIGHTS));
    } else if (!Abilities.ofTrainer(given).allows(Feature.SERVER_RULE)) {
      return Optional.of("this trainer has no server's optimizer");
    }
    return Stream.concat(
            Stream.of("model", "objective")
                .filter(data.experiment().args()::containsKey)
                .map(key -> "the " + key),
            Stream.<RunOption<?>>of(
                    Flags.MODEL,
                    Flags.OPTIMIZER,
                    Flags.LOCAL_STEPS,
                    Flags.PRIVACY,
                    HostFlags.PEERS,
                    HostFlags.INIT_FROM)
                .filter(option -> option.isGiven(given))
                .map(option -> "--" + option.name()))
        .findFirst()
        .map(name -> name + " is given");
  }

  private void tell(Contest contest) {
    if (contest.net().isEmpty()) {
      note(
          "a linear model: on %d validation rows, its %s is %.3f",
          contest.linear().rows(), contest.linear().metric(), contest.linear().score());
      return;
    }
    // The scores on all rows may point the other way
    int[] rows = contests.decidingRows(contest.net().get(), contest.linear());
    Trial linear = contest.linear().only(rows);
    note(
        "%s: on %d validation rows%s, the %s is %.3f for a linear model and %.3f for a net",
        contest.winner().recipe().isNet()
            ? "a small net"
            : "a linear model, since a net is not clearly better",
        rows.length,
        rows.length < contest.linear().rows()
            ? ", without the sources that favour either most"
            : "",
        linear.metric(),
        linear.score(),
        contest.net().get().only(rows).score());
  }

  /** Numbered classes, such as digits, are told far better by a classifier than by rounding. */
  private Optional<Choice> asCount(DataSummary data, Trial classifier) {
    Optional<List<Integer>> values = Counts.of(data.schema());
    if (values.isEmpty()
        || classifier.score() > 1 - CLASSES_LEAD
        || Stream.of("task", "partition").anyMatch(data.experiment().args()::containsKey)
        || Flags.anyGiven(
            given,
            Flags.CLASS_WEIGHTS,
            Flags.PARTITION,
            Flags.LOGIT_OFFSET,
            Flags.ATTACK,
            Flags.LOCAL_ATTACK,
            Flags.MEASURE_ATTACK)) {
      return Optional.empty();
    }
    Optional<DataSummary> read = data.with(registry, "task", "regression");
    if (read.isEmpty()) {
      return Optional.empty();
    }
    DataSummary counts = read.get();
    Contest contest = contests.of(counts);
    Trial regression = vote.trimmed(contest.winner());
    Scaling units = ((Label.Value) counts.schema().label()).scaling();
    double rounded =
        regression.accuracy(scaled ->
            Collections.min(
                values.get(),
                Comparator.comparingDouble(value -> Math.abs(value - units.invert(scaled)))));
    boolean asGood =
        1 - classifier.score()
            >= (1 - CLASSES_LEAD) * (1 - Math.max(rounded, classifier.baseline()));
    if (asGood && regression.score() > LEAST_R2) {
      notes.accept(
          "a regression, since the label behaves like a count or a rating; to keep classes, with their accuracy and probabilities, add task:classification after the label");
      tell(contest);
      return Optional.of(new Choice(counts, regression.recipe()));
    }
    return Optional.empty();
  }

  private Recipe forRareClass(DataSummary data, Trial plain) {
    Recipe recipe = plain.recipe();
    if (data.classes() == 0
        || data.rarestShare() * data.classes() >= RARE
        || data.rarestShare() * data.examples() < Contests.MIN_ANSWERS
        || data.experiment().args().containsKey("partition")
        || Flags.anyGiven(
            given, Flags.CLASS_WEIGHTS, Flags.LOGIT_OFFSET, Flags.PARTITION, Flags.ASSIGNMENT)) {
      return recipe;
    }
    List<Trial> trials =
        contests
            .folds(data)
            .of(
                List.of(
                    recipe.withBalance(true),
                    recipe.loosened().withBalance(true),
                    recipe.loosened()))
            .stream()
            .map(vote::trimmed)
            .toList();
    Optional<Trial> better =
        trials.stream()
            .filter(one -> one.score() >= plain.score() - MOST_COST)
            .filter(one -> one.balancedAccuracy() >= plain.balancedAccuracy() + LEAST_BALANCED_GAIN)
            .max(Comparator.comparingDouble(Trial::balancedAccuracy));
    Trial shown = better.orElse(trials.get(0));
    note(
        "%s the balanced accuracy from %.3f to %.3f, and the accuracy from %.3f to %.3f",
        better.isEmpty()
            ? "no class weights: --class-weights balanced would take"
            : shown.recipe().balanced()
                ? "class weights for a rare class: they take"
                : "weaker penalties for a rare class: they take",
        plain.balancedAccuracy(),
        shown.balancedAccuracy(),
        plain.score(),
        shown.score());
    return better.orElse(plain).recipe();
  }

  @FormatMethod
  private void note(String format, Object... values) {
    notes.accept(String.format(Locale.ROOT, format, values));
  }
}

package dev.garrison.tools.site;

import dev.garrison.compare.output.TextTable;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.core.cli.Arguments;
import dev.garrison.experiments.Dataset;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import dev.garrison.sites.member.Estimate;
import dev.garrison.sites.member.HomeModels;
import dev.garrison.sites.member.ModelComparison;
import dev.garrison.sites.member.ModelComparison.Outcome;
import dev.garrison.sites.member.ModelOrigin;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleFunction;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** {@code garrison site report}. */
final class ReportAction {
  static final int FINE_TUNE_STEPS = 20;

  private static final Logger LOG = LogManager.getLogger();

  private final Arguments given;
  private final Path home;
  private final int fineTuneSteps;
  private final int aloneSteps;
  private final OptionalDouble rate;

  ReportAction(Arguments given) {
    this.given = given;
    home = SiteArguments.read(given, "home", "name the site's home", UserPath::parse);
    fineTuneSteps = given.integer("fine-tune-steps", FINE_TUNE_STEPS, 1);
    aloneSteps = given.integer("alone-steps", 1, 1);
    rate = given.has("lr") ? OptionalDouble.of(given.real("lr", 0)) : OptionalDouble.empty();
    for (String option : List.of("keep", "lr", "alone-steps", "fine-tune-steps")) {
      if (given.has("personal") && given.has(option)) {
        throw UserException.option(option, "--personal decides that; leave one out");
      }
    }
    if (rate.orElse(1) <= 0) {
      throw UserException.option("lr", "expected a positive number, got " + rate.getAsDouble());
    }
  }

  void report(StopSignal stop) throws IOException {
    Optional<PluginSpec> data =
        given.text("data").map(text -> OptionValues.spec("data", text, List.of()));
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, RunConfig.plugins(given));
        ModelComparison models =
            new ModelComparison(home, registry, data, given.has("trusted"), given.has("use-gpu"))) {
      ModelOrigin.tell(home);
      if (models.canTrain() && given.has("personal")) {
        keepPersonal(models, home, stop::isAsked);
      } else if (models.canTrain()) {
        compareAll(models);
      } else {
        compareWithoutTraining(models);
      }
    }
  }

  /** Chooses the home's model, and shows its test scores beside those of the joint one. */
  static void keepPersonal(ModelComparison models, Path home, BooleanSupplier stopped)
      throws IOException {
    LOG.info("choosing a personal model by cross-validation on the training examples");
    Outcome chosen = models.keepPersonal(stopped);
    print(
        models,
        List.of(
            row("constant answer", models.constant()),
            row("joint", models.joint()),
            row("personal", chosen)));
    System.out.printf(
        "garrison predict %s now uses %s.%n", home, HomeModels.current(home).orElseThrow());
  }

  private void compareAll(ModelComparison models) throws IOException {
    long steps = given.has("alone-steps") ? aloneSteps : models.gradientsOfTheRun();
    LOG.info("training alone for {} steps, and fine-tuning for {}", steps, fineTuneSteps);
    Optional<Outcome> alone = models.alone(steps, rate);
    Optional<Outcome> fineTuned = models.fineTuned(fineTuneSteps, rate, given.has("keep"));
    print(
        models,
        List.of(
            row("constant answer", models.constant()),
            row("trained alone", alone),
            row("joint", models.joint()),
            row("joint, fine-tuned", fineTuned)));
    if (!given.has("keep")) {
      System.out.println("To predict with the fine-tuned model, repeat this command with --keep.");
    } else if (fineTuned.isPresent()) {
      System.out.printf(
          "Kept the fine-tuned model in %s. garrison predict %s now uses it.%n",
          HomeModels.current(home).orElseThrow(), home);
    } else {
      throw UserException.option(
          "keep", "fine-tuning diverged, so nothing was kept; give a lower --lr");
    }
  }

  private void compareWithoutTraining(ModelComparison models) throws IOException {
    String reason =
        "all examples are test examples, so nothing can be trained here; give --data with a test-share";
    for (String option : List.of("keep", "personal", "lr", "alone-steps", "fine-tune-steps")) {
      if (given.has(option)) {
        throw UserException.option(option, reason);
      }
    }
    LOG.info(reason);
    print(models, List.of(row("constant answer", models.constant()), row("joint", models.joint())));
  }

  private static void print(ModelComparison models, List<List<String>> compared)
      throws IOException {
    List<List<String>> rows = new ArrayList<>(compared);
    models.withoutOwnBias().ifPresent(scores -> rows.add(row("without own bias", scores)));
    Dataset test = models.experiment().test();
    String score = test.shape().isClassification() ? "accuracy" : "RMSE";
    System.out.printf("Scores on this site's %s test examples. Nothing is sent.%n%n", test.size());
    System.out.println(
        new TextTable(List.of("model", score, "95% interval", "balanced accuracy", "made by"), rows)
            .withoutEmpty(List.of("balanced accuracy"))
            .in(TextTable.Format.TEXT));
    System.out.println("Where intervals overlap widely, the difference may be chance.");
  }

  private static List<String> row(String name, Optional<Outcome> outcome) {
    return outcome
        .map(some -> row(name, some))
        .orElse(List.of(name, "", "", "", "diverged; give a lower --lr"));
  }

  private static List<String> row(String name, Outcome outcome) {
    DoubleFunction<String> show =
        outcome.balanced().isPresent()
            ? share -> String.format(Locale.ROOT, "%.1f%%", 100 * share)
            : TextTable::brief;
    Estimate score = outcome.score();
    return List.of(
        name,
        show.apply(score.value()),
        show.apply(score.low()) + " to " + show.apply(score.high()),
        outcome.balanced().stream().mapToObj(show).findAny().orElse(""),
        outcome.method());
  }
}

package dev.garrison.tools.site;

import dev.garrison.compare.output.TextTable;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Option;
import dev.garrison.experiments.Dataset;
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

  private static final Logger LOG = LogManager.getLogger();

  private final Arguments given;
  private final Path home;
  private final int fineTuneSteps;
  private final int aloneSteps;
  private final OptionalDouble rate;

  ReportAction(Arguments given) {
    this.given = given;
    home = SiteOptions.HOME.required(given, "name the site's home");
    fineTuneSteps = SiteOptions.FINE_TUNE_STEPS.get(given);
    aloneSteps = SiteOptions.ALONE_STEPS.find(given).orElse(1);
    rate = SiteOptions.LR.find(given).map(OptionalDouble::of).orElse(OptionalDouble.empty());
    if (SiteOptions.PERSONAL.isGiven(given)) {
      Option.refuseAny(
          given,
          "--personal decides that; leave one out",
          SiteOptions.KEEP,
          SiteOptions.LR,
          SiteOptions.ALONE_STEPS,
          SiteOptions.FINE_TUNE_STEPS);
    }
    if (rate.orElse(1) <= 0) {
      throw SiteOptions.LR.refusal("expected a positive number, got " + rate.getAsDouble());
    }
  }

  void report(StopSignal stop) throws IOException {
    Optional<PluginSpec> data =
        SiteOptions.DATA.find(given).map(text -> OptionValues.spec("data", text, List.of()));
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, SiteOptions.PLUGINS.get(given));
        ModelComparison models =
            new ModelComparison(
                home,
                registry,
                data,
                SiteOptions.TRUSTED.isGiven(given),
                SiteOptions.USE_GPU.isGiven(given))) {
      ModelOrigin.tell(home);
      if (models.canTrain() && SiteOptions.PERSONAL.isGiven(given)) {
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
    long steps = SiteOptions.ALONE_STEPS.isGiven(given) ? aloneSteps : models.gradientsOfTheRun();
    LOG.info("training alone for {} steps, and fine-tuning for {}", steps, fineTuneSteps);
    Optional<Outcome> alone = models.alone(steps, rate);
    Optional<Outcome> fineTuned =
        models.fineTuned(fineTuneSteps, rate, SiteOptions.KEEP.isGiven(given));
    print(
        models,
        List.of(
            row("constant answer", models.constant()),
            row("trained alone", alone),
            row("joint", models.joint()),
            row("joint, fine-tuned", fineTuned)));
    if (!SiteOptions.KEEP.isGiven(given)) {
      System.out.println("To predict with the fine-tuned model, repeat this command with --keep.");
    } else if (fineTuned.isPresent()) {
      System.out.printf(
          "Kept the fine-tuned model in %s. garrison predict %s now uses it.%n",
          HomeModels.current(home).orElseThrow(), home);
    } else {
      throw SiteOptions.KEEP.refusal(
          "fine-tuning diverged, so nothing was kept; give a lower --lr");
    }
  }

  private void compareWithoutTraining(ModelComparison models) throws IOException {
    String reason =
        "all examples are test examples, so nothing can be trained here; give --data with a test-share";
    Option.refuseAny(
        given,
        reason,
        SiteOptions.KEEP,
        SiteOptions.PERSONAL,
        SiteOptions.LR,
        SiteOptions.ALONE_STEPS,
        SiteOptions.FINE_TUNE_STEPS);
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

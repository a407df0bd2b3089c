package dev.garrison.runner.shortform;

import com.google.common.collect.ImmutableMap;
import dev.garrison.core.Bindings;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.data.tables.reading.TextlessSchema;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.ConfigFile;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.process.Quietly;
import dev.garrison.runner.sources.SourceInput;
import dev.garrison.runner.stored.FallbackFile;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import dev.garrison.runner.training.RunObserver;
import dev.garrison.runner.training.RunResult;
import dev.garrison.runner.training.Training;
import dev.garrison.runner.weights.StoredModel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;

/**
 * Trains a second model after a short form that chose columns of text or the source as inputs by
 * itself, since new tables may lack a column that the user never asked for. It is a whole run under
 * the defence, because a trial's model would learn from every bad source.
 *
 * @param form empty for a full command, which gets such a model only if it repeats a run with one
 * @param words the command line as it was typed
 */
public record FallbackRun(Optional<ShortForm> form, List<String> words, StopSignal stop) {
  /** Trains it if the finished run needs it. A failure is a warning, since that run stands. */
  public void after(
      PluginRegistry registry, Training finished, RunResult result, RunConfig config) {
    Experiment full = finished.experiment();
    // A second private run would spend the budget twice, and a peer cannot train alone
    if ((!SourceInput.hasTextAndOtherInputs(full.train(), full.schema())
            && SourceInput.columnOf(full.train()).isEmpty())
        || finished.outcome().degradation().isPresent()
        || config.isPrivate()
        || config.peers().isPresent()) {
      return;
    }
    try {
      FallbackCommand command =
          new FallbackCommand(
              result.dir(), config.outputs().exportDir().filter(dir -> holdsModelOf(full, dir)));
      if (command.runDir().isPresent() || command.exportDir().isPresent()) {
        trainIfInputWasChosen(registry, config.experiment(), command, full);
      }
    } catch (UserException | DivergedException e) {
      LogManager.getLogger()
          .warn(
              "the model for tables without {} was not trained: {}",
              omitsSource(full) ? "the source" : "text",
              e.getMessage());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns whether the second model, if there is one, does without the source instead of text. */
  private boolean omitsSource(Experiment full) {
    if (form.isPresent()) {
      return SourceInput.columnOf(full.train()).filter(form.get()::choosesCategory).isPresent();
    }
    return Request.arguments(words.toArray(String[]::new))
        .text(ConfigFile.OPTION)
        .flatMap(SourceInput::runWithoutIt)
        .isPresent();
  }

  private static boolean holdsModelOf(Experiment experiment, Path dir) {
    return StoredModel.schema(dir)
        .map(Schema::digest)
        .filter(experiment.schema().digest()::equals)
        .isPresent();
  }

  private void trainIfInputWasChosen(
      PluginRegistry registry, PluginSpec table, FallbackCommand command, Experiment full)
      throws IOException {
    if (form.isPresent() && omitsSource(full)) {
      announce(full);
      ShortForm blind =
          form.get()
              .withoutColumn(command::adapt, SourceInput.columnOf(full.train()).orElseThrow());

      train(Quietly.get(blind::expand), blind.readings(), command, full);
    } else if (form.filter(ShortForm::choosesText).isPresent()
        && SourceInput.hasTextAndOtherInputs(full.train(), full.schema())) {
      announce(full);
      ShortForm textless =
          form.get().withoutText(command::adapt, columnsToDrop(registry, table, full.schema()));

      train(Quietly.get(textless::expand), textless.readings(), command, full);
    } else if (form.isEmpty()) {
      Optional<OptionValues> repeated =
          command.repeating(Request.arguments(words.toArray(String[]::new)));
      if (repeated.isPresent()) {
        announce(full);
        train(repeated.get().words(), Bindings.none(), command, full);
      }
    }
  }

  /**
   * Returns all columns of text if the reader would keep each of them as categories, as it does
   * where texts repeat. Otherwise its own choice stands, so that the run equals one with {@code
   * text:()}.
   */
  private static List<String> columnsToDrop(
      PluginRegistry registry, PluginSpec table, Schema full) {
    List<String> texts =
        ((TableInputs) full.inputs()).textColumns().stream().map(Column::name).toList();
    Map<String, String> args = new LinkedHashMap<>(table.set("text", "").args());
    args.keySet().removeAll(Set.of("model", "partition", "objective"));
    texts.forEach(name -> args.remove("split-by", name));
    PluginSpec plain = new PluginSpec(table.name(), ImmutableMap.copyOf(args));
    Schema read = Quietly.get(() -> Experiment.create(registry, plain, new Seed(0)).schema());
    return TextlessSchema.omittedColumns(full, read, false).isEmpty() ? texts : List.of();
  }

  private void announce(Experiment full) {
    checkNotStopped();
    LogManager.getLogger()
        .info(
            omitsSource(full)
                ? "training a second model, for new rows without a known source"
                : "training a second model, for tables without the text; text:NAME after the label skips this");
  }

  private void checkNotStopped() {
    if (stop.isAsked()) {
      throw new UserException("the run was stopped; resume it, and let it end");
    }
  }

  private void train(List<String> line, Bindings readings, FallbackCommand command, Experiment full)
      throws IOException {
    // The first run has given the warnings about the options and the data
    Request request = Request.read(warning -> {}, line.toArray(String[]::new));
    RunConfig config = ((Request.Run) request.action()).config();
    try (PluginRegistry registry =
            PluginRegistry.load(Kinds.ALL, request.plugins()).providing(readings);
        Training training =
            Quietly.get(() -> Training.observed(registry, config, stop, new RunObserver() {}))) {
      boolean ofSource = omitsSource(full);
      List<Column> omitted =
          TextlessSchema.omittedColumns(full.schema(), training.experiment().schema(), ofSource);
      if (omitted.isEmpty()) {
        LogManager.getLogger()
            .info("there is no second model, since it would need the same columns");
        return;
      }
      RunResult result = Quietly.get(training::run);
      checkNotStopped();
      training.requireProgress(result);
      boolean takesEmptyRows =
          ofSource
              || Stream.of(full.train(), full.test())
                  .noneMatch(rows -> hasEmptyRow(rows, full.schema(), omitted));
      for (Path dir :
          Stream.concat(command.runDir().stream(), command.exportDir().stream()).toList()) {
        new FallbackFile(full.schema().digest(), takesEmptyRows, ofSource).write(dir);
      }
      logScore(training.scores(result), ofSource ? "source" : "text");
    }
  }

  private static void logScore(Map<String, Double> scores, String omitted) {
    boolean regression = scores.containsKey("r2");
    double score = scores.getOrDefault(regression ? "r2" : EvaluationLine.ACCURACY, Double.NaN);
    if (!Double.isNaN(score)) {
      LogManager.getLogger()
          .info(
              String.format(
                  Locale.ROOT,
                  "the model without the %s scores %.3f in %s on its test rows",
                  omitted,
                  score,
                  regression ? "r2" : "accuracy"));
    }
  }

  private static boolean hasEmptyRow(Dataset rows, Schema schema, List<Column> texts) {
    int[] positions =
        texts.stream().mapToInt(((TableInputs) schema.inputs()).columns()::indexOf).toArray();
    return IntStream.range(0, rows.size())
        .mapToObj(rows::cells)
        .flatMap(Optional::stream)
        .anyMatch(cells -> IntStream.of(positions).allMatch(k -> Double.isNaN(cells[k])));
  }
}

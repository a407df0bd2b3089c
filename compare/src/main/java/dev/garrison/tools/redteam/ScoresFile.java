package dev.garrison.tools.redteam;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Lists;
import com.google.gson.Gson;
import dev.garrison.core.UserException;
import dev.garrison.runner.internal.DurableFiles;
import dev.garrison.tools.internal.Assessment;
import dev.garrison.tools.internal.Assessments;
import dev.garrison.tools.internal.Criterion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * {@code redteam-scores.json}: every score of every run, so that another {@code --metric} needs no
 * training. Folders of releases up to 0.2.0 do not have it.
 *
 * @param usual the score in {@code redteam.csv}
 * @param metric the score of the latest report
 * @param warnings what the runner said of the settings before training
 * @param runs the defence's models, by their {@link TrialKey}
 * @param controls the plain average's
 */
record ScoresFile(
    Criterion usual,
    Criterion metric,
    List<String> warnings,
    Map<String, Assessment> runs,
    Map<String, Assessment> controls) {
  static final String NAME = "redteam-scores.json";

  ScoresFile {
    Objects.requireNonNull(usual.label());
    Objects.requireNonNull(metric.label());
    warnings = List.copyOf(warnings);
    runs = ImmutableSortedMap.copyOf(runs);
    controls = ImmutableSortedMap.copyOf(controls);
  }

  /** Empty if the folder has no such file; refuses a damaged one. */
  static Optional<ScoresFile> read(Path dir) {
    Path file = dir.resolve(NAME);
    try {
      return Files.exists(file)
          ? Optional.of(new Gson().fromJson(Files.readString(file), ScoresFile.class))
          : Optional.empty();
    } catch (IOException | RuntimeException e) {
      // Gson throws various exceptions for a file of another format
      throw new UserException(
          file + ": not what a red team writes; restore it, or give --overwrite", e);
    }
  }

  void write(Path dir) throws IOException {
    DurableFiles.write(dir.resolve(NAME), new Gson().toJson(this) + "\n");
  }

  ScoresFile judged(Criterion by) {
    return new ScoresFile(usual, by, warnings, runs, controls);
  }

  ScoresFile with(Trial trial, boolean control) {
    Map<String, Assessment> more = new HashMap<>(control ? controls : runs);
    more.put(trial.key().toString(), trial.model());
    return new ScoresFile(
        usual, metric, warnings, control ? runs : more, control ? more : controls);
  }

  boolean has(Trial trial) {
    return runs.containsKey(trial.key().toString());
  }

  /** A line of {@code redteam.csv} with all its scores. */
  Trial complete(Trial trial) {
    return trial.judged(usual, runs.getOrDefault(trial.key().toString(), trial.model()));
  }

  /** The plain average's models under a row's attack; none unless it has all the row's seeds. */
  Assessments control(Row row) {
    List<String> keys = Lists.transform(row.trials(), trial -> trial.key().toString());
    return new Assessments(
        controls.keySet().containsAll(keys) ? Lists.transform(keys, controls::get) : List.of());
  }
}

package dev.garrison.compare.redteam;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import dev.garrison.compare.assessment.Assessment;
import dev.garrison.compare.assessment.Assessments;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.batch.RunWarnings;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredJson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
 * @param clippedControls the clipped average's; files of releases up to 0.6.0 lack the key
 * @param runWarnings all that the runs warned of; files before format 6 lack the key
 */
record ScoresFile(
    Criterion usual,
    Criterion metric,
    List<String> warnings,
    Map<String, Assessment> runs,
    Map<String, Assessment> controls,
    @Json.Default("{}") Map<String, Assessment> clippedControls,
    @Json.Default("[]") List<RunWarnings.Warning> runWarnings) {
  static final String NAME = "redteam-scores.json";

  private static final StoredJson<ScoresFile> JSON =
      new StoredJson<>(ScoresFile.class, null, Json.COMPACT, "restore it, or give --overwrite");

  ScoresFile {

    warnings = List.copyOf(warnings);
    runWarnings = List.copyOf(runWarnings);
    runs = ImmutableSortedMap.copyOf(runs);
    controls = ImmutableSortedMap.copyOf(controls);
    clippedControls = ImmutableSortedMap.copyOf(clippedControls);
  }

  /** Empty if the folder has no such file; refuses a damaged one. */
  static Optional<ScoresFile> read(Path dir) {
    return JSON.find(dir.resolve(NAME));
  }

  void write(Path dir) throws IOException {
    JSON.write(dir.resolve(NAME), this);
  }

  /** Returns the scores before the first run. */
  static ScoresFile empty(Criterion usual, Criterion metric, List<String> warnings) {
    return new ScoresFile(usual, metric, warnings, Map.of(), Map.of(), Map.of(), List.of());
  }

  ScoresFile judged(Criterion by) {
    return new ScoresFile(usual, by, warnings, runs, controls, clippedControls, runWarnings);
  }

  ScoresFile withWarnings(List<RunWarnings.Warning> all) {
    return new ScoresFile(usual, metric, warnings, runs, controls, clippedControls, all);
  }

  /** Returns the warnings about the settings and those of the runs, each once. */
  List<RunWarnings.Warning> allWarnings() {
    RunWarnings all = new RunWarnings();
    warnings.forEach(text -> all.add(new RunWarnings.Warning(text, "")));
    runWarnings.forEach(all::add);
    return all.all();
  }

  /** Adds a run of the defence. */
  ScoresFile with(Trial trial) {
    return new ScoresFile(
        usual, metric, warnings, added(runs, trial), controls, clippedControls, runWarnings);
  }

  /** Adds a run of a control. */
  ScoresFile with(Control control, Trial trial) {
    Map<String, Assessment> more = added(models(control), trial);
    return switch (control) {
      case PLAIN ->
          new ScoresFile(usual, metric, warnings, runs, more, clippedControls, runWarnings);
      case CLIPPED -> new ScoresFile(usual, metric, warnings, runs, controls, more, runWarnings);
    };
  }

  private static Map<String, Assessment> added(Map<String, Assessment> models, Trial trial) {
    Map<String, Assessment> more = new HashMap<>(models);
    more.put(trial.key().toString(), trial.model());
    return more;
  }

  /** Returns the scores without some trials, their controls and their warnings. */
  ScoresFile without(List<Trial> trials) {
    List<String> keys = trials.stream().map(trial -> trial.key().toString()).toList();
    return new ScoresFile(
        usual,
        metric,
        warnings,
        Maps.filterKeys(runs, key -> !keys.contains(key)),
        Maps.filterKeys(controls, key -> !keys.contains(key)),
        Maps.filterKeys(clippedControls, key -> !keys.contains(key)),
        runWarnings.stream().filter(warning -> !keys.contains(warning.run())).toList());
  }

  boolean has(Trial trial) {
    return runs.containsKey(trial.key().toString());
  }

  /** A line of {@code redteam.csv} with all its scores. */
  Trial complete(Trial trial) {
    return trial.judged(usual, runs.getOrDefault(trial.key().toString(), trial.model()));
  }

  /** Returns a control's model of one run, if that has ended. */
  Optional<Assessment> control(Control control, TrialKey key) {
    return Optional.ofNullable(models(control).get(key.toString()));
  }

  /** A control's models under a row's attack; none unless it has all the row's seeds. */
  Assessments control(Control control, Row row) {
    List<Assessment> found =
        row.trials().stream().flatMap(trial -> control(control, trial.key()).stream()).toList();
    return new Assessments(found.size() == row.trials().size() ? found : List.of());
  }

  private Map<String, Assessment> models(Control control) {
    return switch (control) {
      case PLAIN -> controls;
      case CLIPPED -> clippedControls;
    };
  }
}

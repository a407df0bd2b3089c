package dev.garrison.compare.redteam;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import dev.garrison.aggregators.python.PythonNames;
import dev.garrison.compare.folders.EarlierResults;
import dev.garrison.compare.sweep.store.StoredRun;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The evaluations and notes of a red team's runs. Each run has a folder like one in a sweep's
 * store, so a sweep's queries can read them.
 */
final class KeptRuns {
  /** Their folder within the report's. */
  static final String FOLDER = "redteam-runs";

  /** The rule of a run that is not a control. */
  static final String DEFENCE = "defence";

  private static final String LABEL_FILE = "trial.json";

  private static final int MAX_NAME = 40;

  private static final StoredJson<Label> LABELS =
      new StoredJson<>(
          Label.class, null, Json.COMPACT, "restore it, or run again with --overwrite");

  /** Says which run a folder holds. Python's {@code reports.py} reads it too. */
  private record Label(String rule, String attack, long seed) {
    /** The hash separates attacks whose names differ only in what is dropped here. */
    String folderName() {
      String plain = PythonNames.shown(attack).replaceAll("[^A-Za-z0-9]+", "-");
      String hash = Hashing.sha256().hashString(attack, UTF_8).toString().substring(0, 8);
      return "%s_%s_%s_seed%s".formatted(rule, Ascii.truncate(plain, MAX_NAME, ""), hash, seed);
    }
  }

  /** A run of the defence or of a control. */
  record Run(String rule, String attack, long seed, Path folder) {}

  private KeptRuns() {}

  /** Copies a finished run's files into a report's folder, in place of an earlier attempt's. */
  static void keep(Path report, String rule, TrialKey key, StoredRun run) throws IOException {
    Label label = new Label(rule, key.attack(), key.seed());
    LABELS.write(run.folder().resolve(LABEL_FILE), label);
    Path target = Files.createDirectories(report.resolve(FOLDER)).resolve(label.folderName());
    Durable.discard(target);
    List<Path> files = MoreFiles.listFiles(run.folder());
    EarlierResults.copy(files.stream().filter(Files::isRegularFile).toList(), target);
  }

  /** Deletes all runs but those of some trials and of their controls. It reads no run's files. */
  static void retain(Path report, Set<TrialKey> keys) throws IOException {
    List<String> rules = new ArrayList<>(List.of(DEFENCE));
    for (Control control : Control.values()) {
      rules.add(control.ruleName);
    }
    Set<String> wanted = new HashSet<>();
    for (TrialKey key : keys) {
      rules.forEach(rule -> wanted.add(new Label(rule, key.attack(), key.seed()).folderName()));
    }
    for (Path folder : folders(report)) {
      if (!wanted.contains(folder.getFileName().toString())) {
        Durable.discard(folder);
      }
    }
  }

  /** Returns the defence's runs before the controls', and the clean runs first among each. */
  static List<Run> read(Path report) throws IOException {
    List<Run> runs = new ArrayList<>();
    for (Path folder : folders(report)) {
      Label label = LABELS.read(folder.resolve(LABEL_FILE));
      runs.add(new Run(label.rule(), label.attack(), label.seed(), folder));
    }
    if (runs.isEmpty()) {
      throw new UserException(
          report + ": has no curves, which red teams keep since 0.8.0; run it again");
    }
    runs.sort(
        Comparator.comparing((Run run) -> !run.rule().equals(DEFENCE))
            .thenComparing(run -> !run.attack().equals(RedTeamRequest.NONE))
            .thenComparing(Run::folder));
    return runs;
  }

  /** Leaves out a copy that was interrupted, whose name begins with a dot. */
  private static List<Path> folders(Path report) throws IOException {
    Path all = report.resolve(FOLDER);
    List<Path> entries = Files.isDirectory(all) ? MoreFiles.listFiles(all) : List.of();
    return entries.stream()
        .filter(entry -> !entry.getFileName().toString().startsWith("."))
        .filter(entry -> Files.exists(entry.resolve(LABEL_FILE)))
        .toList();
  }
}

package dev.garrison.compare.redteam;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dev.garrison.aggregators.python.PythonNames;
import dev.garrison.compare.batch.RunWarnings;
import dev.garrison.compare.folders.EarlierResults;
import dev.garrison.compare.sweep.store.StoredRun;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.DurableLog;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.runner.process.FolderLock;
import dev.garrison.runner.process.Quietly;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.logging.log4j.LogManager;

/**
 * The completed runs of a red team, in its report folder. Each run is added to {@code redteam.csv}
 * as soon as it ends, so that repeating the command after any interruption makes only the missing
 * runs. Once anything has changed that a run depends on, it is made again, and a subfolder keeps
 * the earlier report. The folder is locked until this is closed. Any thread.
 */
final class KeptTrials implements AutoCloseable {
  private static final String REMEDY =
      "; name another folder, or have it replaced with --overwrite";

  private final Path dir;
  private final Path file;
  private final Supplier<Setting> setting;
  private final ImmutableList<Trial> found;
  private Optional<FolderLock> lock;
  private final List<Trial> added = new ArrayList<>();
  private boolean open;
  private Optional<ScoresFile> scores = Optional.empty();
  private Optional<Path> earlier = Optional.empty();

  /** What has changed since the earlier results. */
  private final List<String> changes = new ArrayList<>();

  /**
   * Reads the existing runs; writes nothing.
   *
   * @param keepsEarlier false for a rival, whose earlier results are kept with the whole report
   * @throws UserException if the folder is damaged, or another process uses it
   */
  KeptTrials(Plan plan, Supplier<Setting> current, boolean keepsEarlier) {
    dir = plan.request().reportDir();
    file = dir.resolve(Report.RUNS);
    // The preflight prints the remarks on the data
    setting = Suppliers.memoize(() -> Quietly.get(current));
    lock = Files.isDirectory(dir) ? Optional.of(lock()) : Optional.empty();
    boolean read = false;
    try {
      found = plan.request().overwrite() ? ImmutableList.of() : find(plan);
      if (keepsEarlier && !changes.isEmpty()) {
        earlier = Optional.of(EarlierResults.freeFolder(dir.resolve("earlier")));
      }
      read = true;
    } finally {
      if (!read) {
        close();
      }
    }
  }

  private FolderLock lock() {
    try {
      return FolderLock.tryLock(dir)
          .orElseThrow(() ->
              new UserException(
                  "--report-dir %s: another red team is writing there; wait for it, or name another folder"
                      .formatted(dir)));
    } catch (IOException e) {
      throw new UserException("--report-dir " + dir + ": cannot be written: " + e, e);
    }
  }

  private ImmutableList<Trial> find(Plan plan) {
    Optional<Setting> there = Setting.read(dir);
    if (!Files.exists(file)) {
      return ImmutableList.of();
    }
    List<Trial> trials = read();
    changes.addAll(there.map(setting.get()::changesSince).orElse(List.of(Setting.ANOTHER_BUILD)));
    if (!changes.isEmpty()) {
      return ImmutableList.of();
    }
    Optional<ScoresFile> stored =
        ScoresFile.read(dir).filter(all -> trials.stream().allMatch(all::has));
    if (stored.isEmpty()) {
      changes.add(ScoresFile.NAME);
      return ImmutableList.of();
    }
    Set<TrialKey> planned = new HashSet<>(plan.keys());
    List<Trial> outdated = new ArrayList<>();
    for (Trial trial : trials) {
      String attack = trial.key().attack();
      boolean isPlanned = planned.contains(trial.key());
      if (!isPlanned || setting.get().hasEdited(attack, there.orElseThrow())) {
        outdated.add(trial);
        changes.add(isPlanned ? PythonNames.shown(attack) : "the attacks or seeds");
      }
    }
    scores = Optional.of(stored.get().without(outdated));
    return DetailsFile.read(
        dir, trials.stream().filter(scores.get()::has).map(scores.get()::complete).toList());
  }

  /** Returns the attacks of a folder's report, the most harmful first; none if it has no report. */
  static List<String> worstFirst(Path dir) {
    try {
      List<Row> rows = Comparison.rows(dir, Comparison.metric(List.of(dir)));
      return Lists.transform(Row.byDamage(Row.trainedOrAll(rows)), Row::attack);
    } catch (UserException e) {
      // No result depends on the order, and --overwrite must work in a damaged folder
      LogManager.getLogger().debug("the attacks keep their order: {}", e.getMessage());
      return List.of();
    }
  }

  private List<Trial> read() {
    try {
      return CsvTables.readRuns(Files.readString(file));
    } catch (IOException | IllegalArgumentException e) {
      throw new UserException(
          "%s: cannot be read (%s)%s".formatted(file, e.getMessage(), REMEDY), e);
    }
  }

  /** Says why stored results are outdated, and where they go when the first run ends. */
  Optional<String> noteOnEarlier() {
    return earlier.map(folder ->
        "changed since the results in %s were made: %s; keeping them in %s"
            .formatted(dir, String.join(", ", new LinkedHashSet<>(changes)), folder));
  }

  /** Returns the warnings of the runs that existed before. */
  synchronized List<RunWarnings.Warning> foundWarnings() {
    return scores.map(ScoresFile::allWarnings).orElse(List.of());
  }

  /** The runs that existed before. */
  ImmutableList<Trial> found() {
    return found;
  }

  /**
   * Creates the folder if necessary and locks it, so that problems show before hours of work.
   *
   * @param empty serves unless the folder has scores
   * @throws UserException if that is not possible
   */
  synchronized void prepare(ScoresFile empty) {
    scores = scores.or(() -> Optional.of(empty));
    try {
      Durable.createFolders(dir);
    } catch (IOException e) {
      throw new UserException("--report-dir " + dir + ": cannot be made: " + Reason.of(e), e);
    }
    if (lock.isEmpty()) {
      lock = Optional.of(lock());
    }
  }

  /** All scores so far, once runs were found or the folder is prepared. */
  synchronized ScoresFile scores() {
    return scores.orElseThrow();
  }

  /** Adds a run of a control. */
  synchronized void add(Control control, Trial trial, StoredRun run) throws IOException {
    KeptRuns.keep(dir, control.ruleName, trial.key(), run);
    store(scores().with(control, trial));
  }

  private void store(ScoresFile latest) throws IOException {
    latest.write(dir);
    scores = Optional.of(latest);
  }

  /**
   * Adds a run. If no runs are kept, the first one replaces the files of an earlier red team.
   *
   * @param warnings those of all runs so far
   */
  synchronized void add(Trial trial, StoredRun run, List<RunWarnings.Warning> warnings) {
    try {
      begin();
      KeptRuns.keep(dir, KeptRuns.DEFENCE, trial.key(), run);
      store(scores().with(trial).withWarnings(warnings));
      if (!trial.detail().equals(Detail.NONE)) {
        // First, since a run counts as done once it has its line below
        added.add(trial);
        DetailsFile.write(dir, ImmutableList.copyOf(Iterables.concat(found, added)));
      }
      try (DurableLog log = new DurableLog(file)) {
        log.append(CsvTables.run(trial));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("--report-dir " + dir + ": cannot be written: " + e, e);
    }
  }

  /** Sets an outdated report aside although no run is missing, before a new one replaces it. */
  synchronized void replaceEarlier() throws IOException {
    if (earlier.isPresent()) {
      begin();
      store(scores());
    }
  }

  /** Leaves only the runs that were found in the folder, unless that is done already. */
  private void begin() throws IOException {
    if (open) {
      return;
    }
    if (earlier.isPresent()) {
      List<Path> files = new ArrayList<>(Report.files(dir));
      files.add(dir.resolve(KeptRuns.FOLDER));
      files.add(dir.resolve(Rival.FOLDER));
      EarlierResults.copy(files, earlier.get());
    }
    if (found.isEmpty() || !changes.isEmpty()) {
      Report.delete(dir);
      DetailsFile.write(dir, found);
    }
    KeptRuns.retain(dir, found.stream().map(Trial::key).collect(Collectors.toSet()));
    setting.get().write(dir);
    // Rewritten, since a killed process may have left an incomplete line
    Durable.write(file, CsvTables.runs(found));
    open = true;
  }

  @Override
  public void close() {
    lock.ifPresent(held -> UncheckedIo.run(held::close));
  }
}

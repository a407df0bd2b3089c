package dev.garrison.compare.redteam;

import com.google.common.base.Supplier;
import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dev.garrison.aggregators.python.PythonNames;
import dev.garrison.compare.batch.RunWarnings;
import dev.garrison.compare.folders.EarlierResults;
import dev.garrison.compare.sweep.store.StoredRun;
import dev.garrison.core.PluginRegistry;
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
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The completed runs of a red team, in its report folder. Each run is added to {@code redteam.csv}
 * as soon as it ends, so that repeating the command after any interruption makes only the missing
 * runs. Runs of another build, on other shards, of edited Python code, or of steered attacks that
 * clip differently, are not reused, and move to a subfolder. The folder is locked until this is
 * closed. Any thread.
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

  /** The names of the Python code whose edits have outdated runs. */
  private List<String> edited = List.of();

  /**
   * Reads the existing runs; writes nothing.
   *
   * @throws UserException if the folder has results of another red team and {@code --overwrite} is
   *     not given, or another process uses it
   */
  KeptTrials(Plan plan, PluginRegistry registry, TypedOptions typed) {
    dir = plan.request().reportDir();
    file = dir.resolve(Report.RUNS);
    setting = Suppliers.memoize(() -> Setting.of(plan, registry));
    lock = Files.isDirectory(dir) ? Optional.of(lock()) : Optional.empty();
    boolean read = false;
    try {
      found = plan.request().overwrite() ? ImmutableList.of() : find(plan, typed);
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
          .orElseThrow(
              () ->
                  new UserException(
                      "--report-dir %s: another red team is writing there; wait for it, or name another folder"
                          .formatted(dir)));
    } catch (IOException e) {
      throw new UserException("--report-dir " + dir + ": cannot be written: " + e, e);
    }
  }

  private ImmutableList<Trial> find(Plan plan, TypedOptions typed) {
    Optional<Setting> there = Setting.read(dir);
    if (!Files.exists(file)) {
      return ImmutableList.of();
    }
    String differences = there.map(other -> setting.get().differences(other, typed)).orElse("");
    if (!differences.isEmpty()) {
      throw new UserException(
          "--report-dir %s: holds results of another red team: %s%s"
              .formatted(dir, differences, REMEDY));
    }
    List<Trial> trials = read();
    Optional<ScoresFile> stored =
        there
            .filter(other -> setting.get().canReuse(other))
            .flatMap(same -> ScoresFile.read(dir))
            .filter(all -> trials.stream().allMatch(all::has));
    if (stored.isEmpty()) {
      setAside(there.map(other -> setting.get().editedCode(other)).orElse(List.of()));
      return ImmutableList.of();
    }
    Set<TrialKey> planned = new HashSet<>(plan.keys());
    trials.stream()
        .map(Trial::key)
        .filter(key -> !planned.contains(key))
        .findFirst()
        .ifPresent(
            key -> {
              throw new UserException(
                  "--report-dir %s: holds runs that are not asked for now, like %s%s"
                      .formatted(dir, key, REMEDY));
            });
    List<Trial> outdated =
        trials.stream()
            .filter(trial -> setting.get().hasEdited(trial.key().attack(), there.get()))
            .toList();
    if (!outdated.isEmpty()) {
      setAside(
          outdated.stream()
              .map(trial -> PythonNames.shown(trial.key().attack()))
              .distinct()
              .toList());
    }
    scores = Optional.of(stored.get().without(outdated));
    return DetailsFile.read(
        dir, trials.stream().filter(scores.get()::has).map(scores.get()::complete).toList());
  }

  private void setAside(List<String> editedCode) {
    earlier = Optional.of(EarlierResults.freeFolder(dir.resolve("earlier")));
    edited = editedCode;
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
    String cause =
        edited.isEmpty()
            ? "another build of Garrison, version of the attacks or division of the examples made the results there"
            : "changed since the results there were made: " + String.join(", ", edited);
    return earlier.map(folder -> cause + "; running again, and keeping them in " + folder);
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
      if (!open) {
        if (earlier.isPresent()) {
          List<Path> files = new ArrayList<>(Report.files(dir));
          files.add(dir.resolve(KeptRuns.FOLDER));
          EarlierResults.copy(files, earlier.get());
        }
        if (found.isEmpty() || earlier.isPresent()) {
          Report.delete(dir);
          DetailsFile.write(dir, found);
        }
        KeptRuns.retain(dir, found.stream().map(Trial::key).collect(Collectors.toSet()));
        // The preflight has printed the remarks on the data.
        Quietly.get(setting).write(dir);
        // Rewritten, since a killed process may have left an incomplete line
        Durable.write(file, CsvTables.runs(found));
        open = true;
      }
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

  @Override
  public void close() {
    lock.ifPresent(held -> UncheckedIo.run(held::close));
  }
}

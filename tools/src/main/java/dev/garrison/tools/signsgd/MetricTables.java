package dev.garrison.tools.signsgd;

import com.google.common.collect.Ordering;
import com.google.common.io.Closer;
import com.google.common.io.MoreFiles;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The CSV files of a run: {@code loss.csv} and {@code acc.csv} with the means over the workers, and
 * at verbosity 2 also files per worker, like {@code loss-worker3.csv}. Rows are written every
 * {@code saveStep} epochs, before every checkpoint and at the end. Any thread.
 */
final class MetricTables implements AutoCloseable {
  private static final Pattern NAMES = Pattern.compile("(loss|acc)(-worker\\d+)?\\.csv");

  private final List<MetricTable> means = new ArrayList<>();
  private final Map<Integer, List<MetricTable>> perWorker = new HashMap<>();
  private final int saveStep;

  /**
   * Opens the files.
   *
   * @param dir an existing folder
   * @param workers ids of the workers that get their own files at verbosity 2
   * @param epochs number of epochs whose existing rows are kept
   * @throws UserException if such a row is missing, or the folder has other tables
   */
  MetricTables(Path dir, SignSgdRequest request, Set<Integer> workers, long epochs) {
    saveStep = request.saveStep();
    boolean opened = false;
    try {
      Set<Path> files = new HashSet<>();
      open(dir, "", request, epochs, means, files);
      if (request.verbose() == 2) {
        for (int worker : workers) {
          List<MetricTable> tables = new ArrayList<>();
          perWorker.put(worker, tables);
          open(dir, "-worker" + worker, request, epochs, tables, files);
        }
      }
      refuseOthers(dir, files);
      opened = true;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      if (!opened) {
        close();
      }
    }
  }

  /** Refuses other tables in the folder: the run would not continue them. */
  private static void refuseOthers(Path dir, Set<Path> files) throws IOException {
    for (Path file : Ordering.natural().sortedCopy(MoreFiles.listFiles(dir))) {
      if (NAMES.matcher(file.getFileName().toString()).matches() && !files.contains(file)) {
        throw new UserException(
            "%s: is of the run that would resume, and not asked for now; give --loss, --acc and --verbose as when it began, or start again with --overwrite"
                .formatted(file));
      }
    }
  }

  private static void open(
      Path dir,
      String suffix,
      SignSgdRequest request,
      long epochs,
      List<MetricTable> tables,
      Set<Path> files)
      throws IOException {
    if (request.loss()) {
      Path file = dir.resolve("loss" + suffix + ".csv");
      tables.add(MetricTable.loss(file, epochs));
      files.add(file);
    }
    if (request.acc()) {
      Path file = dir.resolve("acc" + suffix + ".csv");
      tables.add(MetricTable.acc(file, epochs));
      files.add(file);
    }
  }

  synchronized void add(long epoch, Scores mean, Map<Integer, Scores> workers) {
    try {
      add(epoch, mean, means);
      for (Map.Entry<Integer, List<MetricTable>> worker : perWorker.entrySet()) {
        add(epoch, workers.get(worker.getKey()), worker.getValue());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void add(long epoch, Scores scores, List<MetricTable> tables) throws IOException {
    for (MetricTable table : tables) {
      table.add(epoch, scores);
      if (epoch % saveStep == 0) {
        table.flush();
      }
    }
  }

  /** Writes all rows so far to the files. */
  synchronized void flush() {
    try {
      for (MetricTable table : all()) {
        table.flush();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<MetricTable> all() {
    List<MetricTable> all = new ArrayList<>(means);
    perWorker.values().forEach(all::addAll);
    return all;
  }

  @Override
  public synchronized void close() {
    try (Closer closer = Closer.create()) {
      all().forEach(closer::register);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

package dev.garrison.tools.signsgd;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Ordering;
import com.google.common.collect.Sets;
import com.google.common.io.Closer;
import com.google.common.io.MoreFiles;
import dev.garrison.core.UserException;
import dev.garrison.core.files.UncheckedIo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashSet;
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

  /** Stands for the mean among the workers' ids. */
  private static final int MEAN = -1;

  private final ListMultimap<Integer, MetricTable> byWorker = LinkedListMultimap.create();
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
      Map<String, Boolean> wanted = ImmutableMap.of("loss", request.loss(), "acc", request.acc());
      for (int worker : Sets.union(Set.of(MEAN), request.verbose() == 2 ? workers : Set.of())) {
        for (String metric : Sets.filter(wanted.keySet(), wanted::get)) {
          Path file = dir.resolve(metric + (worker == MEAN ? "" : "-worker" + worker) + ".csv");
          byWorker.put(worker, new MetricTable(file, metric, epochs));
          files.add(file);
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

  synchronized void add(long epoch, Scores mean, Map<Integer, Scores> workers) {
    byWorker.forEach((worker, table) ->
        UncheckedIo.run(() -> table.add(epoch, worker == MEAN ? mean : workers.get(worker))));
    if (epoch % saveStep == 0) {
      flush();
    }
  }

  /** Writes all rows so far to the files. */
  synchronized void flush() {
    byWorker.values().forEach(table -> UncheckedIo.run(table::flush));
  }

  @Override
  public synchronized void close() {
    Closer closer = Closer.create();
    byWorker.values().forEach(closer::register);
    UncheckedIo.run(closer::close);
  }
}

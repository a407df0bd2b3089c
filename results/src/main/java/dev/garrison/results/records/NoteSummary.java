package dev.garrison.results.records;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import com.google.common.primitives.Doubles;
import dev.garrison.core.UserException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;

/**
 * The means of the finite numbers that a run's plugins noted under one name. Immutable once read.
 */
public final class NoteSummary {
  /** Marks a note among the metrics of a plot or a sweep. */
  public static final String PREFIX = "note:";

  /** The squares of greater values would overflow in a band's deviation. */
  private static final double MAX_DRAWN = 1e150;

  /** Whose numbers count. Those of a whole step are only among {@link #ALL}. */
  public enum Workers {
    ALL,
    HONEST,
    BYZANTINE
  }

  private static final class Sums {
    final DoubleSummaryStatistics total = new DoubleSummaryStatistics();
    final SortedMap<Long, DoubleSummaryStatistics> stretches = new TreeMap<>();
    DoubleSummaryStatistics latest = new DoubleSummaryStatistics();
    long latestStep;

    void add(NotesFile.Row row, long stretch) {
      if (row.step() != latestStep) {
        latestStep = row.step();
        latest = new DoubleSummaryStatistics();
      }
      latest.accept(row.value());
      total.accept(row.value());
      stretches
          .computeIfAbsent(stretch, first -> new DoubleSummaryStatistics())
          .accept(row.value());
    }
  }

  private final Map<Workers, Sums> sums =
      Maps.toMap(List.of(Workers.values()), workers -> new Sums());
  private final SortedMap<Integer, DoubleSummaryStatistics> byWorker = new TreeMap<>();
  private long nonFinite;

  private NoteSummary() {}

  /**
   * Reads all of a run's notes, by name.
   *
   * @param lastStep the end of the figure that {@link #points} are for
   */
  public static SortedMap<String, NoteSummary> readAll(Path dir, long lastStep) {
    SortedMap<String, NoteSummary> all = new TreeMap<>();
    NotesFile.read(
        dir, row -> all.computeIfAbsent(row.name(), name -> new NoteSummary()).add(row, lastStep));
    return all;
  }

  /** Reads one note, as {@link #readAll} does. It has no numbers if the run lacks that name. */
  public static NoteSummary read(Path dir, String name, long lastStep) {
    return readAll(dir, lastStep).getOrDefault(name, new NoteSummary());
  }

  /** Returns the refusal of an option that asks for a note of which no run has a finite number. */
  public static UserException absent(String option, String name, List<Path> runs) {
    Set<String> names = new TreeSet<>();
    runs.forEach(dir -> NotesFile.read(dir, row -> names.add(row.name())));
    String known = Ascii.truncate(String.join(", ", names), 200, "...");
    String remedy =
        names.isEmpty()
            ? "call note in a rule or an attack, and train with a server"
            : "the runs' notes are " + known;
    return UserException.option(
        option, PREFIX + name, "no run has a finite value of it; " + remedy);
  }

  private void add(NotesFile.Row row, long lastStep) {
    if (!Double.isFinite(row.value())) {
      nonFinite++;
      return;
    }
    long middle = 1 + Curves.middle(row.step() - 1, Curves.stretch(lastStep));
    long stretch = Math.min(middle, lastStep);
    sums.get(Workers.ALL).add(row, stretch);
    if (row.hasWorker()) {
      sums.get(row.byzantine() ? Workers.BYZANTINE : Workers.HONEST).add(row, stretch);
      byWorker
          .computeIfAbsent(row.worker(), first -> new DoubleSummaryStatistics())
          .accept(row.value());
    }
  }

  /** Returns whether these workers have a finite number. */
  public boolean has(Workers workers) {
    return sums.get(workers).total.getCount() > 0;
  }

  /** Returns the mean over all steps, or NaN. */
  public double mean(Workers workers) {
    return has(workers) ? sums.get(workers).total.getAverage() : Double.NaN;
  }

  /** Returns the mean at the last step at which these workers have a finite number, or NaN. */
  public double last(Workers workers) {
    return has(workers) ? sums.get(workers).latest.getAverage() : Double.NaN;
  }

  /** Returns each worker's mean over all steps. */
  public SortedMap<Integer, Double> byWorker() {
    return ImmutableSortedMap.copyOfSorted(
        Maps.transformValues(byWorker, DoubleSummaryStatistics::getAverage));
  }

  /** Returns how many numbers were left out, since they are not finite. */
  public long nonFinite() {
    return nonFinite;
  }

  /** Returns a statistic, such as the mean, of each {@link Curves#stretch} of steps. */
  public List<Point> points(Workers workers, ToDoubleFunction<DoubleSummaryStatistics> statistic) {
    List<Point> points = new ArrayList<>();
    sums.get(workers)
        .stretches
        .forEach((step, values) -> {
          double value =
              Doubles.constrainToRange(statistic.applyAsDouble(values), -MAX_DRAWN, MAX_DRAWN);
          points.add(new Point(step, value));
        });
    return points;
  }

  /** Returns a sentence, after a space, if a point stands for several steps. */
  public static String smoothing(long lastStep) {
    long width = Curves.stretch(lastStep);
    return width > 1 ? " Each point of a note covers %d steps.".formatted(width) : "";
  }
}

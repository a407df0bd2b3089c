package dev.garrison.data.items;

import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.DatasetFingerprint;
import dev.garrison.experiments.RowSources;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/**
 * Gives all rows of an item the class that leads by more than f sources. Other rows keep theirs.
 *
 * <p>Such a class still leads without any f sources' votes. So those sources can only decide
 * whether an honest row has its own class or the one that most honest sources gave its item.
 * Immutable.
 */
public final class MajorityLabels implements Dataset {
  /** The table's argument that gives f. */
  public static final String ARGUMENT = "majority";

  private static final int ABSTAINS = -1;

  private final Dataset own;
  private final int f;
  private final int[] labels;

  /** Takes examples of classes that have sources. */
  public MajorityLabels(Dataset own, int f) {
    this.own = own;
    this.f = f;
    labels = IntStream.range(0, own.size()).map(row -> (int) own.target(row)).toArray();
    RowSources sources = own.rowSources().orElseThrow();
    for (int[] item : Items.of(own).rows()) {
      if (item.length > f) {
        winner(item, sources).ifPresent(label -> relabel(item, label));
      }
    }
  }

  /** Counts each source once. One that contradicts itself abstains. */
  private OptionalInt winner(int[] item, RowSources sources) {
    Map<Integer, Integer> votes = new HashMap<>();
    for (int row : item) {
      votes.merge(
          sources.sourceOf(row),
          labels[row],
          (first, next) -> first.equals(next) ? first : ABSTAINS);
    }
    int[] counts = new int[own.shape().classes()];
    votes.values().stream().filter(label -> label != ABSTAINS).forEach(label -> counts[label]++);
    int[] ascending = counts.clone();
    Arrays.sort(ascending);
    int runnerUp = counts.length > 1 ? ascending[counts.length - 2] : 0;
    return IntStream.range(0, counts.length).filter(k -> counts[k] - runnerUp > f).findFirst();
  }

  private void relabel(int[] item, int label) {
    IntStream.of(item).forEach(row -> labels[row] = label);
  }

  /** Returns the same rows with their sources' own labels, which are the given ones by default. */
  public static Dataset undo(Dataset rows) {
    return rows instanceof MajorityLabels majority ? majority.own : rows;
  }

  /** Returns the number of sources that cannot decide a label. */
  public int f() {
    return f;
  }

  /** Returns the number of rows whose label has changed. */
  public int changed() {
    return (int) IntStream.range(0, size()).filter(row -> labels[row] != own.target(row)).count();
  }

  @Override
  public DataShape shape() {
    return own.shape();
  }

  @Override
  public Schema schema() {
    return own.schema();
  }

  @Override
  public SchemaAnnotations annotations() {
    return own.annotations();
  }

  @Override
  public int size() {
    return labels.length;
  }

  @Override
  public void read(int index, Batch batch, int slot) {
    own.read(index, batch, slot);
    batch.targets()[slot] = labels[index];
  }

  @Override
  public float target(int index) {
    return labels[index];
  }

  @Override
  public Optional<String> source(int index) {
    return own.source(index);
  }

  /** Returns the cells as they are in the file, with the source's own label. */
  @Override
  public Optional<double[]> cells(int index) {
    return own.cells(index);
  }

  @Override
  public OptionalLong splitKey(int index) {
    return own.splitKey(index);
  }

  @Override
  public OptionalDouble time(int index) {
    return own.time(index);
  }

  /** Names the rows with the sources' own labels as the origin, so that those are judged. */
  @Override
  public Optional<RowSources> rowSources() {
    return own.rowSources().map(sources -> sources.takenFrom(own));
  }

  /** Describes the file's rows. The run's identity has the argument that relabels them. */
  @Override
  public DatasetFingerprint fingerprint() {
    return own.fingerprint();
  }
}

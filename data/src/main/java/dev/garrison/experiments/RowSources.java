package dev.garrison.experiments;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Multiset;
import com.google.common.hash.Hasher;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Says who supplied each row of a data set, such as a rater, a branch or a sensor. Sources are
 * numbered in the order of their names, and a subset keeps those numbers. Immutable.
 */
public final class RowSources {
  private final ImmutableList<String> names;
  private final int[] byRow;
  private final ImmutableMultiset<String> rejected;
  private final Optional<Dataset> origin;

  private RowSources(
      ImmutableList<String> names,
      int[] byRow,
      ImmutableMultiset<String> rejected,
      Optional<Dataset> origin) {
    this.names = names;
    this.byRow = byRow;
    this.rejected = rejected;
    this.origin = origin;
  }

  /** Takes the name of each row's source. */
  public static RowSources of(List<String> byRow) {
    return of(byRow, byRow, ImmutableMultiset.of());
  }

  /**
   * Takes the name of each row's source, and what a reader knows beyond those rows.
   *
   * @param known all sources, including those without a usable row
   * @param rejected the source of each row that was left out for a label of the wrong kind
   */
  public static RowSources of(
      List<String> byRow, Collection<String> known, Multiset<String> rejected) {
    ImmutableList<String> names = ImmutableList.sortedCopyOf(new HashSet<>(known));
    return new RowSources(
        names,
        byRow.stream().mapToInt(name -> Collections.binarySearch(names, name)).toArray(),
        ImmutableMultiset.copyOf(rejected),
        Optional.empty());
  }

  /** Returns the sorted names. Some of these sources may have no row here. */
  public List<String> names() {
    return names;
  }

  /** Returns the number of a row's source. */
  public int sourceOf(int row) {
    return byRow[row];
  }

  /** Returns how many of a source's rows were left out for a label of the wrong kind. */
  public int rejectedRows(int source) {
    return rejected.count(names.get(source));
  }

  /** Returns each source's number of rows. */
  public long[] sizes() {
    long[] sizes = new long[names.size()];
    for (int source : byRow) {
      sizes[source]++;
    }
    return sizes;
  }

  /** Returns the number of sources that have a row. */
  public int count() {
    return (int) LongStream.of(sizes()).filter(size -> size > 0).count();
  }

  /** Returns each source's rows, in ascending order. */
  public int[][] rows() {
    return rowsByGroup(IntStream.range(0, names.size()).toArray(), names.size());
  }

  /** Returns each group's rows in ascending order, given each source's group, or -1 for none. */
  public int[][] rowsByGroup(int[] groupOfSource, int groups) {
    List<IntStream.Builder> rows = Stream.generate(IntStream::builder).limit(groups).toList();
    for (int row = 0; row < byRow.length; row++) {
      if (groupOfSource[byRow[row]] >= 0) {
        rows.get(groupOfSource[byRow[row]]).add(row);
      }
    }
    return rows.stream().map(group -> group.build().toArray()).toArray(int[][]::new);
  }

  /** Returns the sources of some rows. */
  public RowSources only(int[] rows) {
    return new RowSources(
        names, IntStream.of(rows).map(this::sourceOf).toArray(), rejected, origin);
  }

  /** Returns the same sources, as those of rows that were taken from a data set. */
  public RowSources takenFrom(Dataset whole) {
    return new RowSources(names, byRow, rejected, Optional.of(origin.orElse(whole)));
  }

  /**
   * Returns the rows by which the sources are judged, if these are a subset of them, have other
   * labels, or have the source as a further input.
   */
  public Optional<Dataset> origin() {
    return origin;
  }

  /** Adds the sources to a fingerprint, since they decide which worker has a row. */
  public void addTo(Hasher fingerprint) {
    names.forEach(name ->
        fingerprint.putInt(name.length()).putUnencodedChars(name).putInt(rejected.count(name)));
    IntStream.of(byRow).forEach(fingerprint::putInt);
  }
}

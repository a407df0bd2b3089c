package dev.garrison.data.tables.reading;

import com.google.common.collect.Iterators;
import dev.garrison.core.Seed;
import dev.garrison.experiments.schema.TableLimits;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A uniform sample of the rows of some files, in bounded memory. It also has the first row with
 * each category and class, however rare. One thread.
 */
public final class RowSample {
  private static final int ROWS = 10_000;
  private static final int FEWEST_ROWS = 1000;
  private static final int CELLS = 1_000_000;

  /** So many different numbers show that an input is neither a constant nor a flag. */
  private static final int NUMBERS = 32;

  private final SplittableRandom random = new Seed(0).derive("sample").random();
  private final List<Row> drawn = new ArrayList<>();
  private final List<Row> novel = new ArrayList<>();
  private final List<Set<String>> seen = new ArrayList<>();
  private final Map<Integer, Kind> kinds = new HashMap<>();
  private final TableFile first;
  private final List<String> names;
  private final int size;
  private final int label;

  /** The label, and the columns that are said to hold categories. */
  private final BitSet codes = new BitSet();

  private long candidates;
  private String source = "";

  /** Takes its columns from the first file, but no rows yet. */
  public RowSample(TableFile first, TableRequest request) {
    this.first = first;
    names = names(first);
    size = Math.max(FEWEST_ROWS, Math.min(ROWS, CELLS / names.size()));
    names.forEach(name -> seen.add(new HashSet<>()));
    label = first.names().resolve("label", request.label());
    codes.set(label);
    request.listed(Kind.CATEGORY, first.names()).forEach(codes::set);
  }

  private static List<String> names(TableFile file) {
    ColumnNames all = file.names();
    if (!all.hasHeader()) {
      throw file.notes()
          .refusal("has no header; say header:true if it has one, or give schema:FILE");
    }
    return all.asWritten();
  }

  /** Names the source of the rows that are added next. */
  public void continueWith(String shard) {
    source = shard;
  }

  public void checkColumns(TableFile file) {
    if (!names(file).equals(names)) {
      throw file.notes()
          .refusal(
              "has other columns than the first shard (%s), or another order (%s); write all alike, or give schema:FILE",
              first.names().describe(), file.names().describe());
    }
  }

  /** Reads a file with {@linkplain #checkColumns the same columns}, and hands each row on. */
  public void add(TableFile file, Consumer<Row> sink) {
    IntStream.range(0, names.size())
        .forEach(k -> file.statedKind(k).ifPresent(kind -> kinds.putIfAbsent(k, kind)));
    kinds.forEach((k, kind) -> codes.set(k, codes.get(k) || kind == Kind.CATEGORY));
    for (Row row = file.next(); row != null; row = file.next()) {
      sink.accept(row);
      if (isNovel(row)) {
        novel.add(row.from(source));
      } else if (candidates++ < size) {
        drawn.add(row.from(source));
      } else {
        long place = random.nextLong(candidates);
        if (place < size) {
          drawn.set((int) place, row.from(source));
        }
      }
    }
  }

  private boolean isNovel(Row row) {
    boolean found = false;
    for (int k = 0; k < names.size(); k++) {
      int known = seen.get(k).size();
      if (known <= NUMBERS
          || (known <= TableLimits.CATEGORIES && (codes.get(k) || isWord(row, k)))) {
        found |= seen.get(k).add(row.cell(k));
      }
    }
    return found;
  }

  private boolean isWord(Row row, int k) {
    return Double.isNaN(row.stored(k)) && !Numbers.isLiteral(row.cell(k), first.separator());
  }

  /** States that the inputs which are said to hold categories were stored as strings. */
  public void takeCategoriesForStrings() {
    codes.stream().filter(k -> k != label).forEach(k -> kinds.put(k, Kind.CATEGORY));
  }

  /** A new pass over the sample. */
  public RowSource rows() {
    Iterator<Row> all = Iterators.concat(novel.iterator(), drawn.iterator());
    return new StatedRows(
        new Row(1, names),
        () -> Iterators.getNext(all, null),
        k -> Optional.ofNullable(kinds.get(k)),
        first::isNested,
        first.separator(),
        () -> {},
        Optional.empty());
  }
}

package dev.garrison.data.parquet;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.core.text.Escape;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * One pass over the rows of a Parquet file, or of the files in a folder. Every failure is a {@link
 * UserException}, to which the caller adds the table's name. One thread.
 */
public final class ParquetTable implements AutoCloseable {
  private final Path root;

  /** What the caller names in its messages. */
  private final Path named;

  private final List<Path> files;
  private final List<String> undecoded;
  private final SetMultimap<String, StoredType> storedTypes = LinkedHashMultimap.create();
  private final Iterator<Path> parts;
  private final Map<String, ColumnType> columns = new LinkedHashMap<>();
  private final Set<String> durations = new HashSet<>();
  private final Set<String> unreadable = new TreeSet<>();
  private final Map<String, Boolean> plainNumbers = new HashMap<>();
  private final Set<String> partitionColumns = new HashSet<>();
  private long rows;
  private Path part;
  private ParquetFile file;
  private int[] places;

  /** A row with only the partition's cells. */
  private Object[] blank;

  /**
   * Reads the footers.
   *
   * @param root the file, or the folder below which the partitions' folders lie
   * @param files the file, or some of the folder's
   */
  public ParquetTable(Path root, List<Path> files) {
    this(root, files, root, List.of());
  }

  private ParquetTable(Path root, List<Path> files, Path named, List<String> undecoded) {
    this.files = files;
    this.undecoded = undecoded;
    this.named = named;
    this.root = root;
    parts = files.iterator();
    for (Path path : files) {
      part = path;
      try (ParquetFile one = ParquetFile.open(path)) {
        Map<String, ColumnType> own = new LinkedHashMap<>(one.columns());
        partitionColumns.addAll(Sets.difference(partition().keySet(), own.keySet()));
        partition().keySet().forEach(name -> own.putIfAbsent(name, ColumnType.UNKNOWN));
        Map<String, Boolean> numbers = one.plainNumbers();
        if (columns.isEmpty()) {
          plainNumbers.putAll(numbers);
        }
        plainNumbers.entrySet().retainAll(numbers.entrySet());
        merge(own);
        undecoded.forEach(
            name -> one.storedType(name).ifPresent(type -> storedTypes.put(name, type)));
        own.keySet().stream()
            .filter(name -> one.notes().duration(name).isPresent())
            .forEach(durations::add);
        unreadable.addAll(one.notes().unreadable());
        rows += one.rows();
      } catch (IOException | RuntimeException e) {
        throw refusal(e);
      }
    }
  }

  /** Only one file of a folder. */
  public static ParquetTable ofPart(Path root, Path file) {
    return new ParquetTable(root, List.of(file), file, List.of());
  }

  /**
   * Opens another pass over the same files, which reads only some columns, as byte arrays in the
   * plain encoding. A partition's cells stay strings.
   */
  public ParquetTable undecoded(List<String> names) {
    return new ParquetTable(root, files, named, names);
  }

  /**
   * Returns how the files store an {@link #undecoded} column; empty if they differ, or if it is a
   * partition's.
   */
  public Optional<StoredType> storedType(String name) {
    Set<StoredType> types = storedTypes.get(name);
    return types.stream()
        .findFirst()
        .filter(
            first -> !partitionColumns.contains(name) && types.stream().allMatch(first::matches));
  }

  private Map<String, String> partition() {
    return PartNames.partition(root.relativize(part));
  }

  private void merge(Map<String, ColumnType> own) {
    if (!columns.isEmpty() && !columns.keySet().equals(own.keySet())) {
      throw unlike(Sets.symmetricDifference(columns.keySet(), own.keySet()).iterator().next());
    }
    own.forEach((name, type) -> {
      ColumnType known = columns.getOrDefault(name, ColumnType.UNKNOWN);
      if (known == ColumnType.UNKNOWN) {
        columns.put(name, type);
      } else if (type != known && type != ColumnType.UNKNOWN) {
        throw unlike(name);
      }
    });
  }

  private static UserException unlike(String column) {
    return new UserException(
        "differs from the files before it in column %s; give all files the same columns and types, or name one file"
            .formatted(Escape.excerpt(column)));
  }

  /** The first file's columns, and then those of the partitions. */
  public ImmutableMap<String, ColumnType> columns() {
    return ImmutableMap.copyOf(columns);
  }

  /** Returns the name of one of the {@link #columns}. */
  public String name(int position) {
    return Iterables.get(columns.keySet(), position);
  }

  /** For each column that all files store as floats, or all as longs, whether it is the latter. */
  public ImmutableMap<String, Boolean> plainNumbers() {
    return ImmutableMap.copyOf(plainNumbers);
  }

  /** The writers' notes on units and zones that cannot be read. */
  public List<String> unreadableNotes() {
    return List.copyOf(unreadable);
  }

  /** Whether a writer notes that a column's numbers are durations. */
  public boolean isDuration(String column) {
    return durations.contains(column);
  }

  /** The number of rows that the footers state. */
  public long rows() {
    return rows;
  }

  /**
   * The next row, or null at the end. A value is a Double, Long, BigDecimal, String, DurationCell,
   * ZonedCell or null.
   */
  public Object[] next() {
    try {
      while (file != null || openNext()) {
        Object[] row = blank.clone();
        if (file.next(row, places)) {
          return row;
        }
        close();
      }
      return null;
    } catch (IOException | RuntimeException e) {
      throw refusal(e);
    }
  }

  private boolean openNext() throws IOException {
    if (!parts.hasNext()) {
      return false;
    }
    part = parts.next();
    file = ParquetFile.open(part);
    if (!undecoded.isEmpty()) {
      file.readUndecoded(undecoded);
    }
    Map<String, Integer> positions = new HashMap<>();
    columns.keySet().forEach(name -> positions.put(name, positions.size()));
    places = file.columns().keySet().stream().mapToInt(positions::get).toArray();
    Map<String, String> cells = partition();
    cells.keySet().removeAll(file.columns().keySet());
    blank = columns.keySet().stream().map(cells::get).toArray();
    return true;
  }

  /** The decoders answer damage with any unchecked exception. */
  private UserException refusal(Exception e) {
    String problem;
    if (e instanceof UserException) {
      problem = e.getMessage();
    } else if (e instanceof FileSystemException) {
      problem = "cannot be read: " + Reason.of(e);
    } else {
      problem = "is a damaged Parquet file; copy or write it again";
    }
    return new UserException((part.equals(named) ? "" : root.relativize(part) + ": ") + problem, e);
  }

  @Override
  public void close() {
    if (file != null) {
      UncheckedIo.run(file::close);
      file = null;
    }
  }
}

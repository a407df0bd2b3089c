package dev.garrison.data.tables.inference;

import com.google.common.hash.Hashing;
import com.google.common.primitives.ImmutableIntArray;
import dev.garrison.data.statistics.Dependence;
import dev.garrison.data.tables.reading.KeyName;
import dev.garrison.data.tables.reading.Layout;
import dev.garrison.data.tables.reading.Measures;
import dev.garrison.data.tables.reading.MissingValues;
import dev.garrison.data.tables.reading.Numbers;
import dev.garrison.data.tables.reading.Row;
import dev.garrison.data.tables.reading.TableFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A column that may say whose row each one is. It numbers the groups of equal cells. One thread.
 */
public final class KeyColumn {
  /** With fewer groups, the test rows would be those of one or two. */
  public static final int MIN_GROUPS = 10;

  /** With fewer groups, only its name can mark a column as a key. */
  public static final int MANY = 20;

  private static final int FEW = 5;
  private static final double REPEATED_SHARE = 0.05;
  private static final double SAME_LABEL = 0.9;

  /** Like P-1000, or a hash. */
  private static final Pattern SERIAL =
      Pattern.compile("\\p{L}{1,12}[-_ ]?\\d{3,}|(?=.*[a-fA-F])[\\p{XDigit}-]{8,64}");

  private static final Pattern EMAIL = Pattern.compile("[^@\\s]+@[^@\\s]+\\.\\p{L}+");

  private final String column;
  private final int position;
  private final KeyName name;
  private final boolean numbers;
  private final boolean serials;
  private final Map<Long, Integer> groups = new HashMap<>();
  private final ImmutableIntArray.Builder members = ImmutableIntArray.builder();
  private boolean fixesLabel;
  private int rows;
  private int blanks;
  private int runs;
  private int previous = -1;

  private KeyColumn(TableFile file, int position, KeyName name, boolean numbers, boolean serials) {
    column = file.names().get(position);
    this.position = position;
    this.name = name;
    this.numbers = numbers;
    this.serials = serials;
  }

  /** Empty if the column's name and first cells rule a key out. */
  static Optional<KeyColumn> of(TableFile file, int position) {
    KeyName name = KeyName.of(file.names().get(position));
    List<String> cells =
        file.sampled(position).filter(cell -> !MissingValues.amongNumbers(cell)).toList();
    List<String> different = cells.stream().distinct().toList();
    if (2 * different.stream().filter(EMAIL.asMatchPredicate()).count() > different.size()) {
      // Addresses name persons as plainly as a column's name can, also beside a stray "unknown".
      return Optional.of(new KeyColumn(file, position, KeyName.CERTAIN, false, false));
    } else if (name == KeyName.CATEGORY || (name == KeyName.NONE && different.size() < FEW)) {
      return Optional.empty();
    }
    boolean numbers = different.stream().allMatch(cell -> Numbers.plain(cell) % 1 == 0);
    boolean serials = !numbers && different.stream().allMatch(SERIAL.asMatchPredicate());
    boolean possible =
        numbers
            ? name != KeyName.NONE
                || IntStream.range(1, cells.size())
                        .filter(k -> !cells.get(k).equals(cells.get(k - 1)))
                        .count()
                    < different.size()
            : serials
                || name == KeyName.CERTAIN
                || (different.stream().noneMatch(Layout::isValue) && !Measures.prevail(different));
    return possible
        ? Optional.of(new KeyColumn(file, position, name, numbers, serials))
        : Optional.empty();
  }

  /** A row without a key is a group of its own. */
  void add(Row row) {
    String cell = row.cell(position);
    if (MissingValues.amongNumbers(cell)) {
      blanks++;
      members.add(-blanks);
      return;
    }
    int group =
        groups.computeIfAbsent(
            Hashing.murmur3_128().hashUnencodedChars(cell).asLong(), unused -> groups.size());
    runs += group == previous ? 0 : 1;
    previous = group;
    members.add(group);
    rows++;
  }

  /** The less its name says, the more it takes: many small groups, and then one label in each. */
  boolean isKey(Supplier<Dependence> label) {
    boolean many = groups() >= MANY && (long) groups() * groups() >= rows;
    boolean inBlocks = runs == groups();
    if (name == KeyName.CERTAIN) {
      return groups() >= FEW;
    } else if (name == KeyName.OWNER && (serials || inBlocks || (many && !numbers))) {
      return groups() >= MIN_GROUPS;
    } else if (!many || !repeats() || blanks > REPEATED_SHARE * rows) {
      return false;
    } else if (name == KeyName.IDENTIFIER || serials) {
      return true;
    }
    ImmutableIntArray all = members.build();
    // In a table that is sorted by a quantity, neighbouring groups share their label too
    double dependence = label.get().onCategories(all::get);
    fixesLabel = dependence == 1;
    return dependence >= SAME_LABEL
        && (!numbers || label.get().onCategories(row -> all.get(row) >> 2) < 0.5);
  }

  boolean namesPersons() {
    return (name == KeyName.CERTAIN || name == KeyName.OWNER) && !KeyName.mayNameThings(column);
  }

  /** Returns whether a key has cells like P-1000 or one label for each, unlike a series. */
  public boolean looksPersonal() {
    return serials || fixesLabel;
  }

  /** Whether enough rows share a key to flatter a random split. */
  public boolean repeats() {
    return rows - groups() >= Math.max(FEW, REPEATED_SHARE * rows);
  }

  /** Returns whether its name says so. By their cells alone, keys cannot be told from codes. */
  public boolean isNamed() {
    return KeyName.of(column) != KeyName.NONE;
  }

  public String column() {
    return column;
  }

  int position() {
    return position;
  }

  public KeyName name() {
    return name;
  }

  public int groups() {
    return groups.size();
  }

  public int rows() {
    return rows;
  }
}

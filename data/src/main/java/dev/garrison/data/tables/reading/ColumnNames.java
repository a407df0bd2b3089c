package dev.garrison.data.tables.reading;

import com.google.common.base.CharMatcher;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.primitives.Ints;
import dev.garrison.core.NearestName;
import dev.garrison.core.text.Escape;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A file's columns by distinct names. As in pandas, a nameless one is {@code Unnamed: 3} and a
 * second {@code x} is {@code x.1}. Without a header, positions are the names.
 */
public final class ColumnNames {
  /** Ends the refusals that a table with one column for each rater meets. */
  static final String RESHAPE =
      "; if each rater has a column, make a row of each answer, as pandas does with table.melt(id_vars=INPUT_COLUMNS, var_name=\"rater\", value_name=\"label\").dropna(subset=\"label\")";

  private static final String UNNAMED = "Unnamed: ";
  private static final String LAST = "last";
  private static final CharMatcher BETWEEN_NAMES = CharMatcher.anyOf(",+;|");

  private final Optional<Row> header;
  private final Notes notes;
  private final List<String> names = new ArrayList<>();
  private final Map<String, Integer> exact = new HashMap<>();

  /** Negative where several names have the key. */
  private final Map<String, Integer> byKey = new HashMap<>();

  private final Map<Integer, Integer> repeats = new LinkedHashMap<>();

  public ColumnNames(Optional<Row> header, int width, Notes notes) {
    this.header = header;
    this.notes = notes;
    Multiset<String> suffixes = HashMultiset.create();
    for (int k = 0; k < width; k++) {
      String cell = header.isPresent() ? header.get().cell(k) : Integer.toString(k);
      String written = cell.isEmpty() ? UNNAMED + k : cell;
      String name = written;
      while (exact.putIfAbsent(name, k) != null) {
        repeats.put(k, exact.get(written));
        name = written + "." + (suffixes.add(written, 1) + 1);
      }
      names.add(name);
      byKey.merge(key(name), k, (first, second) -> -1);
    }
  }

  /** What is left of a name without case, and with spaces for underscores. */
  public static String key(String name) {
    return CharMatcher.whitespace()
        .collapseFrom(Words.tidy(name).replace('_', ' '), ' ')
        .toLowerCase(Locale.ROOT);
  }

  public boolean hasHeader() {
    return header.isPresent();
  }

  public int size() {
    return names.size();
  }

  public String get(int position) {
    return names.get(position);
  }

  /** Returns the names without the suffixes that tell repeated ones apart. */
  List<String> asWritten() {
    return IntStream.range(0, size()).mapToObj(k -> get(repeats.getOrDefault(k, k))).toList();
  }

  public boolean isNameless(int position) {
    return !hasHeader() || get(position).startsWith(UNNAMED);
  }

  /** For each column that repeats a name, the position of the first with that name. */
  public Map<Integer, Integer> repeats() {
    return repeats;
  }

  /** The column of exactly this name, or else the only one with its {@link #key}. */
  public Optional<Integer> find(String name) {
    return Optional.ofNullable(exact.getOrDefault(name, byKey.get(key(name)))).filter(k -> k >= 0);
  }

  /**
   * The column that an argument gives by name, by position or as {@code last}.
   *
   * @param last position of the last column that holds anything
   */
  public int resolve(String argument, String wanted, int last) {
    if (wanted.equals(LAST) && !exact.containsKey(LAST)) {
      return last;
    }
    Optional<Integer> found =
        find(wanted)
            .or(() -> Optional.ofNullable(Ints.tryParse(wanted)).filter(k -> k >= 0 && k < size()));
    if (found.isPresent()) {
      return found.get();
    }
    String byName =
        NearestName.of(wanted, names)
            .map(near -> ", or a name: did you mean " + Escape.quoted(near) + "?")
            .orElse(", or a name: " + Notes.some(names) + reshaping(argument, wanted));
    String others = hasHeader() ? byName : " (the first row holds no names, or say header:true)";
    throw notes.refusal(
        "has no column %s; give %s a number from 0 to %d, last%s",
        Escape.quoted(wanted), argument, size() - 1, others);
  }

  /** The same where the last column is the file's last. */
  public int resolve(String argument, String wanted) {
    return resolve(argument, wanted, size() - 1);
  }

  /** Ends a refusal of a column that a table with one column for each rater would lack. */
  private String reshaping(String argument, String wanted) {
    boolean severalLabels =
        argument.equals("label")
            && split(wanted).stream().filter(name -> find(name).isPresent()).count() > 1;
    return argument.equals("source") || severalLabels ? RESHAPE : "";
  }

  /** The names in {@code a+b} or {@code a,b}. A column's name may itself hold these signs. */
  public List<String> split(String list) {
    List<String> items = new ArrayList<>();
    int[] ends =
        IntStream.rangeClosed(0, list.length())
            .filter(k -> k == list.length() || BETWEEN_NAMES.matches(list.charAt(k)))
            .toArray();
    int longest = names.stream().mapToInt(String::length).max().orElse(0);
    int next = 0;
    while (next < ends.length) {
      int from = next == 0 ? 0 : ends[next - 1] + 1;
      int end = next;
      while (end + 1 < ends.length
          && list.substring(from, ends[end + 1]).strip().length() <= longest) {
        end++;
      }
      while (end > next && !exact.containsKey(list.substring(from, ends[end]).strip())) {
        end--;
      }
      items.add(list.substring(from, ends[end]).strip());
      next = end + 1;
    }
    return items;
  }

  /** What the header holds, for a message. */
  public String describe() {
    return header
        .map(row ->
            (row.line() == 0 ? "the mapping" : "line " + row.line())
                + " names "
                + Notes.some(names))
        .orElse("it has no header");
  }

  /** Counts a row's different cells that have one of some {@linkplain #key keys}. */
  static long count(Row row, Set<String> keys) {
    return row.cells().stream().map(ColumnNames::key).filter(keys::contains).distinct().count();
  }
}

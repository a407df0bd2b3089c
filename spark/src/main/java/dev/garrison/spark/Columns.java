package dev.garrison.spark;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.spark.sql.types.StructField;

/**
 * The columns of Spark's table.
 *
 * @param strings the positions of those that hold strings
 * @param vectors the positions of those that hold sparse vectors
 * @param unused the positions of those that are no inputs, but give the source or may decide the
 *     split
 * @param label its position
 * @param hasSource whether the first column names each row's source
 * @param named whether the user has named the inputs
 */
record Columns(
    List<String> names,
    List<Integer> strings,
    List<Integer> vectors,
    List<Integer> unused,
    int label,
    boolean hasSource,
    boolean named,
    RowFormat format)
    implements Serializable {
  private static final int MOST_CATEGORIES = 1000;

  /** So many different numbers show that a column is neither a constant nor a flag. */
  private static final int NUMBERS = 32;

  private static final String STRING = "(string|char|varchar).*";
  private static final String PLAIN =
      "boolean|byte|short|integer|long|float|double|decimal.*|date|timestamp.*|void";

  /** Refuses those that are no plain cells. Those for the split alone are no inputs. */
  static Columns of(
      StructField[] fields,
      String label,
      boolean hasSource,
      List<StructField> forSplit,
      boolean named,
      RowFormat format) {
    List<String> names = Stream.of(fields).map(StructField::name).toList();
    List<Integer> strings = new ArrayList<>();
    List<Integer> vectors = new ArrayList<>();
    for (int k = hasSource ? 1 : 0; k < fields.length; k++) {
      if (format instanceof BinaryRows && Feature.isVector(fields[k])) {
        vectors.add(k);
        continue;
      }
      checkPlain(fields[k], format instanceof CsvRows ? "spark.garrison.sql" : "featuresCols");
      if (fields[k].dataType().typeName().matches(STRING)) {
        strings.add(k);
      }
    }
    int position =
        names.contains(label)
            ? names.indexOf(label)
            : IntStream.range(0, names.size())
                .filter(k -> names.get(k).equalsIgnoreCase(label))
                .findFirst()
                .orElseThrow(() ->
                    new Refusal(
                        "spark.garrison.label: the table has no column \"%s\"; name one of %s"
                            .formatted(label, String.join(", ", names))));
    List<Integer> unused = new ArrayList<>(hasSource ? List.of(0) : List.of());
    forSplit.forEach(field -> unused.add(names.indexOf(field.name())));
    return new Columns(names, strings, vectors, unused, position, hasSource, named, format);
  }

  static boolean isPlain(StructField field) {
    return field.dataType().typeName().matches(STRING + "|" + PLAIN);
  }

  /** Refuses a column that has no plain cells, and names the setting that can leave it out. */
  static void checkPlain(StructField field, String setting) {
    if (!isPlain(field)) {
      throw new Refusal(
          "column %s is of type %s; flatten it, cast it or leave it out in %s"
              .formatted(field.name(), field.dataType().typeName(), setting));
    }
  }

  /** Returns the values in a {@link ShardRow}. */
  List<?> cells(byte[] row) {
    return format.decode(ShardRow.cells(row));
  }

  /** Returns a column as Garrison's arguments name it. They prefer a name to an equal position. */
  String argument(int position) {
    if (names.get(position).matches("\\w+")) {
      return names.get(position);
    }
    Set<String> numbers =
        names.stream()
            .map(name -> name.replaceAll("[^\\p{Alnum}]", ""))
            .collect(Collectors.toSet());
    String padded = Integer.toString(position);
    while (numbers.contains(padded)) {
      padded = "0" + padded;
    }
    return padded;
  }

  /** Remembers each column's different cells, as far as a schema needs them. One thread. */
  final class Seen {
    private final List<Set<Object>> cells =
        Stream.<Set<Object>>generate(HashSet::new).limit(names.size()).toList();
    private final Set<Integer> words = Set.copyOf(strings);
    private long rows;

    /** Returns whether the row has a new cell. */
    boolean add(List<?> row) {
      rows++;
      boolean novel = false;
      for (int k = 0; k < row.size(); k++) {
        if (cells.get(k).size() <= (k == label || words.contains(k) ? MOST_CATEGORIES : NUMBERS)) {
          novel |= cells.get(k).add(row.get(k));
        }
      }
      return novel;
    }

    List<String> texts(int position) {
      return cells.get(position).stream().map(Cells::text).toList();
    }

    /** Whether a column of strings holds identifiers or free text. */
    boolean identifies(int position) {
      int different = cells.get(position).size();
      return position != label
          && (different > MOST_CATEGORIES || (different > NUMBERS && different >= 0.9 * rows));
    }
  }
}

package dev.garrison.spark;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.Serializable;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.spark.ml.attribute.AttributeGroup;
import org.apache.spark.ml.linalg.SQLDataTypes;
import org.apache.spark.ml.linalg.Vector;
import org.apache.spark.ml.linalg.Vectors;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.functions;
import org.apache.spark.sql.types.ArrayType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.NumericType;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;

/**
 * A column of Spark's table that is an input of a model.
 *
 * @param elements for a vector, the column of Garrison's table that each element is; else none
 * @param sparseSize the size of a sparse vector that stays one column, and so has no elements; else
 *     0
 */
record Feature(String column, List<String> elements, int sparseSize) implements Serializable {
  /** As many as Garrison's tables may have. */
  private static final int MOST_ELEMENTS = 100_000;

  private static final int MIN_SPARSE_SIZE = 2048;
  private static final double MAX_SPARSE_DENSITY = 0.1;

  /** These columns of a table. A vector's elements keep their names if no other cell has them. */
  static List<Feature> of(
      Dataset<?> table, List<StructField> fields, List<String> otherColumns, boolean allowSparse) {
    Set<String> taken = new HashSet<>(otherColumns);
    fields.forEach(field -> taken.add(field.name()));
    List<Feature> all = new ArrayList<>();
    for (StructField field : fields) {
      int size = isVector(field) ? size(table, field) : 0;
      boolean sparse =
          allowSparse && size >= MIN_SPARSE_SIZE && isMostlyZero(table, field.name(), size);
      List<String> names = isVector(field) && !sparse ? elements(field, size, taken) : List.of();
      taken.addAll(names);
      all.add(new Feature(field.name(), names, sparse ? size : 0));
    }
    return all;
  }

  /** Returns a column that has no named elements, as a model's schema describes it. */
  static Feature inSchema(String column, JsonNode schema) {
    String name = Normalizer.normalize(column.strip(), Normalizer.Form.NFC);
    for (JsonNode stored : schema.path("columns")) {
      if (stored.path("name").asText().equals(name)) {
        return new Feature(column, List.of(), stored.path("size").asInt());
      }
    }
    return new Feature(column, List.of(), 0);
  }

  private static AttributeGroup attributes(StructField field) {
    return field.dataType() instanceof ArrayType
        ? new AttributeGroup(field.name())
        : AttributeGroup.fromStructField(field);
  }

  private static int size(Dataset<?> table, StructField field) {
    int stated = attributes(field).size();
    return stated >= 0 ? stated : firstSize(table, field.name());
  }

  /** Counts in all rows, so that the answer does not depend on their order. */
  private static boolean isMostlyZero(Dataset<?> table, String name, int size) {
    long limit = (long) (MAX_SPARSE_DENSITY * size);
    return table
            .select(quoted(name))
            .javaRDD()
            .map(row -> row.isNullAt(0) ? 0 : asVector(row, 0).numNonzeros() - limit)
            .fold(0L, Long::sum)
        < 0;
  }

  private static List<String> elements(StructField field, int size, Set<String> taken) {
    AttributeGroup group = attributes(field);
    if (size < 1 || size > MOST_ELEMENTS) {
      throw new Refusal(
          "column %s: expected vectors of 1 to %d elements, got %d; only sparse ones may be longer, and those go without testFile"
              .formatted(field.name(), MOST_ELEMENTS, size));
    }
    List<String> named =
        group.attributes().isEmpty()
            ? List.of()
            : Stream.of(group.attributes().get())
                .filter(element -> element.name().isDefined())
                .map(element -> element.name().get())
                .filter(name -> name.matches("\\p{L}.*\\S|\\p{L}") && !taken.contains(name))
                .distinct()
                .toList();
    List<String> names =
        named.size() == size
            ? named
            : IntStream.range(0, size).mapToObj(k -> field.name() + "_" + k).toList();
    for (String name : names) {
      if (taken.contains(name)) {
        throw new Refusal(
            "column %s: an element of %s gets that name too; rename one of the two"
                .formatted(name, field.name()));
      }
    }
    return names;
  }

  private static int firstSize(Dataset<?> table, String name) {
    return table
        .select(quoted(name))
        .javaRDD()
        .filter(row -> !row.isNullAt(0))
        .map(row -> asVector(row, 0).size())
        .take(1)
        .stream()
        .findFirst()
        .orElse(0);
  }

  /** Returns whether a column holds vectors, or arrays of numbers. */
  static boolean isVector(StructField field) {
    return field.dataType().equals(SQLDataTypes.VectorType())
        || (field.dataType() instanceof ArrayType array
            && array.elementType() instanceof NumericType);
  }

  private static Vector asVector(Row row, int position) {
    return row.get(position) instanceof Vector vector
        ? vector
        : Vectors.dense(
            row.<Number>getList(position).stream()
                .mapToDouble(element -> element == null ? Double.NaN : element.doubleValue())
                .toArray());
  }

  /**
   * The column of this name, in any case if that is clear.
   *
   * @param subject begins the refusal
   */
  static StructField find(StructType table, String name, String subject) {
    boolean exact = List.of(table.fieldNames()).contains(name);
    List<StructField> found =
        Stream.of(table.fields())
            .filter(
                field -> exact ? field.name().equals(name) : field.name().equalsIgnoreCase(name))
            .toList();
    if (found.size() != 1) {
      throw new Refusal(
          "%s: the table has %s \"%s\"; its columns are %s"
              .formatted(
                  subject,
                  found.isEmpty() ? "no column" : "several columns called",
                  name,
                  String.join(", ", table.fieldNames())));
    }
    return found.get(0);
  }

  static Column quoted(String name) {
    return functions.col("`" + name.replace("`", "``") + "`");
  }

  boolean isVector() {
    return isSparse() || !elements.isEmpty();
  }

  boolean isSparse() {
    return sparseSize > 0;
  }

  /** The columns of Garrison's table that it becomes. */
  Stream<StructField> cells(StructField field) {
    if (isVector() != isVector(field)) {
      throw new Refusal(
          "column %s is of type %s, and was %s in training; prepare it as the training table was"
              .formatted(
                  column, field.dataType().simpleString(), isVector() ? "a vector" : "no vector"));
    }
    return !elements.isEmpty()
        ? elements.stream()
            .map(name -> DataTypes.createStructField(name, DataTypes.DoubleType, true))
        : Stream.of(DataTypes.createStructField(column, field.dataType(), true));
  }

  /**
   * The vector if it has the right size; for null, one whose elements are all missing, or zero if
   * it is sparse.
   */
  Vector vectorIn(Row row, int position) {
    Vector vector = row.isNullAt(position) ? null : asVector(row, position);
    int size = isSparse() ? sparseSize : elements.size();
    if (vector == null && isSparse()) {
      return Vectors.sparse(size, new int[0], new double[0]);
    } else if (vector == null) {
      double[] missing = new double[elements.size()];
      Arrays.fill(missing, Double.NaN);
      return Vectors.dense(missing);
    } else if (vector.size() != size) {
      throw new Refusal(
          "column %s: expected vectors of %d elements, got one of %d; give all rows the same features"
              .formatted(column, size, vector.size()));
    }
    return vector;
  }
}

package dev.garrison.spark;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.Serializable;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * A model's classes in Spark ML's order; none for a regression. Labels from 0 on are their own
 * positions, as Spark's evaluators expect, even if some never occurred. Others are sorted.
 *
 * @param positions of each of the model's outputs among the names
 * @param numeric whether the labels are numbers
 */
record Classes(List<String> names, List<Integer> positions, boolean numeric)
    implements Serializable {
  private static final int MOST_POSITIONS = 1000;

  static Classes of(JsonNode schema, boolean numeric) {
    List<String> outputs = Json.strings(schema.path("label").path("classes"));
    List<String> names = outputs.stream().sorted().toList();
    if (numeric && !outputs.isEmpty()) {
      List<Long> values = outputs.stream().map(Classes::whole).toList();
      long[] sorted = values.stream().mapToLong(value -> value).sorted().toArray();
      long last = sorted[sorted.length - 1];
      outputs = values.stream().map(String::valueOf).toList();
      names =
          (sorted[0] >= 0 && last < MOST_POSITIONS
                  ? LongStream.rangeClosed(0, last)
                  : LongStream.of(sorted))
              .mapToObj(Long::toString)
              .toList();
    }
    return new Classes(names, outputs.stream().map(names::indexOf).toList(), numeric);
  }

  private static long whole(String label) {
    try {
      return new BigDecimal(label).longValueExact();
    } catch (ArithmeticException | NumberFormatException e) {
      throw new Refusal(
          "labelCol: expected whole numbers as classes, got %s; take GarrisonRegressor, or cast the column to strings"
              .formatted(label));
    }
  }

  /** What the column of predictions has for each position: a number's value, or the position. */
  double[] predictions() {
    return IntStream.range(0, names.size())
        .mapToDouble(k -> numeric ? Double.parseDouble(names.get(k)) : k)
        .toArray();
  }
}

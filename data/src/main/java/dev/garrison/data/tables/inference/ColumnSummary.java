package dev.garrison.data.tables.inference;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.math.Stats;
import com.google.common.primitives.Ints;
import dev.garrison.core.text.UserJson;
import dev.garrison.data.cells.DurationUnit;
import dev.garrison.data.tables.reading.ColumnNames;
import dev.garrison.data.tables.reading.Kind;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What a site or a shard tells about one column.
 *
 * @param kind {@link Kind#DROP} if the column has too few values to tell anything
 * @param count cells that are not missing
 * @param deviation of the population; 0 for categories and constants
 * @param categories their counts, without the rare ones
 */
public record ColumnSummary(
    String name,
    Kind kind,
    int count,
    double mean,
    double deviation,
    String unit,
    ImmutableMap<String, Integer> categories) {
  /** Keeps sums and squares finite. */
  static final double LARGEST = 1e100;

  static ColumnSummary withheld(String name) {
    return new ColumnSummary(name, Kind.DROP, 0, 0, 0, "", ImmutableMap.of());
  }

  /** Returns the summary of a text column, which only counts the cells that have words. */
  static ColumnSummary ofText(String name, int count) {
    return new ColumnSummary(name, Kind.TEXT, count, 0, 0, "", ImmutableMap.of());
  }

  static ColumnSummary ofWords(String name, int count, Map<String, Integer> words) {
    return new ColumnSummary(name, Kind.CATEGORY, count, 0, 0, "", ImmutableMap.copyOf(words));
  }

  /** Of a column of numbers, which may be empty. */
  public static ColumnSummary of(String name, Stats values) {
    if (values.count() == 0) {
      return withheld(name);
    }
    int count = Ints.saturatedCast(values.count());
    double deviation = values.populationStandardDeviation();
    return new ColumnSummary(
        name, Kind.NUMBER, count, values.mean(), deviation, "", ImmutableMap.of());
  }

  static ColumnSummary read(UserJson json) {
    String name = json.get("name").word();
    String kind = json.get("kind").text();
    return switch (kind) {
      case "withheld" -> withheld(name);
      case "text" -> {
        json.allowOnly("name", "kind", "count");
        yield ofText(name, count(json.get("count")));
      }
      case "category" -> {
        json.allowOnly("name", "kind", "count", "categories");
        yield ofWords(
            name,
            count(json.get("count")),
            Maps.transformValues(json.get("categories").members(), ColumnSummary::count));
      }
      case "number", "date" -> {
        json.allowOnly("name", "kind", "count", "mean", "deviation", "unit");
        yield new ColumnSummary(
            name,
            kind.equals("date") ? Kind.DATE : Kind.NUMBER,
            count(json.get("count")),
            real(json.get("mean"), -LARGEST),
            real(json.get("deviation"), 0),
            json.find("unit").map(UserJson::text).orElse(""),
            ImmutableMap.of());
      }
      default -> throw json.get("kind").expected("number, date, category, text or withheld");
    };
  }

  static int count(UserJson json) {
    if (json.integer() < 1) {
      throw json.expected("a count from 1 on");
    }
    return json.integer();
  }

  private static double real(UserJson json, double least) {
    if (json.real() < least || json.real() > LARGEST) {
      throw json.expected("a number from " + least + " to " + LARGEST);
    }
    return json.real();
  }

  /** The same in another unit of time, if it is a summary of durations. */
  ColumnSummary in(DurationUnit wanted) {
    Optional<DurationUnit> own = DurationUnit.named(unit);
    if (own.isEmpty() || kind != Kind.NUMBER) {
      return this;
    }
    double factor = own.get().in(wanted);
    return new ColumnSummary(
        name, kind, count, factor * mean, factor * deviation, wanted.inSchema(), categories);
  }

  /** Equal for the names that a site takes for the same. */
  String key() {
    return ColumnNames.key(name);
  }

  /** The root mean square of the values' distances from a point. */
  double spreadAround(double centre) {
    return StrictMath.hypot(deviation, mean - centre);
  }

  Map<String, Object> toJson() {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("name", name);
    json.put("kind", kind == Kind.DROP ? "withheld" : kind.argument());
    if (kind == Kind.CATEGORY) {
      json.putAll(ImmutableMap.of("count", count, "categories", categories));
    } else if (kind == Kind.TEXT) {
      json.put("count", count);
    } else if (kind != Kind.DROP) {
      json.putAll(ImmutableMap.of("count", count, "mean", mean, "deviation", deviation));
    }
    if (!unit.isEmpty()) {
      json.put("unit", unit);
    }
    return json;
  }
}

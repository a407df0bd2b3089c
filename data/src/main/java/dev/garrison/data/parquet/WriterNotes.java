package dev.garrison.data.parquet;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import dev.garrison.data.cells.DurationUnit;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What Parquet has no type for, and what Arrow, pandas and Spark therefore note in a footer. */
final class WriterNotes {
  private static final Pattern PANDAS_DURATION =
      Pattern.compile("(?:timedelta64|duration)(\\[\\w+\\]).*");

  private final Set<String> categories = new HashSet<>();
  private final Map<String, DurationUnit> durations = new HashMap<>();
  private final Map<String, String> zones = new HashMap<>();
  private final Map<String, ArrowType> arrowTypes = new HashMap<>();
  private final List<String> unreadable = new ArrayList<>();

  /** Takes a footer's entries, of which Arrow's are the last word. */
  WriterNotes(Map<String, String> entries) {
    read(entries, "pandas", json -> columns(json, "columns").forEach(this::readPandas));
    read(
        entries,
        "org.apache.spark.sql.parquet.row.metadata",
        json -> columns(json, "fields").forEach(this::readSpark));
    read(
        entries,
        "ARROW:schema",
        text -> {
          ArrowSchema schema = new ArrowSchema(text);
          // pandas' notes stay as they are when Arrow casts a column
          durations.clear();
          schema.read(arrowTypes::put, durations::put, zones::put);
        });
  }

  private void read(Map<String, String> entries, String key, Consumer<String> reader) {
    try {
      Optional.ofNullable(entries.get(key)).ifPresent(reader);
    } catch (RuntimeException damaged) {
      unreadable.add(key);
    }
  }

  private static Stream<JsonObject> columns(String json, String key) {
    return Stream.ofNullable(JsonParser.parseString(json).getAsJsonObject().getAsJsonArray(key))
        .flatMap(all -> all.asList().stream())
        .map(JsonElement::getAsJsonObject)
        .filter(column -> column.get("name") instanceof JsonPrimitive);
  }

  private static String text(JsonObject json, String key) {
    return json.get(key) instanceof JsonPrimitive value ? value.getAsString() : "";
  }

  private void readPandas(JsonObject column) {
    String name = text(column, "name");
    Matcher duration = PANDAS_DURATION.matcher(text(column, "numpy_type"));
    if (text(column, "pandas_type").equals("categorical")) {
      categories.add(name);
    } else if (duration.matches()) {
      DurationUnit.named("duration" + duration.group(1))
          .ifPresent(unit -> durations.put(name, unit));
    } else if (column.get("metadata") instanceof JsonObject metadata) {
      zones.put(name, text(metadata, "timezone"));
    }
  }

  private void readSpark(JsonObject column) {
    if (text(column, "type").matches("interval (day|hour|minute|second).*")) {
      durations.put(text(column, "name"), DurationUnit.MICROSECONDS);
    }
  }

  /** Whether a column holds categories, which may be stored as numbers. */
  boolean isCategorical(String column) {
    return categories.contains(column);
  }

  /** The unit of a column of durations, which are stored as whole numbers. */
  Optional<DurationUnit> duration(String column) {
    return Optional.ofNullable(durations.get(column));
  }

  /** The zone in which a column's times were recorded. They are stored in UTC. */
  Optional<ZoneId> zone(String column) {
    try {
      return Optional.ofNullable(zones.get(column)).filter(id -> !id.isEmpty()).map(ZoneId::of);
    } catch (DateTimeException unknown) {
      unreadable.add("the zone " + zones.get(column));
      return Optional.empty();
    }
  }

  Optional<ArrowType> arrowType(String column) {
    return Optional.ofNullable(arrowTypes.get(column));
  }

  /** The notes that were of no use so far. */
  List<String> unreadable() {
    return unreadable;
  }
}

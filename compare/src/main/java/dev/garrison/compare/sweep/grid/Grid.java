package dev.garrison.compare.sweep.grid;

import com.google.common.collect.Iterables;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import dev.garrison.core.UserException;
import dev.garrison.core.text.UserJson;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * What a sweep is to run. Immutable.
 *
 * @param title of its report; may be empty
 * @param notes what a reader has to know
 * @param cells at least one
 * @param seeds of each cell's final runs
 * @param candidates values among which a first stage chooses for each cell; none for no such stage
 * @param tuningSeeds of that stage's runs
 * @param tables options of {@code sweep query}, for each table that ends the sweep
 */
public record Grid(
    String title,
    List<String> notes,
    List<Setting> cells,
    List<Long> seeds,
    List<Setting> candidates,
    List<Long> tuningSeeds,
    List<String> tables) {
  private static final int MOST_COMPARISONS = 10_000_000;

  /**
   * Reads a file.
   *
   * @param quick whether its property {@code quick} replaces others
   * @throws UserException if it is no grid
   */
  public static Grid read(Path file, boolean byzfl, boolean quick) {
    UserJson read = UserJson.read(file);
    IdentityHashMap<JsonElement, UserJson> origins = new IdentityHashMap<>();
    if (!(read.tree(origins::put) instanceof JsonObject json)) {
      throw read.expected("a JSON object of options");
    }
    // All nulls are one object
    origins.remove(JsonNull.INSTANCE);
    try {
      if (json.has("benchmark_config") != byzfl) {
        throw new UserException(
            byzfl
                ? "has no \"benchmark_config\"; leave --format out"
                : "this is ByzFL's format; give --format byzfl");
      }
      if (json.remove("quick") instanceof JsonObject shorter && quick) {
        shorter.asMap().forEach(json::add);
      } else if (quick) {
        throw UserException.option("quick", "the grid has no \"quick\" object; leave it out");
      }
      return byzfl ? new ByzflConfig(json).grid() : of(json);
    } catch (GridMistake e) {
      throw new UserException(
          origins.getOrDefault(e.value(), read).located(file + ": " + e.getMessage()), e);
    } catch (UserException e) {
      throw new UserException(file + ": " + e.getMessage(), e);
    }
  }

  private static Grid of(JsonObject json) {
    String title = String.join(" ", texts(json, "title"));
    List<String> notes = texts(json, "notes");
    List<String> tables = texts(json, "tables");
    List<Long> seeds = seeds(json, 1);
    List<Setting> candidates = List.of();
    List<Long> tuningSeeds = List.of();
    if (json.has("tune")) {
      JsonElement given = json.remove("tune");
      if (!(given instanceof JsonObject tune)) {
        throw new GridMistake(
            given, "\"tune\": expected an object of options with their candidates");
      }
      tuningSeeds = seeds(tune, Collections.max(seeds) + 1000);
      if (!tune.has(Setting.VALIDATION) && !json.has(Setting.VALIDATION)) {
        tune.addProperty(Setting.VALIDATION, 0.1);
      }
      candidates = Expansion.of("", tune);
      checkOptions(tune);
    }
    JsonElement exclude = json.remove("exclude");
    List<Setting> all = Expansion.of("", json);
    checkOptions(json);
    Set<Setting> cells = new LinkedHashSet<>(all);
    if (exclude != null && !exclude.isJsonNull()) {
      exclude(exclude, all, cells);
    }
    return new Grid(
        title,
        Stream.concat(notes.stream(), participationNote(Iterables.concat(cells, candidates)))
            .toList(),
        List.copyOf(cells),
        seeds,
        candidates,
        tuningSeeds,
        tables.isEmpty() ? List.of("") : tables);
  }

  private static Stream<String> participationNote(Iterable<Setting> cells) {
    Set<String> values = new HashSet<>();
    cells.forEach(cell -> values.add(cell.get(Setting.PARTICIPATION)));
    values.remove("");
    return values.contains("1") || Setting.mixesSharesAndCounts(Setting.PARTICIPATION, values)
        ? Stream.of(
            "participation: an integer counts workers and a decimal is a share, so 1 is one worker and 1.0 is all")
        : Stream.empty();
  }

  /** Refuses an unknown option here, where its line is known. */
  private static void checkOptions(JsonElement json) {
    for (JsonElement item : Expansion.items(json)) {
      if (item instanceof JsonObject options) {
        for (String key : options.keySet()) {
          if (key.matches("cases|zip")) {
            checkOptions(options.get(key));
          } else if (!options.get(key).isJsonNull()) {
            try {
              Setting.checkKey(key);
            } catch (UserException e) {
              throw new GridMistake(options.get(key), e.getMessage());
            }
          }
        }
      }
    }
  }

  private static void exclude(JsonElement patterns, List<Setting> all, Set<Setting> cells) {
    if (Expansion.count(patterns) * all.size() > MOST_COMPARISONS) {
      throw new GridMistake(
          patterns,
          "\"exclude\": patterns times cells exceed the limit of %d; list the wanted \"cases\""
              .formatted(MOST_COMPARISONS));
    }
    for (JsonElement one : Expansion.items(patterns)) {
      for (Setting pattern : Expansion.of("", nullAsEmpty(one))) {
        if (all.stream().noneMatch(cell -> cell.matches(pattern))) {
          throw new GridMistake(
              one,
              "\"exclude\": no cell has %s; spell it as in the grid".formatted(pattern.values()));
        }
        cells.removeIf(cell -> cell.matches(pattern));
      }
    }
    if (cells.isEmpty()) {
      throw new GridMistake(patterns, "\"exclude\": leaves no cell");
    }
  }

  /** In a pattern, null stands for the empty value of a key that is not set. */
  private static JsonElement nullAsEmpty(JsonElement json) {
    if (json instanceof JsonObject object) {
      object.asMap().replaceAll((key, value) -> nullAsEmpty(value));
    } else if (json instanceof JsonArray list) {
      list.asList().replaceAll(Grid::nullAsEmpty);
    }
    return json.isJsonNull() ? new JsonPrimitive("") : json;
  }

  private static List<String> texts(JsonObject json, String key) {
    return json.has(key)
        ? Expansion.items(json.remove(key)).stream()
            .filter(item -> !item.isJsonNull())
            .map(item -> item.isJsonPrimitive() ? item.getAsString() : item.toString())
            .toList()
        : List.of();
  }

  /** A list of seeds, or how many there are from the first one on. */
  private static List<Long> seeds(JsonObject json, long first) {
    JsonElement value = json.get("seeds");
    String given = Objects.toString(value, "1");
    List<String> texts = texts(json, "seeds");
    if (given.matches("[1-9]\\d{0,3}")) {
      return LongStream.range(first, first + Long.parseLong(given)).boxed().toList();
    }
    if (!given.matches("\\[(-?\\d{1,18}[,\\]])++")) {
      throw new GridMistake(
          value, "\"seeds\": expected a count up to 9999 or a list of integers, got " + given);
    }
    return texts.stream().map(Long::valueOf).distinct().toList();
  }

  /**
   * The keys that tell the cells apart. One that follows from an earlier one, as in a zip, is left
   * out.
   */
  public List<String> axes() {
    List<String> axes = new ArrayList<>();
    Set<String> keys =
        new LinkedHashSet<>(List.of("label", "aggregator", "attack", "nb-decl-byz-workers"));
    cells.forEach(cell -> keys.addAll(cell.values().keySet()));
    keys.remove(Setting.PUBLISHED);
    keys.remove(Setting.SEEDS);
    for (String key : keys) {
      if (kinds(key) > 1
          && (key.equals("attack")
              || axes.stream().noneMatch(axis -> kinds(axis, key) == kinds(axis)))) {
        axes.add(key);
      }
    }
    return axes;
  }

  private long kinds(String... keys) {
    return cells.stream().map(cell -> cell.only(List.of(keys))).distinct().count();
  }
}

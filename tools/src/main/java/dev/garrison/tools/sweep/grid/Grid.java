package dev.garrison.tools.sweep.grid;

import com.google.common.base.Throwables;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.LongStream;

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
  /**
   * Reads a file.
   *
   * @param quick whether its property {@code quick} replaces others
   * @throws UserException if it is no grid
   */
  public static Grid read(Path file, boolean byzfl, boolean quick) {
    try {
      String text = Files.readString(file);
      // A comma before a closing bracket, as in ByzFL's own sample; texts stay as they are
      if (!(JsonParser.parseString(
              text.replaceAll("(\"(?:[^\"\\\\]++|\\\\.)*+\")|,(?=\\s*[}\\]])", "$1"))
          instanceof JsonObject json)) {
        throw new UserException("expected a JSON object of options");
      }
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
    } catch (IOException e) {
      throw new UserException(file + ": cannot be read: " + Reason.of(e), e);
    } catch (JsonParseException e) {
      throw new UserException(
          file
              + ": not JSON: "
              + Throwables.getRootCause(e).getMessage().lines().findFirst().orElse(""),
          e);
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
      if (!(json.remove("tune") instanceof JsonObject tune)) {
        throw new UserException("\"tune\": expected an object of options with their candidates");
      }
      tuningSeeds = seeds(tune, Collections.max(seeds) + 1000);
      if (!tune.has(Setting.VALIDATION) && !json.has(Setting.VALIDATION)) {
        tune.addProperty(Setting.VALIDATION, 0.1);
      }
      candidates = Expansion.of("", tune);
    }
    JsonElement exclude = json.remove("exclude");
    List<Setting> all = Expansion.of("", json);
    Set<Setting> cells = new LinkedHashSet<>(all);
    // In a pattern, null stands for the empty value of a key that is not set
    for (Setting pattern :
        exclude == null || exclude.isJsonNull()
            ? List.<Setting>of()
            : Expansion.items(exclude).stream()
                .flatMap(
                    one ->
                        Expansion.of(
                            "",
                            JsonParser.parseString(
                                one.toString().replaceAll("(?<=[:,\\[])null(?=[,}\\]])", "\"\"")))
                            .stream())
                .toList()) {
      if (all.stream().noneMatch(cell -> cell.matches(pattern))) {
        throw new UserException(
            "\"exclude\": no cell has %s; spell it as in the grid".formatted(pattern.values()));
      }
      cells.removeIf(cell -> cell.matches(pattern));
    }
    if (cells.isEmpty()) {
      throw new UserException("\"exclude\": leaves no cell");
    }
    return new Grid(
        title,
        notes,
        List.copyOf(cells),
        seeds,
        candidates,
        tuningSeeds,
        tables.isEmpty() ? List.of("") : tables);
  }

  private static List<String> texts(JsonObject json, String key) {
    return json.has(key)
        ? Expansion.items(json.remove(key)).stream()
            .map(item -> item.isJsonPrimitive() ? item.getAsString() : item.toString())
            .toList()
        : List.of();
  }

  /** A list of seeds, or how many there are from the first one on. */
  private static List<Long> seeds(JsonObject json, long first) {
    String given = Objects.toString(json.get("seeds"), "1");
    List<String> texts = texts(json, "seeds");
    if (given.matches("[1-9]\\d{0,3}")) {
      return LongStream.range(first, first + Long.parseLong(given)).boxed().toList();
    }
    if (!given.matches("\\[(-?\\d{1,18}[,\\]])++")) {
      throw new UserException("\"seeds\": expected a count or a list of integers, got " + given);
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

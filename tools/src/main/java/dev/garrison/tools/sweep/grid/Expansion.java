package dev.garrison.tools.sweep.grid;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import dev.garrison.core.UserException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Multiplies JSON out: a list is a choice, and an object takes every combination of its properties.
 */
final class Expansion {
  private static final int MOST = 100_000;

  private Expansion() {}

  /**
   * All settings that a value stands for; the last property changes fastest. The path is empty at
   * the top.
   */
  static List<Setting> of(String path, JsonElement json) {
    if (json.isJsonNull()) {
      return List.of(Setting.EMPTY);
    }
    if (json instanceof JsonArray choices) {
      if (choices.isEmpty()) {
        throw new UserException(
            "\"%s\": an empty list leaves no run; give a value, or leave it out".formatted(path));
      }
      return choices.asList().stream()
          .flatMap(
              choice ->
                  of(path, choice instanceof JsonArray chain ? joined(path, chain) : choice)
                      .stream())
          .toList();
    }
    if (json instanceof JsonObject object) {
      List<Setting> all = List.of(Setting.EMPTY);
      for (Map.Entry<String, JsonElement> property : object.entrySet()) {
        all = product(all, property(path, property.getKey(), property.getValue()));
      }
      return all;
    }
    if (path.isEmpty()) {
      throw new UserException("expected an object of options, got " + json);
    }
    return List.of(Setting.EMPTY.with(path, json.getAsString()));
  }

  private static List<Setting> property(String path, String key, JsonElement value) {
    if (path.isEmpty() && key.equals(Setting.SEEDS) && items(value).size() > 1) {
      throw new UserException("\"seeds\": expected a count in a case, got " + value);
    }
    return switch (key) {
      case "cases" -> of(path, value);
      case "zip" ->
          items(value).stream()
              .map(lists -> zip(path, lists))
              .reduce(List.of(Setting.EMPTY), Expansion::product);
      default -> of(path.isEmpty() ? key : key.equals("name") ? path : path + "." + key, value);
    };
  }

  /** A list's items, or any other value by itself. */
  static List<JsonElement> items(JsonElement value) {
    return value instanceof JsonArray list ? list.asList() : List.of(value);
  }

  private static List<Setting> zip(String path, JsonElement json) {
    if (!(json instanceof JsonObject lists)
        || lists.asMap().values().stream().map(list -> items(list).size()).distinct().count()
            != 1) {
      throw new UserException("\"zip\": expected an object of lists of one length, got " + json);
    }
    JsonArray cases = new JsonArray();
    lists
        .asMap()
        .forEach(
            (key, list) -> {
              for (int k = 0; k < items(list).size(); k++) {
                if (k == cases.size()) {
                  cases.add(new JsonObject());
                }
                JsonArray one = new JsonArray();
                one.add(items(list).get(k));
                cases.get(k).getAsJsonObject().add(key, one);
              }
            });
    return of(path, cases);
  }

  private static JsonElement joined(String path, JsonArray chain) {
    if (!chain.asList().stream().allMatch(JsonElement::isJsonPrimitive)) {
      throw new UserException(
          "\"%s\": a list in a list is one chain of texts, got %s".formatted(path, chain));
    }
    return new JsonPrimitive(
        chain.isEmpty()
            ? Setting.NONE
            : chain.asList().stream()
                .map(JsonElement::getAsString)
                .collect(Collectors.joining(" ")));
  }

  static List<Setting> product(List<Setting> first, List<Setting> second) {
    if ((long) first.size() * second.size() > MOST) {
      throw new UserException("the grid has more than %d cells; split it".formatted(MOST));
    }
    return first.stream().flatMap(one -> second.stream().map(one::with)).toList();
  }
}

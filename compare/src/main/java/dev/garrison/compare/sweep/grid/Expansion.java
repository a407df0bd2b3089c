package dev.garrison.compare.sweep.grid;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Multiplies JSON out: a list is a choice, and an object takes every combination of its properties.
 */
final class Expansion {

  private Expansion() {}

  /**
   * All settings that a value stands for; the last property changes fastest. The path is empty at
   * the top.
   */
  static List<Setting> of(String path, JsonElement json) {
    GridLimit.check(count(json), "cells");
    if (json.isJsonNull()) {
      return List.of(Setting.EMPTY);
    }
    if (json instanceof JsonArray choices) {
      if (choices.isEmpty()) {
        throw new GridMistake(
            json,
            "\"%s\": an empty list leaves no run; give a value, or leave it out".formatted(path));
      }
      return choices.asList().stream()
          .flatMap(choice ->
              of(path, choice instanceof JsonArray chain ? joined(path, chain) : choice).stream())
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
      throw new GridMistake(json, "expected an object of options, got " + json);
    }
    return List.of(Setting.EMPTY.with(path, json.getAsString()));
  }

  /** How many settings a value stands for, without making them. */
  static double count(JsonElement json) {
    if (json instanceof JsonArray choices) {
      // An empty list is refused later, and must not hide the size of the others
      return Math.max(
          1,
          choices.asList().stream()
              .mapToDouble(choice -> choice.isJsonArray() ? 1 : count(choice))
              .sum());
    }
    double product = 1;
    if (json instanceof JsonObject object) {
      for (String key : object.keySet()) {
        if (key.equals("zip")) {
          for (JsonElement lists : items(object.get(key))) {
            product *= count(cases(lists));
          }
        } else {
          product *= count(object.get(key));
        }
      }
    }
    return product;
  }

  private static List<Setting> property(String path, String key, JsonElement value) {
    if (path.isEmpty() && key.equals(Setting.SEEDS) && items(value).size() > 1) {
      throw new GridMistake(value, "\"seeds\": expected a count in a case, got " + value);
    }
    return switch (key) {
      case "cases" -> of(path, value);
      case "zip" ->
          items(value).stream()
              .map(lists -> of(path, cases(lists)))
              .reduce(List.of(Setting.EMPTY), Expansion::product);
      default -> of(path.isEmpty() ? key : key.equals("name") ? path : path + "." + key, value);
    };
  }

  /** A list's items, or any other value by itself. */
  static List<JsonElement> items(JsonElement value) {
    return value instanceof JsonArray list ? list.asList() : List.of(value);
  }

  /** The cases that the lists of a zip stand for. */
  private static JsonArray cases(JsonElement json) {
    if (!(json instanceof JsonObject lists)
        || lists.asMap().values().stream().map(list -> items(list).size()).distinct().count()
            != 1) {
      throw new GridMistake(
          json, "\"zip\": expected an object of lists of one length, got " + json);
    }
    JsonArray cases = new JsonArray();
    for (String key : lists.keySet()) {
      List<JsonElement> values = items(lists.get(key));
      for (int k = 0; k < values.size(); k++) {
        if (k == cases.size()) {
          cases.add(new JsonObject());
        }
        JsonArray one = new JsonArray();
        one.add(values.get(k));
        cases.get(k).getAsJsonObject().add(key, one);
      }
    }
    return cases;
  }

  private static JsonElement joined(String path, JsonArray chain) {
    if (!chain.asList().stream().allMatch(JsonElement::isJsonPrimitive)) {
      throw new GridMistake(
          chain, "\"%s\": a list in a list is one chain of texts, got %s".formatted(path, chain));
    }
    return new JsonPrimitive(
        chain.isEmpty()
            ? Setting.NONE
            : chain.asList().stream()
                .map(JsonElement::getAsString)
                .collect(Collectors.joining(" ")));
  }

  static List<Setting> product(List<Setting> first, List<Setting> second) {
    GridLimit.check((double) first.size() * second.size(), "cells or more");
    return first.stream().flatMap(one -> second.stream().map(one::with)).toList();
  }
}

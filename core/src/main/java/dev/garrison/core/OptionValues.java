package dev.garrison.core;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import dev.garrison.core.text.UserJson;
import dev.garrison.core.text.WholeNumbers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Options and what they were given, read as typed values with messages made for a person. It does
 * not matter whether a command line, a Java program or a JSON file said them. Options are named
 * without their two dashes. Immutable.
 */
public class OptionValues {
  private static final OptionValues NONE = new OptionValues(ImmutableMap.of());

  private final ImmutableMap<String, ImmutableList<String>> values;

  /**
   * @param values by option; none for an option that stands for itself
   */
  protected OptionValues(Map<String, ImmutableList<String>> values) {
    this.values = ImmutableMap.copyOf(values);
  }

  /** No option at all. */
  public static OptionValues none() {
    return NONE;
  }

  /** The same with an option given these values, in the place of earlier ones. */
  public OptionValues with(String option, List<String> given) {
    Map<String, ImmutableList<String>> all = new LinkedHashMap<>(values);
    all.put(option, ImmutableList.copyOf(given));
    return new OptionValues(all);
  }

  /** The same with an option given one value, in the place of earlier ones. */
  public OptionValues with(String option, Object value) {
    return with(option, ImmutableList.of(value.toString()));
  }

  /** The same with all that others say; where both name an option, theirs counts. */
  public OptionValues with(OptionValues others) {
    Map<String, ImmutableList<String>> all = new LinkedHashMap<>(values);
    all.putAll(others.values);
    return new OptionValues(all);
  }

  /** The same without some options. */
  public OptionValues without(Set<String> options) {
    return new OptionValues(Maps.filterKeys(values, option -> !options.contains(option)));
  }

  /** Full names of the options that were given. */
  public ImmutableSet<String> given() {
    return values.keySet();
  }

  /** Whether an option was given. */
  public boolean has(String option) {
    return values.containsKey(option);
  }

  /** An option's value; empty if it was not given. */
  public Optional<String> text(String option) {
    return all(option).stream().findFirst();
  }

  /** All values of an option that takes several; empty if it was not given. */
  public ImmutableList<String> all(String option) {
    return values.getOrDefault(option, ImmutableList.of());
  }

  /** An option's value as an integer that is at least {@code least}. */
  public int integer(String option, int fallback, int least) {
    return text(option).map(value -> checkInteger(option, value, least)).orElse(fallback);
  }

  /** A word among an option's values as an integer that is at least {@code least}. */
  public int checkInteger(String option, String value, int least) {
    Integer number = Ints.tryParse(WholeNumbers.plain(value));
    if (number == null || number < least) {
      String bound = least == Integer.MIN_VALUE ? "an integer" : "an integer >= " + least;
      throw UserException.expected(option, bound, value);
    }
    return number;
  }

  /** An option's value as an integer of 64 bits. */
  public long whole(String option, long fallback) {
    return text(option)
        .map(value ->
            Optional.ofNullable(Longs.tryParse(WholeNumbers.plain(value)))
                .orElseThrow(() -> UserException.expected(option, "an integer", value)))
        .orElse(fallback);
  }

  /** A path; empty if absent or {@code -}. */
  public Optional<Path> path(String option) {
    return text(option).filter(value -> !value.equals("-")).map(value -> path(option, value));
  }

  /** A word among an option's values as a path. */
  public static Path path(String option, String value) {
    try {
      return UserPath.parse(value);
    } catch (UserException e) {
      throw e.inOption(option);
    }
  }

  /** A plugin in the one-string form, with the split form's arguments added. */
  public Optional<PluginSpec> plugin(String option) {
    return text(option).map(text -> spec(option, text, all(option + "-args")));
  }

  /**
   * A plugin named by an option.
   *
   * @param args the arguments of the split form
   */
  public static PluginSpec spec(String option, String text, List<String> args) {
    try {
      return PluginSpec.parse(text).with(args);
    } catch (UserException e) {
      throw new UserException("--" + option + " " + e.getMessage(), e);
    }
  }

  /**
   * An object with a property for each option: its value, a list of several, or {@code true} for an
   * option that takes none.
   */
  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    values.forEach((option, given) -> json.add(option, json(given)));
    return json;
  }

  private static JsonElement json(List<String> given) {
    if (given.isEmpty()) {
      return new JsonPrimitive(true);
    } else if (given.size() == 1) {
      String value = given.get(0);
      return value.matches("-?(0|[1-9]\\d*)(\\.\\d+)?")
          ? JsonParser.parseString(value)
          : new JsonPrimitive(value);
    }
    JsonArray list = new JsonArray();
    given.forEach(list::add);
    return list;
  }

  /**
   * Reads the text of an object of {@link #toJson}'s form; {@code false} stands for an option that
   * is not given.
   *
   * @throws UserException if it is something else
   */
  public static OptionValues parse(String json) {
    UserJson options = UserJson.parse("", json);
    if (!options.isObject()) {
      throw options.expected("a JSON object of options, like {\"nb-workers\": 11}");
    }
    return of(options.tree().getAsJsonObject());
  }

  /** As {@link #parse}, once the text is read. */
  public static OptionValues of(JsonObject json) {
    Map<String, ImmutableList<String>> values = new LinkedHashMap<>();
    for (Map.Entry<String, JsonElement> entry : json.entrySet()) {
      JsonElement value = entry.getValue();
      boolean flag = value.isJsonPrimitive() && value.getAsJsonPrimitive().isBoolean();
      ImmutableList<String> texts = flag ? ImmutableList.of() : texts(entry.getKey(), value);
      // An empty list would otherwise turn a switch on
      if (flag ? value.getAsBoolean() : !texts.isEmpty()) {
        values.put(entry.getKey(), texts);
      }
    }
    return new OptionValues(values);
  }

  private static ImmutableList<String> texts(String option, JsonElement value) {
    if (value.isJsonPrimitive()) {
      return ImmutableList.of(value.getAsString());
    }
    if (value.isJsonArray()
        && value.getAsJsonArray().asList().stream().allMatch(JsonElement::isJsonPrimitive)) {
      return value.getAsJsonArray().asList().stream()
          .map(JsonElement::getAsString)
          .collect(ImmutableList.toImmutableList());
    }
    throw UserException.option(
        option, "expected a text, a number, true, or a list of texts, got " + value);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof OptionValues options && values.equals(options.values);
  }

  @Override
  public int hashCode() {
    return values.hashCode();
  }

  /** As on a command line. */
  @Override
  public String toString() {
    return String.join(" ", words());
  }

  /** The words of a command line that says the same. */
  public List<String> words() {
    List<String> words = new ArrayList<>();
    values.forEach((option, given) -> {
      words.add("--" + option);
      words.addAll(given);
    });
    return words;
  }
}

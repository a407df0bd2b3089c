package dev.garrison.cloud;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dev.garrison.core.NearestName;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.core.text.UserJson;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a file with one JSON object says, by key. In a text, {@code %(key)s} stands for the value of
 * another key. Immutable.
 */
record ConfigValues(
    String file, ImmutableMap<String, UserJson> given, ImmutableMap<String, String> defaults) {
  private static final Pattern REFERENCE = Pattern.compile("%\\((\\w+)\\)s");

  /**
   * Reads a file.
   *
   * @param file its name, as the user wrote it
   * @param known keys that there are
   * @param defaults values of keys that the file leaves out
   * @throws UserException if it cannot be read, is no JSON object, or has an unknown key
   */
  static ConfigValues read(String file, Set<String> known, ImmutableMap<String, String> defaults) {
    UserJson json = UserJson.read(UserPath.parse(file));
    if (!json.isObject()) {
      throw json.expected("a JSON object like {\"name\": \"demo\"}");
    }
    json.members()
        .forEach((key, value) -> {
          if (!known.contains(key)) {
            throw new UserException(
                value.located(file + ": unknown key \"" + key + "\"" + meant(key, known)));
          }
        });
    return new ConfigValues(file, json.members(), defaults);
  }

  private static String meant(String key, Set<String> known) {
    return NearestName.of(key, known)
        .map(name -> "; did you mean \"" + name + "\"?")
        .orElse("; known: " + String.join(", ", known));
  }

  /** A text that must be there. */
  String text(String key) {
    return optional(key).orElseThrow(() -> new UserException(file + ": " + key + ": missing"));
  }

  /** A text; empty where the file and the defaults have none. */
  Optional<String> optional(String key) {
    UserJson value = given.get(key);
    if (value != null && !value.isText()) {
      throw expected(key, "a text in quotes", value);
    }
    return value(key, ImmutableSet.of());
  }

  /** A path; empty where the file has none. */
  Optional<Path> path(String key) {
    Optional<String> text = optional(key);
    try {
      return text.map(UserPath::parse);
    } catch (UserException e) {
      throw new UserException(file + ": " + key + ": " + e.getMessage(), e);
    }
  }

  /**
   * A number, with or without quotes.
   *
   * @param wanted in the message, like "an integer >= 1"
   * @param read throws {@link NumberFormatException} for what is no such number
   */
  <T> Optional<T> number(String key, String wanted, Function<String, T> read) {
    Optional<String> value = value(key, ImmutableSet.of());
    try {
      return value.map(read);
    } catch (NumberFormatException e) {
      throw expected(key, wanted, "\"" + value.get() + "\"");
    }
  }

  /** The error of a value that is not as it should be. */
  UserException expected(String key, String wanted, Object got) {
    String message = file + ": " + key + ": expected " + wanted + ", got " + got;
    return new UserException(given.containsKey(key) ? given.get(key).located(message) : message);
  }

  /**
   * A value with those that it refers to in it.
   *
   * @param through keys whose values led here
   */
  private Optional<String> value(String key, ImmutableSet<String> through) {
    UserJson value = given.get(key);
    if (value == null) {
      return Optional.ofNullable(defaults.get(key));
    }

    ImmutableSet<String> path = ImmutableSet.<String>builder().addAll(through).add(key).build();
    return Optional.of(
        REFERENCE
            .matcher(value.word())
            .replaceAll(found -> Matcher.quoteReplacement(referred(key, found, path))));
  }

  private String referred(String key, MatchResult found, ImmutableSet<String> path) {
    String other = found.group(1);
    String where = file + ": " + key + ": " + found.group();
    if (path.contains(other)) {
      throw new UserException(where + " leads back to " + other);
    }
    return value(other, path)
        .orElseThrow(() ->
            new UserException(
                where + ": there is no key \"" + other + "\"" + meant(other, given.keySet())));
  }
}

package dev.garrison.runner.config;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import dev.garrison.core.text.UserJson;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.RunOption;
import dev.garrison.runner.options.Scope;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads a file of options, whose names are spelled in any way that the command line takes. */
public final class FileSpellings {
  private FileSpellings() {}

  /**
   * Returns the full name for an alias or a unique abbreviation, with or without its dashes. An
   * unknown name comes back without them.
   */
  public static String option(String typed) {
    String name = typed.replaceFirst("^--", "");
    Map<String, String> meanings = new HashMap<>();
    for (RunOption<?> option : Flags.all().toList()) {
      option.names().forEach(own -> meanings.put(own, own));
      option.alias().ifPresent(alias -> meanings.put(alias, option.name()));
    }
    List<String> matches = meanings.keySet().stream().filter(key -> key.startsWith(name)).toList();
    return meanings.getOrDefault(name, matches.size() == 1 ? meanings.get(matches.get(0)) : name);
  }

  /**
   * Reads an object of options.
   *
   * @throws UserException with the line and column of the mistake
   */
  static JsonObject read(UserJson file) {
    JsonObject options = new JsonObject();
    for (Map.Entry<String, UserJson> member : file.members().entrySet()) {
      String option = option(member.getKey());
      UserJson value = member.getValue();
      try {
        if (options.has(option)) {
          throw UserException.option(option, "given twice, also as \"" + member.getKey() + "\"")
              .withRemedy("give it once");
        }
        options.add(option, words(option, value));
        check(option, options.get(option));
      } catch (UserException e) {
        throw new UserException(value.located(e.getMessage()), e);
      }
    }
    return options;
  }

  /** Turns an object of arguments or settings into their list. */
  private static JsonElement words(String option, UserJson value) {
    boolean settings = option.equals(HostFlags.SITE_SETTINGS.name());
    if (!value.isObject() || !(settings || option.endsWith("-args"))) {
      return value.tree();
    }
    JsonArray words = new JsonArray();
    for (String key : value.members().keySet()) {
      String text = text(option, key, value.members().get(key).tree());
      // The reader of arguments drops one pair of parentheses
      words.add(settings ? key + "=" + text : key + ":" + wrapped(text));
    }
    return words;
  }

  private static String wrapped(String text) {
    return text.isEmpty() || (text.contains(",") && !text.startsWith("("))
        ? "(" + text + ")"
        : text;
  }

  private static String text(String option, String key, JsonElement value) {
    List<JsonElement> items =
        value.isJsonArray() ? value.getAsJsonArray().asList() : List.of(value);
    if (!items.stream().allMatch(JsonElement::isJsonPrimitive)) {
      throw UserException.option(
          option,
          "%s: expected a text, a number, true, false or a list of them, got %s"
              .formatted(key, Escape.excerpt(value.toString())));
    }
    return items.stream().map(JsonElement::getAsString).collect(Collectors.joining(","));
  }

  private static void check(String option, JsonElement value) {
    if (Flags.in(Scope.COMMAND).contains(option)) {
      throw UserException.option(option, "is no part of a run; give it on the command line");
    }
    JsonObject alone = new JsonObject();
    alone.add(option, value);
    OptionValues read = RunOptions.check(OptionValues.of(alone));
    if (!read.has(option) || ConfigFile.takesList(option)) {
      return;
    }
    String shown = Escape.excerpt(value.toString());
    if (read.all(option).size() > 1) {
      throw UserException.option(option, "expected one value, got " + shown)
          .withRemedy("garrison sweep (bin/sweep) makes a run for each");
    }
    if (read.all(option).isEmpty() && !Switches.includes(option)) {
      throw UserException.option(option, "is not a switch; expected a value, got " + shown);
    }
  }
}

package dev.garrison.runner.config;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableSet;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.Scope;
import java.util.List;
import java.util.Set;

/**
 * Options that are on or off. A command line gives them no value, but a JSON file or a Java program
 * can, and everything that reads a switch only asks whether it is present.
 */
final class Switches {
  private static final ImmutableSet<String> NAMES =
      Flags.names(option -> option.isSwitch() && option.scope() != Scope.COMMAND);

  private static final ImmutableSet<String> ON = ImmutableSet.of("true", "yes", "on", "1");
  private static final ImmutableSet<String> OFF = ImmutableSet.of("false", "no", "off", "0");

  private Switches() {}

  /** Whether an option may stand without a value. */
  static boolean includes(String option) {
    return NAMES.contains(option) || option.equals(HostFlags.TRACE.name());
  }

  /**
   * The same options, with each switch either present without a value or absent.
   *
   * @throws UserException if a switch has a value that means neither on nor off
   */
  static OptionValues resolve(OptionValues given) {
    OptionValues options = given;
    for (String name : given.given()) {
      String value = String.join(" ", given.all(name));
      String word = Ascii.toLowerCase(value.strip());
      boolean isSwitch =
          NAMES.contains(name)
              || (name.equals(HostFlags.TRACE.name()) && word.matches("true|false"));
      if (!isSwitch || given.all(name).isEmpty()) {
        continue;
      }
      if (ON.contains(word)) {
        options = options.with(name, List.of());
      } else if (OFF.contains(word)) {
        options = options.without(Set.of(name));
      } else {
        throw UserException.expected(name, "true or false", value);
      }
    }
    return options;
  }
}

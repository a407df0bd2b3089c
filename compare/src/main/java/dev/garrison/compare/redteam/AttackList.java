package dev.garrison.compare.redteam;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import java.util.ArrayList;
import java.util.List;

/** Parses the value of {@code --attacks}: {@code none,little,z:1.5,empire} names three attacks. */
final class AttackList {
  private AttackList() {}

  /**
   * Splits at commas outside parentheses; {@code key:value} belongs to the attack before it.
   *
   * @throws UserException if a name is missing or given twice
   */
  static ImmutableList<String> parse(String text) {
    List<String> all = new ArrayList<>();
    for (String piece : PluginSpec.splitOutsideParentheses(text)) {
      String part = piece.trim();
      if (part.indexOf(':') >= 0 && !all.isEmpty()) {
        all.set(all.size() - 1, all.get(all.size() - 1) + "," + part);
      } else {
        all.add(part);
      }
    }
    for (String attack : all) {
      if (attack.isEmpty()) {
        throw UserException.option(
            "attacks", "expected names between commas, like little,empire, got \"" + text + "\"");
      }
      OptionValues.spec("attacks", attack, ImmutableList.of());
      if (all.stream().filter(attack::equals).count() > 1) {
        throw UserException.option("attacks", "\"" + attack + "\" is given twice");
      }
    }
    return ImmutableList.copyOf(all);
  }
}

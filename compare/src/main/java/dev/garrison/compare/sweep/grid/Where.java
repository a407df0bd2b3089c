package dev.garrison.compare.sweep.grid;

import dev.garrison.core.UserException;
import dev.garrison.core.cli.Option;
import dev.garrison.core.cli.OptionSet;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The option {@code --where}, which keeps some of a grid's cells. */
public final class Where {
  public static final Option<List<String>> OPTION =
      new OptionSet().many("where", "KEY=VALUE", "only the cells with these values");

  private Where() {}

  /**
   * The cells that meet all conditions, in their order. A value that some cell has exactly means
   * only that; otherwise a plugin's name stands for it with any arguments.
   *
   * @param conditions like {@code attack=little}
   * @throws UserException if a key is unknown, or no cell is left
   */
  public static List<Setting> filter(List<Setting> cells, List<String> conditions) {
    Set<String> keys = new LinkedHashSet<>();
    cells.forEach(cell -> keys.addAll(cell.values().keySet()));
    List<Setting> left = cells;
    for (String condition : conditions) {
      String[] parts = condition.split("=", 2);
      if (parts.length < 2) {
        throw OPTION.expected("KEY=VALUE", condition);
      }
      String key = key("where", parts[0], keys);
      List<String> values = left.stream().map(cell -> cell.get(key)).distinct().toList();
      left =
          left.stream()
              .filter(cell ->
                  values.contains(parts[1])
                      ? cell.get(key).equals(parts[1])
                      : cell.matches(Setting.EMPTY.with(key, parts[1])))
              .toList();
      if (left.isEmpty()) {
        throw OPTION.refusal(condition, "no cell has that; there are: " + String.join(" ", values));
      }
    }
    return left;
  }

  /**
   * The key that a user means by its full or its short name.
   *
   * @throws UserException in the name of the option, if there is none
   */
  public static String key(String option, String name, Collection<String> among) {
    return among.contains(name)
        ? name
        : among.stream()
            .filter(key -> Setting.shortName(key).equals(name))
            .findFirst()
            .orElseThrow(() -> UserException.expected(option, "one of " + among, name));
  }
}

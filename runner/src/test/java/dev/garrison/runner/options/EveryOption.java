package dev.garrison.runner.options;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.runner.cli.CommandSyntax;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/**
 * Walks the options of a program: each changes what is asked for, or is refused by name. There is a
 * line for every option, with a value that is not its default:
 *
 * <pre>
 * --seed 3                      acts beside the least command line
 * --udp-rate 9 | --udp 2        acts beside these, and is refused by name without them
 * --no-wait | --server X | so   acts beside these; without them it is so anyway
 * --attach | only --client a:1  acts beside these in place of the least command line
 * --MPI | refused               is always refused by name
 * </pre>
 */
public final class EveryOption {
  private static final String ONLY = "only ";
  private static final String REFUSED = "refused: ";

  private final String least;
  private final Function<String[], Object> parse;

  /**
   * @param least a command line that asks for something
   * @param parse what a command line asks for, with an {@code equals} or {@code toString} that
   *     tells different things apart
   */
  public EveryOption(String least, Function<String[], Object> parse) {
    this.least = least;
    this.parse = parse;
  }

  /** For a command that makes a request of its arguments, unless they ask for help. */
  public static EveryOption of(
      String least, CommandSyntax syntax, Function<Arguments, Object> request) {
    return new EveryOption(
        least,
        words -> {
          Arguments given = syntax.parse(words);
          return OptionSet.HELP.isGiven(given) ? syntax.help(80) : request.apply(given);
        });
  }

  /** Checks that there is a line for every option, and that every line is true. */
  public void holds(Options options, String lines) {
    TreeSet<String> missing = new TreeSet<>();
    options.getOptions().stream().map(Option::getLongOpt).forEach(missing::add);
    for (String line : lines.strip().split("\n")) {
      String[] parts = line.strip().split(" +\\| +");
      String name = parts[0].split(" ")[0].substring(2);
      assertTrue(missing.remove(name), "--" + name + ": no such option, or a second line for it");
      check("--" + name, parts);
    }
    if (!missing.isEmpty()) {
      fail(missing + ": add a line that says with which value, and beside what, it acts");
    }
  }

  private void check(String name, String... parts) {
    String option = parts[0];
    String beside = parts.length > 1 ? parts[1] : "";
    if (beside.equals("refused")) {
      assertRefused(name, option);
      return;
    }
    String without = asked(name, beside);
    assertNotEquals(without, asked(name, beside + " " + option), option + ": changes nothing");
    assertFalse(
        asked(name, beside + " " + option).startsWith(REFUSED), asked(name, beside + " " + option));
    if (parts.length > 2) {
      assertEquals("so", parts[2], option);
      assertEquals(asked(name, ""), asked(name, option), option + ": acts by itself");
    } else if (!beside.isEmpty()) {
      assertRefused(name, option);
    }
  }

  private void assertRefused(String name, String option) {
    String asked = asked(name, option);
    assertTrue(asked.startsWith(REFUSED), option + ": changes nothing, and no word is said");
    assertTrue(asked.contains(name), asked);
  }

  /** What is asked for, or why it is refused. */
  private String asked(String name, String more) {
    List<String> words = new ArrayList<>();
    if (!more.startsWith(ONLY)) {
      // The least command line gives way to the option that is looked at
      Stream.of(least.split(" ")).filter(word -> !word.startsWith(name + "=")).forEach(words::add);
    }
    Stream.of(more.replaceFirst("^" + ONLY, "").split(" +"))
        .filter(word -> !word.isEmpty())
        .forEach(words::add);
    try {
      return parse.apply(words.toArray(String[]::new)).toString();
    } catch (UserException e) {
      return REFUSED + e.getMessage();
    }
  }
}

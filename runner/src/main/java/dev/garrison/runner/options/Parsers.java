package dev.garrison.runner.options;

import com.google.common.base.Ascii;
import com.google.common.primitives.Doubles;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.runner.options.RunOption.Parser;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.DoublePredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the kinds of value that options have. */
public final class Parsers {
  private static final Pattern DURATION = Pattern.compile("(\\d{1,9})([smhd]?)");
  private static final Map<String, Integer> SECONDS =
      Map.of("", 1, "s", 1, "m", 60, "h", 3600, "d", 86400);

  private Parsers() {}

  static String text(OptionValues options, String name) {
    return options.text(name).orElseThrow();
  }

  static PluginSpec plugin(OptionValues options, String name) {
    return options.plugin(name).orElseThrow();
  }

  /** A number stands for a fixed learning rate. */
  static PluginSpec schedule(OptionValues options, String name) {
    PluginSpec given = plugin(options, name);
    return Doubles.tryParse(given.name()) == null
        ? given
        : new PluginSpec("fixed", given.args()).with(List.of("initial-rate:" + given.name()));
  }

  static Parser<Double> real(DoublePredicate valid, String expected) {
    return (options, name) -> {
      if (!valid.test(options.real(name, 0))) {
        throw UserException.expected(name, expected, text(options, name));
      }
      return options.real(name, 0);
    };
  }

  /** One of some words, which are separated by {@code |}. Returns it in lower case. */
  static Parser<String> choice(String words) {
    return (options, name) -> {
      String word = Ascii.toLowerCase(text(options, name));
      if (!word.matches(words)) {
        String expected = words.replaceFirst("\\|([^|]*)$", " or $1").replace("|", ", ");
        throw UserException.expected(name, expected, text(options, name));
      }
      return word;
    };
  }

  /** Seconds, or a number with one of the units s, m, h and d. */
  public static Duration duration(OptionValues options, String name) {
    Matcher form = DURATION.matcher(text(options, name));
    if (!form.matches() || Integer.parseInt(form.group(1)) == 0) {
      throw UserException.expected(
          name, "seconds above 0, or a duration like 90s, 15m, 2h or 1d", text(options, name));
    }
    return Duration.ofSeconds(Long.parseLong(form.group(1)) * SECONDS.get(form.group(2)));
  }
}

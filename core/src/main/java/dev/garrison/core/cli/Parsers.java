package dev.garrison.core.cli;

import com.google.common.base.Ascii;
import com.google.common.primitives.Doubles;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Option.Parser;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.DoublePredicate;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the kinds of value that options have. */
public final class Parsers {
  private static final Pattern DURATION = Pattern.compile("(\\d{1,9})([smhd]?)");
  private static final Map<String, Integer> SECONDS =
      Map.of("", 1, "s", 1, "m", 60, "h", 3600, "d", 86400);

  private Parsers() {}

  /** Any text. */
  public static String text(OptionValues options, String name) {
    return options.text(name).orElseThrow();
  }

  /** A plugin, with the arguments of NAME-args. */
  public static PluginSpec plugin(OptionValues options, String name) {
    return options.plugin(name).orElseThrow();
  }

  /** A path. */
  public static Path path(OptionValues options, String name) {
    return OptionValues.path(name, text(options, name));
  }

  /** An integer from {@code least} to {@code most}. */
  public static Parser<Integer> integer(int least, int most) {
    return (options, name) -> {
      int number = options.checkInteger(name, text(options, name), least);
      if (number > most) {
        throw UserException.expected(name, "at most " + most, number);
      }
      return number;
    };
  }

  /** An integer of 64 bits. */
  public static long whole(OptionValues options, String name) {
    return options.whole(name, 0);
  }

  /** A finite number. */
  public static double number(OptionValues options, String name) {
    Double number = Doubles.tryParse(text(options, name));
    if (number == null || !Double.isFinite(number)) {
      throw UserException.expected(name, "a number", text(options, name));
    }
    return number;
  }

  /** A finite number that passes a test, which {@code expected} puts in words. */
  public static Parser<Double> real(DoublePredicate valid, String expected) {
    return (options, name) -> {
      if (!valid.test(number(options, name))) {
        throw UserException.expected(name, expected, text(options, name));
      }
      return number(options, name);
    };
  }

  /** A number from 0 on and below 1, such as a momentum. */
  public static double fraction(OptionValues options, String name) {
    return real(number -> number >= 0 && number < 1, "a number in [0, 1)").read(options, name);
  }

  /** A share in a closed range. */
  public static Parser<Double> share(double least, double most) {
    return real(
        share -> share >= least && share <= most, "a share from %s to %s".formatted(least, most));
  }

  /** Reads the text with a function whose errors do not name the option by themselves. */
  public static <T> Parser<T> inOption(Function<String, T> reader) {
    return (options, name) -> {
      try {
        return reader.apply(text(options, name));
      } catch (UserException e) {
        throw e.inOption(name);
      }
    };
  }

  /** One of some words, which are separated by {@code |}. Returns it in lower case. */
  public static Parser<String> choice(String words) {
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

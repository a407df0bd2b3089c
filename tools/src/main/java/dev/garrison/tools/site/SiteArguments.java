package dev.garrison.tools.site;

import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Parsers;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/** Reads the options of {@code garrison site}. */
final class SiteArguments {
  private SiteArguments() {}

  static Optional<Duration> duration(Arguments given, String option) {
    return given.text(option).map(text -> Parsers.duration(given, option));
  }

  static <T> T read(Arguments given, String option, String remedy, Function<String, T> reader) {
    String text = given.required(option, remedy);
    try {
      return reader.apply(text);
    } catch (UserException e) {
      throw e.inOption(option);
    }
  }
}

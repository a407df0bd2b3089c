package dev.garrison.experiments.internal.tables;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.UserException;
import dev.garrison.core.internal.Escape;
import dev.garrison.experiments.internal.ReaderArgument;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Tells the user, once each, what was guessed or left out in one file. One thread. */
final class Notes {
  private static final Logger LOG = LogManager.getLogger();
  static final int MOST = 100;
  private static final int LISTED = 10;

  private final Path file;
  private final Executor log;
  private final Set<String> said = new LinkedHashSet<>();
  private final TableFindings findings = new TableFindings();

  /** A logging call. */
  record Line(Level level, String text) implements Runnable {
    @Override
    public void run() {
      LOG.log(level, text);
    }
  }

  Notes(Path file) {
    this(file, Runnable::run);
  }

  /** Hands each logging call to an executor, which may hold it back. */
  Notes(Path file, Executor log) {
    this.file = file;
    this.log = log;
  }

  void info(String text) {
    say(Level.INFO, text);
  }

  void warn(String text) {
    if (said.size() < MOST) {
      findings.warn(text);
    }
    say(Level.WARN, text);
  }

  /** Warns that the scores may be too good. */
  void doubt(String text) {
    findings.doubt(text);
    warn(text);
  }

  TableFindings findings() {
    return findings;
  }

  private void say(Level level, String text) {
    String line = about(said.size() < MOST ? text : "further notes are not shown");
    if (said.add(line)) {
      log.execute(new Line(level, line));
    }
  }

  UserException refusal(String problem) {
    return new UserException(about(problem));
  }

  String about(String text) {
    return Escape.oneLine("csv: " + file + ": " + text);
  }

  ImmutableList<String> all() {
    return ImmutableList.copyOf(said);
  }

  /** An argument as it has to be typed in a shell. */
  static String argument(String key, String value) {
    return ReaderArgument.of(key, value);
  }

  static String quoted(String cell) {
    return '"' + Escape.excerpt(cell) + '"';
  }

  static String number(double value) {
    BigDecimal exact = BigDecimal.valueOf(value).stripTrailingZeros();
    return Math.abs(exact.scale()) < 20 ? exact.toPlainString() : exact.toString();
  }

  /** With six significant digits. */
  static String rounded(double value) {
    return number(new BigDecimal(value, new MathContext(6)).doubleValue());
  }

  static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  /** The first few, between commas. */
  static String some(List<String> items) {
    return items.stream().limit(LISTED).map(Escape::excerpt).collect(Collectors.joining(", "))
        + (items.size() > LISTED ? ", ..." : "");
  }
}

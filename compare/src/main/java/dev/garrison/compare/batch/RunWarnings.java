package dev.garrison.compare.batch;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.garrison.compare.sweep.store.StoredRun;
import dev.garrison.core.files.Durable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The warnings of a command's runs, each once. Warnings that differ only in their numbers count as
 * one, since every run has its own scores and steps. Thread-safe.
 */
public final class RunWarnings {
  /** The file that {@link #writeInto} writes, for a report that has no page. */
  public static final String FILE = "warnings.txt";

  private static final String PREFIX = "warn: ";

  /** A number that is no part of a name. */
  private static final Pattern NUMBER =
      Pattern.compile("(?<![\\w.-])-?\\d+(\\.\\d+)?([eE][-+]?\\d+)?(?!\\w)");

  /** Several numbers after their replacement, such as the workers that a warning names. */
  private static final Pattern NUMBERS = Pattern.compile("\\b0(?:(?:,| and) 0\\b)++");

  private final Map<String, Warning> byKind = new LinkedHashMap<>();

  /**
   * One warning. Red teams store it as JSON.
   *
   * @param run the first run that gave it; empty if it came before the runs
   */
  public record Warning(String text, String run) {
    /** Refuses a stored one that lacks a part. */
    public Warning {
      Objects.requireNonNull(text);
      Objects.requireNonNull(run);
    }

    /** Returns its text with the run, for a report. */
    public String sentence() {
      return run.isEmpty() ? text : "%s (first in: %s)".formatted(text, run);
    }

    /** Returns its line for the console. */
    public String line() {
      return PREFIX + sentence();
    }
  }

  /** Returns whether a line that a run has printed is a warning. */
  public static boolean isWarning(String line) {
    return line.startsWith(PREFIX);
  }

  /** Adds a warning, and returns whether it is new. */
  public synchronized boolean add(Warning warning) {
    String kind = NUMBERS.matcher(NUMBER.matcher(warning.text()).replaceAll("0")).replaceAll("0");
    return byKind.putIfAbsent(kind, warning) == null;
  }

  /** Adds a line that a run has printed, and returns its warning if it is a new one. */
  public Optional<Warning> addLine(String run, String line) {
    if (!isWarning(line)) {
      return Optional.empty();
    }
    Warning warning = new Warning(line.substring(PREFIX.length()), run);
    return add(warning) ? Optional.of(warning) : Optional.empty();
  }

  /** Adds what a stored run has logged so far, and returns the new warnings. */
  public List<Warning> addLog(String name, StoredRun run) {
    String log;
    try {
      // A plugin may have printed bytes that are no text
      log = new String(Files.readAllBytes(run.folder().resolve(StoredRun.LOG)), UTF_8);
    } catch (NoSuchFileException notBegun) {
      return List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return log.lines().flatMap(line -> addLine(name, line).stream()).toList();
  }

  /** Returns the warnings in the order in which they came. */
  public synchronized List<Warning> all() {
    return List.copyOf(byKind.values());
  }

  /** Writes a line for each into a folder's {@link #FILE}; deletes it if there are none. */
  public void writeInto(Path folder) throws IOException {
    Path file = folder.resolve(FILE);
    String text =
        all().stream().map(warning -> warning.sentence() + "\n").collect(Collectors.joining());
    if (text.isEmpty()) {
      Files.deleteIfExists(file);
    } else {
      Durable.write(file, text);
    }
  }
}

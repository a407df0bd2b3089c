package dev.garrison.data.tables;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Multiset;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import dev.garrison.core.text.Phrases;
import dev.garrison.data.notes.Harm;
import dev.garrison.data.notes.NoteGroup;
import dev.garrison.data.notes.TableNote;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Tells the user what was guessed or left out in one file. While the file is read, the notes are
 * held, so that each cause gets one line and the most harmful comes first. Not thread-safe.
 */
final class Notes {
  private static final Logger LOG = LogManager.getLogger();
  static final int MOST = 100;
  private static final int LISTED = 10;

  private final Path file;
  private final Executor log;
  private final Set<String> said = new LinkedHashSet<>();
  private final TableFindings findings = new TableFindings();
  private final List<TableNote> pending = new ArrayList<>();
  private final Multiset<Optional<String>> countsByColumn = HashMultiset.create();
  private int holds;

  /** A logging call. */
  record Line(Path file, NoteGroup group) implements Runnable {
    String text() {
      return about(file, group.text());
    }

    Level level() {
      return group.harm() == Harm.NONE ? Level.INFO : Level.WARN;
    }

    @Override
    public void run() {
      LOG.log(level(), text());
    }

    @Override
    public String toString() {
      return text();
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

  /** Returns notes that nobody hears, for a pass whose findings another pass reports. */
  static Notes unlogged(Path file) {
    return new Notes(file, call -> {});
  }

  /** Informs about the whole file. */
  void info(String text) {
    add(TableNote.ofText(Harm.NONE, text));
  }

  /** Warns about the whole file. */
  void warn(String text) {
    add(TableNote.ofText(Harm.MISREAD, text));
  }

  /** Informs about a column. The notes with one template share a line. */
  void infoOnColumn(String column, String template, Object... values) {
    add(TableNote.ofColumn(Harm.NONE, column, template, values));
  }

  /** Warns that a column may be misread. The notes with one template share a line. */
  void warnOfColumn(String column, String template, Object... values) {
    add(TableNote.ofColumn(Harm.MISREAD, column, template, values));
  }

  /** Warns that a column may reveal more than its owner expects. */
  void warnOfPrivacy(String column, String template, Object... values) {
    add(TableNote.ofColumn(Harm.PRIVACY, column, template, values));
  }

  /** Warns that rows are lost. */
  void warnOfLoss(String template, Object... values) {
    add(TableNote.of(Harm.LOST_ROWS, template, values));
  }

  /** Warns that the scores may be too good. */
  void doubt(String text) {
    add(TableNote.ofText(Harm.INFLATED_SCORES, text));
  }

  /**
   * Takes a note, unless it is a repeat. Each column has its own limit, so none crowds out another.
   */
  void add(TableNote note) {
    boolean fits =
        countsByColumn.count(note.column()) < MOST || note.harm() == Harm.INFLATED_SCORES;
    TableNote kept = fits ? note : TableNote.of(note.harm(), "further notes are not shown");
    if (said.add(about(kept.text()))) {
      countsByColumn.add(note.column());
      findings.add(kept);
      pending.add(kept);
      if (holds == 0) {
        flush();
      }
    }
  }

  /** Takes back a note that is still held. */
  void withdraw(TableNote note) {
    said.remove(about(note.text()));
    findings.remove(note);
    pending.remove(note);
  }

  /** Holds all notes back until the matching {@link #release}. Calls may be nested. */
  void hold() {
    holds++;
  }

  void release() {
    if (--holds == 0) {
      flush();
    }
  }

  /** Holds the notes back during an action, and logs them even if it fails. */
  void holdDuring(Runnable action) {
    hold();
    try {
      action.run();
    } finally {
      release();
    }
  }

  /** Logs the notes that were held back. */
  void flush() {
    NoteGroup.byCause(pending).forEach(group -> log.execute(new Line(file, group)));
    pending.clear();
  }

  /** Returns a line for each cause among all notes so far. */
  ImmutableList<String> lines() {
    return findings.groups().stream()
        .map(group -> about(group.text()))
        .collect(ImmutableList.toImmutableList());
  }

  /** Returns whether the rows come from a file or folder, and not from a pipe or a program. */
  boolean isAboutStoredFile() {
    return Files.isRegularFile(file) || Files.isDirectory(file);
  }

  TableFindings findings() {
    return findings;
  }

  /** Refuses the file for all these problems at once, if there are any. */
  void refuseIfAny(List<TableNote> problems) {
    if (!problems.isEmpty()) {
      throw refusal(NoteGroup.join(problems));
    }
  }

  UserException refusal(String problem) {
    return new UserException(about(problem));
  }

  String about(String text) {
    return about(file, text);
  }

  private static String about(Path file, String text) {
    return Escape.oneLine("csv: " + file + ": " + text);
  }

  /** Returns each note by itself, in the order in which they were found. */
  ImmutableList<String> all() {
    return ImmutableList.copyOf(said);
  }

  /** Names a line, with its source unless that is blank. */
  static String place(long line, String source) {
    return "line " + line + (source.isBlank() ? "" : " (source " + Escape.quoted(source) + ")");
  }

  /** Names the first few of some sources, in sorted order. */
  static String sources(Collection<String> names) {
    return (names.size() == 1 ? "source " : "sources ")
        + Phrases.firstFew(names.stream().sorted().toList(), LISTED, Escape::quoted);
  }

  static String number(double value) {
    BigDecimal exact = BigDecimal.valueOf(value).stripTrailingZeros();
    return Math.abs(exact.scale()) < 20 ? exact.toPlainString() : exact.toString();
  }

  /** The first few, between commas. */
  static String some(List<String> items) {
    return items.stream().limit(LISTED).map(Escape::excerpt).collect(Collectors.joining(", "))
        + (items.size() > LISTED ? ", ..." : "");
  }
}

package dev.garrison.data.tables.reading;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Multiset;
import com.google.errorprone.annotations.FormatMethod;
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
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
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
public final class Notes {
  private static final Logger LOG = LogManager.getLogger();
  static final int MOST = 100;
  private static final int LISTED = 10;

  private final Path file;
  private final Executor log;
  private final Set<String> said = new LinkedHashSet<>();
  private final List<TableNote> notes = new ArrayList<>();
  private final Map<String, String> leftOut = new LinkedHashMap<>();
  private final Set<String> prose = new LinkedHashSet<>();
  private final Map<SharedChoice, Integer> margins = new EnumMap<>(SharedChoice.class);
  private Optional<String> sourceInput = Optional.empty();
  private final List<TableNote> pending = new ArrayList<>();
  private final Multiset<Optional<String>> countsByColumn = HashMultiset.create();
  private int holds;

  /** A logging call. */
  public record Line(Path file, NoteGroup group) implements Runnable {
    public String text() {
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

  public Notes(Path file) {
    this(file, Runnable::run);
  }

  /** Hands each logging call to an executor, which may hold it back. */
  public Notes(Path file, Executor log) {
    this.file = file;
    this.log = log;
  }

  /** Returns notes that nobody hears, for a pass whose findings another pass reports. */
  public static Notes unlogged(Path file) {
    return new Notes(file, call -> {});
  }

  /** Informs about the whole file. */
  public void info(String text) {
    add(TableNote.ofText(Harm.NONE, text));
  }

  @FormatMethod
  public void info(String template, Object... values) {
    info(template.formatted(values));
  }

  @FormatMethod
  public void warn(String template, Object... values) {
    warn(template.formatted(values));
  }

  /** Warns about the whole file. */
  public void warn(String text) {
    add(TableNote.ofText(Harm.MISREAD, text));
  }

  /** Informs about a column. The notes with one template share a line. */
  public void infoOnColumn(String column, String template, Object... values) {
    add(TableNote.ofColumn(Harm.NONE, column, template, values));
  }

  /** Warns that a column may be misread. The notes with one template share a line. */
  public void warnOfColumn(String column, String template, Object... values) {
    add(TableNote.ofColumn(Harm.MISREAD, column, template, values));
  }

  /** Warns that rows are lost. */
  public void warnOfLoss(String template, Object... values) {
    add(TableNote.of(Harm.LOST_ROWS, template, values));
  }

  /** Warns that the scores may be too good. */
  public void doubt(String text) {
    add(TableNote.ofText(Harm.INFLATED_SCORES, text));
  }

  /**
   * Takes a note, unless it is a repeat. Each column has its own limit, so none crowds out another.
   */
  public void add(TableNote note) {
    boolean fits =
        countsByColumn.count(note.column()) < MOST || note.harm() == Harm.INFLATED_SCORES;
    TableNote kept = fits ? note : TableNote.of(note.harm(), "further notes are not shown");
    if (said.add(about(kept.text()))) {
      countsByColumn.add(note.column());
      notes.add(kept);
      pending.add(kept);
      if (holds == 0) {
        flush();
      }
    }
  }

  /** Takes back a note that is still held. */
  public void withdraw(TableNote note) {
    said.remove(about(note.text()));
    notes.remove(note);
    pending.remove(note);
  }

  /** Holds all notes back until the matching {@link #release}. Calls may be nested. */
  public void hold() {
    holds++;
  }

  public void release() {
    if (--holds == 0) {
      flush();
    }
  }

  /** Logs the notes that were held back. */
  public void flush() {
    NoteGroup.byCause(pending).forEach(group -> log.execute(new Line(file, group)));
    pending.clear();
  }

  /** Returns a line for each cause among all notes so far. */
  public ImmutableList<String> lines() {
    return groups().stream()
        .map(group -> about(group.text()))
        .collect(ImmutableList.toImmutableList());
  }

  /** Returns whether the rows come from a file or folder, and not from a pipe or a program. */
  public boolean isAboutStoredFile() {
    return Files.isRegularFile(file) || Files.isDirectory(file);
  }

  /** Records a choice that it takes at least {@code margin} sources to change. */
  public void addSharedChoice(SharedChoice choice, int margin) {
    margins.merge(choice, margin, Math::min);
  }

  public void setSourceInput(Optional<String> column) {
    sourceInput = column;
  }

  public List<NoteGroup> groups() {
    return NoteGroup.byCause(notes);
  }

  public void leaveOut(String column, String reason) {
    leftOut.put(column, reason);
  }

  public Map<SharedChoice, Integer> margins() {
    return margins;
  }

  /** Returns the columns that look like free text. Callers add to it. */
  public Set<String> prose() {
    return prose;
  }

  public Optional<String> sourceInput() {
    return sourceInput;
  }

  public Map<String, String> leftOut() {
    return leftOut;
  }

  /** Refuses the file for all these problems at once, if there are any. */
  public void refuseIfAny(List<TableNote> problems) {
    if (!problems.isEmpty()) {
      throw refusal(NoteGroup.join(problems));
    }
  }

  public UserException refusal(String problem) {
    return new UserException(about(problem));
  }

  @FormatMethod
  public UserException refusal(String template, Object... values) {
    return refusal(template.formatted(values));
  }

  public String about(String text) {
    return about(file, text);
  }

  private static String about(Path file, String text) {
    return Escape.oneLine("csv: " + file + ": " + text);
  }

  /** Returns each note by itself, in the order in which they were found. */
  public ImmutableList<String> all() {
    return ImmutableList.copyOf(said);
  }

  /** Names a line, with its source unless that is blank. */
  public static String place(long line, String source) {
    return "line " + line + (source.isBlank() ? "" : " (source " + Escape.quoted(source) + ")");
  }

  /** Names the first few of some sources, in sorted order. */
  public static String sources(Collection<String> names) {
    return (names.size() == 1 ? "source " : "sources ")
        + Phrases.firstFew(names.stream().sorted().toList(), LISTED, Escape::quoted);
  }

  public static String number(double value) {
    BigDecimal exact = BigDecimal.valueOf(value).stripTrailingZeros();
    return Math.abs(exact.scale()) < 20 ? exact.toPlainString() : exact.toString();
  }

  /** The first few, between commas. */
  public static String some(List<String> items) {
    return items.stream().limit(LISTED).map(Escape::excerpt).collect(Collectors.joining(", "))
        + (items.size() > LISTED ? ", ..." : "");
  }
}

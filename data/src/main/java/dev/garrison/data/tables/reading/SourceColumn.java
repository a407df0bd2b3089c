package dev.garrison.data.tables.reading;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Multiset;
import dev.garrison.core.text.Escape;
import dev.garrison.core.text.Phrases;
import dev.garrison.data.sources.SourceList;
import dev.garrison.experiments.RowSources;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Reads who supplied each row of one file, and leaves out the unwanted rows. Not thread-safe. */
public final class SourceColumn extends FileColumn {
  /** One bad source needs two others to outvote it. */
  public static final int MIN_SOURCES = 3;

  /** With more sources per row than this, the column is a row's identifier. */
  public static final double MAX_SOURCES_PER_ROW = 0.9;

  private final Set<String> excluded;
  private final boolean required;
  private final Predicate<Row> strayLabel;
  private final Map<String, String> known = new TreeMap<>();
  private final List<String> byRow = new ArrayList<>();
  private final Multiset<String> skipped = HashMultiset.create();
  private final Multiset<String> rejected = HashMultiset.create();

  private SourceColumn(
      TableFile file,
      int position,
      Set<String> excluded,
      boolean required,
      Predicate<Row> strayLabel) {
    super(file, position);
    this.excluded = excluded;
    this.required = required;
    this.strayLabel = strayLabel;
    file.sources().exclude(excluded);
  }

  /**
   * Finds the column in the training file; empty if the options name none. From now on, the file's
   * rows carry their sources.
   */
  public static Optional<SourceColumn> of(
      TableFile file, TableOptions options, Predicate<Row> strayLabel) {
    Set<String> excluded = SourceList.parse(options.excludeSources().orElse(""));
    Optional<Integer> found = options.source().map(name -> file.names().resolve("source", name));
    if (options.readsBySource()) {
      found.ifPresent(file.sources()::readFrom);
    }
    return found.map(position -> new SourceColumn(file, position, excluded, true, strayLabel));
  }

  /**
   * Finds a column by its name in a file that may lack it, and that needs no minimum of sources.
   */
  public static Optional<SourceColumn> ifPresent(TableFile file, String name) {
    return file.names()
        .find(name)
        .map(k -> new SourceColumn(file, k, Set.of(), false, row -> false));
  }

  /** Finds the same column in a test file, which may lack it or leave its cells empty. */
  public Optional<SourceColumn> in(TableFile test) {
    return (file.names().hasHeader()
            ? test.names().find(name())
            : Optional.of(position).filter(k -> test.names().size() == file.names().size()))
        .map(k -> new SourceColumn(test, k, excluded, false, row -> false));
  }

  public boolean excludes(Row row) {
    return excluded.contains(row.cell(position));
  }

  /** Returns the input that holds the sources, if a table has one. */
  public Optional<Field> inputIn(Fields fields) {
    return fields.inputs().stream().filter(input -> input.position == position).findFirst();
  }

  /** Refuses any use of the column but as a category. */
  public void checkUse(Fields fields) {
    file.checkFlat(position);
    if (fields.label().position() == position) {
      throw refusal("%s is the label; give --source the column that says who supplied each row");
    } else if (fields.inputs().stream()
        .anyMatch(input -> input.position() == position && input.kind() != Kind.CATEGORY)) {
      throw refusal(
          "%s names the sources, so it can be an input only as a category; take it out of number, date, text or the schema");
    }
  }

  /** Returns whether a row is to be read. */
  public boolean admits(Row row) throws Mistake {
    String source = row.cell(position);
    if (excludes(row)) {
      skipped.add(source);
      return false;
    } else if (required && source.isBlank()) {
      file.checkWidth(row);
      throw new Mistake(
          row,
          () ->
              this
                  + ": is empty, but each row needs its source; fill it in, with one name like unknown for all such rows");
    }
    known.putIfAbsent(source, source);
    if (strayLabel.test(row)) {
      rejected.add(source);
      return false;
    }
    return true;
  }

  /** Records an admitted row that has become an example. */
  public void add(Row row) {
    byRow.add(known.get(row.cell(position)));
  }

  /** Returns the sources of the examples, or refuses a column that cannot serve. */
  public RowSources finish() {
    RowSources sources = RowSources.of(byRow, known.keySet(), rejected);
    if (required) {
      check(sources.count());
      warnOfSpellings();
    }
    if (!skipped.isEmpty()) {
      file.notes().info("exclude-sources leaves out " + Phrases.count(skipped.size(), "row"));
    }
    if (!rejected.isEmpty()) {
      file.notes()
          .warn(
              "most sources label with a few classes, so %s with other numbers are left out, from %s; task:regression or task:classification keeps them",
              Phrases.count(rejected.size(), "row"),
              Notes.some(ImmutableList.sortedCopyOf(rejected.elementSet())));
    }
    return sources;
  }

  private void check(int count) {
    for (String source : excluded) {
      if (!skipped.contains(source)) {
        throw refusal(
            "%s has no source %s; give exclude-sources names like %s",
            Escape.quoted(source),
            Escape.excerpt(SourceList.format(known.keySet().stream().limit(2).toList())));
      }
    }
    if (count < MIN_SOURCES && excluded.isEmpty()) {
      throw refusal(
          "%s has only %s, and it takes %d to outvote a bad one; name a finer column, or leave --source out%s",
          Phrases.count(count, "source"), MIN_SOURCES, ColumnNames.RESHAPE);
    } else if (count > MAX_SOURCES_PER_ROW * byRow.size()) {
      throw refusal(
          "%s has %d different values in %d rows, so it names rows and not their sources; give --source a column like the rater or the branch",
          count, byRow.size());
    }
  }

  private void warnOfSpellings() {
    Words.alikeGroups(known.keySet(), Words::alike).stream()
        .findFirst()
        .ifPresent(same ->
            file.notes()
                .warn(
                    "%s and %s count as two sources; if they are one, spell them alike",
                    Escape.quoted(same.get(0)), Escape.quoted(same.get(1))));
  }
}

package dev.garrison.data.tables;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.primitives.ImmutableDoubleArray;
import com.google.common.primitives.ImmutableLongArray;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import dev.garrison.core.text.Phrases;
import dev.garrison.data.notes.Harm;
import dev.garrison.data.notes.NoteGroup;
import dev.garrison.data.notes.TableNote;
import dev.garrison.data.sparse.SparseCell;
import dev.garrison.data.tables.reading.Field;
import dev.garrison.data.tables.reading.Fields;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.data.tables.reading.Mistake;
import dev.garrison.data.tables.reading.Mistakes;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.PlaceholderCells;
import dev.garrison.data.tables.reading.Row;
import dev.garrison.data.tables.reading.RowCount;
import dev.garrison.data.tables.reading.SourceColumn;
import dev.garrison.data.tables.reading.SplitKeys;
import dev.garrison.data.tables.reading.TableFile;
import dev.garrison.experiments.RowSources;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.experiments.schema.TableLimits;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads the rows of a labelled table as raw values, NaN where one is missing, with the label last.
 * Goes through all rows before it complains. One thread.
 */
final class RawRows {

  private final TableFile file;
  private final Fields fields;
  private final TableInputs.Missing missing;
  private final Notes notes;
  private final boolean[] lacking;
  private final List<double[]> rows = new ArrayList<>();
  private final List<List<SparseCell>> sparse = new ArrayList<>();

  private final ImmutableLongArray.Builder lines = ImmutableLongArray.builder();
  private final ImmutableLongArray.Builder keys = ImmutableLongArray.builder();
  private final Mistakes mistakes;
  private final PlaceholderCells placeholders;

  private long sparseBytes;
  private long dropped;
  private long unlabelled;
  private final Map<Field, SkippedCells> skipped = new LinkedHashMap<>();

  /** A column's unreadable cells, counted by source. */
  private record SkippedCells(Mistake first, Multiset<String> sources) {}

  RawRows(TableFile file, Fields fields, TableInputs.Missing missing) {
    this.file = file;
    this.fields = fields;
    this.missing = missing;

    notes = file.notes();
    mistakes = new Mistakes(file, fields);
    placeholders = new PlaceholderCells(fields);
    lacking = new boolean[fields.all().size()];
  }

  /** Reads the whole file, and shows each row that becomes an example to a listener. */
  Rows all(Optional<SplitKeys> hashes, Optional<SourceColumn> source, Consumer<Row> examples) {
    source.ifPresent(column -> column.checkUse(fields));
    Mistakes.RowParser parser =
        row -> {
          Optional<double[]> values =
              source.isEmpty() || source.get().admits(row) ? values(row) : Optional.empty();
          if (values.isPresent() && hashes.isPresent()) {
            keys.add(hashes.get().of(row));
          }
          if (values.isPresent() && mistakes.count() == 0) {
            keep(row, values.get());
            source.ifPresent(column -> column.add(row));
            examples.accept(row);
          }
        };
    if (missing != TableInputs.Missing.DROP) {
      RowCount.checkRoom(file.statedRows(), lacking.length, notes);
    }
    file.rows().forEach(row -> mistakes.check(row, parser));
    if (mistakes.count() > 0) {
      throw mistakes.refusal();
    }
    if (dropped > 0) {
      String loss =
          "%d of %d rows are dropped for missing cells: %s"
              .formatted(dropped, dropped + rows.size(), fields.gaps());
      String remedy = "; to keep them, say missing:mean, or leave a column out with drop:NAME";
      if (rows.isEmpty()) {
        throw notes.refusal(loss + remedy);
      }
      notes.add(TableNote.ofText(Harm.LOST_ROWS, dropped > rows.size() ? loss + remedy : loss));
    }
    if (unlabelled > 0) {
      notes.warnOfLoss(
          "%d of %d rows are dropped for a missing label: %s",
          unlabelled, unlabelled + rows.size(), fields.label().gaps().orElseThrow());
    }
    if (rows.isEmpty()) {
      throw RowCount.none(notes);
    }
    fields.tellOfInputs(notes, missing);
    fields.label().tellUnknown();
    skipped.forEach(this::warnOfSkippedCells);
    return finish(source.map(SourceColumn::finish));
  }

  /**
   * Reads a sample. A few mistakes are left to the pass over the shards, which names their files.
   */
  Rows readable(Optional<SourceColumn> source) {
    List<String> sources = new ArrayList<>();
    Mistakes.RowParser parser =
        row -> {
          Optional<double[]> values = values(row);
          if (values.isPresent()) {
            keep(row, values.get());
            source.ifPresent(column -> sources.add(column.cell(row)));
          }
        };
    file.rows().forEach(row -> mistakes.check(row, parser));
    if (mistakes.count() > rows.size()) {
      throw notes.refusal(mistakes.causes());
    } else if (rows.isEmpty()) {
      throw RowCount.none(notes);
    }
    return finish(source.map(_ -> RowSources.of(sources)));
  }

  private void keep(Row row, double[] values) {
    rows.add(values);
    lines.add(row.line());
    List<SparseCell> cells = fields.lastSparseCells();
    if (!cells.isEmpty()) {
      sparse.add(cells);
      sparseBytes += cells.stream().mapToLong(SparseCell::heapBytes).sum();
    }
    RowCount.checkRoom(rows.size(), lacking.length, sparseBytes, notes);
  }

  private Rows finish(Optional<RowSources> sources) {
    return new Rows(rows, lines.build(), keys.build(), ImmutableDoubleArray.of(), sources, sparse);
  }

  private void warnOfSkippedCells(Field field, SkippedCells cells) {
    String effect = dropsRowFor(field) ? "such rows are dropped" : "such cells count as missing";
    String count = Phrases.count(cells.sources().size(), "unreadable cell");
    String sources = Notes.sources(cells.sources().elementSet());
    notes.add(
        cells
            .first()
            .note()
            .precededBy("%s has %s from %s, and %s: ".formatted(field, count, sources, effect)));
  }

  private boolean dropsRowFor(Field field) {
    return missing == TableInputs.Missing.DROP || field.equals(fields.label());
  }

  Mistakes mistakes() {
    return mistakes;
  }

  /** One row's values; empty if it is dropped for a missing cell. */
  Optional<double[]> values(Row row) throws Mistake {
    file.checkWidth(row);
    fields.checkLength(file, row);
    if (missing == TableInputs.Missing.MEAN && fields.label().lacks(row)) {
      unlabelled++;
      return Optional.empty();
    }
    boolean any = false;
    for (int k = 0; k < lacking.length; k++) {
      lacking[k] = fields.all().get(k).lacks(row);
      any |= lacking[k];
    }
    if (any && missing == TableInputs.Missing.DROP) {
      dropped++;
      return Optional.empty();
    }
    double[] values = new double[lacking.length];
    Mistake first = null;
    boolean usable = true;
    for (int k = 0; k < values.length; k++) {
      Field field = fields.all().get(k);
      boolean label = k == values.length - 1;
      try {
        values[k] = lacking[k] ? gap(row, field, label) : value(row, field, label);
      } catch (Mistake e) {
        if (!field.cell(row).isEmpty() && field.tolerates(e)) {
          skip(field, e);
          values[k] = Double.NaN;
          usable &= !dropsRowFor(field);
          continue;
        }
        mistakes.addCell(field, row, e);
        first = first == null ? e : first;
      }
    }
    if (first != null) {
      throw first;
    } else if (usable && placeholders.blank(values)) {
      return unlessLost(values);
    }
    return usable ? Optional.of(values) : Optional.empty();
  }

  /** A row with a placeholder is never refused, since its cells are as the schema expects them. */
  private Optional<double[]> unlessLost(double[] values) {
    if (missing == TableInputs.Missing.DROP) {
      dropped++;
    } else if (Double.isNaN(values[values.length - 1])) {
      unlabelled++;
    } else {
      return Optional.of(values);
    }
    return Optional.empty();
  }

  private void skip(Field field, Mistake mistake) {
    if (!field.isComputed()) {
      skipped
          .computeIfAbsent(field, unused -> new SkippedCells(mistake, HashMultiset.create()))
          .sources()
          .add(mistake.source());
    }
  }

  private double gap(Row row, Field field, boolean label) throws Mistake {
    if (missing == TableInputs.Missing.MEAN) {
      return Double.NaN;
    }
    String cell = field.cell(row);
    boolean mayBeReal = !cell.isEmpty() && field.learns();
    Object ifReal =
        label
            ? (mayBeReal ? ", or 'missing-values:()' if it is a real value" : "")
            : field
                .argument(Kind.CATEGORY)
                .within(", or %s if it is a real value")
                .onlyIf(mayBeReal);
    throw Mistake.inCell(
        row,
        () ->
            field.warning(
                "%s: %s%s; fill it in, or say missing:mean or missing:drop%s%s",
                label ? "the label " : "",
                cell.isEmpty() ? "is empty" : Escape.quoted(cell) + " stands for a missing value",
                label ? " to drop such rows" : "",
                ifReal));
  }

  private double value(Row row, Field field, boolean label) throws Mistake {
    double value = field.read(row);
    if (label && Double.isNaN(value)) {
      value = field.withOtherEnding(row);
    }
    if (label && Double.isNaN(value)) {
      throw Mistake.inCell(
          row,
          () ->
              field.warning(
                  "%s: class %s is not among the schema's classes, %s; correct it, or add the class to the training rows or the schema",
                  Escape.quoted(field.cell(row)), Notes.some(field.vocabulary().words())));
    }
    // An input's limit is on the training rows, which are at least a hundredth of all
    if (field.learns() && field.kind() == Kind.CATEGORY && value >= TableLimits.CLASSES) {
      throw label
          ? field.refusal(
              "%s: has more classes than the limit of %d; name another column as label",
              TableLimits.CLASSES)
          : tooManyWords();
    }
    return value;
  }

  /** Refuses all inputs that have too many words in the rows so far. */
  private UserException tooManyWords() {
    return notes.refusal(
        NoteGroup.join(
            fields.inputs().stream()
                .filter(input -> input.vocabulary().words().size() > TableLimits.CATEGORIES)
                .map(input ->
                    input.tooManyWords("more than " + (input.vocabulary().words().size() - 1)))
                .toList()));
  }
}

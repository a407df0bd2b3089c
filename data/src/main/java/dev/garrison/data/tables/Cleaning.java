package dev.garrison.data.tables;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Sets;
import dev.garrison.data.leaks.Subtotals;
import dev.garrison.data.notes.Harm;
import dev.garrison.data.notes.TableNote;
import dev.garrison.data.splits.HeldOut;
import dev.garrison.data.tables.inference.Inference;
import dev.garrison.data.tables.inference.SchemaFit;
import dev.garrison.data.tables.reading.Field;
import dev.garrison.data.tables.reading.Fields;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.PlaceholderCells;
import dev.garrison.data.tables.reading.RowCount;
import dev.garrison.data.tables.reading.TableFile;
import dev.garrison.data.tables.reading.TableOptions;
import dev.garrison.data.tables.reading.TableRequest;
import dev.garrison.experiments.schema.MissingMarks;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.experiments.schema.Treatment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Leaves out a table's rows of totals, and sets its placeholders and outliers apart. Where no row
 * may decide about another, it only warns of them. It changes the rows' values. Used once.
 */
final class Cleaning {
  private static final int MAX_MARKS = 10;

  private final TableFile file;
  private final TableRequest request;
  private final TableOptions options;
  private final Treatment recorded;
  private final boolean keepsTotals;
  private final Map<String, ImmutableList<Double>> placeholders;
  private final Set<Field> blanked = new LinkedHashSet<>();

  /** The findings that have yet to be told. */
  private final ListMultimap<Field, String> untold = LinkedListMultimap.create();

  private final Questions questions;
  private Fields fields;
  private Rows rows;
  private int[] kept;

  Cleaning(
      TableFile file,
      TableRequest request,
      TableOptions options,
      Questions questions,
      Treatment recorded,
      Fields fields,
      Rows rows) {
    this.questions = questions;
    this.file = file;
    this.request = request;
    this.options = options;
    this.recorded = recorded;
    this.fields = fields;
    this.rows = rows;
    keepsTotals = recorded.keepsTotals() || options.totals() == Treatment.Totals.KEEP;
    placeholders = new LinkedHashMap<>(recorded.placeholders());
    kept = IntStream.range(0, rows.size()).toArray();
  }

  /** Looks for totals, and leaves them out if the rows are the ones that will be trained on. */
  Cleaning ofTotals(boolean droppable, Set<Long> staying) {
    Notes notes = file.notes();
    Optional<Subtotals.Found> totals =
        keepsTotals
            ? Optional.empty()
            : Subtotals.find(TableReview.raw(fields, rows, notes), options.isLossless());
    if (totals.isEmpty()) {
      return this;
    }
    BitSet found = totals.get().rows();
    if (found.get(rows.size() - 1)) {
      file.totalsWarning().ifPresent(notes::withdraw);
    }
    if (droppable && options.comparesRows()) {
      TotalLines.tell(totals.get(), notes);
      leaveOut(found);
    } else {
      notes.doubt(
          totals.get().text()
              + ", which distorts the model and its scores; delete such totals and subtotals");
      found.stream().forEach(row -> staying.add(rows.lines().get(row)));
    }
    return this;
  }

  /**
   * Treats the placeholders. One that is gone may reveal the next, as -9999 hides -999.
   *
   * @param vote confirms some of them; the others only get a warning
   */
  Cleaning ofPlaceholders(
      TableInputs.Missing missing, UnaryOperator<List<Placeholders.Found>> vote) {
    Set<Integer> listed =
        Sets.union(
            request.listed(Kind.NUMBER, file.names()), request.listed(Kind.DATE, file.names()));
    boolean changed = true;
    while (changed) {
      changed = false;
      List<Placeholders.Found> candidates =
          Placeholders.find(fields, rows, options.isLossless(), options.guessesCodes());
      List<Placeholders.Found> confirmed = vote.apply(candidates);
      for (Placeholders.Found found : candidates) {
        Field field = found.field();
        // What only a few sources write is evidence about them
        boolean agreed =
            confirmed.contains(found)
                && rows.sources().stream()
                    .allMatch(all -> 2 * found.sources().size() > all.count());
        if (options.acts()
            && (listed.contains(field.position()) || recorded.keepsAll(field.name()))) {
          placeholders.putIfAbsent(field.name(), ImmutableList.of());
          field.suspects().add(found.value());
        } else if (options.comparesRows() && agreed && mayBlank(found)) {
          changed = true;
          setApart(field, List.of(found.value()), found.evidence());
        } else {
          found.warn(fields, file.notes());
          // An outvoted value may hide the one that the others write
          changed |= options.isLossless() && !agreed;
        }
      }
      if (changed) {
        blank(missing);
      }
    }
    return tell(Harm.NONE);
  }

  /** Returns whether a value can count as missing without a loss. Refuses an unclear label. */
  private boolean mayBlank(Placeholders.Found found) {
    Field field = found.field();
    if (!options.isLossless()
        || found.isCode()
        || (canMark(field) && field.placeholders().size() < MAX_MARKS)) {
      return true;
    }
    if (field.equals(fields.label()) && field.learns()) {
      questions.ask(
          field.name(),
          found.evidence(),
          "say %s if it is a real value, or %s and missing:mean if it stands for a missing one"
              .formatted(field.argument(field.kind()), fields.missingValuesWith(found.listed())),
          "filter such rows out if it stands for a missing value");
    }
    return false;
  }

  private boolean canMark(Field field) {
    return options.isLossless()
        && field.learns()
        && !field.equals(fields.label())
        && file.names().find(MissingMarks.ofPlaceholders(field.name())).isEmpty();
  }

  /** Marks the few inputs that would scale the rest of their column to nothing. */
  Cleaning ofOutliers() {
    if (!options.isLossless() || options.isolated() || rows.sources().isPresent()) {
      return this;
    }
    for (Outliers found : Outliers.find(fields, rows)) {
      Field field = found.field();
      if (field.isGuessed() && field.equals(fields.label())) {
        String correction = "correct it if it is mistyped";
        questions.ask(
            field.name(),
            found.evidence(),
            "%s, or say %s if it is a real value"
                .formatted(correction, field.argument(field.kind())),
            correction);
      } else if (field.isGuessed()
          && canMark(field)
          && found.values().size() <= MAX_MARKS
          && Outliers.canSpare(found.rows(), rows, fields)) {
        setApart(field, found.values(), found.evidence());
      }
    }
    blank(TableInputs.Missing.MEAN);
    // A mistyped cell is still worth correcting
    return tell(Harm.MISREAD);
  }

  private void setApart(Field field, List<Double> values, String evidence) {
    field.placeholders().addAll(values);
    placeholders.put(field.name(), ImmutableList.copyOf(field.placeholders()));
    blanked.add(field);
    untold.put(field, evidence);
    if (canMark(field)) {
      put(field.mark(placeholders.get(field.name())), _ -> Double.NaN);
    }
  }

  /** Gives each column one note, since only the first of a column's like notes is shown. */
  private Cleaning tell(Harm harm) {
    for (Field field : untold.keySet()) {
      String template =
          "%s, so it "
              + (canMark(field) ? "gets a mark of its own" : "counts as missing")
              + "; %s keeps it";
      String evidence = String.join(", and beside that, ", untold.get(field));
      file.notes()
          .add(
              TableNote.ofColumn(
                  harm, field.name(), template, evidence, field.argument(field.kind())));
    }
    untold.clear();
    return this;
  }

  /** Replaces the mark of the same name, or else adds this one with its value in each row. */
  private void put(Field mark, ToDoubleFunction<double[]> value) {
    List<Field> all = new ArrayList<>(fields.all());
    int index = Iterables.indexOf(all, field -> field.name().equals(mark.name()));
    if (index >= 0) {
      all.set(index, mark);
    } else {
      all.add(all.size() - 1, mark);
      rows.values()
          .replaceAll(raw -> {
            double[] wider = Arrays.copyOf(raw, raw.length + 1);
            wider[raw.length] = raw[raw.length - 1];
            wider[raw.length - 1] = value.applyAsDouble(raw);
            return wider;
          });
    }
    fields = new Fields(all, fields.ignored());
  }

  private void blank(TableInputs.Missing missing) {
    PlaceholderCells cells = new PlaceholderCells(fields);
    BitSet lost = new BitSet();
    for (int row = 0; row < rows.size(); row++) {
      double[] raw = rows.values().get(row);
      if (cells.blank(raw)) {
        lost.set(row, missing == TableInputs.Missing.DROP || Double.isNaN(raw[raw.length - 1]));
      }
    }
    if (lost.cardinality() == rows.size()) {
      throw RowCount.none(file.notes());
    }
    leaveOut(lost);
  }

  /** Marks the missing cells of each input whose placeholders have no marks of their own. */
  Cleaning withMarks() {
    for (Field field : blanked) {
      int column = fields.inputs().indexOf(field);
      if (column >= 0
          && !canMark(field)
          && rows.size() - rows.present(column).length >= Inference.MARKED_FROM
          && file.names().find(field.mark(List.of()).name()).isEmpty()) {
        put(field.mark(List.of()), raw -> Double.isNaN(raw[column]) ? 0 : Double.NaN);
      }
    }
    return this;
  }

  private void leaveOut(BitSet lost) {
    int[] others = HeldOut.exactly(rows.size(), lost).kept();
    int[] before = kept;
    kept = IntStream.of(others).map(row -> before[row]).toArray();
    rows = rows.only(others);
  }

  TableFile file() {
    return file;
  }

  Fields fields() {
    return fields;
  }

  Rows rows() {
    return rows;
  }

  /** Returns the position that each of the {@link #rows} had at first. */
  int[] kept() {
    return kept;
  }

  /** Returns what a schema is to record, with the split of the options. */
  Treatment treatment() {
    if (!options.acts()) {
      return Treatment.of(placeholders);
    }
    return new Treatment(
        ImmutableMap.copyOf(placeholders),
        keepsTotals,
        options.split().map(Treatment.Method::argument),
        options.splitBy());
  }

  /** Prepares to learn a schema from some of the {@link #rows}. */
  SchemaFit fit(Rows train, boolean dropsConstants) {
    return new SchemaFit(
        file, fields, request, train.values(), train.sources(), rows.values(), dropsConstants);
  }
}

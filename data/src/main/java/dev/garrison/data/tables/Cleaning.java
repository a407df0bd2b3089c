package dev.garrison.data.tables;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Sets;
import dev.garrison.data.leaks.Subtotals;
import dev.garrison.data.splits.HeldOut;
import dev.garrison.data.tables.inference.Inference;
import dev.garrison.data.tables.reading.Field;
import dev.garrison.data.tables.reading.Fields;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.PlaceholderCells;
import dev.garrison.data.tables.reading.RowCount;
import dev.garrison.data.tables.reading.TableFile;
import dev.garrison.data.tables.reading.TableOptions;
import dev.garrison.data.tables.reading.TableRequest;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.experiments.schema.Treatment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Leaves out a table's rows of totals, and makes its placeholders missing values. Where no row may
 * decide about another, it only warns of them. It changes the rows' values. Used once.
 */
final class Cleaning {
  private final TableFile file;
  private final TableRequest request;
  private final TableOptions options;
  private final Treatment recorded;
  private final boolean keepsTotals;
  private final Map<String, ImmutableList<Double>> placeholders;
  private final List<Placeholders.Found> blanked = new ArrayList<>();
  private Fields fields;
  private Rows rows;
  private int[] kept;

  Cleaning(
      TableFile file,
      TableRequest request,
      TableOptions options,
      Treatment recorded,
      Fields fields,
      Rows rows) {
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
        keepsTotals ? Optional.empty() : Subtotals.find(TableReview.raw(fields, rows, notes));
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

  /** Treats the placeholders. One that is gone may reveal the next, as -9999 hides -999. */
  Cleaning ofPlaceholders(TableInputs.Missing missing) {
    return ofPlaceholders(missing, UnaryOperator.identity());
  }

  /** The same, but only warns of those that a vote does not return. */
  Cleaning ofPlaceholders(
      TableInputs.Missing missing, UnaryOperator<List<Placeholders.Found>> vote) {
    Set<Integer> listed =
        Sets.union(
            request.listed(Kind.NUMBER, file.names()), request.listed(Kind.DATE, file.names()));
    boolean changed = true;
    while (changed) {
      int before = blanked.size();
      List<Placeholders.Found> candidates = Placeholders.find(fields, rows);
      List<Placeholders.Found> confirmed = vote.apply(candidates);
      for (Placeholders.Found found : candidates) {
        treat(found, listed.contains(found.field().position()), confirmed.contains(found));
      }
      changed = blanked.size() > before;
      if (changed) {
        blank(missing);
      }
    }
    return this;
  }

  private void treat(Placeholders.Found found, boolean listed, boolean confirmed) {
    Field field = found.field();
    // What only a few sources write is evidence about them
    boolean common =
        rows.sources().stream().allMatch(all -> 2 * found.sources().size() > all.count());
    if (options.acts() && (listed || recorded.keepsAll(field.name()))) {
      placeholders.putIfAbsent(field.name(), ImmutableList.of());
      field.suspects().add(found.value());
    } else if (options.comparesRows() && common && confirmed) {
      field.addPlaceholders(List.of(found.value()));
      placeholders.put(field.name(), ImmutableList.copyOf(field.placeholders()));
      blanked.add(found);
      found.tell(file.notes());
    } else {
      found.warn(fields, file.notes());
    }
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

  /** Gives a mark to each input whose placeholders make enough missing cells for one. */
  Cleaning withMarks() {
    Set<String> names = new HashSet<>();
    fields.all().forEach(field -> names.add(field.name()));
    for (Placeholders.Found found : blanked) {
      Field mark = found.field().mark();
      int column = fields.inputs().indexOf(found.field());
      if (column >= 0
          && rows.size() - rows.present(column).length >= Inference.MARKED_FROM
          && file.names().find(mark.name()).isEmpty()
          && names.add(mark.name())) {
        List<Field> all = new ArrayList<>(fields.all());
        all.add(all.size() - 1, mark);
        fields = new Fields(all, fields.ignored());
        rows.values().replaceAll(raw -> withMark(raw, column));
      }
    }
    return this;
  }

  private static double[] withMark(double[] raw, int column) {
    double[] wider = Arrays.copyOf(raw, raw.length + 1);
    wider[raw.length] = raw[raw.length - 1];
    wider[raw.length - 1] = Double.isNaN(raw[column]) ? 0 : Double.NaN;
    return wider;
  }

  private void leaveOut(BitSet lost) {
    int[] others = HeldOut.exactly(rows.size(), lost).kept();
    int[] before = kept;
    kept = IntStream.of(others).map(row -> before[row]).toArray();
    rows = rows.only(others);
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
}

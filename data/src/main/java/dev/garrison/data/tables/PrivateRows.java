package dev.garrison.data.tables;

import com.google.common.primitives.ImmutableLongArray;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Phrases;
import dev.garrison.data.cells.DurationCell;
import dev.garrison.data.cells.DurationUnit;
import dev.garrison.data.notes.Harm;
import dev.garrison.data.notes.ListArgument;
import dev.garrison.data.notes.TableNote;
import dev.garrison.data.sparse.SparseCell;
import dev.garrison.data.splits.ContentKeys;
import dev.garrison.data.splits.HeldOut;
import dev.garrison.data.splits.SamplingUnits;
import dev.garrison.data.tables.reading.CanonicalCells;
import dev.garrison.data.tables.reading.Field;
import dev.garrison.data.tables.reading.Fields;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.data.tables.reading.Matching;
import dev.garrison.data.tables.reading.Mistake;
import dev.garrison.data.tables.reading.Numbers;
import dev.garrison.data.tables.reading.PersonKeys;
import dev.garrison.data.tables.reading.Row;
import dev.garrison.data.tables.reading.RowCount;
import dev.garrison.data.tables.reading.RowEncoder;
import dev.garrison.data.tables.reading.SplitKeys;
import dev.garrison.data.tables.reading.StoredCells;
import dev.garrison.data.tables.reading.TableFile;
import dev.garrison.data.tables.reading.UnitColumn;
import dev.garrison.data.tables.reading.ValueParser;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.TableInputs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads one file under a privacy budget. A row that does not fit the schema keeps its place, but
 * has no values. So the schema changes neither the number of rows nor their groups. One thread.
 */
final class PrivateRows {
  private record Entry(
      long line, long splitKey, long group, Optional<double[]> values, List<SparseCell> sparse) {}

  private final TableFile file;
  private final Schema schema;
  private final Fields fields;
  private final RawRows reader;
  private final RowEncoder encoder;
  private final CanonicalCells cells;

  /** The column of {@code split-by}, unless that is the unit's. */
  private final Optional<Integer> splitColumn;

  private final PersonKeys persons;
  private final List<Entry> entries = new ArrayList<>();
  private long unusable;
  private String firstProblem = "";

  /** Reads all rows. Without {@code split-by}, the unit's groups stay together. */
  PrivateRows(
      TableFile file,
      Schema schema,
      Fields fields,
      Optional<String> splitBy,
      Optional<String> unit) {
    this.file = file;
    this.schema = schema;
    this.fields = fields;
    TableInputs inputs = Matching.table(schema, file.notes());
    fields.parsers().forEach(ValueParser::allowMixedUnits);
    reader = new RawRows(file, fields, inputs.missing());
    encoder = new RowEncoder(Set.of(), inputs);
    persons = new PersonKeys(file.names(), splitBy);
    SplitKeys keys = new SplitKeys(file, fields, splitBy);
    Optional<UnitColumn> groups = unit.map(name -> new UnitColumn(file, name, file.notes()));
    if (groups.isPresent() && fields.uses(groups.get().position())) {
      file.notes()
          .add(
              TableNote.of(
                  Harm.PRIVACY,
                  "the schema trains on the keys in %s; if each export assigns them anew, the privacy budget does not hold, so give %s",
                  unit.get(),
                  ListArgument.of("drop", unit.get())));
    }
    cells = new CanonicalCells(file.format());
    splitColumn =
        splitBy
            .map(name -> file.names().resolve("split-by", name))
            .filter(k -> groups.isEmpty() || groups.get().position() != k);
    for (Row row = file.next(); row != null; row = file.next()) {
      try {
        file.checkWidth(row);
        long group = groups.isPresent() ? groups.get().of(row) : entries.size();
        long key = splitColumn.isPresent() ? keys.of(cells.keyOnly(row, splitColumn.get())) : group;
        Optional<double[]> values = values(row);
        entries.add(
            new Entry(
                row.line(),
                key,
                group,
                values,
                values.isPresent() ? fields.lastSparseCells() : List.of()));
        persons.add(row);
      } catch (Mistake e) {
        note(row, e);
      }
      RowCount.checkRoom(entries.size(), fields.all().size(), file.notes());
    }
    if (unusable > 0) {
      file.notes()
          .warnOfLoss(
              "%s cannot be used, and under a privacy budget such rows count as zero; the first is %s",
              Phrases.count(unusable, "row"), firstProblem);
    }
    if (entries.isEmpty()) {
      throw noneUsable();
    }
    fields.tellOfInputs(file.notes(), inputs.missing());
  }

  private Optional<double[]> values(Row row) {
    try {
      double[] values =
          reader
              .values(canonical(row))
              .orElseThrow(() -> new Mistake(row, () -> "a cell is missing"));
      roundLarge(values);
      encoder.check(row, values, schema.label());
      return Optional.of(values);
    } catch (Mistake e) {
      note(row, e);
      return Optional.empty();
    }
  }

  private void note(Row row, Mistake mistake) {
    if (unusable++ == 0) {
      firstProblem = file.explain(row, mistake);
    }
  }

  UserException noneUsable() {
    return unusable == 0
        ? RowCount.none(file.notes())
        : file.notes().refusal("has no row that can be used; the first problem is " + firstProblem);
  }

  int[] all() {
    return IntStream.range(0, entries.size()).toArray();
  }

  /** Whether a column decides the split, so that the sizes of its parts depend on no schema. */
  boolean splitsByColumn() {
    return splitColumn.isPresent();
  }

  /** Splits the rows. Examples that are made afterwards have the keys of this split. */
  HeldOut split(double share, Seed seed, SchemaAnnotations annotations) {
    if (!splitsByColumn()) {
      int[] usable = IntStream.of(all()).filter(k -> entries.get(k).values().isPresent()).toArray();
      long[] keys =
          ContentKeys.of(
              examples(usable, annotations), withValues(usable).mapToLong(Entry::group).toArray());
      for (int k = 0; k < usable.length; k++) {
        Entry entry = entries.get(usable[k]);
        entries.set(
            usable[k],
            new Entry(entry.line(), keys[k], entry.group(), entry.values(), entry.sparse()));
      }
    }
    return HeldOut.byKey(entries.size(), index -> entries.get(index).splitKey(), share, seed);
  }

  Map<String, Integer> repeatedKeys() {
    return persons.repeated();
  }

  /** Those of some rows that have values. */
  Rows usable(int[] indices) {
    return new Rows(
        withValues(indices).map(entry -> entry.values().orElseThrow()).toList(),
        ImmutableLongArray.copyOf(withValues(indices).mapToLong(Entry::line)),
        ImmutableLongArray.copyOf(withValues(indices).mapToLong(Entry::splitKey)),
        withValues(indices).map(Entry::sparse).toList());
  }

  /** The units among the {@link #examples} of the same rows. */
  SamplingUnits units(int[] indices) {
    return SamplingUnits.ofGroups(withValues(indices).mapToLong(Entry::group).toArray());
  }

  /** The usable rows. A data set cannot be empty, so it may be one blank row that is in no unit. */
  Dataset examples(int[] indices, SchemaAnnotations annotations) {
    Rows rows = usable(indices);
    if (rows.size() == 0) {
      double[] blank = new double[fields.all().size()];
      List<Column> columns = Matching.table(schema, file.notes()).columns();
      for (int k = 0; k < blank.length; k++) {
        Column column = k < columns.size() ? columns.get(k) : Matching.asColumn(schema.label());
        blank[k] =
            column instanceof Column.Numeric numeric
                ? numeric.scaling().mean()
                : k < columns.size() ? Double.NaN : 0;
      }
      rows =
          new Rows(
              List.of(blank),
              ImmutableLongArray.of(0),
              ImmutableLongArray.of(),
              List.of(encoder.emptySparseCells()));
    }
    return new EncodedRows(rows, schema, annotations, new TableFindings(file.notes()));
  }

  private Stream<Entry> withValues(int[] indices) {
    return IntStream.of(indices).mapToObj(entries::get).filter(entry -> entry.values().isPresent());
  }

  /** A row with the cells that the fields read, each in its one form. */
  private Row canonical(Row row) {
    Object[] values = new Object[row.width()];
    for (Field field : fields.all()) {
      int k = field.position();
      boolean mapped =
          file.mappingOf(k).filter(entry -> entry.givesNumber(row.written().get(k))).isPresent();
      double stored = mapped ? Numbers.plain(row.cell(k)) : row.stored(k);
      values[k] =
          Double.isNaN(stored) ? cells.value(row.cell(k)) : (Object) CanonicalCells.rounded(stored);
      // The schema's unit, and not the file's, decides what a duration is rounded in
      Optional<DurationUnit> unit = field.parser().flatMap(parser -> parser.durations().unit());
      if (unit.isPresent() && row.typed(k) instanceof DurationCell duration) {
        values[k] =
            new DurationCell(
                CanonicalCells.rounded(duration.in(unit.get())),
                unit.get(),
                DurationCell.Source.STATED);
      }
    }
    return new Row(row.line(), new StoredCells(values));
  }

  /** Rounds the whole numbers among a row's values too, once it is known that they are no codes. */
  private void roundLarge(double[] values) {
    for (int k = 0; k < values.length; k++) {
      if (fields.all().get(k).kind() == Kind.NUMBER && Math.abs(values[k]) > 0x1p24) {
        values[k] = (float) values[k];
      }
    }
  }
}

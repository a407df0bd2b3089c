package dev.garrison.data.tables;

import com.google.common.primitives.ImmutableDoubleArray;
import com.google.common.primitives.ImmutableLongArray;
import dev.garrison.core.Seed;
import dev.garrison.core.text.Escape;
import dev.garrison.core.text.Phrases;
import dev.garrison.data.leaks.Blocks;
import dev.garrison.data.leaks.StackedSeries;
import dev.garrison.data.leaks.TimeColumn;
import dev.garrison.data.notes.ReaderArgument;
import dev.garrison.data.splits.HeldOut;
import dev.garrison.data.splits.InputKeys;
import dev.garrison.data.tables.reading.Fields;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.Row;
import dev.garrison.data.tables.reading.SharedChoice;
import dev.garrison.data.tables.reading.SplitKeys;
import dev.garrison.data.tables.reading.TableFile;
import dev.garrison.data.tables.reading.TableOptions;
import dev.garrison.data.tables.reading.TableRequest;
import dev.garrison.experiments.schema.Treatment;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Divides one table's rows as its arguments say. Used once. */
final class TableSplit {
  private final TableRequest request;
  private final TableOptions options;
  private Fields fields;
  private final Notes notes;
  private final List<TimeCells> times;

  /** Empty unless the split is the default one. */
  private final Optional<RowKeys> rowKeys;

  /** Each row's position among those that {@link #add} has seen. */
  private int[] seen = {};

  /** The hashes by which a site remembers its rows. */
  private ImmutableLongArray hashes = ImmutableLongArray.of();

  private Optional<Blocks> blocks = Optional.empty();

  private Optional<String> timeColumn = Optional.empty();

  TableSplit(TableRequest request, TableOptions options, TableFile file, Fields fields) {
    this.request = request;
    this.options = options;
    this.fields = fields;
    notes = file.notes();
    boolean isDefault = options.split().isEmpty() && options.splitBy().isEmpty();
    rowKeys =
        isDefault && options.acts() && request.testFile().isEmpty()
            ? Optional.of(new RowKeys(fields, notes))
            : Optional.empty();
    if (options.is(Treatment.Method.LATEST) && options.splitBy().isPresent()) {
      int position = SplitKeys.position(file, fields, options.splitBy().get());
      times = List.of(new TimeCells(file, fields, position));
    } else {
      times =
          request.testFile().isPresent()
              ? List.of()
              : TimeCells.likely(file, fields, options.isLossless());
    }
  }

  /** Is to see each row that becomes an example. */
  void add(Row row) {
    rowKeys.ifPresent(keys -> keys.add(row));
    for (TimeCells column : times) {
      column.add(row);
    }
  }

  List<TimeColumn> times(Rows rows) {
    return times.stream()
        .map(cells -> withoutLostRows(cells.column(rows, options.isLossless())))
        .toList();
  }

  /** A column that is no input still has the times of the rows that were left out. */
  private TimeColumn withoutLostRows(TimeColumn column) {
    if (column.values().length() == seen.length) {
      return column;
    }
    return new TimeColumn(
        column.name(),
        column.dates(),
        ImmutableDoubleArray.copyOf(IntStream.of(seen).mapToDouble(column.values()::get)));
  }

  /** The rows with what this split and later ones, such as that for validation, go by. */
  Rows keyed(Cleaning cleaned) {
    Rows rows = cleaned.rows();
    seen = cleaned.kept();
    hashes = rows.keys();
    fields = cleaned.fields();
    if (options.is(Treatment.Method.LATEST)) {
      return rows.splitBy(ImmutableLongArray.of(), order(rows));
    } else if (options.is(Treatment.Method.BLOCKS)) {
      blocks =
          Optional.of(
              Blocks.of(
                  TableReview.raw(fields, rows, notes),
                  rows.sources(),
                  request.testShare(),
                  seed(request)));
      return rows.splitBy(blocks.get().keys(), ImmutableDoubleArray.of());
    } else if (!options.is(Treatment.Method.INPUTS)) {
      return rows;
    }
    if (options.groupedBy().isPresent()) {
      notes.addSharedChoice(SharedChoice.MERGED_GROUPS, 0);
    }
    InputKeys keys = new InputKeys(rows.values());
    for (int k : fields.ownInputs(notes).toArray()) {
      keys.add(fields.all().get(k).name(), k, fields.all().get(k).vocabulary().words());
    }
    return rows.splitBy(keys.within(rows.keys()), ImmutableDoubleArray.of());
  }

  private ImmutableDoubleArray order(Rows rows) {
    List<TimeColumn> all = times(rows);
    Optional<TimeColumn> chosen =
        options.splitBy().isPresent() ? Optional.of(all.get(0)) : TimeColumn.usual(all);
    if (chosen.isEmpty() && options.isLossless() && !options.isolated()) {
      chosen = TimeColumn.ofSeries(all, TableReview.raw(fields, rows, notes));
    }
    if (chosen.isEmpty()) {
      List<String> dates = all.stream().filter(TimeColumn::dates).map(TimeColumn::name).toList();
      if (!dates.isEmpty()) {
        throw notes.refusal(
            "split:latest could follow the columns %s; name one, as with %s",
            Notes.some(dates), ReaderArgument.of("split-by", dates.get(0)));
      }
      return fileOrder(rows);
    }
    Optional<String> problem = times.get(all.indexOf(chosen.get())).problem(rows);
    if (problem.isPresent()) {
      throw notes.refusal(problem.get());
    }
    timeColumn = Optional.of(chosen.get().name());
    String column = "column " + Escape.excerpt(chosen.get().name());
    notes.info("the test rows are the latest by " + column);
    ImmutableDoubleArray values = chosen.get().values();
    long unknown = values.stream().filter(Double::isNaN).count();
    if (unknown > 0) {
      notes.warn(
          "%s has no time in %s; such rows count as the earliest",
          column, Phrases.count(unknown, "row"));
    }
    return ImmutableDoubleArray.copyOf(
        values.stream().map(time -> Double.isNaN(time) ? Double.NEGATIVE_INFINITY : time));
  }

  private ImmutableDoubleArray fileOrder(Rows rows) {
    String advice = "; if a column has the time, name it with split-by";
    if (options.comparesRows()) {
      StackedSeries series = StackedSeries.in(TableReview.raw(fields, rows, notes), rows.sources());
      if (!series.names().isEmpty()) {
        notes.info(
            "the file is sorted by %s, so the test rows are the last ones of each value%s",
            String.join(" and ", series.names()), advice);
        return series.progress();
      }
    }
    notes.info("the test rows are the file's last ones" + advice);
    return ImmutableDoubleArray.copyOf(IntStream.range(0, rows.size()).asDoubleStream());
  }

  /** Takes the {@link #keyed} rows. A site's memory may overrule the split. */
  HeldOut divide(Rows rows, Optional<SplitMemory> memory) {
    int size = rows.size();
    if (size < 2) {
      throw notes.refusal("has one row, at least 2 are needed: one is for tests; add some");
    } else if (options.is(Treatment.Method.LATEST)) {
      return HeldOut.latest(rows.times().toArray(), request.testShare());
    }
    Seed seed = seed(request);
    HeldOut division;
    if (blocks.isPresent()) {
      division = blocks.get().division();
    } else if (rowKeys.isPresent()) {
      division = HeldOut.inBothParts(rowKeys.get().of(rows, seen), request.testShare(), seed);
    } else if (options.groupedBy().isPresent() && options.isLossless() && !options.isolated()) {
      division = HeldOut.inBothParts(rows.keys().toArray(), request.testShare(), seed);
    } else if (options.hashes() || options.is(Treatment.Method.INPUTS)) {
      division = HeldOut.byKey(size, rows.keys()::get, request.testShare(), seed);
    } else if (rows.sources().isPresent()) {
      division = HeldOut.perSource(rows.sources().get(), request.testShare(), seed);
    } else {
      division = HeldOut.atRandom(size, request.testShare(), seed);
    }
    if (memory.isPresent()) {
      return memory.get().divide(hashes, division, seed, notes);
    }
    checkParts(division, options.splitBy().isPresent(), notes);
    return division;
  }

  /** Returns the column by which the latest rows are held out, if they are. */
  Optional<String> timeColumn() {
    return timeColumn;
  }

  static Seed seed(TableRequest request) {
    return new Seed(request.dataSeed()).derive("test rows");
  }

  static void checkParts(HeldOut division, boolean grouped, Notes notes) {
    int[] test = division.held();
    if (test.length == 0 || division.kept().length == 0) {
      throw notes.refusal(
          "the split by hash leaves no %s row, since there are too few different %s; choose another data-seed or test-share",
          test.length == 0 ? "test" : "training", grouped ? "groups" : "rows");
    }
  }
}

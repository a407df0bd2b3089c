package dev.garrison.data.tables;

import com.google.common.collect.Range;
import com.google.common.primitives.ImmutableDoubleArray;
import com.google.common.primitives.ImmutableIntArray;
import dev.garrison.data.cells.TimeNames;
import dev.garrison.data.leaks.TimeColumn;
import dev.garrison.data.tables.reading.Convention;
import dev.garrison.data.tables.reading.Dates;
import dev.garrison.data.tables.reading.Fields;
import dev.garrison.data.tables.reading.FileColumn;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.data.tables.reading.MissingValues;
import dev.garrison.data.tables.reading.NotationEvidence;
import dev.garrison.data.tables.reading.NotationVote;
import dev.garrison.data.tables.reading.NotationVote.Presumption;
import dev.garrison.data.tables.reading.Numbers;
import dev.garrison.data.tables.reading.Readings;
import dev.garrison.data.tables.reading.Row;
import dev.garrison.data.tables.reading.TableFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** Reads a column's cells as times, whether or not the column is an input. One thread. */
final class TimeCells extends FileColumn {
  private static final int MOST_COLUMNS = 4;
  private static final int SAMPLED = 50;

  /** From 1949 to 2064. */
  private static final Range<Double> SERIALS = Range.closed(18_000.0, 60_000.0);

  private final boolean dates;

  /** Where a row's values have it already. */
  private final OptionalInt input;

  private final ImmutableDoubleArray.Builder first = ImmutableDoubleArray.builder();
  private final ImmutableDoubleArray.Builder second = ImmutableDoubleArray.builder();
  private Convention proven = Convention.OPEN;
  private boolean ambiguous;

  /** What each source's cells prove, and the source of each row. */
  private final NotationEvidence evidence = new NotationEvidence();

  private final ImmutableIntArray.Builder sources = ImmutableIntArray.builder();

  TimeCells(TableFile file, Fields fields, int position) {
    this(file, fields, position, quantities(fields));
  }

  private TimeCells(TableFile file, Fields fields, int position, Map<Integer, Integer> quantities) {
    super(file, position);
    Integer index = quantities.get(position);
    input = index == null ? OptionalInt.empty() : OptionalInt.of(index);
    dates =
        input.isPresent()
            ? fields.all().get(input.getAsInt()).kind() == Kind.DATE
            : sample().stream().anyMatch(cell -> !Numbers.read(cell).isValid())
                && 2 * sample().stream().filter(cell -> Dates.read(cell).isValid()).count()
                    > sample().size();
  }

  /** Returns the index of each field of numbers or dates, by its column's position. */
  private static Map<Integer, Integer> quantities(Fields fields) {
    Map<Integer, Integer> indices = new HashMap<>();
    for (int k = 0; k < fields.all().size(); k++) {
      if (fields.all().get(k).kind().isQuantity()) {
        indices.putIfAbsent(fields.all().get(k).position(), k);
      }
    }
    return indices;
  }

  /** The columns of dates, and those that are named like a time, or hold serials if asked. */
  static List<TimeCells> likely(TableFile file, Fields fields, boolean serials) {
    Map<Integer, Integer> quantities = quantities(fields);
    return IntStream.range(0, file.names().size())
        .filter(k -> k != fields.label().position() && !file.isNested(k))
        .filter(k -> !TimeNames.isNamedAsBirth(file.names().get(k)))
        .mapToObj(k -> new TimeCells(file, fields, k, quantities))
        .filter(cells ->
            cells.dates
                || (serials && cells.holdsSerials())
                || TimeNames.isNamedAsTime(cells.name()))
        .limit(MOST_COLUMNS)
        .toList();
  }

  /** Returns whether it has dates as a spreadsheet stores them, which is as days since 1900. */
  private boolean holdsSerials() {
    return !dates
        && TimeNames.isNamedAsDate(name())
        && !sample().isEmpty()
        && sample().stream().map(cell -> Numbers.read(cell).any()).allMatch(SERIALS);
  }

  private List<String> sample() {
    return file.sampled(position)
        .filter(cell -> !MissingValues.amongNumbers(cell))
        .limit(SAMPLED)
        .toList();
  }

  /** Is to see each row that becomes an example. */
  void add(Row row) {
    if (input.isEmpty()) {
      Readings readings =
          dates ? Dates.read(row.cell(position)) : Dates.numberOrPeriod(row.cell(position));
      proven = proven.and(Convention.of(readings));
      ambiguous |= readings.isAmbiguous();
      first.add(readings.first());
      second.add(readings.second());
      if (file.sources().areKnown()) {
        int source = file.sources().number(row);
        sources.add(source);
        evidence.add(source, row.line(), readings);
      }
    }
  }

  private Convention convention() {
    if (!file.sources().areKnown()) {
      return ordered().or(proven);
    }
    NotationVote vote =
        NotationVote.of(IntStream.range(0, file.sources().count()).mapToObj(evidence::prevailing));
    Presumption point = new Presumption(Convention.FIRST, false, NotationVote.Fit.DOUBTFUL);
    return ordered().or(dates ? vote.leader() : vote.settle(point));
  }

  private Convention ordered() {
    return Convention.of(dates, file.format().decimal(), file.format().dates());
  }

  private ImmutableDoubleArray times() {
    Convention usual = convention();
    if (!file.sources().areKnown() || ordered().isDecided()) {
      return (usual == Convention.SECOND ? second : first).build();
    }
    double[] times = first.build().toArray();
    ImmutableDoubleArray others = second.build();
    ImmutableIntArray byRow = sources.build();
    for (int row = 0; row < times.length; row++) {
      Readings cell = new Readings(times[row], others.get(row), "");
      Convention own = evidence.prevailing(byRow.get(row)).or(usual).or(Convention.FIRST);
      times[row] = cell.isAmbiguous() ? own.pick(cell) : cell.any();
    }
    return ImmutableDoubleArray.copyOf(times);
  }

  TimeColumn column(Rows rows, boolean serials) {
    return new TimeColumn(
        name(),
        dates || (serials && holdsSerials()),
        input.isPresent()
            ? ImmutableDoubleArray.copyOf(
                rows.values().stream().mapToDouble(row -> row[input.getAsInt()]))
            : times());
  }

  /** Why the rows cannot be ordered by it, if they cannot. */
  Optional<String> problem(Rows rows) {

    if (dates && ambiguous && !convention().isDecided()) {
      return Optional.of(
          "%s may begin with the day or with the month; say %s or %s"
              .formatted(this, Convention.FIRST.argument(true), Convention.SECOND.argument(true)));
    }
    return column(rows, false).varies()
        ? Optional.empty()
        : Optional.of(
            this + " has no different dates or numbers for split:latest; give split-by another");
  }
}

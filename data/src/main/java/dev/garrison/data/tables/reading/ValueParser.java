package dev.garrison.data.tables.reading;

import dev.garrison.core.text.Escape;
import dev.garrison.data.cells.DurationColumn;
import dev.garrison.data.cells.DurationUnit;
import dev.garrison.data.cells.ZonedCell;
import dev.garrison.experiments.schema.Notation;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;

/**
 * Reads the numbers or dates of one column. An ambiguous cell is decided by the user's argument,
 * else by the column's other cells, the other columns, or the schema. Failing all, a number is
 * guessed and a date refused. If the rows have sources, a {@link SourceNotation} decides for each
 * of them. One thread.
 */
public final class ValueParser extends FileColumn {

  final boolean date;
  private final Convention ordered;
  private final Optional<DoubleUnaryOperator> conversion;

  private final Optional<Mapping.Entry> mapping;
  private final TimeZones zones;
  private final DurationColumn durations = new DurationColumn();
  private final Optional<SourceNotation> bySource;

  /** Makes sure that the sources' cells have been observed. */
  private Runnable survey = () -> {};

  /** Whether cells may come that the survey has not seen, as from a pipe. */
  private boolean streamed;

  private String usualUnit = "";
  private String ownerOfUnit = "";
  private String measure = "";
  private Optional<TimeForm> timeForm = Optional.empty();
  private Convention proven = Convention.OPEN;
  private Convention suggested = Convention.OPEN;

  /** How ambiguous cells have been read. */
  private Convention applied = Convention.OPEN;

  private boolean bareIntegers;
  private String unit = "";
  private boolean unitless;
  private boolean mixesUnits;
  private boolean warnedOfPercent;
  private boolean warnedOfYear;

  public ValueParser(TableFile file, int position, String name, boolean date) {
    super(file, position, name);
    this.date = date;
    conversion = file.conversion(name);

    mapping = file.mappingOf(position);
    zones = new TimeZones(this);
    ordered = Convention.of(date, file.format().decimal(), file.format().dates());
    bySource =
        file.sources().areKnown()
            ? Optional.of(new SourceNotation(file, position, name, date))
            : Optional.empty();
  }

  public Optional<SourceNotation> bySource() {
    return bySource;
  }

  /** Puts the survey off until a cell is ambiguous, since it reads the file once more. */
  void surveyOnDemand(Runnable once) {
    survey = once;
    streamed = !file.sources().canReopen();
  }

  private static List<SourceNotation> notations(List<ValueParser> columns, boolean date) {
    return columns.stream()
        .filter(parser -> parser.date == date && !parser.ordered.isDecided())
        .flatMap(parser -> parser.bySource.stream())
        .toList();
  }

  /** Lets columns decide for each other, and then the notation for those that are left. */
  public static void confer(List<ValueParser> columns, Notation notation) {
    Convention numbers = shared(columns, false);
    Convention dates = shared(columns, true);
    List<SourceNotation> ofNumbers = notations(columns, false);
    List<SourceNotation> ofDates = notations(columns, true);
    for (ValueParser one : columns) {
      Convention ofSchema = Convention.of(one.date, notation.decimal(), notation.dates());
      one.suggested = (one.date ? dates : numbers).or(ofSchema);
      one.bySource.ifPresent(own -> own.confer(one.date ? ofDates : ofNumbers, ofSchema));
      one.usualUnit = one.bySource.map(SourceNotation::usualUnit).orElse("");
    }
  }

  /** The convention of all columns of dates, or of numbers. */
  public static Convention shared(List<ValueParser> columns, boolean date) {
    List<SourceNotation> bySource = notations(columns, date);
    if (!bySource.isEmpty()) {
      return SourceNotation.usual(bySource);
    }
    return columns.stream()
        .filter(one -> one.date == date)
        .map(one -> one.ordered.or(one.proven.and(one.applied)))
        .reduce(Convention.OPEN, Convention::and);
  }

  /** Also reads numbers that are followed by this unit of measurement, or durations in any. */
  public void allowUnit(String allowed) {
    Optional<DurationUnit> time = DurationUnit.named(allowed);
    measure = date || time.isPresent() ? "" : allowed;
    timeForm = TimeForm.named(measure);
    time.filter(known -> !date && conversion.isEmpty()).ifPresent(durations::expect);
  }

  public DurationColumn durations() {
    return durations;
  }

  public boolean allowsUnit() {
    return !measure.isEmpty() || durations.unit().isPresent();
  }

  private Readings read(String cell) {
    Readings readings =
        date
            ? Dates.read(cell)
            : file.format().literal()
                ? Readings.of(Numbers.literal(cell, file.separator()))
                : Numbers.read(cell);
    if (!readings.isValid() && durations.unit().isPresent()) {
      return Readings.of(durations.parse(cell));
    } else if (readings.isValid() || measure.isEmpty()) {
      return readings;
    }
    if (timeForm.isPresent()) {
      double time = timeForm.get().read(cell);
      return new Readings(time, time, measure);
    }
    Readings measured = Measures.read(cell);
    return measured.unit().equals(measure) ? measured : readings;
  }

  /** The value of a cell that the mapping wrote, which says nothing about the file's notation. */
  private Readings replacement(Row row, String cell) {
    if (mapping.isEmpty()
        || position >= row.written().size()
        || !mapping.get().replaces(row.written().get(position))) {
      return Readings.NONE;
    }
    Readings readings = read(cell);
    return readings.isAmbiguous() && !mapping.get().givesNumber(row.written().get(position))
        ? Readings.NONE
        : new Readings(readings.any(), readings.any(), readings.unit());
  }

  /** Looks at a cell, and keeps what it proves. A stored number proves nothing. */
  public Readings observe(Row row) {
    Readings readings = examine(row);
    if (bySource.isPresent()) {
      bySource.get().observe(row, readings);
    }
    return readings;
  }

  /** Reads a cell, and keeps only what it proves about the whole column. */
  private Readings examine(Row row) {
    if (!date && !Double.isNaN(row.stored(position))) {
      return Readings.of(row.stored(position));
    }
    String cell = row.cell(position);
    Readings replacement = replacement(row, cell);
    if (replacement.isValid()) {
      return replacement;
    }
    Readings readings = read(cell);
    proven = proven.and(Convention.of(readings));
    bareIntegers |= readings.first() == readings.second() && readings.first() != 0;
    return readings;
  }

  double parse(Row row) throws Mistake {
    double value = row.stored(position);
    if (date || Double.isNaN(value)) {
      value = written(row, row.cell(position));
      if (durations.unit().isPresent() && Numbers.read(row.cell(position)).isValid()) {
        value = durations.value(null, value);
      }
    } else {
      checkPercent(row, Readings.of(value));
      // A mapping's factor is meant for the stored numbers
      value = conversion.isPresent() ? value : durations.value(row.typed(position), value);
    }
    return conversion.isPresent() ? conversion.get().applyAsDouble(value) : value;
  }

  private double written(Row row, String cell) throws Mistake {
    Readings readings = examine(row);
    if (!readings.isValid()) {
      return Double.NaN;
    }
    checkUnit(row, cell, readings.unit());
    checkPercent(row, readings);
    checkYear(cell);
    if (date && row.typed(position) instanceof ZonedCell zoned) {
      zones.add(zoned.offset());
    } else if (date) {
      zones.add(cell);
    }
    if (ordered.isDecided()) {
      if (Double.isNaN(ordered.pick(readings))) {
        String remedy =
            file.isPrivate()
                ? "a site with a privacy budget does not detect the notation, so give %s in --data, or correct the cell"
                    .formatted(Convention.of(readings).argument(date))
                : "correct one of them"
                    + (bySource.isPresent()
                        ? ", or leave the argument out to read each source in its own way"
                        : "");
        throw mistake(row, "does not go with " + ordered.argument(date) + "; " + remedy);
      }
      return ordered.pick(readings);
    } else if (bySource.isPresent()) {
      return asItsSource(row, cell, readings);
    }
    if (readings.isAmbiguous() && applied == Convention.OPEN) {
      applied = decide(row, cell, readings);
    }
    if (applied.and(Convention.of(readings)) == Convention.MIXED) {
      throw mistake(row, "contradicts how earlier cells were read; " + remedy());
    }
    return readings.isAmbiguous() ? applied.pick(readings) : readings.any();
  }

  private double asItsSource(Row row, String cell, Readings readings) throws Mistake {
    SourceNotation notation = bySource.orElseThrow();
    if (streamed) {
      if (notation.refutes(row, readings)) {
        throw mistake(
            row,
            "contradicts how the source's earlier cells were read; save the rows as one file, or "
                + remedy());
      }
      notation.observe(row, readings);
    }
    if (!readings.isAmbiguous()) {
      return readings.any();
    }
    survey.run();
    Convention settled = notation.settle(row, cell, readings);
    if (!settled.isDecided()) {
      throw unknownOrder(row);
    }
    return settled.pick(readings);
  }

  private Mistake unknownOrder(Row row) {
    return mistake(row, "may begin with the day or with the month; " + remedy());
  }

  private Convention decide(Row row, String cell, Readings readings) throws Mistake {
    Convention known = proven.or(suggested);
    if (proven == Convention.MIXED) {
      throw mistake(
          row,
          "can be read in two ways, and the column has cells of both; "
              + remedy()
              + " to find the others");
    } else if (date && !known.isDecided()) {
      throw unknownOrder(row);
    }
    boolean point = cell.contains(".");
    Convention chosen = known.or(Numbers.guessMark(cell, file.separator(), bareIntegers));
    boolean ordinary =
        !date
            && point
            && chosen == Convention.FIRST
            && (known.isDecided() || (file.separator() != ';' && !bareIntegers));
    if (!ordinary) {
      Convention other = chosen.opposite();
      String reading =
          "line %d: column %s: %s is read as %s"
              .formatted(row.line(), name, Escape.quoted(cell), show(date, chosen.pick(readings)));
      if (proven.isDecided()) {
        file.notes().infoOnColumn(name, "%s, like the column's other cells", reading);
      } else {
        file.notes()
            .warnOfColumn(
                name,
                "%s; if it means %s, say " + other.argument(date),
                reading,
                show(date, other.pick(readings)));
      }
    }
    return chosen;
  }

  /** Only warns of a second unit, so that the first cell does not decide which others are read. */
  public void allowMixedUnits() {
    mixesUnits = true;
  }

  private void checkUnit(Row row, String cell, String found) throws Mistake {
    if (found.isEmpty() || found.equals(unit)) {
      return;
    }
    if (!usualUnit.isEmpty() && !found.equals(usualUnit)) {
      throw otherUnit(row, usualUnit + " of most sources");
    } else if (!unit.isEmpty() && mixesUnits) {
      warn("%s: has cells in both %s and %s; convert it to one unit", unit, found);
      return;
    } else if (!unit.isEmpty()) {
      throw otherUnit(row, unit + " of earlier cells" + ownerOfUnit);
    }
    unit = found;
    ownerOfUnit = row.source().isBlank() ? "" : ", as in " + row.place();
    info(
        "%s: cells like %s are read as "
            + timeForm.map(form -> form.values).orElse(unit.equals("%") ? "hundredths" : "numbers"),
        Escape.quoted(cell));
  }

  /** The unit of the cells so far, or their offset from UTC; empty if they have none. */
  public String unit() {
    if (durations.recorded().isPresent()) {
      return durations.recorded().get().inSchema();
    }
    return date ? zones.offset() : conversion.isPresent() && measure.isEmpty() ? "" : unit;
  }

  /** What a valid cell holds, for a message. */
  String expected() {
    if (durations.unit().isPresent()) {
      return "a duration like 2 days 03:04:05";
    } else if (timeForm.isPresent()) {
      return "a " + measure;
    }
    return date
        ? "a date"
        : measure.isEmpty() ? "a number" : "a number in " + Escape.excerpt(measure);
  }

  /** Warns if the cells so far have another unit than a schema's. A currency may be left off. */
  void compareUnit(String expected) {
    if (date) {
      zones.compare(expected);
      return;
    }
    durations.warning(name).ifPresent(file.notes()::add);

    if (conversion.isPresent()
        || unit.equals(expected)
        || (unit.isEmpty() && !(unitless && expected.equals("%")))) {
      return;
    }
    warn(
        "%s: %s; write them as in training, or correct the column's \"unit\" in the schema",
        unitsDiffer(unit, expected));
  }

  /** Returns a clause that names both units. */
  public static String unitsDiffer(String found, String expected) {
    return "its cells have %s, but the schema has %s%s"
        .formatted(
            named(found),
            named(expected),
            found.equals("%") || expected.equals("%") ? " (90% is read as 0.9, but 90 as 90)" : "");
  }

  private static String named(String unit) {
    return unit.isEmpty() ? "no unit" : "the unit " + Escape.quoted(unit);
  }

  private void checkPercent(Row row, Readings readings) {
    unitless |= readings.unit().isEmpty() && readings.any() != 0;
    if (unitless && unit.equals("%") && !warnedOfPercent) {
      warnedOfPercent = true;
      warn(
          "%s: only some cells have a percent sign%s; 5%% is read as 0.05, but 5 as 5",
          ownerOfUnit
              + (readings.unit().isEmpty() && !row.source().isBlank()
                  ? ", and unlike " + row.place()
                  : ""));
    }
  }

  private void checkYear(String cell) {
    if (!warnedOfYear
        && (date
            ? Dates.hasShortYear(cell)
            : timeForm.isPresent() && TimeForm.hasShortYear(cell))) {
      warnedOfYear = true;
      warn(
          "%s: dates like %s are taken to end with a year from 1969 to 2068; otherwise write years with four digits",
          Escape.quoted(cell));
    }
  }

  static String show(boolean date, double value) {
    return date
        ? LocalDate.ofEpochDay((long) Math.floor(value)).toString()
        : BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
  }

  private String remedy() {
    return "say " + Convention.FIRST.argument(date) + " or " + Convention.SECOND.argument(date);
  }

  private Mistake otherUnit(Row row, String usual) {
    return mistake(row, "has another unit than the " + usual + "; convert the column to one");
  }

  private Mistake mistake(Row row, String problem) {
    return Mistake.inCell(
        row, () -> warning("%s: %s ", Escape.quoted(cell(row))).followedBy(problem));
  }
}

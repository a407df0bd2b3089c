package dev.garrison.data.tables.reading;

import com.google.common.base.Suppliers;
import dev.garrison.core.text.Escape;
import dev.garrison.data.tables.reading.NotationVote.Fit;
import dev.garrison.data.tables.reading.NotationVote.Presumption;
import dev.garrison.experiments.schema.Scaling;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Settles one column's decimal mark or date order for each source. The source's cells in this
 * column decide, then those in its other columns, and then a {@link NotationVote}. Not thread-safe.
 */
public final class SourceNotation extends FileColumn {

  private final FileSources sources;

  private final boolean date;
  private final NotationEvidence evidence = new NotationEvidence();
  private final Supplier<NotationVote> vote = Suppliers.memoize(this::holdVote);

  /** How each source's ambiguous cells are read. */
  private final Map<Integer, Convention> applied = new HashMap<>();

  /** Each reason gets one note, however many sources share it. */
  private final Set<Reason> reported = new HashSet<>();

  private List<SourceNotation> columns = List.of();
  private Convention ofSchema = Convention.OPEN;
  private Scaling trained = Scaling.NONE;
  private boolean leavesDatesOpen;

  private enum Reason {
    OWN_CELLS,
    MIXED_CELLS,
    UNUSUAL_CELLS,
    DISPUTED,
    GUESSED
  }

  SourceNotation(TableFile file, int position, String name, boolean date) {
    super(file, position, name);
    this.date = date;
    sources = file.sources();
  }

  /** Returns the convention that most sources have in some columns of one kind, for a schema. */
  static Convention usual(List<SourceNotation> columns) {
    IntStream sources = IntStream.range(0, columns.get(0).sources.count());
    return NotationVote.of(sources.mapToObj(source -> used(columns, source))).leader();
  }

  private static Convention used(List<SourceNotation> columns, int source) {
    return columns.stream()
        .map(column -> column.applied(source).or(column.evidence.prevailing(source)))
        .reduce(Convention.OPEN, Convention::and);
  }

  /** Takes all columns of this kind, and the schema's convention. */
  void confer(List<SourceNotation> ofKind, Convention schema) {
    columns = ofKind;
    ofSchema = schema;
  }

  /** Takes the column's scaling in a schema, which shows the size of its numbers. */
  void expect(Scaling scaling) {
    trained = scaling;
  }

  /** Makes a source's dates unreadable unless the vote settles their order. */
  public void leaveDatesOpen() {
    leavesDatesOpen = true;
  }

  void observe(Row row, Readings cell) {
    evidence.add(sources.number(row), row.line(), cell);
  }

  String usualUnit() {
    return evidence.usualUnit();
  }

  /**
   * Returns whether a cell that was not observed yet is the first to refute its source's reading.
   */
  boolean refutes(Row row, Readings cell) {
    int source = sources.number(row);
    Convention proof = Convention.of(cell);
    return applied(source).and(proof) == Convention.MIXED && evidence.lineOf(source, proof) == 0;
  }

  /** Returns the convention for an ambiguous cell. Only that of a date can stay undecided. */
  Convention settle(Row row, String cell, Readings readings) {
    int source = sources.number(row);
    if (applied(source).isDecided()) {
      return applied(source);
    }
    Presumption presumed = presume(source, cell, readings);
    Convention own = proven(source);
    Convention chosen = own.isDecided() ? own : askOthers(source, cell, presumed);
    if (chosen.isDecided()) {
      applied.put(source, chosen);
      explain(row, cell, readings, presumed);
    }
    return chosen;
  }

  private Convention applied(int source) {
    return applied.getOrDefault(source, Convention.OPEN);
  }

  private Convention proven(int source) {
    Convention here = evidence.prevailing(source);
    return here != Convention.OPEN
        ? here
        : columns.stream()
            .map(other -> other.evidence.prevailing(source))
            .reduce(Convention.OPEN, Convention::and);
  }

  private NotationVote holdVote() {
    return NotationVote.of(IntStream.range(0, sources.count()).mapToObj(this::proven));
  }

  private Presumption presume(int source, String cell, Readings readings) {
    if (date) {
      return new Presumption(ofSchema, ofSchema.isDecided(), Fit.DOUBTFUL);
    }
    boolean integers = evidence.hasBareIntegers(source);
    boolean integersElsewhere = evidence.sourcesWithBareIntegers() >= NotationVote.MIN_VOTES;
    Convention presumed =
        ofSchema.or(Numbers.guessMark(cell, file.separator(), integers || integersElsewhere));
    double value = Math.abs(presumed.pick(readings));
    double otherValue = Math.abs(presumed.opposite().pick(readings));
    boolean isFraction = value < otherValue;
    if (trained.equals(Scaling.NONE)) {
      return new Presumption(
          presumed, ofSchema.isDecided(), isFraction && !integers ? Fit.PLAUSIBLE : Fit.DOUBTFUL);
    }
    // The readings differ by a factor of 1000, so compare sizes by their ratio
    double usualSize = StrictMath.hypot(trained.mean(), trained.deviation());
    boolean fractionIsCloser = usualSize < evidence.midpoint(source);
    return new Presumption(
        presumed,
        ofSchema.isDecided(),
        isFraction == fractionIsCloser ? Fit.PLAUSIBLE : Fit.OFF_SCALE);
  }

  /** Also records how many sources could have changed the answer, for certificates. */
  private Convention askOthers(int source, String cell, Presumption presumed) {
    boolean guessedFromOthers =
        !presumed.ofSchema()
            && !evidence.hasBareIntegers(source)
            && Numbers.guessMark(cell, file.separator(), true)
                != Numbers.guessMark(cell, file.separator(), false);
    file.notes()
        .addSharedChoice(
            date ? SharedChoice.DATE_ORDER : SharedChoice.DECIMAL_MARK,
            guessedFromOthers ? 0 : vote.get().margin(presumed));
    Convention settled = vote.get().settle(presumed);
    // Under a schema or given arguments, one source's dates count, with a warning.
    return leavesDatesOpen ? settled : settled.or(vote.get().leader());
  }

  private void explain(Row row, String cell, Readings readings, Presumption presumed) {
    int source = sources.number(row);
    Convention chosen = applied(source);
    Convention other = chosen.opposite();
    Convention usual = vote.get().settle(presumed);
    boolean proven = proven(source).isDecided();
    boolean disputed = vote.get().votes().contains(other);
    boolean decimalPoint = !date && chosen == Convention.FIRST && cell.contains(".");
    boolean supported =
        ofSchema == chosen
            || vote.get().votes().contains(chosen)
            || (presumed.plausible() && file.separator() != ';');
    String value = ValueParser.show(date, chosen.pick(readings));
    String reading =
        "%s: %s: %s is read as %s".formatted(row.place(), this, Escape.quoted(cell), value);
    String otherValue = ValueParser.show(date, other.pick(readings));

    if (evidence.lineOf(source, other) > 0) {
      if (reported.add(Reason.MIXED_CELLS)) {
        tell(
            "%s, but the same source has the other notation in line %d; write all cells of %s in one way",
            reading, evidence.lineOf(source, other), named(this::isMixed));
      }
    } else if (proven && usual != chosen && sources.count() > 1) {
      if (reported.add(Reason.UNUSUAL_CELLS)) {
        tell(
            "%s, as line %d shows, but that notation is seen only in %s; if it means %s, correct such lines",
            reading, lineOfProof(source), named(k -> proven(k) == chosen), otherValue);
      }
    } else if (proven) {
      if (!decimalPoint && reported.add(Reason.OWN_CELLS)) {
        file.notes().infoOnColumn(name, "%s, like the source's other cells", reading);
      }
    } else if (disputed) {
      if (reported.add(Reason.DISPUTED)) {
        warn(
            "%s: cells like %s are read as %s where their source shows no notation, although the other notation is seen in %s; if they mean %s, say "
                + other.argument(date),
            Escape.quoted(cell),
            value,
            named(k -> proven(k) == other),
            otherValue);
      }
    } else if (!(decimalPoint && supported) && reported.add(Reason.GUESSED)) {
      tell("%s; if it means %s, say " + other.argument(date), reading, otherValue);
    }
  }

  private boolean isMixed(int source) {
    return evidence.lineOf(source, Convention.FIRST) > 0
        && evidence.lineOf(source, Convention.SECOND) > 0;
  }

  private long lineOfProof(int source) {
    long here = evidence.lineOf(source, applied(source));
    return here > 0
        ? here
        : columns.stream()
            .mapToLong(other -> other.evidence.lineOf(source, applied(source)))
            .max()
            .orElseThrow();
  }

  private String named(IntPredicate wanted) {
    return Notes.sources(
        IntStream.range(0, sources.count()).filter(wanted).mapToObj(sources::name).toList());
  }

  private void tell(String template, Object... values) {
    file.notes().warnOfColumn(name, template, values);
  }
}

package dev.garrison.data.cells;

import dev.garrison.data.notes.Harm;
import dev.garrison.data.notes.TableNote;
import java.util.Optional;

/**
 * Brings a column's durations to one unit. That is the training file's own, which the schema
 * records. Under a schema without one, cells keep their bare amounts. One thread.
 */
public final class DurationColumn {
  private static final double SECONDS_A_DAY = 86_400;

  /** So many cells like 0.0576388…, which are 83 minutes, are no accident. */
  private static final int TELLING_CELLS = 10;

  private Optional<DurationUnit> unit = Optional.empty();
  private boolean learns;
  private Optional<DurationUnit> unconverted = Optional.empty();
  private boolean bare;
  private boolean wholeSeconds = true;
  private long endlessFractions;

  /** Takes the unit of the first duration. */
  public void learn() {
    learns = true;
  }

  /** Converts all cells to this unit, including those that are text. */
  public void expect(DurationUnit wanted) {
    unit = Optional.of(wanted);
  }

  /** Empty unless the column is known to hold durations. */
  public Optional<DurationUnit> unit() {
    return unit;
  }

  /**
   * The unit for a schema. pandas writes durations to a workbook as unmarked days, so these are
   * known by their values; either way, the column's numbers stay as they are.
   */
  public Optional<DurationUnit> recorded() {
    return unit.or(() ->
        Optional.of(DurationUnit.DAYS)
            .filter(days -> !bare && wholeSeconds && endlessFractions >= TELLING_CELLS));
  }

  private static boolean isWhole(double value) {
    return Math.abs(value - Math.rint(value)) < 1e-4;
  }

  /** The value of a cell that is stored as a number, and may be a {@link DurationCell}. */
  public double value(Object cell, double amount) {
    if (!(cell instanceof DurationCell duration)) {
      bare |= amount != 0;
      return amount;
    }
    if (duration.source() == DurationCell.Source.POSSIBLE) {
      wholeSeconds &= isWhole(amount * SECONDS_A_DAY);
      endlessFractions += isWhole(amount * 1e6) ? 0 : 1;
    } else if (unit.isEmpty()) {
      if (learns) {
        unit = Optional.of(duration.unit());
      } else {
        unconverted = Optional.of(duration.unit());
      }
    }
    return unit.isPresent() ? duration.in(unit.get()) : amount;
  }

  /** The value of a text; NaN unless this is a column of durations, and the text is one. */
  public double parse(String cell) {
    return unit.flatMap(wanted -> DurationCell.parse(cell).map(one -> one.in(wanted)))
        .orElse(Double.NaN);
  }

  /** Why the cells so far may be in another unit than those of training. */
  public Optional<TableNote> warning(String column) {
    if (unconverted.isPresent()) {
      return Optional.of(
          TableNote.ofColumn(
              Harm.MISREAD,
              column,
              "column %s: its durations are read as %s, as the file stores them, since the schema records no unit of time; if the training rows had another, give the column that one in the schema, such as \"unit\": \"%s\" for days",
              column,
              unconverted.get(),
              DurationUnit.DAYS.inSchema()));
    }
    return unit.filter(known -> bare && known != DurationUnit.DAYS)
        .map(known ->
            TableNote.ofColumn(
                Harm.MISREAD,
                column,
                "column %s: it held durations in training, so its plain numbers are read as %s; if they are not, write them like \"2 days 03:04:05\"",
                column,
                known));
  }
}

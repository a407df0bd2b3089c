package dev.garrison.data.tables.reading;

/** Remembers how a column's least and greatest values were written. One thread. */
public final class Extremes {
  private double least = Double.POSITIVE_INFINITY;
  private double greatest = Double.NEGATIVE_INFINITY;
  private String leastCell = "";
  private String greatestCell = "";

  void add(double value, Row row, int position) {
    if (value < least) {
      least = value;
      leastCell = row.cell(position);
    }
    if (value > greatest) {
      greatest = value;
      greatestCell = row.cell(position);
    }
  }

  /** The cell of one of the two; any other value as a plain number. */
  public String cell(double value) {
    return value == least ? leastCell : value == greatest ? greatestCell : Notes.number(value);
  }
}

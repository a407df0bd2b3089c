package dev.garrison.data.tables.reading;

/** A choice of the reader by which one source's cells can change another source's examples. */
public enum SharedChoice {
  SCHEMA("the columns, their kinds, the categories or the classes", "a trusted schema:FILE"),
  NOTATION("the file's decimal mark or date order", "notation:by-source"),
  DECIMAL_MARK("another source's decimal mark", "decimal:point or decimal:comma"),
  DATE_ORDER("another source's date order", "date-order:day-first or date-order:month-first"),
  JOINED_ROWS("which lines quotation marks join", "no line breaks within cells"),
  MERGED_GROUPS("which groups are held out together", "only one of split:inputs and split-by");

  private final String subject;
  private final String remedy;

  SharedChoice(String subject, String remedy) {
    this.subject = subject;
    this.remedy = remedy;
  }

  /** Returns what is chosen, as a noun phrase. */
  public String subject() {
    return subject;
  }

  /** Returns what a run needs so that no source has a say, as a noun phrase. */
  public String remedy() {
    return remedy;
  }
}

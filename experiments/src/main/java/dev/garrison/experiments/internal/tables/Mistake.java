package dev.garrison.experiments.internal.tables;

import java.util.function.Supplier;

/** A row that cannot be read. Cheap to make, since each of a million rows may have one. */
final class Mistake extends Exception {
  private static final long serialVersionUID = 1L;

  private final long line;
  private final transient Supplier<String> problem;

  Mistake(Row row, Supplier<String> problem) {
    super(null, null, false, false);
    this.line = row.line();
    this.problem = problem;
  }

  @Override
  public String getMessage() {
    return "line " + line + ": " + problem.get();
  }
}

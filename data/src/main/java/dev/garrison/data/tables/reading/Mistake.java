package dev.garrison.data.tables.reading;

import dev.garrison.data.notes.Harm;
import dev.garrison.data.notes.ListArgument;
import dev.garrison.data.notes.TableNote;
import java.util.function.Supplier;

/** A row that cannot be read. Cheap to make, since each of a million rows may have one. */
public final class Mistake extends Exception {
  private static final long serialVersionUID = 1L;

  private final long line;
  private final String source;
  private final transient Supplier<TableNote> problem;

  public Mistake(Row row, Supplier<String> problem) {
    this(row.line(), row.source(), () -> TableNote.ofText(Harm.MISREAD, problem.get()));
  }

  private Mistake(long line, String source, Supplier<TableNote> problem) {
    super(null, null, false, false);
    this.line = line;
    this.source = source;
    this.problem = problem;
  }

  /** Returns a mistake in one cell, which a refusal groups with those of other columns. */
  public static Mistake inCell(Row row, Supplier<TableNote> problem) {
    return new Mistake(row.line(), row.source(), problem);
  }

  /** Returns the same mistake with a further remedy. */
  Mistake followedBy(ListArgument remedy) {
    return new Mistake(line, source, () -> problem.get().followedBy(remedy));
  }

  public String source() {
    return source;
  }

  public TableNote note() {
    return problem.get().precededBy(Notes.place(line, source) + ": ");
  }

  @Override
  public String getMessage() {
    return note().text();
  }
}

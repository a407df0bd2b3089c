package dev.garrison.data.tables.reading;

import com.google.common.collect.Lists;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import dev.garrison.data.notes.Harm;
import dev.garrison.data.notes.ListArgument;
import dev.garrison.data.notes.TableNote;
import java.util.Optional;

/**
 * A column of an open file, which words the notes about itself. The first {@code %s} of each
 * template stands for the column, as in "column age".
 */
public class FileColumn {
  protected final TableFile file;
  protected final int position;
  protected final String name;

  /** Takes the name from the file. */
  public FileColumn(TableFile file, int position) {
    this(file, position, file.names().get(position));
  }

  FileColumn(TableFile file, int position, String name) {
    this.file = file;
    this.position = position;
    this.name = name;
  }

  public final int position() {
    return position;
  }

  public final String name() {
    return name;
  }

  public final String cell(Row row) {
    return row.cell(position);
  }

  /** Returns the argument that gives this column a kind, as it has to be typed. */
  public final ListArgument argument(Kind wanted) {
    return ListArgument.of(wanted.argument(), name);
  }

  /** Returns a note for the caller to add. The notes with one template share a line. */
  public final TableNote note(Harm harm, String template, Object... values) {
    return new TableNote(harm, Optional.of(name), template, Lists.asList(this, values));
  }

  /** Returns a note that the cells may be misread. */
  public final TableNote warning(String template, Object... values) {
    return note(Harm.MISREAD, template, values);
  }

  /** Returns a note that the column may reveal more than its owner expects. */
  public final TableNote privacyWarning(String template, Object... values) {
    return note(Harm.PRIVACY, template, values);
  }

  public final void warn(String template, Object... values) {
    file.notes().add(warning(template, values));
  }

  public final void info(String template, Object... values) {
    file.notes().add(note(Harm.NONE, template, values));
  }

  public final UserException refusal(String template, Object... values) {
    return file.notes().refusal(warning(template, values).text());
  }

  @Override
  public String toString() {
    return "column " + Escape.excerpt(name);
  }
}

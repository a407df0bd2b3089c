package dev.garrison.runner.sources;

import dev.garrison.core.ShellWords;
import dev.garrison.core.text.Escape;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Suggests {@code --source} for a column whose name says that it holds who supplied each row. */
public final class SourceHint {
  private static final Pattern NAMES =
      Pattern.compile(
          "((.* )?(source|rater|annotator|labell?er|reviewer|grader|coder|judge|observer|interviewer|enumerator|inspector|operator|worker|contributor|branch|store|shop|office|plant|clinic|hospital|lab|laboratory|site|cent(er|re)|school|sensor|device|station|vendor|supplier|provider|partner)|(entered|labell?ed|rated|reported|submitted) by)(?<key> ?(id|no|nr|code|name|number))?");

  private SourceHint() {}

  /** Returns the advice for the first such column of a table. */
  public static Optional<String> of(Schema schema) {
    if (!(schema.inputs() instanceof TableInputs table)) {
      return Optional.empty();
    }
    return Stream.concat(
            table.columns().stream().filter(SourceHint::mayHoldSources).map(Column::name),
            table.ignored().stream())
        .filter(name -> matcher(name).matches())
        .findFirst()
        .map(
            name ->
                "if the column %s says who supplied each row, add --source %s"
                    .formatted(Escape.excerpt(name), ShellWords.quoted(name)));
  }

  /** A column of numbers like {@code pressure_sensor} holds readings, unlike {@code sensor_id}. */
  private static boolean mayHoldSources(Column column) {
    Matcher name = matcher(column.name());
    return column instanceof Column.Categorical
        ? column.width() >= 3
        : name.matches() && (name.group("key") != null || !name.group().contains(" "));
  }

  private static Matcher matcher(String name) {
    return NAMES.matcher(
        name.replaceAll("(?<=\\p{Ll})(?=\\p{Lu})|[._-]", " ").toLowerCase(Locale.ROOT));
  }
}

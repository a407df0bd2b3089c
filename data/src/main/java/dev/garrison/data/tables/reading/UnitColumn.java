package dev.garrison.data.tables.reading;

import dev.garrison.core.text.Escape;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The column that a privacy budget names. No schema has a say in how it is read. One thread. */
public final class UnitColumn extends FileColumn {
  private static final Pattern ROUNDED =
      Pattern.compile("-?(\\d[.,]\\d+[eE]\\+?\\d\\d|(9\\d{15}|\\d{17,})[.,]0+)");

  private final Notes notes;
  private final Map<String, String> spellings = new HashMap<>();
  private final Map<String, Integer> numbers = new HashMap<>();
  private boolean warned;

  public UnitColumn(TableFile file, String name, Notes notes) {
    super(
        file,
        file.names().find(Words.tidy(name)).orElseThrow(() -> notes.refusal(missing(file, name))),
        name);
    this.notes = notes;
  }

  public static String missing(TableFile file, String name) {
    return "lacks the column %s, which is the privacy budget's unit (%s); correct unit: in the budget, add the column, or rename one with mapping:FILE"
        .formatted(Escape.quoted(name), file.names().describe());
  }

  /**
   * The number of a row's group.
   *
   * @throws Mistake if the row has no key, since it could then be anybody's
   */
  public long of(Row row) throws Mistake {
    String key =
        PersonKeys.of(cell(row))
            .orElseThrow(() ->
                new Mistake(
                    row, () -> this + ": the privacy budget needs each row's key; fill it in"));
    checkSpelling(row);
    return numbers.computeIfAbsent(key, unused -> numbers.size());
  }

  /** Warns of the first key that resembles an earlier one. */
  public void checkSpelling(Row row) {
    Optional<String> key = PersonKeys.of(row.cell(position));
    if (warned || key.isEmpty()) {
      return;
    }
    if (ROUNDED.matcher(key.get()).matches()) {
      warned = true;
      notes.add(
          privacyWarning(
              "%s: keys like %s may have lost digits, so that several persons share one; export the keys as text",
              Escape.quoted(key.get())));
    }
    String first = spellings.computeIfAbsent(PersonKeys.alike(key.get()), unused -> key.get());
    if (!first.equals(key.get())) {
      warned = true;
      notes.add(
          privacyWarning(
              "%s: keys like %s and %s are different units of the privacy budget; if they mean the same, spell them alike",
              Escape.quoted(first), Escape.quoted(key.get())));
    }
  }
}

package dev.garrison.data.tables;

import dev.garrison.core.text.Escape;
import dev.garrison.data.leaks.NumberedCodes;
import dev.garrison.data.notes.ReaderArgument;
import dev.garrison.data.tables.inference.KeyColumn;
import dev.garrison.data.tables.reading.Notes;
import java.util.Optional;
import java.util.Set;

/**
 * Refuses the findings that have two remedies, until the user has chosen one.
 *
 * @param accepted the columns that are right as they are, for a program like Spark, whose user
 *     cannot give the reader's arguments; empty for a file
 */
record Questions(Notes notes, Optional<Set<String>> accepted) {
  Questions(Notes notes) {
    this(notes, Optional.empty());
  }

  /**
   * Returns only if the column is accepted.
   *
   * @param remedies both, in the reader's arguments
   * @param correction how a program's user corrects the table
   */
  void ask(String column, String finding, String remedies, String correction) {
    if (accepted.isEmpty()) {
      throw notes.refusal(finding + "; " + remedies);
    } else if (!accepted.get().contains(column)) {
      throw notes.refusal(
          "%s; %s, or list %s in accept if it is right",
          finding, correction, Escape.excerpt(column));
    }
  }

  /** By their cells alone, keys like P-1000 cannot be told from codes like E108. */
  void askAboutKey(KeyColumn key) {
    String column = key.column();
    ask(
        column,
        "column %s looks like the key of a person or device, whose label a model would learn by heart"
            .formatted(Escape.excerpt(column)),
        "say %s if new rows will have other values than these %d, or %s if they are ordinary codes"
            .formatted(
                ReaderArgument.of("split-by", column),
                key.groups(),
                ReaderArgument.of("category", column)),
        "end its name with _id if new rows will have other values");
  }

  /** No trial can tell whether new rows will have the same numbers. */
  void askAboutCodes(NumberedCodes codes) {
    String column = codes.column().field().name();
    ask(
        column,
        "column %s looks like numbered keys or codes, since the label jumps from each of its %d numbers to the next"
            .formatted(Escape.excerpt(column), codes.count()),
        "say %s if new rows will have other values, %s if they will have the same codes, or %s if they are amounts"
            .formatted(
                ReaderArgument.of("split-by", column),
                ReaderArgument.of("category", column),
                ReaderArgument.of("number", column)),
        "name it like person_id if new rows will have other values, cast it to strings if they will have the same codes");
  }
}

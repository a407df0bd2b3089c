package dev.garrison.data.tables;

import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Names other readings of a table whose columns were guessed, above all the literal one. */
record OtherReadings(TableRequest request, TableFile file, Inference inference, Fields fields) {
  /**
   * Whether a column that cannot be read may become words, as it does in the literal reading. Many
   * different numbers are quantities, and as words they would only give a useless model.
   */
  boolean mayBeWords(String name) {
    int position = file.names().find(name).orElseThrow();
    boolean label = position == fields.label().position();
    return inference
        .guessed(position)
        .filter(
            survey ->
                label
                    ? request
                        .classes()
                        .orElse(
                            !survey.holdsManyNumbers()
                                && (survey.holdsClasses() || survey.holdsLiteralWords()))
                    : survey.holdsLiteralWords()
                        && (survey.hasUnits() || !survey.holdsManyNumbers()))
        .isPresent();
  }

  /** Warns of a regression whose label may hold classes. */
  void warnOfTask(Rows rows) {
    Field label = fields.label();
    Optional<ColumnSurvey> survey = inference.guessed(label.position());
    if (label.kind() != Kind.NUMBER || request.classes().isPresent() || survey.isEmpty()) {
      return;
    }
    double[] values =
        rows.values().stream().mapToDouble(row -> row[row.length - 1]).sorted().toArray();
    long different =
        1 + IntStream.range(1, values.length).filter(k -> values[k] > values[k - 1]).count();
    boolean recurringIntegers =
        2 * different <= values.length
            && DoubleStream.of(values).allMatch(value -> value == Math.rint(value));
    if (recurringIntegers || survey.get().holdsNumericCodes() || survey.get().holdsLiteralWords()) {
      file.notes()
          .warn(
              "%s: its %d different values are read as quantities, so this is a regression; if they are classes, say task:classification, and otherwise task:regression"
                  .formatted(label, different));
    }
  }
}

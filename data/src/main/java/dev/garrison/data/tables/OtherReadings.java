package dev.garrison.data.tables;

import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Names other readings of a table whose columns were guessed. */
record OtherReadings(TableRequest request, TableFile file, Inference inference, Fields fields) {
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

package dev.garrison.data.tables;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import dev.garrison.data.drift.InputDrift;
import dev.garrison.data.notes.TableNote;
import dev.garrison.data.tables.reading.ConstantColumns;
import dev.garrison.data.tables.reading.DatePart;
import dev.garrison.data.tables.reading.Field;
import dev.garrison.data.tables.reading.Fields;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.data.tables.reading.Matching;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.TableRequest;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.TableInputs;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds columns that parse, but probably mean something else than the schema's. One thread. */
final class ColumnMisfits {
  private final Map<String, String> farOff = new LinkedHashMap<>();
  private final ListMultimap<Notes, TableNote> warnings = LinkedListMultimap.create();
  private final Set<String> unscaled = new LinkedHashSet<>();

  /** Adds the findings about the labelled rows of one file. */
  void add(Schema schema, SchemaAnnotations annotations, Fields fields, Rows rows, Notes notes) {
    fields.compareUnits(annotations);
    InputDrift drift = drift(schema, annotations, true);
    rows.values().forEach(drift::add);
    Map<String, String> scales = drift.farOff();
    // A row of an unknown class is a mistake of its own
    int judged =
        schema.label() instanceof Label.Value ? fields.all().size() : fields.inputs().size();
    for (int k = 0; k < judged; k++) {
      Field field = fields.all().get(k);
      (field.kind() == Kind.CATEGORY
              ? words(field, rows.present(k))
              : Optional.ofNullable(scales.get(field.name())))
          .ifPresent(text -> farOff.putIfAbsent(field.name(), notes.about(field + ": " + text)));
    }
    scales.forEach((name, how) -> warnings.put(notes, InputDrift.warning(name, how)));
    drift.changed().forEach((name, how) -> warnings.put(notes, InputDrift.warning(name, how)));
    findUnscaled(((TableInputs) schema.inputs()).columns(), rows);
  }

  /** A mean of 0 and a deviation of 1 suit small numbers, so only large ones count. */
  private void findUnscaled(List<Column> columns, Rows rows) {
    for (int k = 0; k < columns.size(); k++) {
      if (columns.get(k) instanceof Column.Numeric numeric
          && numeric.scaling().equals(Scaling.NONE)
          && Arrays.stream(rows.present(k)).anyMatch(x -> Math.abs(x) > PredictionAdvice.FAR)) {
        unscaled.add(numeric.name());
      }
    }
  }

  /** Warns of large numbers that the schema leaves as they are, unless the request wants that. */
  void warnOfUnscaled(TableRequest request) {
    if (request.scale() && !unscaled.isEmpty()) {
      new Notes(request.file())
          .warn(
              "the schema does not scale the large numbers in %s, which may spoil the training; give them a mean and a deviation there, as garrison site merge does, or say scale:false",
              Notes.some(List.copyOf(unscaled)));
    }
  }

  /** A sentence for each column that stops a site, by its name. */
  Map<String, String> farOff() {
    return farOff;
  }

  /** Warns once of each column that is unlike the schema's in any way, with some exceptions. */
  void warnExceptOf(Set<String> columns) {
    Set<String> settled = new HashSet<>(columns);
    for (Notes notes : warnings.keySet()) {
      notes.hold();
      for (TableNote note : warnings.get(notes)) {
        if (settled.add(note.column().orElseThrow())) {
          notes.add(note);
        }
      }
      notes.release();
    }
  }

  /** The check for the raw values of a table's rows, which may end with the label. */
  static InputDrift drift(Schema schema, SchemaAnnotations annotations, boolean labelled) {
    TableInputs table = (TableInputs) schema.inputs();
    Set<String> computed = DatePart.sources(table).keySet();
    return new InputDrift(
        labelled ? Matching.columnsAndLabel(schema) : table.columns(),
        column ->
            column instanceof Column.Numeric numeric
                ? ConstantColumns.hasScale(numeric)
                : !computed.contains(column.name()),
        annotations.moments());
  }

  /** A column of one category, such as the sample's own hospital, may well differ elsewhere. */
  private static Optional<String> words(Field field, double[] known) {
    List<String> categories = field.vocabulary().words();
    return known.length > 0
            || field.firstUnknown().isEmpty()
            || field.isComputed()
            || categories.size() < 2
        ? Optional.empty()
        : Optional.of(
            "has none of the schema's categories (%s), but cells like %s"
                .formatted(Notes.some(categories), field.firstUnknown()));
  }
}

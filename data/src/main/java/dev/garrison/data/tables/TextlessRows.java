package dev.garrison.data.tables;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableMap;
import dev.garrison.core.text.Phrases;
import dev.garrison.data.tables.reading.Field;
import dev.garrison.data.tables.reading.Fields;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.Row;
import dev.garrison.data.tables.reading.TextlessSchema;
import dev.garrison.experiments.schema.Column;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Encodes the rows whose text is empty, or whose source is unknown, a second time, for the model
 * without it. Not thread-safe.
 */
final class TextlessRows {
  private final TextlessSchema textless;
  private final Fields fields;

  /** The indices of the omitted columns among the fields. */
  private final int[] omitted;

  private final Supplier<TableReader> reader;
  private final Map<Integer, float[]> batch = new LinkedHashMap<>();
  private long rows;
  private long emptyRows;

  /**
   * Follows the reader of the model with text.
   *
   * @param fields that reader's
   * @param reader makes a reader of the same open file for the model without text
   */
  TextlessRows(TextlessSchema textless, Fields fields, Supplier<TableReader> reader) {
    this.textless = textless;
    this.reader = Suppliers.memoize(reader::get);
    List<String> names = textless.omitted().stream().map(Column::name).toList();
    this.fields = fields;
    omitted =
        IntStream.range(0, fields.all().size())
            .filter(k -> names.contains(fields.all().get(k).name()))
            .toArray();
  }

  /**
   * Takes the row that the fields have just read, with its position in the batch, and its values.
   */
  void add(int position, Row row, double[] values) {
    rows++;
    if (IntStream.of(omitted).allMatch(k -> isBlank(fields.all().get(k), values[k]))) {
      emptyRows++;
      if (textless.takesEmptyRows()) {
        batch.put(position, reader.get().encode(row));
      }
    }
  }

  private static boolean isBlank(Field field, double value) {
    return field.kind() == Kind.TEXT ? field.lastText().indices().length == 0 : Double.isNaN(value);
  }

  /** Returns the inputs of the batch's rows without text by their positions, and ends the batch. */
  Map<Integer, float[]> takeBatch() {
    Map<Integer, float[]> taken = ImmutableMap.copyOf(batch);
    batch.clear();
    return taken;
  }

  void warn(Notes notes) {
    if (textless.omitsSource()) {
      if (emptyRows > 0 && textless.takesEmptyRows()) {
        notes.warn("in %s, it %s", Phrases.count(emptyRows, "row"), textless.lackingClause());
      }
    } else if (emptyRows > 0 && textless.takesEmptyRows()) {
      notes.warn(
          "has no word in %s in %s, unlike the training table, so the model that was trained without text answers there; the run's scores do not hold for it",
          textless.omittedNames(), Phrases.count(emptyRows, "row"));
    } else if (emptyRows > 0 && emptyRows == rows) {
      notes.warn(
          "has no word in %s, from which the model draws conclusions; if the text is not known yet, leave its column out to get the model that was trained without text",
          textless.omittedNames());
    }
  }
}

package dev.garrison.data.tables;

import com.google.common.collect.Lists;
import com.google.common.math.StatsAccumulator;
import dev.garrison.core.text.Escape;
import dev.garrison.data.drift.InputDrift;
import dev.garrison.data.notes.ListArgument;
import dev.garrison.data.notes.TableNote;
import dev.garrison.data.tables.reading.ColumnNames;
import dev.garrison.data.tables.reading.Field;
import dev.garrison.data.tables.reading.Fields;
import dev.garrison.data.tables.reading.ImposedSchema;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.data.tables.reading.Matching;
import dev.garrison.data.tables.reading.Row;
import dev.garrison.data.tables.reading.TableFile;
import dev.garrison.data.tables.reading.ValueParser;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Checks new examples that can be read, but whose predictions would mislead. One thread. */
final class PredictionAdvice {
  /** In deviations from the training mean. */
  static final int FAR = 20;

  /** Fewer rows say nothing about the scale of their column. */
  private static final int FEWEST_ROWS = 5;

  /** Fewer rows that are far off the scale may be a special selection. */
  private static final int MIN_REFUSED_ROWS = 20;

  private final TableFile file;
  private final Fields fields;
  private final List<Column> columns;
  private final InputDrift drift;
  private final Map<String, Scaling> moments;
  private final Map<String, String> units;
  private final Map<Integer, StatsAccumulator> numbers = new TreeMap<>();
  private final BitSet warnedOfRange = new BitSet();
  private final boolean standardized;
  private boolean warnedOfGap;
  private long previousLine;

  PredictionAdvice(TableFile file, Fields fields, Schema schema, SchemaAnnotations annotations) {
    moments = annotations.moments();
    units = annotations.units();
    this.file = file;
    this.fields = fields;
    columns = Matching.table(schema, file.notes()).columns();
    drift = ColumnMisfits.drift(schema, annotations, false);
    standardized = ImposedSchema.isScaled(columns);
    previousLine = file.headerLine();
  }

  /** Takes each example in turn, with its raw values. */
  void check(Row row, double[] raw) {
    checkGap(row);
    drift.add(raw);
    for (int k = 0; k < raw.length; k++) {
      if (fields.all().get(k).kind() == Kind.NUMBER && !Double.isNaN(raw[k])) {
        numbers.computeIfAbsent(k, _ -> new StatsAccumulator()).add(raw[k]);
      }
      boolean far = isFar(columns.get(k), raw[k]);
      if ((far || leavesConstant(columns.get(k), raw[k])) && !warnedOfRange.get(k)) {
        warnedOfRange.set(k);
        Field field = fields.all().get(k);
        String template =
            far
                ? "line %d: %s: %s is more than "
                    + FAR
                    + " deviations from the training mean; check the column's units and notation"
                : "line %d: %s has a deviation of exactly 1 in the schema; if it was constant in training, %s spoils the prediction, so train again";
        file.notes()
            .warnOfColumn(
                field.name(), template, row.line(), field, Escape.quoted(field.cell(row)));
      }
    }
  }

  /**
   * After the last example, refuses the columns of numbers that are in another unit.
   *
   * @param inProgram whether the user gives {@code accept} to a program like Spark
   */
  void refuseOtherUnits(List<String> accept, boolean inProgram) {
    List<String> accepted = Lists.transform(accept, ColumnNames::key);
    List<TableNote> problems = new ArrayList<>();
    Map<String, String> farOff = drift.farOff();
    numbers.forEach((k, own) -> {
      Field field = fields.all().get(k);
      String found = field.parser().orElseThrow().unit();
      String expected = units.getOrDefault(field.name(), "");
      Scaling scaling = ((Column.Numeric) columns.get(k)).scaling();
      boolean far = farOff.containsKey(field.name());
      // A currency may be left off, and a workbook stores 90% as 0.9
      boolean differs =
          !found.equals(expected)
              && (far
                  || (!found.isEmpty() && !expected.isEmpty())
                  || (found.equals("%")
                      && Math.abs(scaling.apply(100 * own.mean()))
                          < Math.abs(scaling.apply(own.mean()))));
      if ((differs || (far && own.count() >= MIN_REFUSED_ROWS))
          && !accepted.contains(ColumnNames.key(field.name()))) {
        String how = differs ? ValueParser.unitsDiffer(found, expected) : farOff.get(field.name());
        problems.add(
            inProgram
                ? field.warning(
                    "%s: %s; convert it, or list it in the model's accept if the cells are right",
                    how)
                : field.warning(
                    "%s: %s; convert it, or add --table %s if the cells are right",
                    how, ListArgument.of("accept", field.name())));
      }
    });
    file.notes().refuseIfAny(problems);
  }

  /** After the last example, warns of the columns that are unlike those of training as a whole. */
  void checkColumns() {
    if (drift.rows() >= FEWEST_ROWS) {
      Map<String, String> found = new LinkedHashMap<>(drift.farOff());
      found.putAll(drift.changed());
      found.forEach((column, how) -> file.notes().add(InputDrift.warning(column, how)));
    }
  }

  /** Revision 1 of the reader gives a constant column a deviation of 1. */
  private boolean leavesConstant(Column column, double value) {
    return standardized
        && column instanceof Column.Numeric numeric
        && numeric.scaling().deviation() == 1
        && Math.abs(numeric.scaling().apply(value)) > 1e-3;
  }

  /** A deviation of 1 marks an unscaled or constant column, whose range is unknown. */
  private boolean isFar(Column column, double value) {
    return column instanceof Column.Numeric numeric
        && numeric.scaling().deviation() != 1
        && Math.abs(numeric.scaling().apply(value)) > FAR
        && Math.abs(moments.getOrDefault(column.name(), numeric.scaling()).apply(value)) > FAR;
  }

  /** Predictions that are pasted beside the table would be off from a skipped row on. */
  private void checkGap(Row row) {
    if (!warnedOfGap && row.line() - row.lineBreaks() > previousLine + 1) {
      warnedOfGap = true;
      file.notes()
          .warnOfLoss(
              "line %d holds no example and gets no prediction, so later predictions move up; delete such lines before you join the two files",
              previousLine + 1);
    }
    previousLine = row.line();
  }
}

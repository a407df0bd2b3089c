package dev.garrison.spark;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.spark.TaskContext;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.ml.util.Identifiable$;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.api.java.UDF1;
import org.apache.spark.sql.functions;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;
import org.apache.spark.util.TaskCompletionListener;

/**
 * The function from a struct of a model's inputs to a struct of its outputs. Since it is an
 * ordinary expression, Spark keeps the table's columns, and pushes filters below it. Thread-safe.
 */
final class Scoring implements UDF1<Row, Row> {
  private static final long serialVersionUID = 1L;

  private final Installation programs;
  private final Broadcast<ModelBytes> model;
  private final ArrayList<Feature> features;
  private final byte[] header;
  private final Output[] added;
  private final Output.Answer answer;

  /** Each task has its own copy of this object, and so its own reader. */
  private transient Function<byte[], double[]> reader;

  Scoring(
      Installation programs,
      Broadcast<ModelBytes> model,
      FittedRun run,
      StructType table,
      Set<Output> added,
      double[] thresholds) {
    this.programs = programs;
    this.model = model;
    features = new ArrayList<>(run.features());
    header = Cells.header(inputs(run, table));
    this.added = added.toArray(Output[]::new);
    answer = new Output.Answer(run.classes(), thresholds);
  }

  /** The columns that the model reads; refuses a table that lacks one, or has another type. */
  static List<StructField> inputs(FittedRun run, StructType table) {
    List<StructField> cells =
        run.features().stream().flatMap(one -> one.cells(field(one, table))).toList();
    cells.stream()
        .filter(cell -> !Feature.isVector(cell))
        .forEach(cell -> Columns.checkPlain(cell, "featuresCols"));
    return cells;
  }

  static Column[] columns(List<Feature> features, StructType table) {
    return features.stream()
        .map(feature -> Feature.quoted(field(feature, table).name()))
        .toArray(Column[]::new);
  }

  private static StructField field(Feature feature, StructType table) {
    return Feature.find(table, feature.column(), "the model's input");
  }

  /** Returns the table with the outputs, which are the last columns of this schema. */
  Dataset<Row> appendTo(Dataset<?> table, StructType scored) {
    StructField[] outputs =
        Arrays.copyOfRange(scored.fields(), scored.length() - added.length, scored.length());
    Column inputs = functions.struct(columns(features, table.schema()));
    String temporary = Identifiable$.MODULE$.randomUID("garrison");
    Column all = functions.col("*");
    return table
        .select(
            all,
            functions
                .udf(this, new StructType(outputs))
                .asNonNullable()
                .withName("garrison")
                .apply(inputs)
                .as(temporary))
        .select(
            Stream.concat(
                    Stream.of(all),
                    Stream.of(outputs)
                        .map(output ->
                            functions
                                .col(temporary)
                                .getField(output.name())
                                .as(output.name(), output.metadata())))
                .toArray(Column[]::new))
        .drop(temporary);
  }

  @Override
  public synchronized Row call(Row inputs) {
    try {
      if (reader == null) {
        reader = model.value().open(programs, header);
        // Spark scores a table of literal rows on the driver, outside any task
        if (TaskContext.get() != null) {
          TaskContext.get().addTaskCompletionListener((TaskCompletionListener) task -> end());
        }
      }
      answer.set(reader.apply(new Cells().addInputs(inputs, features).toBytes()));
    } catch (RuntimeException e) {
      throw LibraryLoader.translate(e);
    }
    Object[] values = new Object[added.length];
    Arrays.setAll(values, k -> added[k].of(answer));
    return RowFactory.create(values);
  }

  /** Logs the warnings about the task's rows. */
  private synchronized void end() {
    double[] unused = reader.apply(new byte[0]);
    reader = null;
  }
}

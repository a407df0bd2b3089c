package dev.garrison.spark;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.functions;

/**
 * Refuses a table with a column in another unit than in training, as {@code garrison predict} does.
 * It takes a sample of the whole table, since a partition may be any selection of rows.
 *
 * @param header of the model's inputs, from {@link Cells#header}
 * @param accepted the columns that are right, with a vector's elements in its place
 */
@SuppressWarnings("ArrayRecordComponent")
record UnitCheck(
    Installation programs,
    String schema,
    byte[] header,
    List<Feature> features,
    List<String> accepted)
    implements Serializable {
  private static final int MIN_ROWS = 200;
  private static final int MAX_ROWS = 5000;
  private static final int MAX_CELLS = 1_000_000;

  /** Reads the table once. A stream is not checked, since it has no whole. */
  static void run(Dataset<?> table, FittedRun run, List<String> accept, Installation programs) {
    if (table.isStreaming()) {
      return;
    }
    List<String> accepted = new ArrayList<>(accept);
    int width = 0;
    for (Feature feature : run.features()) {
      width += Math.max(1, feature.elements().size());
      if (accept.stream().anyMatch(feature.column()::equalsIgnoreCase)) {
        accepted.addAll(feature.elements());
      }
    }
    byte[] header = Cells.header(Scoring.inputs(run, table.schema()));
    UnitCheck check =
        new UnitCheck(programs, run.text("schema.json"), header, run.features(), accepted);
    Column[] inputs = Scoring.columns(run.features(), table.schema());
    List<String> refusals =
        table
            .select(inputs)
            .orderBy(functions.rand(0))
            .limit(Math.clamp(MAX_CELLS / width, MIN_ROWS, MAX_ROWS))
            .javaRDD()
            .mapPartitions(rows -> check.refusal(rows).iterator())
            .collect();
    if (!refusals.isEmpty()) {
      throw new Refusal(refusals.getFirst());
    }
  }

  /** Returns the message, since Spark would repeat a task that throws. */
  private Stream<String> refusal(Iterator<Row> rows) {
    try {
      List<byte[]> encoded = new ArrayList<>();
      rows.forEachRemaining(row -> encoded.add(new Cells().addInputs(row, features).toBytes()));
      Library library = programs.library();
      // The tasks that predict give the warnings
      return LibraryLoader.capturing(
          _ -> {},
          () -> {
            library.checkUnits(schema, header, encoded, accepted);
            return Stream.empty();
          });
    } catch (Refusal e) {
      return Stream.of(e.getMessage());
    }
  }
}

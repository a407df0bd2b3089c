package dev.garrison.spark;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Queue;
import org.apache.spark.TaskContext;
import org.apache.spark.api.java.function.MapPartitionsFunction;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.ml.linalg.Vector;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.NumericType;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;
import org.apache.spark.util.TaskCompletionListener;

/**
 * Adds a model's answers to the rows of a partition, of which it holds a few thousand at most.
 *
 * @param table the columns of those rows
 * @param added the further ones, in order
 */
record Scoring(
    Installation programs, Broadcast<FittedRun> run, StructType table, List<Output> added)
    implements MapPartitionsFunction<Row, Row> {

  /** The columns that the model reads; refuses a table that lacks one, or has another type. */
  static List<StructField> inputs(FittedRun run, StructType table) {
    List<StructField> cells =
        run.features().stream().flatMap(one -> one.cells(field(one, table))).toList();
    cells.forEach(cell -> Columns.checkPlain(cell, "featuresCols"));
    return cells;
  }

  private static StructField field(Feature feature, StructType table) {
    return Feature.find(table, feature.column(), "the model's input");
  }

  private static String kind(DataType type) {
    return type instanceof NumericType
        ? "NUMBER"
        : type.typeName().matches("date|timestamp.*") ? "DATE" : "TEXT";
  }

  @Override
  public Iterator<Row> call(Iterator<Row> rows) throws IOException {
    return rows.hasNext() ? new Scored(rows) : Collections.emptyIterator();
  }

  /** Under a Python function, one thread iterates and another ends the task. */
  private final class Scored implements Iterator<Row>, TaskCompletionListener {
    private final Iterator<Row> rows;
    private final List<Feature> features;
    private final int[] positions;
    private final Queue<Row> pending = new ArrayDeque<>();
    private final Output.Answer answer;
    private final Predictor predictor;
    private boolean sent;
    private boolean sound;

    Scored(Iterator<Row> rows) throws IOException {
      this.rows = rows;
      FittedRun model = run.value();
      features = model.features();
      positions =
          features.stream().mapToInt(one -> table.fieldIndex(field(one, table).name())).toArray();
      answer = new Output.Answer(model.classes());
      List<StructField> inputs = inputs(model, table);
      predictor = Predictors.take(programs, model);
      TaskContext.get().addTaskCompletionListener(this);
      predictor.begin(
          inputs.stream().map(StructField::name).toList(),
          inputs.stream().map(input -> kind(input.dataType())).toList());
      sound = true;
    }

    @Override
    public synchronized boolean hasNext() {
      return !sent || !pending.isEmpty();
    }

    @Override
    public synchronized Row next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      sound = false;
      if (!sent && pending.size() <= Predictor.FEWEST_PENDING) {
        send();
      }
      predictor.read(answer.outputs());
      sound = true;
      Row row = pending.remove();
      int width = row.size();
      Object[] values = new Object[width + added.size()];
      for (int k = 0; k < values.length; k++) {
        values[k] = k < width ? row.get(k) : added.get(k - width).of(answer);
      }
      return RowFactory.create(values);
    }

    private void send() {
      while (pending.size() < Predictor.MOST_PENDING && rows.hasNext()) {
        Row row = rows.next();
        for (int k = 0; k < positions.length; k++) {
          Feature feature = features.get(k);
          if (feature.isVector()) {
            for (double element : feature.whole((Vector) row.get(positions[k])).toArray()) {
              predictor.number(element);
            }
          } else {
            predictor.cell(row.get(positions[k]));
          }
        }
        pending.add(row);
      }
      sent = !rows.hasNext();
      if (sent) {
        predictor.end();
      } else {
        predictor.flush();
      }
    }

    @Override
    public synchronized void onTaskCompletion(TaskContext task) {
      if (sound && !task.isInterrupted() && drains()) {
        Predictors.giveBack(predictor);
        return;
      }
      Predictors.end(predictor);
      if (task.isInterrupted()) {
        Predictors.endAll();
      }
    }

    /** Takes the answers that a query such as {@code show} has not asked for. */
    private boolean drains() {
      try {
        if (!sent) {
          sent = true;
          predictor.end();
        }
        for (; !pending.isEmpty(); pending.remove()) {
          predictor.read(answer.outputs());
        }
        return true;
      } catch (RuntimeException e) {
        programs.forward("info: a row that the query did not need has no answer: " + e);
        return false;
      }
    }
  }
}

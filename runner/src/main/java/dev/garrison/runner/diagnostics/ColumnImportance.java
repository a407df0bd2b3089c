package dev.garrison.runner.diagnostics;

import com.google.common.primitives.Longs;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.data.statistics.Draws;
import dev.garrison.data.tables.reading.DatePart;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.MissingMarks;
import dev.garrison.experiments.schema.TableInputs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Permutation importance: by how much the loss on test rows rises when one column is shuffled among
 * them. A date's parts and a number's mark move with their column.
 */
final class ColumnImportance {
  private static final int MOST_ROWS = 1000;
  private static final int LEAST_ROWS = 50;

  /** Bounds on rows × columns × inputs, and on rows × columns × parameters. */
  private static final long MOST_INPUTS = 30_000_000;

  private static final long MOST_PRODUCTS = 3_000_000_000L;

  private ColumnImportance() {}

  /** By the columns' names; empty if the table or the model is too large to do it quickly. */
  static Map<String, Double> of(Experiment experiment, Replica replica, Parameters model) {
    if (!(experiment.schema().inputs() instanceof TableInputs table)) {
      return Map.of();
    }
    Map<String, List<Integer>> columns = inputs(table);
    long affordable =
        Math.min(MOST_INPUTS / table.width(), MOST_PRODUCTS / replica.dimension()) / columns.size();
    if (affordable < LEAST_ROWS) {
      return Map.of();
    }
    // One suspect's labels in another unit would swamp the loss
    Dataset test = SourceReview.unsuspectedTest(experiment).orElse(experiment.test());
    int[] order = IntStream.range(0, test.size()).toArray();
    Draws.shuffle(order, new Seed(0).random());
    Batch rows = new Batch(test.shape(), (int) Longs.min(order.length, MOST_ROWS, affordable));
    IntStream.range(0, rows.size()).forEach(slot -> test.read(order[slot], rows, slot));
    ToDoubleFunction<List<Integer>> loss =
        moved ->
            replica.evaluate(model, new Shifted(rows, moved), experiment.evalBatchSize()).loss();
    double usual = loss.applyAsDouble(List.of());
    Map<String, Double> rises = new LinkedHashMap<>();
    columns.forEach((name, moved) -> rises.put(name, loss.applyAsDouble(moved) - usual));
    rises.values().removeIf(rise -> !Double.isFinite(rise));
    return rises;
  }

  private static Map<String, List<Integer>> inputs(TableInputs table) {
    Map<String, String> sources = new HashMap<>(MissingMarks.sources(table));
    DatePart.sources(table).forEach((name, source) -> sources.put(name, source.date()));
    Map<String, List<Integer>> inputs = new LinkedHashMap<>();
    int at = 0;
    for (Column column : table.columns()) {
      List<Integer> own =
          inputs.computeIfAbsent(
              sources.getOrDefault(column.name(), column.name()), name -> new ArrayList<>());
      IntStream.range(at, at + column.width()).forEach(own::add);
      at += column.width();
    }
    return inputs;
  }

  /** Rows in a random order, each of which takes some inputs from the next. */
  private record Shifted(Batch rows, List<Integer> moved) implements Dataset {
    @Override
    public DataShape shape() {
      return rows.shape();
    }

    @Override
    public int size() {
      return rows.size();
    }

    @Override
    public void read(int index, Batch batch, int slot) {
      int width = shape().features();
      int next = (index + 1) % size();
      System.arraycopy(rows.inputs(), index * width, batch.inputs(), slot * width, width);
      for (int input : moved) {
        batch.inputs()[slot * width + input] = rows.inputs()[next * width + input];
      }
      batch.targets()[slot] = target(index);
    }

    @Override
    public float target(int index) {
      return rows.targets()[index];
    }
  }
}

package dev.garrison.data.tables.inference;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import com.google.common.primitives.Doubles;
import com.google.common.primitives.ImmutableDoubleArray;
import dev.garrison.core.text.Escape;
import dev.garrison.data.sparse.TextHashing;
import dev.garrison.data.sparse.VectorCell;
import dev.garrison.data.statistics.Medians;
import dev.garrison.data.tables.reading.Mapping;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.Row;
import dev.garrison.data.tables.reading.TableFile;
import dev.garrison.data.tables.reading.TableFormat;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.TableInputs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import org.apache.logging.log4j.LogManager;

/**
 * Learns from a sample which elements of sparse vectors become inputs, and scales them by medians,
 * which a minority of the rows cannot move far. Not thread-safe.
 */
public final class VectorFit {
  /** Batches and proposals are dense, so each input costs time in every step. */
  static final int MAX_INPUTS = 16_384;

  private final Map<Integer, ImmutableDoubleArray.Builder> values = new HashMap<>();
  private final List<Integer> counts = new ArrayList<>();
  private int size;

  private VectorFit() {}

  /** Returns a schema in which the columns of text that hold vectors in a sample are vectors. */
  public static String applyTo(String json, Path sample) {
    Schema schema = Schema.parse(json, Schema.FILE_NAME);
    TableInputs table = (TableInputs) schema.inputs();
    if (table.textColumns().isEmpty()) {
      return json;
    }
    List<Column> columns = new ArrayList<>(table.columns());
    columns.replaceAll(
        column -> column instanceof Column.Text ? new VectorFit().read(column, sample) : column);
    Schema fitted = new Schema(table.withColumns(columns), schema.label());
    return SchemaAnnotations.parse(json, Schema.FILE_NAME).toJson(fitted);
  }

  private Column read(Column column, Path sample) {
    try (TableFile file =
        TableFile.open(
            sample, TableFormat.AUTO, List.of(), true, Mapping.NONE, Notes.unlogged(sample))) {
      int position = file.names().find(column.name()).orElseThrow();
      for (Row row = file.next(); row != null; row = file.next()) {
        if (!(row.typed(position) instanceof VectorCell vector)) {
          return column;
        }
        add(vector);
      }
    }
    return column(column.name());
  }

  private void add(VectorCell vector) {
    size = vector.size();
    counts.add(vector.indices().length);
    for (int k = 0; k < vector.indices().length; k++) {
      if (Double.isFinite(vector.values()[k])) {
        values
            .computeIfAbsent(vector.indices()[k], index -> ImmutableDoubleArray.builder(1))
            .add(vector.values()[k]);
      }
    }
  }

  private Column column(String name) {
    if (values.isEmpty()) {
      // A column needs an input, and this one stays 0
      return new Column.SparseVector(
          name, size, ImmutableList.of(0), ImmutableList.of(new Scaling(0, Float.MAX_VALUE)));
    } else if (values.size() > MAX_INPUTS) {
      LogManager.getLogger()
          .warn(
              "column {}: only the {} commonest of its {} elements that occur are inputs; to keep all, hash them into that many",
              Escape.excerpt(name),
              MAX_INPUTS,
              values.size());
    }
    Map<Integer, ImmutableDoubleArray> byElement =
        new TreeMap<>(Maps.transformValues(values, ImmutableDoubleArray.Builder::build));
    ImmutableList<Integer> elements =
        byElement.entrySet().stream()
            .sorted(Comparator.comparingInt(element -> -element.getValue().length()))
            .limit(MAX_INPUTS)
            .map(Map.Entry::getKey)
            .sorted()
            .collect(ImmutableList.toImmutableList());
    // A typical vector gets the norm of a text, for which the learning rates are made
    double divisor =
        Math.sqrt(Math.max(1, Medians.of(counts.stream().mapToDouble(count -> count))))
            / TextHashing.NORM;
    return new Column.SparseVector(
        name,
        size,
        elements,
        elements.stream()
            .map(element -> scaling(byElement.get(element).toArray(), divisor))
            .collect(ImmutableList.toImmutableList()));
  }

  /** Centres only an element that most rows have, so that the inputs stay sparse. */
  private Scaling scaling(double[] present, double divisor) {
    boolean common = 2 * present.length > counts.size();
    double[] all = common ? Arrays.copyOf(present, counts.size()) : present;
    double centre = common ? Medians.of(DoubleStream.of(all)) : 0;
    double[] distances =
        DoubleStream.of(all)
            .map(value -> Math.abs(value - centre))
            .filter(distance -> distance > 0)
            .toArray();
    double distance = distances.length == 0 ? 1 : Medians.of(DoubleStream.of(distances));
    return new Scaling(
        centre, Doubles.constrainToRange(distance * divisor, Double.MIN_NORMAL, Double.MAX_VALUE));
  }
}

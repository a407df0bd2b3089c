package dev.garrison.spark;

import java.io.Serializable;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.spark.ml.attribute.AttributeGroup;
import org.apache.spark.ml.attribute.NominalAttribute;
import org.apache.spark.ml.linalg.SQLDataTypes;
import org.apache.spark.ml.linalg.Vectors;
import org.apache.spark.ml.param.Params;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;

/** A column that a model adds, in Spark ML's order. */
enum Output {
  RAW_PREDICTION("rawPredictionCol"),
  PROBABILITY("probabilityCol"),
  PREDICTION("predictionCol"),
  PREDICTED_LABEL("predictedLabelCol");

  private final String parameter;

  Output(String parameter) {
    this.parameter = parameter;
  }

  /** Those that an estimator or a model adds, with their names. */
  static Map<Output, String> named(Params stage, boolean classifier, boolean numeric) {
    Map<Output, String> all = new EnumMap<>(Output.class);
    for (Output output : values()) {
      if (output == PREDICTION || (classifier && (output != PREDICTED_LABEL || !numeric))) {
        all.put(output, (String) stage.getOrDefault(stage.getParam(output.parameter)));
      }
    }
    all.values().removeIf(String::isEmpty);
    return all;
  }

  /** A table's columns, and then these. */
  static StructType appended(StructType table, Map<Output, String> added, Classes classes) {
    StructType all = table;
    for (Map.Entry<Output, String> output : added.entrySet()) {
      if (Stream.of(all.fieldNames()).anyMatch(output.getValue()::equalsIgnoreCase)) {
        throw new Refusal(
            "%s: the table has a column %s already; drop it, or choose another name"
                .formatted(output.getKey().parameter, output.getValue()));
      }
      all = all.add(output.getKey().field(output.getValue(), classes));
    }
    return all;
  }

  private StructField field(String name, Classes classes) {
    return switch (this) {
      case RAW_PREDICTION, PROBABILITY ->
          classes.names().isEmpty()
              ? DataTypes.createStructField(name, SQLDataTypes.VectorType(), false)
              : new AttributeGroup(name, classes.names().size()).toStructField();
      case PREDICTION ->
          classes.numeric() || classes.names().isEmpty()
              ? DataTypes.createStructField(name, DataTypes.DoubleType, false)
              : NominalAttribute.defaultAttr()
                  .withName(name)
                  .withValues(classes.names().toArray(String[]::new))
                  .toStructField();
      case PREDICTED_LABEL -> DataTypes.createStructField(name, DataTypes.StringType, false);
    };
  }

  Object of(Answer answer) {
    return switch (this) {
      case RAW_PREDICTION -> Vectors.dense(answer.logits());
      case PROBABILITY -> Vectors.dense(answer.probabilities());
      case PREDICTION ->
          answer.positions.length == 0 ? answer.outputs[0] : answer.predictions[answer.best()];
      case PREDICTED_LABEL -> answer.classes.names().get(answer.best());
    };
  }

  /** The model's outputs for one row after another. One thread. */
  static final class Answer implements Serializable {
    private static final long serialVersionUID = 1L;
    private final Classes classes;
    private final int[] positions;
    private final double[] predictions;
    private final double[] thresholds;
    private double[] outputs;

    /** Takes a threshold for each of the classes, or none. */
    Answer(Classes classes, double[] thresholds) {
      this.thresholds = thresholds;
      this.classes = classes;
      positions = classes.positions().stream().mapToInt(position -> position).toArray();
      predictions = classes.predictions();
    }

    void set(double[] ofRow) {
      outputs = ofRow;
    }

    /** The position of the predicted class. The first output wins a tie, as in predict. */
    private int best() {
      int best = 0;
      for (int k = 1; k < outputs.length; k++) {
        best = weighted(k) > weighted(best) ? k : best;
      }
      return positions[best];
    }

    /** Returns an output over its threshold. As in Spark, 0 over 0 never wins. */
    private double weighted(int k) {
      return thresholds.length == 0 || outputs[k] == 0
          ? outputs[k]
          : outputs[k] / thresholds[positions[k]];
    }

    private double[] probabilities() {
      double[] all = new double[predictions.length];
      for (int k = 0; k < outputs.length; k++) {
        all[positions[k]] = outputs[k];
      }
      return all;
    }

    /** With a mean of 0, so that two classes' still rank rows whose probability rounds to 1. */
    private double[] logits() {
      double[] all = probabilities();
      Arrays.setAll(all, k -> Math.log(Math.max(all[k], Float.MIN_VALUE)));
      double sum = 0;
      for (int position : positions) {
        sum += all[position];
      }
      for (int k = 0; k < all.length; k++) {
        all[k] -= sum / positions.length;
      }
      return all;
    }
  }
}

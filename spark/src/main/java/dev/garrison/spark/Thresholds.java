package dev.garrison.spark;

import java.util.Arrays;
import java.util.stream.DoubleStream;
import org.apache.spark.ml.param.DoubleArrayParam;
import org.apache.spark.ml.param.Params;

/** Declares and checks the parameter {@code thresholds} of a classifier and of its model. */
final class Thresholds {
  private static final String NAME = "thresholds";

  private Thresholds() {}

  static DoubleArrayParam param(Params stage) {
    return new DoubleArrayParam(
        stage, NAME, "a threshold for each class; the largest probability over its threshold wins");
  }

  /** Returns a stage's thresholds, or none. Refuses values that Spark's classifiers refuse. */
  static double[] of(Params stage) {
    double[] values =
        stage.hasParam(NAME) && stage.isSet(param(stage))
            ? stage.getOrDefault(param(stage)).clone()
            : new double[0];
    if (!DoubleStream.of(values).allMatch(value -> value >= 0)
        || DoubleStream.of(values).filter(value -> value == 0).count() > 1) {
      throw new Refusal(
          "thresholds: expected positive numbers, of which one may be 0, got "
              + Arrays.toString(values));
    }
    return values;
  }

  /** Refuses thresholds that are not one for each class. */
  static void check(Params stage, Classes classes) {
    int count = of(stage).length;
    if (count > 0 && count != classes.names().size()) {
      throw new Refusal(
          "thresholds: the model has %d classes, got %d thresholds; give one for each class, and none for a regression"
              .formatted(classes.names().size(), count));
    }
  }
}

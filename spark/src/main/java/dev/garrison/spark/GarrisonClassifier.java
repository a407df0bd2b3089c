package dev.garrison.spark;

import org.apache.spark.ml.param.DoubleArrayParam;
import org.apache.spark.ml.param.Param;
import org.apache.spark.ml.param.ParamMap;
import org.apache.spark.ml.util.DefaultParamsReader;
import org.apache.spark.ml.util.Identifiable$;
import org.apache.spark.ml.util.MLReader;

/** Trains a classifier under a robust rule. Labels are whole numbers, strings or booleans. */
public final class GarrisonClassifier extends GarrisonEstimator<GarrisonClassifier> {
  private static final long serialVersionUID = 1L;

  /** One with the default parameters. */
  public GarrisonClassifier() {
    this(Identifiable$.MODULE$.randomUID("GarrisonClassifier"));
  }

  /** The same with a given identity, as Spark needs it to copy and load one. */
  public GarrisonClassifier(String uid) {
    super(uid, true);
    setDefault(probabilityCol(), "probability");
    setDefault(rawPredictionCol(), "rawPrediction");
    setDefault(predictedLabelCol(), "predictedLabel");
  }

  /** Reads one that was saved. */
  public static MLReader<GarrisonClassifier> read() {
    return new DefaultParamsReader<>();
  }

  /** Loads one that was saved. */
  public static GarrisonClassifier load(String path) {
    return read().load(path);
  }

  @Override
  GarrisonClassifier self() {
    return this;
  }

  @Override
  public GarrisonClassifier copy(ParamMap extra) {
    return copyWithOptions(extra);
  }

  /** The column of the classes' probabilities to add. An empty name leaves it out. */
  public final Param<String> probabilityCol() {
    return new Param<>(uid(), "probabilityCol", "the column of the classes' probabilities to add");
  }

  /** Returns {@link #probabilityCol}. */
  public final String getProbabilityCol() {
    return getOrDefault(probabilityCol());
  }

  /** Sets {@link #probabilityCol}. */
  public final GarrisonClassifier setProbabilityCol(String value) {
    set(probabilityCol(), value);
    return this;
  }

  /** The column of the classes' logits to add. An empty name leaves it out. */
  public final Param<String> rawPredictionCol() {
    return new Param<>(uid(), "rawPredictionCol", "the column of the classes' logits to add");
  }

  /** Returns {@link #rawPredictionCol}. */
  public final String getRawPredictionCol() {
    return getOrDefault(rawPredictionCol());
  }

  /** Sets {@link #rawPredictionCol}. */
  public final GarrisonClassifier setRawPredictionCol(String value) {
    set(rawPredictionCol(), value);
    return this;
  }

  /**
   * The column of the predicted class to add, if the labels are no numbers. An empty name leaves it
   * out.
   */
  public final Param<String> predictedLabelCol() {
    return new Param<>(
        uid(),
        "predictedLabelCol",
        "the column of the predicted class to add, if the labels are no numbers");
  }

  /** Returns {@link #predictedLabelCol}. */
  public final String getPredictedLabelCol() {
    return getOrDefault(predictedLabelCol());
  }

  /** Sets {@link #predictedLabelCol}. */
  public final GarrisonClassifier setPredictedLabelCol(String value) {
    set(predictedLabelCol(), value);
    return this;
  }

  /** A threshold for each class. The class with the largest probability over its threshold wins. */
  public final DoubleArrayParam thresholds() {
    return Thresholds.param(this);
  }

  /** Returns {@link #thresholds}, or none. */
  public final double[] getThresholds() {
    return Thresholds.of(this);
  }

  /** Sets {@link #thresholds}. */
  public final GarrisonClassifier setThresholds(double... value) {
    set(thresholds(), value.clone());
    return this;
  }
}

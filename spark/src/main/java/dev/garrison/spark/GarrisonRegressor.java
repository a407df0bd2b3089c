package dev.garrison.spark;

import org.apache.spark.ml.param.ParamMap;
import org.apache.spark.ml.util.DefaultParamsReader;
import org.apache.spark.ml.util.Identifiable$;
import org.apache.spark.ml.util.MLReader;

/** Trains a regression under a robust rule. */
public final class GarrisonRegressor extends GarrisonEstimator<GarrisonRegressor> {
  private static final long serialVersionUID = 1L;

  /** One with the default parameters. */
  public GarrisonRegressor() {
    this(Identifiable$.MODULE$.randomUID("GarrisonRegressor"));
  }

  /** The same with a given identity, as Spark needs it to copy and load one. */
  public GarrisonRegressor(String uid) {
    super(uid, false);
  }

  /** Reads one that was saved. */
  public static MLReader<GarrisonRegressor> read() {
    return new DefaultParamsReader<>();
  }

  /** Loads one that was saved. */
  public static GarrisonRegressor load(String path) {
    return read().load(path);
  }

  @Override
  GarrisonRegressor self() {
    return this;
  }

  @Override
  public GarrisonRegressor copy(ParamMap extra) {
    return copyWithOptions(extra);
  }
}

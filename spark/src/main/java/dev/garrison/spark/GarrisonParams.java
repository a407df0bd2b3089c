package dev.garrison.spark;

import java.util.List;
import org.apache.spark.ml.Estimator;
import org.apache.spark.ml.param.IntParam;
import org.apache.spark.ml.param.LongParam;
import org.apache.spark.ml.param.Param;
import org.apache.spark.ml.param.ParamValidators;
import org.apache.spark.ml.param.StringArrayParam;

/**
 * The parameters of both estimators.
 *
 * @param <E> the estimator's own class
 */
public abstract class GarrisonParams<E extends GarrisonParams<E>> extends Estimator<GarrisonModel> {
  private static final long serialVersionUID = 1L;

  private final String uid;

  GarrisonParams(String uid) {
    this.uid = uid;
    setDefault(labelCol(), "label");
    setDefault(featuresCol(), "features");
    setDefault(featuresCols(), new String[0]);
    setDefault(predictionCol(), "prediction");
    setDefault(numWorkers(), 7);
    setDefault(f(), 1);
    setDefault(numNodes(), 0);
    setDefault(seed(), 0L);
    setDefault(testFile(), "");
    setDefault(badFiles(), "refuse");
    setDefault(accept(), new String[0]);
    setDefault(options(), new String[0]);
  }

  abstract E self();

  @Override
  public final String uid() {
    return uid;
  }

  /** The column to predict. The default is {@code label}. */
  public final Param<String> labelCol() {
    return new Param<>(uid(), "labelCol", "the column to predict");
  }

  /** Returns {@link #labelCol}. */
  public final String getLabelCol() {
    return getOrDefault(labelCol());
  }

  /** Sets {@link #labelCol}. */
  public final E setLabelCol(String value) {
    set(labelCol(), value);
    return self();
  }

  /**
   * The one column of inputs, usually of vectors. If neither this nor {@link #featuresCols} is set,
   * the inputs are the vectors in {@code features}, or else all columns but the label.
   */
  public final Param<String> featuresCol() {
    return new Param<>(uid(), "featuresCol", "the one column of inputs, usually of vectors");
  }

  /** Returns {@link #featuresCol}. */
  public final String getFeaturesCol() {
    return getOrDefault(featuresCol());
  }

  /** Sets {@link #featuresCol}. */
  public final E setFeaturesCol(String value) {
    set(featuresCol(), value);
    return self();
  }

  /** The columns of inputs, which may be numbers, strings, booleans, dates, vectors and arrays. */
  public final StringArrayParam featuresCols() {
    return new StringArrayParam(
        this,
        "featuresCols",
        "the columns of inputs, which may be numbers, strings, booleans, dates, vectors and arrays");
  }

  /** Returns {@link #featuresCols}. */
  public final String[] getFeaturesCols() {
    return getOrDefault(featuresCols()).clone();
  }

  /** Sets {@link #featuresCols}. */
  public final E setFeaturesCols(String... value) {
    set(featuresCols(), value.clone());
    return self();
  }

  /**
   * The column that says who supplied each row. Each source then stays with one worker, and unless
   * they are set, the sources decide {@link #numWorkers} and {@link #f}.
   */
  public final Param<String> sourceCol() {
    return new Param<>(uid(), "sourceCol", "the column that says who supplied each row");
  }

  /** Returns {@link #sourceCol}, or an empty name. */
  public final String getSourceCol() {
    return isSet(sourceCol()) ? getOrDefault(sourceCol()) : "";
  }

  /** Sets {@link #sourceCol}. */
  public final E setSourceCol(String value) {
    set(sourceCol(), value);
    return self();
  }

  /** The column of predictions to add. An empty name leaves it out. */
  public final Param<String> predictionCol() {
    return new Param<>(uid(), "predictionCol", "the column of predictions to add");
  }

  /** Returns {@link #predictionCol}. */
  public final String getPredictionCol() {
    return getOrDefault(predictionCol());
  }

  /** Sets {@link #predictionCol}. */
  public final E setPredictionCol(String value) {
    set(predictionCol(), value);
    return self();
  }

  /** The number of workers, each with a shard. The default is 7. */
  public final IntParam numWorkers() {
    return new IntParam(
        uid(), "numWorkers", "the number of workers, each with a shard", ParamValidators.gtEq(1));
  }

  /** Returns {@link #numWorkers}. */
  public final int getNumWorkers() {
    return (Integer) getOrDefault(numWorkers());
  }

  /** Sets {@link #numWorkers}. */
  public final E setNumWorkers(int value) {
    set(numWorkers(), value);
    return self();
  }

  /** The number of Byzantine workers to tolerate. The default is 1. */
  public final IntParam f() {
    return new IntParam(
        uid(), "f", "the number of Byzantine workers to tolerate", ParamValidators.gtEq(0));
  }

  /** Returns {@link #f}. */
  public final int getF() {
    return (Integer) getOrDefault(f());
  }

  /** Sets {@link #f}. */
  public final E setF(int value) {
    set(f(), value);
    return self();
  }

  /** The number of tasks that run the workers, or 0 for one per executor. The default is 0. */
  public final IntParam numNodes() {
    return new IntParam(
        uid(),
        "numNodes",
        "the number of tasks that run the workers, or 0 for one per executor",
        ParamValidators.gtEq(0));
  }

  /** Returns {@link #numNodes}. */
  public final int getNumNodes() {
    return (Integer) getOrDefault(numNodes());
  }

  /** Sets {@link #numNodes}. */
  public final E setNumNodes(int value) {
    set(numNodes(), value);
    return self();
  }

  /** The seed of every random choice. The default is 0. */
  public final LongParam seed() {
    return new LongParam(uid(), "seed", "the seed of every random choice");
  }

  /** Returns {@link #seed}. */
  public final long getSeed() {
    return (Long) getOrDefault(seed());
  }

  /** Sets {@link #seed}. */
  public final E setSeed(long value) {
    set(seed(), value);
    return self();
  }

  /** A table of test rows on the driver. By default, rows are held out. */
  public final Param<String> testFile() {
    return new Param<>(uid(), "testFile", "a table of test rows on the driver");
  }

  /** Returns {@link #testFile}. */
  public final String getTestFile() {
    return getOrDefault(testFile());
  }

  /** Sets {@link #testFile}. */
  public final E setTestFile(String value) {
    set(testFile(), value);
    return self();
  }

  /** What to do about files that disagree: refuse, drop or ignore. The default is refuse. */
  public final Param<String> badFiles() {
    return new Param<String>(
        uid(),
        "badFiles",
        "what to do about files that disagree: refuse, drop or ignore",
        ParamValidators.inArray(List.of("refuse", "drop", "ignore"))) {
      private static final long serialVersionUID = 1L;

      /** Estimators that were saved up to 0.10.0 have warn, at least as their default. */
      @Override
      public String jsonDecode(String json) {
        String stored = super.jsonDecode(json);
        return stored.equals("warn") ? "refuse" : stored;
      }
    };
  }

  /** Returns {@link #badFiles}. */
  public final String getBadFiles() {
    return getOrDefault(badFiles());
  }

  /** Sets {@link #badFiles}. */
  public final E setBadFiles(String value) {
    set(badFiles(), value);
    return self();
  }

  /** The columns that are right, although a fit or its model refuses them. The default is none. */
  public final StringArrayParam accept() {
    return new StringArrayParam(this, "accept", "the doubtful columns that are right as they are");
  }

  /** Returns {@link #accept}. */
  public final String[] getAccept() {
    return getOrDefault(accept()).clone();
  }

  /** Sets {@link #accept}. */
  public final E setAccept(String... value) {
    set(accept(), value.clone());
    return self();
  }

  /** Further options of the run, as on the command line of {@code garrison train}. */
  public final StringArrayParam options() {
    return new StringArrayParam(
        this, "options", "further options of the run, as on the command line of garrison train");
  }

  /** Returns {@link #options}. */
  public final String[] getOptions() {
    return getOrDefault(options()).clone();
  }

  /** Sets {@link #options}. */
  public final E setOptions(String... value) {
    set(options(), value.clone());
    return self();
  }
}

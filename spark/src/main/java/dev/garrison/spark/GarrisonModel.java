package dev.garrison.spark;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.spark.SparkContext;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.ml.Model;
import org.apache.spark.ml.param.DoubleArrayParam;
import org.apache.spark.ml.param.Param;
import org.apache.spark.ml.param.ParamMap;
import org.apache.spark.ml.param.StringArrayParam;
import org.apache.spark.ml.util.DefaultParamsReader;
import org.apache.spark.ml.util.DefaultParamsWriter;
import org.apache.spark.ml.util.MLReader;
import org.apache.spark.ml.util.MLWritable;
import org.apache.spark.ml.util.MLWriter;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.types.StructType;
import scala.Option;

/**
 * A model from {@link GarrisonClassifier} or {@link GarrisonRegressor}. It predicts on the
 * executors, as {@code garrison predict} does. A saved one is a run's folder, which that command
 * takes too. A regression adds only the column of predictions.
 */
public final class GarrisonModel extends Model<GarrisonModel> implements MLWritable {
  private static final long serialVersionUID = 1L;

  private final String uid;
  private final FittedRun run;

  /** Copies of a model share it, so that the checkpoint is read once. */
  private final ModelBytes bytes;

  GarrisonModel(String uid, FittedRun run) {
    this(uid, run, new ModelBytes(run));
  }

  private GarrisonModel(String uid, FittedRun run, ModelBytes bytes) {
    this.bytes = bytes;
    this.uid = uid;
    this.run = run;
    setDefault(predictionCol(), "prediction");
    setDefault(probabilityCol(), "probability");
    setDefault(rawPredictionCol(), "rawPrediction");
    setDefault(predictedLabelCol(), "predictedLabel");
    setDefault(accept(), new String[0]);
  }

  /** Reads one that Java or Python has saved. */
  public static MLReader<GarrisonModel> read() {
    return new MLReader<>() {
      @Override
      public GarrisonModel load(String path) {
        FittedRun run;
        try {
          run = FittedRun.load(path, sc().hadoopConfiguration());
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
        DefaultParamsReader.Metadata saved =
            DefaultParamsReader.loadMetadata(path, sparkSession(), "");
        GarrisonModel model = new GarrisonModel(saved.uid(), run);
        saved.getAndSetParams(model, Option.empty());
        return model;
      }
    };
  }

  /** Loads one from any of Spark's file systems. */
  public static GarrisonModel load(String path) {
    return read().load(path);
  }

  @Override
  public MLWriter write() {
    return new MLWriter() {
      @Override
      public void saveImpl(String path) {
        new DefaultParamsWriter(GarrisonModel.this).session(sparkSession()).saveImpl(path);
        saveRun(path, sc());
      }
    };
  }

  /** Writes all but Spark's folder {@code metadata}, for a wrapper that writes that itself. */
  public void saveRun(String path, SparkContext spark) {
    try {
      run.save(path, spark.hadoopConfiguration());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Dataset<Row> transform(Dataset<?> table) {
    Query.refuseConnect(table);
    StructType scored = transformSchema(table.schema());
    SparkContext spark = table.sparkSession().sparkContext();
    try {
      Installation programs = Installation.of(spark);
      bytes.readWeights(programs, run);
      UnitCheck.run(table, run, List.of(getAccept()), programs);
      Broadcast<ModelBytes> sent = JavaSparkContext.fromSparkContext(spark).broadcast(bytes);
      return new Scoring(programs, sent, run, table.schema(), outputs().keySet(), getThresholds())
          .appendTo(table, scored);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public StructType transformSchema(StructType table) {
    Scoring.inputs(run, table);
    Thresholds.check(this, run.classes());
    return Output.appended(table, outputs(), run.classes());
  }

  private Map<Output, String> outputs() {
    return Output.named(this, !run.classes().names().isEmpty(), run.classes().numeric());
  }

  /** The classes in the order of the probabilities; none for a regression. */
  public String[] classes() {
    return run.classes().names().toArray(String[]::new);
  }

  /** The run's report, as a page of HTML that needs no other file. */
  public String report() {
    return run.text("report.html");
  }

  /** All that the run concluded, as the text of its {@code outcome.json}. */
  public String outcome() {
    return run.text("outcome.json");
  }

  /**
   * The sources that look faulty, or without sources the workers that the run has a finding about.
   */
  public String[] suspects() {
    return Findings.of(run).suspects().toArray(String[]::new);
  }

  /** Ranks the sources, the most suspicious first. It has no rows without a {@code sourceCol}. */
  public Dataset<Row> sources(SparkSession spark) {
    return Findings.of(run).sources(spark);
  }

  /** The warnings about the table, and then those about the run. */
  public String[] warnings() {
    Findings findings = Findings.of(run);
    return Stream.of(run.warnings(), findings.verdicts(), findings.strings("warnings"))
        .flatMap(List::stream)
        .distinct()
        .toArray(String[]::new);
  }

  @Override
  public String uid() {
    return uid;
  }

  @Override
  public GarrisonModel copy(ParamMap extra) {
    return copyValues(new GarrisonModel(uid, run, bytes), extra).setParent(parent());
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
  public final GarrisonModel setPredictionCol(String value) {
    set(predictionCol(), value);
    return this;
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
  public final GarrisonModel setProbabilityCol(String value) {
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
  public final GarrisonModel setRawPredictionCol(String value) {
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
  public final GarrisonModel setPredictedLabelCol(String value) {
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
  public final GarrisonModel setThresholds(double... value) {
    set(thresholds(), value.clone());
    return this;
  }

  /** The columns that are right, although they seem to be in another unit than in training. */
  public final StringArrayParam accept() {
    return new StringArrayParam(this, "accept", "the doubtful columns that are right as they are");
  }

  /** Returns {@link #accept}. */
  public final String[] getAccept() {
    return getOrDefault(accept()).clone();
  }

  /** Sets {@link #accept}. */
  public final GarrisonModel setAccept(String... value) {
    set(accept(), value.clone());
    return this;
  }
}

package dev.garrison.spark;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.spark.SparkContext;
import org.apache.spark.ml.param.ParamMap;
import org.apache.spark.ml.util.DefaultParamsWritable;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.types.NumericType;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;

/**
 * Trains in the caller's application: the driver runs the parameter server, and tasks run the
 * workers, all as child processes. A mistake of the user's is an {@link IllegalArgumentException}.
 *
 * @param <E> the estimator's own class
 */
public abstract class GarrisonEstimator<E extends GarrisonEstimator<E>> extends GarrisonParams<E>
    implements DefaultParamsWritable {
  private static final long serialVersionUID = 1L;

  /** PySpark's tuning leaves the random column by which it splits a table among the others. */
  private static final String SPLIT = "(CrossValidator|TrainValidationSplit)_\\p{XDigit}+_rand";

  private final boolean classifier;
  private transient Thread fitting;

  GarrisonEstimator(String uid, boolean classifier) {
    super(uid);
    this.classifier = classifier;
  }

  /**
   * Copies the estimator. Options among the extra parameters add to its own, as a grid needs it.
   */
  final E copyWithOptions(ParamMap extra) {
    E copy = defaultCopy(extra);
    return extra.contains(options())
        ? copy.setOptions(GridOptions.merge(getOptions(), copy.getOptions()))
        : copy;
  }

  boolean isClassifier() {
    return classifier;
  }

  /**
   * Trains. Interrupting the thread, or cancelling its Spark jobs, ends the run and its processes.
   *
   * @throws CancellationException if the thread is interrupted
   */
  @Override
  public final GarrisonModel fit(Dataset<?> table) {
    Query.refuseConnect(table);
    SparkContext spark = table.sparkSession().sparkContext();
    String tag = "garrison-" + UUID.randomUUID();
    // PySpark's tuning gives all its threads one object, in which their tags would meet
    Properties shared = spark.getLocalProperties();
    spark.setLocalProperties((Properties) shared.clone());
    spark.addJobTag(tag);
    runsIn(Thread.currentThread());
    try {
      GarrisonModel model = new GarrisonModel(uid(), new Fit(this, table).run());
      return copyValues(model, ParamMap.empty()).setParent(this);
    } catch (InterruptedException | InterruptedIOException e) {
      throw (CancellationException) new CancellationException("fit was interrupted").initCause(e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (ExecutionException e) {
      throw new IllegalStateException("Spark has ended the nodes: " + e.getMessage(), e.getCause());
    } finally {
      runsIn(null);
      spark.setLocalProperties(shared);
      if (!spark.isStopped()) {
        // Spark goes on with a job whose thread was interrupted
        spark.cancelJobsWithTag(tag);
      }
    }
  }

  private synchronized void runsIn(Thread thread) {
    fitting = thread;
    notifyAll();
  }

  /** From another thread: interrupts a running {@link #fit}, and waits until that has ended. */
  public final synchronized void cancel() throws InterruptedException {
    if (fitting != null) {
      fitting.interrupt();
    }
    while (fitting != null) {
      wait();
    }
  }

  @Override
  public final StructType transformSchema(StructType table) {
    boolean numeric = labelIn(table).dataType() instanceof NumericType;
    featuresIn(table);
    Thresholds.of(this);
    // The classes are not known yet
    Classes classes = new Classes(List.of(), List.of(), numeric);
    return Output.appended(table, Output.named(this, classifier, numeric), classes);
  }

  StructField labelIn(StructType table) {
    StructField label = Feature.find(table, getLabelCol(), "labelCol");
    if (!(label.dataType() instanceof NumericType)
        && !(classifier
            && label.dataType().typeName().matches("boolean|(string|char|varchar).*"))) {
      throw new Refusal(
          "labelCol: expected numbers%s, and %s is of type %s; cast it"
              .formatted(
                  classifier ? ", strings or booleans" : "",
                  label.name(),
                  label.dataType().simpleString()));
    }
    return label;
  }

  /** Returns the column of the sources, if one is named. */
  Optional<StructField> sourceIn(StructType table) {
    if (getSourceCol().isEmpty()) {
      return Optional.empty();
    }
    StructField source = Feature.find(table, getSourceCol(), "sourceCol");
    Columns.checkPlain(source, "sourceCol");
    if (source.equals(labelIn(table))) {
      throw new Refusal("sourceCol: is the label; name the column that says who supplied each row");
    }
    return Optional.of(source);
  }

  List<StructField> featuresIn(StructType table) {
    Optional<StructField> source = sourceIn(table);
    StructField label = labelIn(table);
    List<String> names = List.of(getFeaturesCols());
    boolean one = isSet(featuresCol());
    if (one && !names.isEmpty()) {
      throw new Refusal("featuresCol and featuresCols: both name the inputs; set one of them");
    } else if (one
        || (names.isEmpty()
            && Stream.of(table.fields())
                .anyMatch(
                    field -> field.name().equals(getFeaturesCol()) && Feature.isVector(field)))) {
      names = List.of(getFeaturesCol());
    } else if (names.isEmpty()) {
      names =
          Stream.of(table.fieldNames())
              .filter(name -> !name.equals(label.name()) && !name.matches(SPLIT))
              .filter(name -> source.isEmpty() || !name.equals(source.get().name()))
              .toList();
    }
    List<StructField> fields =
        names.stream()
            .map(name -> Feature.find(table, name, one ? "featuresCol" : "featuresCols"))
            .distinct()
            .toList();
    if (fields.isEmpty() || fields.contains(label)) {
      throw new Refusal(
          "featuresCols: expected at least one column, and not the label, got " + names);
    }
    if (source.filter(fields::contains).isPresent()) {
      throw new Refusal(
          "sourceCol: %s names the sources, so it cannot be an input; take it out of featuresCols"
              .formatted(getSourceCol()));
    }
    return fields;
  }
}
